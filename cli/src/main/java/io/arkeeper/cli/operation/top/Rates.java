package io.arkeeper.cli.operation.top;

import io.arkeeper.core.json.FieldWriter;
import java.util.Map;
import java.util.Optional;

/**
 * The load of a client or path, per second. No figure is too high.
 *
 * @param missed how many more requests it can have had, because members keep only the busiest; 0 if all is exact
 */
public record Rates(double reads, double writes, double bytes, double missed) {
    Rates plus(Rates other) {
        return new Rates(reads + other.reads, writes + other.writes, bytes + other.bytes, missed + other.missed);
    }

    public double requests() {
        return reads + writes;
    }

    public boolean isExact() {
        return missed == 0;
    }

    /** @param all requests per second of the ensemble */
    public double share(double all) {
        return all == 0 ? 0 : Math.min(1, requests() / all);
    }

    Map<String, Object> toMap(double all) {
        return new FieldWriter()
                .put("requestsPerSecond", rounded(requests()))
                .put("readsPerSecond", rounded(reads))
                .put("writesPerSecond", rounded(writes))
                .put("bytesPerSecond", rounded(bytes))
                .put("share", rounded(share(all)))
                .put(
                        "requestsPerSecondAtMost",
                        Optional.of(rounded(requests() + missed)).filter(_ -> !isExact()))
                .toMap();
    }

    /** One request in an hour is still more than 0. */
    static double rounded(double value) {
        return Math.round(value * 10_000) / 10_000.0;
    }
}
