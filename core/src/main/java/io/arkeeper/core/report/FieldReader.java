package io.arkeeper.core.report;

import io.arkeeper.core.database.Zxid;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** Typed access to a JSON object. An absent field is empty; one of another type throws {@link UnreadableReport}. */
public record FieldReader(Map<?, ?> fields) {

    static final FieldReader EMPTY = new FieldReader(Map.of());

    public Optional<String> text(String name) {
        return get(name, String.class, "text");
    }

    public Optional<Long> number(String name) {
        return get(name, Number.class, "a number").map(Number::longValue);
    }

    public Optional<Integer> integer(String name) {
        return number(name).map(number -> parse(name, "a smaller number", () -> Math.toIntExact(number)));
    }

    public boolean isTrue(String name) {
        return get(name, Boolean.class, "true or false").orElse(false);
    }

    public Optional<Instant> instant(String name) {
        return text(name).map(text -> parse(name, "a time", () -> Instant.parse(text)));
    }

    /** As {@link Zxid#text} writes it. */
    Optional<Long> zxid(String name) {
        return text(name)
                .map(text -> parse(name, "a zxid", () -> text.equals(Zxid.text(-1)) ? -1L : Long.decode(text)));
    }

    public <E extends Enum<E>> E constant(String name, Class<E> type) {
        String text = required(name, FieldReader::text);
        return parse(name, "one of " + List.of(type.getEnumConstants()), () -> Enum.valueOf(type, text));
    }

    public Optional<FieldReader> object(String name) {
        return get(name, Map.class, "an object").map(FieldReader::new);
    }

    public List<String> texts(String name) {
        List<?> items = get(name, List.class, "a list").orElse(List.of());
        return items.stream().map(String::valueOf).toList();
    }

    public Map<String, String> asTexts() {
        Map<String, String> texts = new LinkedHashMap<>();
        fields.forEach((name, value) -> texts.put(String.valueOf(name), String.valueOf(value)));
        return texts;
    }

    public <T> T required(String name, BiFunction<FieldReader, String, Optional<T>> type) {
        return type.apply(this, name).orElseThrow(() -> new UnreadableReport(name, "missing", "a value"));
    }

    /** Reports a parser's refusal under the field's name. */
    public <T> T parse(String name, String expected, Supplier<T> parser) {
        try {
            return parser.get();
        } catch (RuntimeException e) {
            throw new UnreadableReport(name, fields.get(name), "%s (%s)".formatted(expected, e.getMessage()));
        }
    }

    private <T> Optional<T> get(String name, Class<T> type, String expected) {
        Object value = fields.get(name);
        if (value != null && !type.isInstance(value)) {
            throw new UnreadableReport(name, value, expected);
        }
        return Optional.ofNullable(type.cast(value));
    }
}
