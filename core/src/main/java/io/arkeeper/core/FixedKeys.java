package io.arkeeper.core;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keys of {@code zoo.cfg} that {@code extraConfig} may contain, but whose value never changes. Another value has no
 * effect, and the log says so; releases that set it still start.
 */
public final class FixedKeys {

    private record Fixed(String value, String reason) {

        String sentence() {
            return "it is always '%s', because %s".formatted(value, reason);
        }
    }

    private static final Set<String> YES = Set.of("true", "yes"); // both spellings of the value that these keys have

    private static final Map<String, Fixed> FIXED = new TreeMap<>(Map.of(
            "extendedTypesEnabled",
            new Fixed("true", "without it, a member takes TTL nodes for nodes of an ended session and deletes them"),
            "leaderServes",
            new Fixed("yes", "the leader adds and removes members as a client of its own client port")));

    private FixedKeys() {}

    /** Why each key has no other value. */
    public static Map<String, String> all() {
        return FIXED.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().sentence()));
    }

    /** Adds all of them with their values. */
    static void addTo(SequencedMap<String, Object> keys) {
        FIXED.forEach((key, fixed) -> keys.put(key, fixed.value()));
    }

    /** The keys that are not fixed. */
    static SortedMap<String, String> without(SortedMap<String, String> given) {
        SortedMap<String, String> left = new TreeMap<>(given);
        left.keySet().removeIf(key -> FIXED.containsKey(OwnedKeys.plain(key)));
        return left;
    }

    /** The keys that have no effect, a sentence each. */
    static List<String> ignored(SortedMap<String, String> given) {
        return given.entrySet().stream()
                .filter(entry -> !YES.contains(entry.getValue().toLowerCase(Locale.ROOT)))
                .flatMap(entry -> Stream.ofNullable(FIXED.get(OwnedKeys.plain(entry.getKey())))
                        .map(fixed -> "extraConfig.%s is '%s', which has no effect: %s; remove it"
                                .formatted(entry.getKey(), entry.getValue(), fixed.sentence())))
                .toList();
    }
}
