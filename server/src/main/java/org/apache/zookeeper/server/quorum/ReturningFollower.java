package org.apache.zookeeper.server.quorum;

import io.arkeeper.core.database.Zxid;
import io.arkeeper.member.server.election.MajorityWatch;
import java.time.Duration;

/**
 * Prepares a leader for a follower that connects again within its term.
 *
 * <p>The synchronization removes from that follower's log each proposal that the leader has not applied, and sends it again. ZooKeeper
 * goes on counting the follower for these, so a committed transaction can be in the logs of only a minority (ZOOKEEPER-5143).
 *
 * <p>It is in ZooKeeper's package because the leader's proposals are package-private.
 */
final class ReturningFollower {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(1);

    private ReturningFollower() {}

    /** Returns when no proposal that the synchronization may remove is committed, or can be, with this follower's acknowledgement. */
    static void prepare(Leader leader, LearnerHandler follower) throws InterruptedException {
        closeFormerConnections(leader, follower);
        long committed = forgetAcknowledgements(leader, follower.getSid());
        while (Zxid.counter(committed) > 0 && leader.getZKDatabase().getmaxCommittedLog() < committed) {
            Thread.sleep(POLL_INTERVAL); // the end of the term interrupts it
        }
    }

    /** Whether the calling thread reads from a connection that is closed, but may have acknowledgements left in its buffer. */
    static boolean readsFormerConnection(Leader leader) {
        return Thread.currentThread() instanceof LearnerHandler connection && !leader.isLearnerSynced(connection);
    }

    private static void closeFormerConnections(Leader leader, LearnerHandler follower) {
        for (LearnerHandler other : leader.getForwardingFollowers()) {
            if (other.getSid() == follower.getSid()) {
                MajorityWatch.resetWhenClosed(other);
                other.shutdown();
            }
        }
    }

    /** Returns the last committed zxid. */
    private static long forgetAcknowledgements(Leader leader, long follower) {
        synchronized (leader) {
            leader.outstandingProposals.values().stream()
                    .flatMap(proposal -> proposal.qvAcksetPairs.stream())
                    .forEach(voters -> voters.getAckset().remove(follower));
            return leader.lastCommitted;
        }
    }
}
