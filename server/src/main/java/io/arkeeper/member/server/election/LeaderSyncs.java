package io.arkeeper.member.server.election;

import io.arkeeper.member.server.term.LeaderRules;
import io.arkeeper.member.server.term.WaitingSyncs;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.zookeeper.server.quorum.LearnerHandler;
import org.apache.zookeeper.server.quorum.LearnerSyncRequest;
import org.apache.zookeeper.server.quorum.QuorumAccess;

/** Tells {@link WaitingSyncs} what the leader knows of its majority, and sends the heartbeats that they ask for. */
public final class LeaderSyncs {

    private final LeaderRules rules;
    private final boolean repeatsHeartbeats;
    private final Runnable sendHeartbeat;
    private final WaitingSyncs<LearnerSyncRequest> waiting;

    /** @param repeatsHeartbeats whether followers do; otherwise a {@code sync} waits for no majority, as in ZooKeeper */
    LeaderSyncs(
            LeaderRules rules, boolean repeatsHeartbeats, Runnable sendHeartbeat, Consumer<LearnerSyncRequest> answer) {
        this.rules = rules;
        this.repeatsHeartbeats = repeatsHeartbeats;
        this.sendHeartbeat = sendHeartbeat;
        this.waiting = new WaitingSyncs<>(answer);
    }

    /** The member that has forwarded the request followed after it was made. Of three voters, that is a majority with the leader. */
    public void onArrived(LearnerSyncRequest sync) {
        Set<Long> sender =
                sync.getOwner() instanceof LearnerHandler member ? Set.of(QuorumAccess.sid(member)) : Set.of();
        waiting.onArrived(System.nanoTime(), sync, !repeatsHeartbeats || rules.isMajority(sender));
        advance();
    }

    /** See {@link WaitingSyncs#onOrdered}. */
    public void onOrdered() {
        waiting.onOrdered();
        advance();
    }

    /** See {@link WaitingSyncs#beforeCommit}. */
    public void beforeCommit() {
        waiting.beforeCommit();
    }

    void advance() {
        if (waiting.advance(System.nanoTime(), rules.ledNanos())) {
            sendHeartbeat.run();
        }
    }
}
