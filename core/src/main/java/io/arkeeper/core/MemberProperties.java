package io.arkeeper.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The content of {@code member.properties}, from which each record of settings reads its own keys.
 *
 * <p>A key is known because a record has read it, so a record must read all its keys, also those that it does not
 * need. An invalid value is added to {@link #problems} and replaced by its default, so that reading goes on.
 */
public final class MemberProperties {

    private final Properties given = new Properties();
    private final Set<String> known = new TreeSet<>();
    private final Set<String> unread;
    private final List<String> problems = new ArrayList<>();

    public MemberProperties(Map<?, ?> given) {
        this.given.putAll(given);
        unread = new TreeSet<>(this.given.stringPropertyNames());
    }

    public Optional<String> text(String key) {
        known.add(key);
        unread.remove(key);
        return Optional.ofNullable(given.getProperty(key));
    }

    public int number(String key, int otherwise) {
        return convert(key, otherwise, () -> SettingText.number(given, key, otherwise));
    }

    public boolean truth(String key, boolean otherwise) {
        return convert(key, otherwise, () -> SettingText.truth(given, key));
    }

    public <E extends Enum<E>> E choice(String key, E otherwise) {
        return convert(key, otherwise, () -> SettingText.choice(given, key, otherwise.getDeclaringClass(), otherwise));
    }

    /** Items between commas. */
    public List<String> list(String key, List<String> otherwise) {
        return text(key)
                .map(items -> Stream.of(items.split(","))
                        .map(String::strip)
                        .filter(item -> !item.isEmpty())
                        .toList())
                .orElse(otherwise);
    }

    /** All keys that begin with the prefix, without it. */
    public SortedMap<String, String> below(String prefix) {
        SortedMap<String, String> found = new TreeMap<>();
        for (String key : given.stringPropertyNames()) {
            if (key.startsWith(prefix)) {
                unread.remove(key);
                found.put(key.substring(prefix.length()), given.getProperty(key));
            }
        }
        return found;
    }

    /** The result, or empty if it has problems; they are added to {@link #problems}. */
    public <T> Optional<T> attempt(Supplier<T> read) {
        try {
            return Optional.of(read.get());
        } catch (InvalidSettings e) {
            problems.addAll(e.problems());
        } catch (InvalidSetting e) {
            problems.add(e.getMessage());
        }
        return Optional.empty();
    }

    public List<String> problems() {
        return List.copyOf(problems);
    }

    /** The keys that were read so far, given or not. */
    public Set<String> knownKeys() {
        return new TreeSet<>(known);
    }

    /** The given keys that were not read so far. */
    public List<String> unknownKeys() {
        return List.copyOf(unread);
    }

    private <T> T convert(String key, T otherwise, Supplier<T> conversion) {
        return text(key).flatMap(_ -> attempt(conversion)).orElse(otherwise);
    }
}
