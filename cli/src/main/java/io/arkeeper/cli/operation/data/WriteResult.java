package io.arkeeper.cli.operation.data;

import io.arkeeper.core.data.ZnodeDetails;
import io.arkeeper.core.json.FieldWriter;
import io.arkeeper.core.json.JsonObject;
import java.util.Map;

/** The outcome of a write that was based on a version. */
public sealed interface WriteResult extends JsonObject {

    /** @param version the znode's new version */
    record Written(String path, int version) implements WriteResult {

        @Override
        public Map<String, Object> toMap() {
            return new FieldWriter()
                    .put("written", true)
                    .put("path", path)
                    .put("version", version)
                    .toMap();
        }
    }

    /** The znode has another version, and nothing was changed. */
    record Conflict(ZnodeDetails current) implements WriteResult {

        @Override
        public Map<String, Object> toMap() {
            return new FieldWriter()
                    .put("written", false)
                    .put("current", current)
                    .toMap();
        }
    }
}
