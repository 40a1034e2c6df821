package io.arkeeper.member.activity;

import io.arkeeper.core.json.FieldWriter;
import java.util.Map;
import java.util.Optional;

/**
 * What was counted between two times, in milliseconds since 1970.
 *
 * @param unattributed requests that are in {@code reads} and {@code writes}, but in no ranking and no latency
 * @param latencyMillis the sum over the other requests
 * @param holdings at its end; empty if the server did not serve
 */
record Bucket(
        long from,
        long to,
        long reads,
        long writes,
        long unattributed,
        long latencyMillis,
        Ranking<Caller> clients,
        Ranking<String> paths,
        Optional<Holdings> holdings) {

    Map<String, Object> totalsAsMap() {
        return new FieldWriter()
                .put("from", from)
                .put("to", to)
                .put("reads", reads)
                .put("writes", writes)
                .put("unattributed", unattributed)
                .put("latencyMillis", latencyMillis)
                .put("connections", holdings.map(Holdings::connections))
                .put("znodes", holdings.map(Holdings::znodes))
                .put("watches", holdings.map(Holdings::watches))
                .toMap();
    }
}
