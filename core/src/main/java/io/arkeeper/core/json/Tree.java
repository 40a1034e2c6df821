package io.arkeeper.core.json;

import io.arkeeper.core.database.Zxid;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A YAML or JSON mapping with typed access. What is absent is empty, what has the wrong type is refused with its path.
 *
 * <p>People write YAML, so a tree from {@link #of} takes {@code 8080} as text, too. Programs write reports and OCI
 * documents, so a {@link #strict} tree converts nothing.
 */
public final class Tree {

    private static final Function<String, RuntimeException> UNUSABLE = UnusableContent::new;

    private final String path;
    private final String separator; // between the path and a key
    private final Map<?, ?> values;
    private final boolean isStrict;
    private final Function<String, RuntimeException> refusal;

    private Tree(
            String path,
            String separator,
            Map<?, ?> values,
            boolean isStrict,
            Function<String, RuntimeException> refusal) {
        this.path = path;
        this.separator = separator;
        this.values = values;
        this.isStrict = isStrict;
        this.refusal = refusal;
    }

    /** @param name what the tree is, as it appears in messages, e.g. {@code StatefulSet myzk-zookeeper} */
    public static Tree of(String name, Object value) {
        if (value instanceof Map<?, ?> map) {
            return new Tree(name, ".", map, false, UNUSABLE);
        }
        throw new UnusableContent("%s is %s, expected a mapping".formatted(name, value));
    }

    public static Tree strict(Map<?, ?> values) {
        return new Tree("", "", values, true, UNUSABLE);
    }

    /** @param refusal makes the exception from a sentence, in place of {@link UnusableContent} */
    public static Tree strict(String name, Map<?, ?> values, Function<String, RuntimeException> refusal) {
        return new Tree(name, ": ", values, true, refusal);
    }

    /** The mapping under {@code key}; an empty one where there is none. */
    public Tree tree(String key) {
        return below(key, has(key) ? values.get(key) : Map.of());
    }

    public Tree requiredTree(String key) {
        return required(key, Tree::child);
    }

    /** The mapping as a record, by the rules of {@link JsonObject}. */
    public <T extends Record & JsonObject> T as(Class<T> type) {
        return type.cast(RecordShape.of(type).read(this));
    }

    /** @param given by their names, the values of the components that are not read from a field of their own */
    public <T extends Record & JsonObject> T as(Class<T> type, Map<String, ?> given) {
        return type.cast(RecordShape.of(type).read(this, given));
    }

    /** The mapping itself, by text keys. */
    public Map<String, Object> asMap() {
        Map<String, Object> map = new LinkedHashMap<>();
        values.forEach((key, value) -> map.put(String.valueOf(key), value));
        return map;
    }

    /** The mapping under {@code key}, if there is one. */
    public Optional<Tree> child(String key) {
        return values.get(key) instanceof Map || (isStrict && has(key)) ? Optional.of(tree(key)) : Optional.empty();
    }

    public boolean has(String key) {
        return values.get(key) != null;
    }

    public List<String> keys() {
        return values.keySet().stream().map(String::valueOf).toList();
    }

    public List<Tree> trees(String key) {
        Tree items = indexed(key);
        return items.keys().stream()
                .map(item -> below(item, items.values.get(item)))
                .toList();
    }

    public List<String> texts(String key) {
        return items(key).stream().map(item -> asText(key, item)).toList();
    }

    public Map<String, String> textsByKey(String key) {
        return tree(key).asTexts();
    }

    public Map<String, String> asTexts() {
        Map<String, String> found = new LinkedHashMap<>();
        values.forEach((key, value) -> found.put(String.valueOf(key), asText(String.valueOf(key), value)));
        return found;
    }

    public Optional<String> text(String key) {
        Object value = values.get(key);
        if (value instanceof Map || value instanceof List) {
            throw wrong(key, value, "text");
        }
        return value == null ? Optional.empty() : Optional.of(asText(key, value));
    }

    /** Like {@link #text}, but empty if the value is a mapping or a list. */
    public Optional<String> scalar(String key) {
        Object value = values.get(key);
        return value instanceof Map || value instanceof List
                ? Optional.empty()
                : Optional.ofNullable(value).map(String::valueOf);
    }

    public String requiredText(String key) {
        return required(key, Tree::text);
    }

    public Optional<Long> number(String key) {
        Object value = values.get(key);
        if (value == null) {
            return Optional.empty();
        }
        if (value instanceof Number number && (!isStrict || value instanceof Integer || value instanceof Long)) {
            return Optional.of(number.longValue());
        }
        throw wrong(key, value, isStrict ? "a whole number" : "a number");
    }

    public int number(String key, int otherwise) {
        return Math.toIntExact(number(key).orElse((long) otherwise));
    }

    public long requiredNumber(String key) {
        return number(key).orElseThrow(() -> missing(key));
    }

    public Optional<Integer> integer(String key) {
        return number(key).map(number -> parse(key, "a smaller number", () -> Math.toIntExact(number)));
    }

    public boolean isTrue(String key) {
        if (isStrict && has(key) && !(values.get(key) instanceof Boolean)) {
            throw wrong(key, values.get(key), "true or false");
        }
        return Boolean.TRUE.equals(values.get(key));
    }

    public Optional<Instant> instant(String key) {
        return text(key).map(text -> parse(key, "a time", () -> Instant.parse(text)));
    }

    /** As {@link Zxid#text} writes it. */
    public Optional<Long> zxid(String key) {
        return text(key).map(text -> parse(key, "a zxid", () -> text.equals(Zxid.text(-1)) ? -1L : Long.decode(text)));
    }

    public <E extends Enum<E>> E constant(String key, Class<E> type) {
        String text = requiredText(key);
        return parse(key, "one of " + List.of(type.getEnumConstants()), () -> Enum.valueOf(type, text));
    }

    public <T> T required(String key, BiFunction<Tree, String, Optional<T>> type) {
        return type.apply(this, key).orElseThrow(() -> missing(key));
    }

    /** Reports a parser's refusal under the key's path. */
    public <T> T parse(String key, String expected, Supplier<T> parser) {
        try {
            return parser.get();
        } catch (RuntimeException e) {
            throw wrong(key, values.get(key), "%s (%s)".formatted(expected, e.getMessage()));
        }
    }

    public List<?> items(String key) {
        Object value = values.get(key);
        if (value == null) {
            return List.of();
        }
        if (value instanceof List<?> list) {
            return list;
        }
        throw wrong(key, value, "a list");
    }

    /** The items of a list under keys like {@code pods[0]}, so that a refusal names the item. */
    Tree indexed(String key) {
        Map<String, Object> items = new LinkedHashMap<>();
        items(key).forEach(item -> items.put(key + "[" + items.size() + "]", item));
        return new Tree(path, separator, items, isStrict, refusal);
    }

    private Tree below(String key, Object value) {
        if (value instanceof Map<?, ?> map) {
            return new Tree(at(key), ".", map, isStrict, refusal);
        }
        // The value is not shown, because it may be a password of Docker's config.json.
        throw isStrict ? refusal.apply(at(key) + " is not an object") : wrong(key, value, "a mapping");
    }

    private String asText(String key, Object value) {
        if (isStrict && !(value instanceof String)) {
            throw wrong(key, value, "text");
        }
        return String.valueOf(value);
    }

    private String at(String key) {
        return path + separator + key;
    }

    RuntimeException missing(String key) {
        return refusal.apply(at(key) + " is missing");
    }

    RuntimeException wrong(String key, Object found, String expected) {
        return refusal.apply("%s is %s, expected %s".formatted(at(key), found, expected));
    }

    @Override
    public String toString() {
        return path;
    }
}
