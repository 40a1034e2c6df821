package io.arkeeper.core.json;

import io.arkeeper.core.database.Zxid;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** Builds a JSON object by the rules of {@link JsonObject}. It keeps the order of its fields. */
public final class FieldWriter implements JsonObject {

    private final Map<String, Object> fields = new LinkedHashMap<>();

    /**
     * Begins with the components of a record.
     *
     * @param instead by a component's name, the fields that stand in its place
     */
    public static FieldWriter of(JsonObject record, Map<String, ? extends JsonObject> instead) {
        FieldWriter writer = new FieldWriter();
        for (RecordShape.Component each : RecordShape.of(record.getClass()).components()) {
            if (instead.containsKey(each.name())) {
                writer.putAll(instead.get(each.name()));
                continue;
            }
            Object value = json(each.valueIn(record), each.options().zxid());
            if (each.options().flat() && value instanceof Map<?, ?> flat) {
                writer.putAll(flat);
            } else if (value != null && !(each.options().omitEmpty() && isEmpty(value))) {
                writer.fields.put(each.field(), value);
            }
        }
        return writer;
    }

    /** An empty optional leaves the object as it is. */
    public FieldWriter put(String name, Object value) {
        Object json = json(value, false);
        if (json != null) {
            fields.put(name, json);
        }
        return this;
    }

    public FieldWriter putAll(JsonObject more) {
        return putAll(more.toMap());
    }

    /** @param more whose values are already those of JSON */
    public FieldWriter putAll(Map<?, ?> more) {
        more.forEach((name, value) -> fields.put(name.toString(), value));
        return this;
    }

    @Override
    public Map<String, Object> toMap() {
        return new LinkedHashMap<>(fields);
    }

    /** Returns JSON's null for an empty optional, so that a list keeps its length. */
    static Object json(Object value, boolean isZxid) {
        return switch (value) {
            case null -> null;
            case Long zxid when isZxid -> Zxid.text(zxid);
            case String _, Number _, Boolean _ -> value;
            case Optional<?> optional -> json(optional.orElse(null), isZxid);
            case OptionalInt number -> number.isPresent() ? number.getAsInt() : null;
            case OptionalLong number -> number.isPresent() ? json(number.getAsLong(), isZxid) : null;
            case Instant time -> time.toString();
            case Duration duration -> duration.toMillis();
            case Labelled constant -> constant.label();
            case Enum<?> constant -> constant.name();
            case JsonObject object -> object.toMap();
            case Collection<?> items ->
                items.stream().map(item -> json(item, isZxid)).toList();
            case Map<?, ?> map -> {
                Map<String, Object> copy = new LinkedHashMap<>();
                map.forEach((name, item) -> copy.put(name.toString(), json(item, isZxid)));
                yield copy;
            }
            default -> throw new IllegalArgumentException(value.getClass() + " cannot be written as JSON");
        };
    }

    private static boolean isEmpty(Object json) {
        return List.of(List.of(), false, 0, 0L).contains(json);
    }
}
