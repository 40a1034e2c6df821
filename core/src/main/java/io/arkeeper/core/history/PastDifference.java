package io.arkeeper.core.history;

import io.arkeeper.core.json.FieldWriter;
import io.arkeeper.core.json.JsonObject;
import java.util.List;
import java.util.Map;

/**
 * How a znode or a subtree differs between two moments.
 *
 * @param differences in the order of their paths; a znode that was replaced by one of another mode is deleted and created
 * @param omitted how many more the limit left out
 */
public record PastDifference(PastContent from, PastContent to, List<Entry> differences, long omitted)
        implements JsonObject {
    /** An operation that leads from the one moment to the other. */
    public record Entry(String path, Operation operation) implements JsonObject {}

    @Override
    public Map<String, Object> toMap() {
        return new FieldWriter()
                .put("path", from.path())
                .putAll(FieldWriter.of(this, Map.of()))
                .toMap();
    }
}
