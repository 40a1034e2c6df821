package io.arkeeper.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares JSON with a file in {@code core/src/test/resources/json}. Members and commands of different versions read
 * each other's JSON, so a change may add lines to these files, and alter only sentences for people.
 * {@code -Dgolden.write=true} writes them; {@code make generate} does not, because it would hide a renamed field.
 */
public final class GoldenJson {

    private static final Path FOLDER = Path.of("../core/src/test/resources/json");
    private static final Object ABSENT = new Object();

    private GoldenJson() {}

    /** Checks a shape that Java only writes. The values are maps, lists, texts, numbers and booleans. */
    public static void assertWritten(String name, Object full, Object sparse) {
        assertFile(name, new TreeMap<>(Map.of("full", full, "sparse", sparse)));
    }

    /**
     * Checks a shape that Java also reads. The file's part {@code reading} says what the reader makes of each field of
     * the full case if it is missing, null, of a wrong type, or a text that the reader does not know.
     */
    public static <T> void assertWrittenAndRead(
            String name, Function<T, Map<String, Object>> write, Function<Map<?, ?>, T> read, T full, T sparse) {
        Map<String, Object> written = write.apply(full);
        assertThat(read.apply(written)).isEqualTo(full);
        assertThat(read.apply(write.apply(sparse))).isEqualTo(sparse);
        Map<String, Object> newer = new LinkedHashMap<>(written);
        newer.put("fieldOfANewerVersion", List.of(1));
        assertThat(read.apply(newer)).isEqualTo(full);

        Map<String, Object> reading = new LinkedHashMap<>();
        new Reader(written, json -> write.apply(read.apply((Map<?, ?>) json)), reading)
                .vary("", written, UnaryOperator.identity());
        assertFile(name, new TreeMap<>(Map.of("full", written, "sparse", write.apply(sparse), "reading", reading)));
    }

    /** Sorts the fields of the objects below these names, whose order is not fixed. The empty name is the top. */
    public static Map<String, Object> sorted(Map<String, Object> json, String... names) {
        Map<String, Object> copy = Arrays.asList(names).contains("") ? new TreeMap<>() : new LinkedHashMap<>();
        json.forEach((name, value) -> copy.put(name, sorted(name, value, Set.of(names))));
        return copy;
    }

    private static Object sorted(String name, Object json, Set<String> names) {
        if (json instanceof Map<?, ?> map) {
            Map<Object, Object> copy = names.contains(name) ? new TreeMap<>() : new LinkedHashMap<>();
            map.forEach((key, value) -> copy.put(key, sorted(key.toString(), value, names)));
            return copy;
        }
        return json instanceof List<?> list
                ? list.stream().map(item -> sorted(name, item, names)).toList()
                : json;
    }

    private record Reader(Object full, UnaryOperator<Object> readAndWrite, Map<String, Object> outcomes) {

        /** @param whole gives the full case with another value in place of this one */
        void vary(String path, Object value, UnaryOperator<Object> whole) {
            if (value instanceof Map<?, ?> map) {
                map.forEach((key, field) -> {
                    String below = path.isEmpty() ? key.toString() : path + "." + key;
                    UnaryOperator<Object> with = other -> whole.apply(with(map, key, other));
                    outcomes.put(
                            below,
                            "missing: %s; null: %s; %s"
                                    .formatted(
                                            outcome(below, ABSENT, with),
                                            outcome(below, null, with),
                                            wrong(below, field, with)));
                    vary(below, field, with);
                });
            } else if (value instanceof List<?> list && !list.isEmpty()) {
                UnaryOperator<Object> with = other -> whole.apply(
                        Stream.concat(Stream.of(other), list.stream().skip(1)).toList());
                outcomes.put(path + "[0]", wrong(path + "[0]", list.getFirst(), with));
                vary(path + "[0]", list.getFirst(), with);
            }
        }

        private String wrong(String path, Object value, UnaryOperator<Object> with) {
            return (value instanceof String ? "a number: " + outcome(path, 7, with) + "; " : "") + "the text x: "
                    + outcome(path, "x", with);
        }

        private String outcome(String path, Object value, UnaryOperator<Object> with) {
            List<String> changes = new ArrayList<>();
            try {
                compare("", full, readAndWrite.apply(with.apply(value)), changes);
            } catch (RuntimeException e) {
                return "refused";
            }
            return changes.isEmpty()
                    ? "no change"
                    : changes.stream()
                            .map(change -> change.startsWith(path + " ") ? change.substring(path.length() + 1) : change)
                            .collect(Collectors.joining(", "));
        }
    }

    private static Map<Object, Object> with(Map<?, ?> map, Object key, Object value) {
        Map<Object, Object> copy = new LinkedHashMap<>(map);
        copy.put(key, value);
        copy.remove(key, ABSENT);
        return copy;
    }

    private static void compare(String path, Object before, Object after, List<String> changes) {
        if (before instanceof Map<?, ?> one && after instanceof Map<?, ?> other) {
            Set<Object> keys = new LinkedHashSet<>(one.keySet());
            keys.addAll(other.keySet());
            keys.forEach(
                    key -> compare((path.isEmpty() ? "" : path + ".") + key, one.get(key), other.get(key), changes));
        } else if (before instanceof List<?> one && after instanceof List<?> other && one.size() == other.size()) {
            for (int i = 0; i < one.size(); i++) {
                compare(path + "[" + i + "]", one.get(i), other.get(i), changes);
            }
        } else if (!Objects.equals(before, after)) {
            changes.add(path + " " + (after == null ? "absent" : text(after, "").replace('"', '\'')));
        }
    }

    private static void assertFile(String name, Object json) {
        Path file = FOLDER.resolve(name + ".json");
        String text = text(json, "") + "\n";
        try {
            if (Boolean.getBoolean("golden.write")) {
                Files.writeString(file, text);
            }
            assertThat(text).as("the JSON of %s", file).isEqualTo(Files.readString(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String text(Object json, String indent) {
        String inner = indent + "  ";
        return switch (json) {
            case null -> "null";
            case String text ->
                '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
            case Number _, Boolean _ -> json.toString();
            case Map<?, ?> map when map.isEmpty() -> "{}";
            case Map<?, ?> map ->
                map.entrySet().stream()
                        .map(field -> inner + text((String) field.getKey(), "") + ": " + text(field.getValue(), inner))
                        .collect(Collectors.joining(",\n", "{\n", "\n" + indent + "}"));
            case List<?> list ->
                list.stream().map(item -> text(item, indent)).collect(Collectors.joining(", ", "[", "]"));
            default -> throw new AssertionError(json.getClass() + " is no value of JSON");
        };
    }
}
