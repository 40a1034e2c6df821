package org.apache.zookeeper.server.quorum;

import io.arkeeper.core.MemberId;
import io.arkeeper.core.election.Progress;
import io.arkeeper.member.server.election.VoteGuard;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.zookeeper.server.quorum.FastLeaderElection.Notification;
import org.apache.zookeeper.server.quorum.QuorumPeer.ServerState;

/**
 * The queue of notifications that an election reads. It holds back each vote that the {@link VoteGuard} does not count
 * yet. The server's own vote passes here too, so the server neither adopts such a candidate nor completes its quorum.
 *
 * <p>The news that the others have a leader is never held back, so a member joins a running ensemble at once.
 */
@SuppressWarnings("serial") // it is never serialised
class GuardedVotes extends LinkedBlockingQueue<Notification> {

    private final VoteGuard guard;
    private final long self;
    private final Map<Long, Notification> heldBack = new LinkedHashMap<>(); // the last one of each server
    private Progress own = Progress.EMPTY;
    private boolean hasElected; // all three are guarded by this

    GuardedVotes(VoteGuard guard, long self) {
        this.guard = guard;
        this.self = self;
    }

    /** Call it before the first election. */
    final void replaceQueueOf(FastLeaderElection election) {
        LinkedBlockingQueue<Notification> before = election.recvqueue;
        election.recvqueue = this;
        before.drainTo(this);
    }

    /**
     * Call it before each election, with the server's own database. The voters may have gone on since the last one; those
     * that still elect repeat their votes.
     */
    final synchronized void electsWith(Progress database) {
        if (hasElected) {
            guard.forgetVotes();
        }
        hasElected = true;
        own = database;
        recount();
    }

    @Override
    public synchronized boolean offer(Notification vote) {
        // A server that takes itself for an observer proposes Long.MIN_VALUE, whatever it holds.
        if (vote.state == ServerState.LOOKING && vote.zxid != Long.MIN_VALUE) {
            guard.heard(new MemberId(Math.toIntExact(vote.sid)), candidate(vote));
        }
        heldBack.put(vote.sid, vote);
        recount();
        return true;
    }

    final synchronized void recount() {
        heldBack.values().removeIf(vote -> counts(vote) && super.offer(vote));
    }

    private boolean counts(Notification vote) {
        return (vote.state != ServerState.LOOKING && vote.leader != self) || guard.counts(own, candidate(vote));
    }

    private static Progress candidate(Notification vote) {
        return new Progress(vote.peerEpoch, vote.zxid);
    }
}
