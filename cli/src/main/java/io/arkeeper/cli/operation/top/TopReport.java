package io.arkeeper.cli.operation.top;

import io.arkeeper.core.data.Subtrees;
import io.arkeeper.core.json.FieldWriter;
import io.arkeeper.core.json.JsonObject;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The clients and paths that loaded an ensemble in a period. Each list has the largest first.
 *
 * @param unanswered the pods whose clients are missing
 * @param shorter the pods whose counts begin later than the period that was asked for, with that time
 * @param notes sentences about all that is missing
 * @param applications as they are now, whatever the period
 * @param watchers at the end of the period, like {@code ephemerals}
 * @param endedSessions the newest first
 */
public record TopReport(
        Instant from,
        Instant to,
        List<String> unanswered,
        Map<String, Instant> shorter,
        List<String> notes,
        double requestsPerSecond,
        List<ClientLoad> clients,
        List<PathLoad> paths,
        List<QuotaUse> applications,
        List<Holder> watchers,
        List<Holder> ephemerals,
        Subtrees subtrees,
        List<EndedSession> endedSessions)
        implements JsonObject {

    /**
     * @param sessions the most that sent requests to each member within one bucket, summed over the members
     * @param topPath a path that got at least a fifth of its requests
     */
    public record ClientLoad(Client client, int sessions, Rates rates, Optional<String> topPath) {
        FieldWriter fields(double all) {
            return new FieldWriter()
                    .put("client", client)
                    .put("sessions", sessions)
                    .putAll(rates.toMap(all))
                    .put("topPath", topPath);
        }
    }

    public record PathLoad(String path, Rates rates) {
        FieldWriter fields(double all) {
            return new FieldWriter().put("path", path).putAll(rates.toMap(all));
        }
    }

    /** A session with the number of its watches or ephemeral nodes. */
    public record Holder(Client client, String session, String member, long count) {
        FieldWriter fields(String counted) {
            return new FieldWriter()
                    .put("client", client)
                    .put("session", session)
                    .put("member", member)
                    .put(counted, count);
        }
    }

    /**
     * @param client empty if no member that answered remembers it
     * @param ephemeralPaths a few of the ephemeral nodes that were deleted with it
     */
    public record EndedSession(
            Optional<Client> client,
            String session,
            Instant at,
            boolean hasExpired,
            long ephemerals,
            List<String> ephemeralPaths)
            implements JsonObject {
        public String reason() {
            return hasExpired ? "expired" : "closed";
        }

        @Override
        public Map<String, Object> toMap() {
            return FieldWriter.of(this, Map.of("hasExpired", new FieldWriter().put("reason", reason())))
                    .toMap();
        }
    }

    @Override
    public Map<String, Object> toMap() {
        double all = requestsPerSecond;
        return new FieldWriter()
                .put("from", from)
                .put("to", to)
                .put("unanswered", unanswered)
                .put(
                        "shorter",
                        each(
                                shorter.keySet(),
                                pod -> new FieldWriter().put("member", pod).put("since", shorter.get(pod))))
                .put("notes", notes)
                .put("requestsPerSecond", Rates.rounded(all))
                .put("clients", each(clients, client -> client.fields(all)))
                .put("paths", each(paths, path -> path.fields(all)))
                .put("applications", applications)
                .put("watchers", each(watchers, holder -> holder.fields("watches")))
                .put("ephemerals", each(ephemerals, holder -> holder.fields("ephemerals")))
                .put("largest", subtrees.largest())
                .put("growing", subtrees.growing())
                .put("subtreesFrom", subtrees.from())
                .put("subtreesTo", subtrees.to())
                .put("endedSessions", endedSessions)
                .toMap();
    }

    private static <T> List<FieldWriter> each(Collection<T> items, Function<T, FieldWriter> fields) {
        return items.stream().map(fields).toList();
    }
}
