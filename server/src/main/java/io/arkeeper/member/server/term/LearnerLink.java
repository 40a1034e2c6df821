package io.arkeeper.member.server.term;

import java.util.OptionalLong;

/**
 * What a leader knows of one learner's connection: whether it has had a heartbeat, and whether it repeats heartbeats.
 *
 * <p>A follower of 0.2.0 or of plain ZooKeeper repeats none. If the leader needs it for its majority, it trusts the time at
 * which that follower's packets arrive, as ZooKeeper does; otherwise all leases would end. A follower of a later version
 * repeats the first heartbeat that it reads, so it is not taken for such a one.
 */
public final class LearnerLink {

    private static final int LOOKS_WITHOUT_REPEAT = 3;

    private boolean greeted;
    private boolean repeats;
    private OptionalLong probedNanos = OptionalLong.empty();
    private long packets;
    private int looks;

    public synchronized boolean isGreeted() {
        return greeted;
    }

    /** A heartbeat is in its queue. */
    public synchronized void greeted() {
        greeted = true;
    }

    /** Whether it may get a probe of this time. It has one at a time, or the fastest follower would fill the queue of a slower one. */
    public synchronized boolean takesProbe(long sentNanos) {
        boolean takes = probedNanos.isEmpty();
        if (takes) {
            probedNanos = OptionalLong.of(sentNanos);
        }
        return takes;
    }

    public synchronized void repeated(long heartbeatNanos) {
        repeats = true;
        if (probedNanos.isPresent() && heartbeatNanos - probedNanos.getAsLong() >= 0) {
            probedNanos = OptionalLong.empty();
        }
    }

    /**
     * Whether it repeats no heartbeats, and has sent something since the last look.
     *
     * @param received the number of all its packets
     */
    public synchronized boolean followsWithoutProof(long received) {
        boolean hasSent = received > packets;
        packets = received;
        if (hasSent && looks < LOOKS_WITHOUT_REPEAT) {
            looks++;
        }
        return hasSent && !repeats && looks == LOOKS_WITHOUT_REPEAT;
    }
}
