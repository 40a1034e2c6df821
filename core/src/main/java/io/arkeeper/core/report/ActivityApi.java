package io.arkeeper.core.report;

import io.arkeeper.core.json.Json;
import io.arkeeper.core.json.JsonObject;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.json.UnusableContent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What members and the command agree on about the counts of requests. */
public final class ActivityApi {
    public static final String PATH = "/activity";
    public static final String SERIES_PATH = "/activity/series";

    /** Buckets begin at multiples of this time since 1970, so those of all members begin together. */
    public static final Duration BUCKET = Duration.ofSeconds(10);

    public static final Duration KEPT = Duration.ofHours(1);

    private ActivityApi() {}

    /**
     * A client: all sessions with the same address, user and application.
     *
     * @param user a name that it gave, which it need not have proved
     * @param application whose login or certificate it has proved
     */
    public record Caller(String address, Optional<String> user, Optional<String> application) implements JsonObject {}

    /**
     * A member's answer at {@link #PATH}.
     *
     * @param since the start of its oldest bucket
     * @param unattributed requests that are in {@code requests}, but in no ranking
     * @param holders at the end of the period; empty if the server did not serve
     */
    public record Counts(
            Instant from,
            Instant to,
            Instant since,
            @Json(flat = true) Ends ends,
            long requests,
            long unattributed,
            Busiest clients,
            Busiest paths,
            Optional<Holders> holders)
            implements JsonObject {}

    /** @param unlisted the most requests that a client or path without a count can have had */
    public record Busiest(long unlisted, List<Load> counts) implements JsonObject {}

    /** The requests of either a client or a path, which can have had {@code missed} more. */
    public record Load(
            @Json(flat = true, ifHas = "address") Optional<Caller> caller,
            Optional<String> path,
            long reads,
            long writes,
            long bytes,
            long missed,
            @Json(orElse = "0") int sessions,
            Instant first,
            Instant last,
            Optional<String> topPath,
            Optional<Long> topPathRequests)
            implements JsonObject {}

    /** @param watchers empty if the watch manager does not tell */
    public record Holders(Optional<List<Holder>> watchers, List<Holder> ephemerals) implements JsonObject {}

    /** A session, with the number of its watches or ephemeral nodes. */
    public record Holder(@Json(flat = true) Caller caller, String session, long count) implements JsonObject {}

    public record Ends(List<End> ended, boolean moreEnded) implements JsonObject {}

    /** The end of a session at any member. Only a member that has served the session has {@code seen}. */
    public record End(
            @Json(flat = true, ifHas = "seen") Optional<Seen> seen,
            String session,
            Instant at,
            boolean expired,
            int ephemerals,
            List<String> ephemeralPaths)
            implements JsonObject {}

    public record Seen(
            @Json(flat = true) Caller caller,
            @Json(name = "seen") Instant at) implements JsonObject {}

    /** A member's answer at {@link #SERIES_PATH}: the buckets that have ended. */
    public record Buckets(List<Totals> buckets) implements JsonObject {
        static Buckets from(Tree fields) {
            if (!fields.has("buckets")) {
                throw new UnusableContent("buckets is missing");
            }
            return fields.as(Buckets.class, Map.of());
        }
    }

    /**
     * What was counted between two times, in milliseconds since 1970.
     *
     * @param unattributed requests that are in {@code reads} and {@code writes}, but in no ranking and no latency
     * @param latencyMillis the sum over the other requests
     * @param connections at its end, like {@code znodes} and {@code watches}; empty if the server did not serve
     */
    public record Totals(
            long from,
            long to,
            long reads,
            long writes,
            long unattributed,
            long latencyMillis,
            Optional<Long> connections,
            Optional<Long> znodes,
            Optional<Long> watches)
            implements JsonObject {}
}
