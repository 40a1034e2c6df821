package io.arkeeper.cli.ensemble.doctor;

import io.arkeeper.cli.ensemble.status.StatusReport;
import io.arkeeper.core.json.FieldWriter;
import io.arkeeper.core.json.JsonObject;
import java.util.List;
import java.util.Map;

/**
 * The state of an ensemble and its problems, both of the same moment.
 *
 * @param findings the most urgent first
 */
public record Diagnosis(StatusReport status, List<Finding> findings) implements JsonObject {
    @Override
    public Map<String, Object> toMap() {
        return new FieldWriter()
                .put("sentence", status.sentence())
                .put("exitCode", status.exitCode())
                .put("findings", findings)
                .toMap();
    }
}
