package io.arkeeper.core;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * What members do about a lost leader beyond ZooKeeper's own rules.
 *
 * @param detectSilence whether silence between leader and followers ends a term before {@code syncTicks} have passed
 * @param holdConnections whether clients keep their connection through an election
 */
public record Failover(boolean detectSilence, boolean holdConnections) {

    public static final Failover DEFAULT = new Failover(true, true);
    public static final Failover OFF = new Failover(false, false);

    /** Healthy members pause for a good part of this, as for a garbage collection. */
    private static final Duration SHORTEST_SILENCE = Duration.ofSeconds(1);

    public static Failover read(MemberProperties given) {
        return new Failover(
                given.truth("failover.detectSilence", DEFAULT.detectSilence()),
                given.truth("failover.holdConnections", DEFAULT.holdConnections()));
    }

    /** How long a silence ends a term: one tick, and in proportion more where {@code syncTicks} was raised. */
    public static Duration silenceLimit(Duration tick, int syncTicks) {
        Duration sync = tick.multipliedBy(syncTicks);
        Duration share = sync.dividedBy(QuorumTimings.DEFAULT.syncTicks());
        return Collections.min(List.of(sync, Collections.max(List.of(tick, share, SHORTEST_SILENCE))));
    }
}
