package org.apache.zookeeper.server.quorum;

import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * A learner's sessions. ZooKeeper reports each session to the leader as active when it applies its creation, also if it only catches up
 * and the client has long gone.
 */
final class ReplayingSessionTracker extends LearnerSessionTracker {

    private final Map<Long, Integer> timeouts;
    private final BooleanSupplier isReplaying;

    /** @param isReplaying whether the next transaction is one of the synchronization */
    ReplayingSessionTracker(LearnerZooKeeperServer server, BooleanSupplier isReplaying) {
        super(
                server,
                server.getZKDatabase().getSessionWithTimeOuts(),
                server.getTickTime(),
                server.self.getMyId(),
                server.self.areLocalSessionsEnabled(),
                server.getZooKeeperServerListener());
        this.timeouts = server.getZKDatabase().getSessionWithTimeOuts();
        this.isReplaying = isReplaying;
    }

    /** No local session is older than the term, so a replayed creation upgrades none. */
    @Override
    public synchronized boolean commitSession(long session, int timeout) {
        return isReplaying.getAsBoolean()
                ? timeouts.put(session, timeout) == null
                : super.commitSession(session, timeout);
    }
}
