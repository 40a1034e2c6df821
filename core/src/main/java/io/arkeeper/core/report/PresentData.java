package io.arkeeper.core.report;

import io.arkeeper.core.json.Json;
import io.arkeeper.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * What an ensemble holds when a command begins to read a backup.
 *
 * @param ensemble as a backup names it
 * @param zxid the newest transaction of any member
 * @param znodes empty where the member has not loaded its data
 * @param archived the newest transaction that the leader has archived; -1 for none
 * @param leaderTime when the leader reported the zxid; empty without a leader
 * @param leaderAhead by how much the leader's clock is ahead of the command's
 */
public record PresentData(
        String ensemble,
        @Json(zxid = true) long zxid,
        Optional<Long> znodes,
        @Json(zxid = true) long archived,
        Optional<Instant> leaderTime,
        @Json(name = "leaderAheadMillis") Duration leaderAhead)
        implements JsonObject {

    /** ZooKeeper counts the root twice, and has {@code /zookeeper} with {@code config} and {@code quota}. */
    public static final int BUILT_IN_ZNODES = 5;

    /** @param ownZnodes how many znodes the members create themselves */
    public boolean isEmpty(long ownZnodes) {
        return znodes.filter(count -> count <= ownZnodes).isPresent();
    }
}
