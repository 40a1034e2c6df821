package io.arkeeper.core.report;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Builds a JSON object that keeps the order of its fields and leaves out unknown values. */
public final class FieldWriter {

    private final Map<String, Object> fields = new LinkedHashMap<>();

    public FieldWriter put(String name, Object value) {
        fields.put(name, value);
        return this;
    }

    public FieldWriter putIfKnown(String name, Optional<?> value) {
        return value.isPresent() ? put(name, value.get()) : this;
    }

    public FieldWriter putAll(Map<String, ?> more) {
        fields.putAll(more);
        return this;
    }

    public Map<String, Object> toMap() {
        return new LinkedHashMap<>(fields);
    }
}
