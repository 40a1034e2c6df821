package org.apache.zookeeper.server.quorum;

import io.arkeeper.member.server.election.Ballots;
import io.arkeeper.member.server.election.Ballots.Ballot;
import io.arkeeper.member.server.election.VoteGuard;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.zookeeper.server.quorum.FastLeaderElection.Notification;
import org.apache.zookeeper.server.quorum.QuorumPeer.ServerState;

/** The queue of notifications that an election reads. It ends the election's last wait when the {@link Ballots} are complete. */
@SuppressWarnings("serial") // it is never serialised
final class ElectionInbox extends GuardedVotes {

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5); // the queue learns of no closed connection

    private final Duration finalWait;
    private final Ballots ballots;
    private final BooleanSupplier votes;

    /**
     * @param finalWait how long the election waits once a quorum agrees; this duration identifies that wait
     * @param votes whether this server is a voter
     */
    ElectionInbox(Duration finalWait, Ballots ballots, BooleanSupplier votes, VoteGuard guard, long self) {
        super(guard, self);
        this.finalWait = finalWait;
        this.ballots = ballots;
        this.votes = votes;
    }

    static ElectionInbox of(FastLeaderElection election, QuorumPeer peer, VoteGuard guard) {
        Ballots ballots = new Ballots(
                () -> new Ballot(
                        election.proposedLeader,
                        election.proposedZxid,
                        election.proposedEpoch,
                        election.logicalclock.get()),
                () -> others(peer),
                voter ->
                        voter == peer.getCurrentVote().getId() && !election.manager.senderWorkerMap.containsKey(voter));
        return new ElectionInbox(
                Duration.ofMillis(FastLeaderElection.finalizeWait),
                ballots,
                () -> peer.getCurrentAndNextConfigVoters().contains(peer.getMyId()),
                guard,
                peer.getMyId());
    }

    private static Set<Long> others(QuorumPeer peer) {
        Set<Long> voters = peer.getCurrentAndNextConfigVoters();
        voters.remove(peer.getMyId());
        return voters;
    }

    /**
     * A voter that is electing answers a server without a vote with its former leader. That server would count the answer
     * as a vote, and wait {@code initLimit} for a leader that is frozen.
     */
    @Override
    public boolean offer(Notification vote) {
        return (vote.state == ServerState.LOOKING && !votes.getAsBoolean()) || super.offer(vote);
    }

    @Override
    public Notification poll(long timeout, TimeUnit unit) throws InterruptedException {
        Notification next =
                unit.toNanos(timeout) == finalWait.toNanos() ? pollUntilAllHeard() : super.poll(timeout, unit);
        if (next != null) {
            Ballot ballot = new Ballot(next.leader, next.zxid, next.peerEpoch, next.electionEpoch);
            ballots.heard(next.sid, ballot, next.state == ServerState.LOOKING);
        }
        return next;
    }

    private Notification pollUntilAllHeard() throws InterruptedException {
        long end = System.nanoTime() + finalWait.toNanos();
        Notification next = super.poll();
        while (next == null && !ballots.areComplete() && System.nanoTime() < end) {
            next = super.poll(POLL_NANOS, TimeUnit.NANOSECONDS);
        }
        return next;
    }
}
