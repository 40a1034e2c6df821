package org.apache.zookeeper.server.quorum;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.apache.zookeeper.server.quorum.FastLeaderElection.Notification;
import org.apache.zookeeper.server.quorum.QuorumPeer.ServerState;

/**
 * The queue of notifications that an election reads. It ends the election's last wait as soon as no other vote can
 * arrive.
 *
 * <p>ZooKeeper's {@link FastLeaderElection} waits another 200 ms once a quorum agrees, in case a server votes for a
 * better leader. Here the wait ends early when each other voter has voted for the same leader. The leader that was lost
 * is not waited for once it is disconnected. Any other disconnected server is: it may be starting, and be connected
 * with other servers already.
 *
 * <p>It is in ZooKeeper's package because the election's queue and its current vote are package-private.
 */
@SuppressWarnings("serial") // it is never serialised
final class ElectionInbox extends LinkedBlockingQueue<Notification> {

    /**
     * What a server votes for.
     *
     * @param round of the election, {@code electionEpoch} in notifications
     */
    record Ballot(long leader, long zxid, long peerEpoch, long round) {

        static Ballot of(Notification vote) {
            return new Ballot(vote.leader, vote.zxid, vote.peerEpoch, vote.electionEpoch);
        }
    }

    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(5); // the queue learns of no closed connection

    private final Duration finalWait;
    private final Supplier<Ballot> own;
    private final Supplier<Set<Long>> others;
    private final LongPredicate lost;
    private final BooleanSupplier votes;
    private final Map<Long, Notification> latest = new HashMap<>(); // used by the electing thread only

    /**
     * @param finalWait how long the election waits once a quorum agrees; this duration identifies that wait
     * @param own the current vote of this server
     * @param others the ids of the other voters
     * @param lost whether the server with this id was the last leader and is disconnected
     * @param votes whether this server is a voter
     */
    ElectionInbox(
            Duration finalWait,
            Supplier<Ballot> own,
            Supplier<Set<Long>> others,
            LongPredicate lost,
            BooleanSupplier votes) {
        this.finalWait = finalWait;
        this.own = own;
        this.others = others;
        this.lost = lost;
        this.votes = votes;
    }

    /** Replaces the queue of {@code election}. Call it before the first election. */
    static void of(FastLeaderElection election, QuorumPeer peer) {
        ElectionInbox inbox = new ElectionInbox(
                Duration.ofMillis(FastLeaderElection.finalizeWait),
                () -> new Ballot(
                        election.proposedLeader,
                        election.proposedZxid,
                        election.proposedEpoch,
                        election.logicalclock.get()),
                () -> others(peer),
                voter -> voter == peer.getCurrentVote().getId() && !election.manager.senderWorkerMap.containsKey(voter),
                () -> peer.getCurrentAndNextConfigVoters().contains(peer.getMyId()));
        LinkedBlockingQueue<Notification> before = election.recvqueue;
        election.recvqueue = inbox;
        before.drainTo(inbox);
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
            latest.put(next.sid, next);
        }
        return next;
    }

    private Notification pollUntilAllHeard() throws InterruptedException {
        long end = System.nanoTime() + finalWait.toNanos();
        Notification next = super.poll();
        while (next == null && !isDecided() && System.nanoTime() < end) {
            next = super.poll(LOOK_NANOS, TimeUnit.NANOSECONDS);
        }
        return next;
    }

    private boolean isDecided() {
        Ballot ballot = own.get();
        return others.get().stream().allMatch(voter -> hasVotedFor(voter, ballot) || lost.test(voter));
    }

    private boolean hasVotedFor(long voter, Ballot ballot) {
        Notification vote = latest.get(voter);
        return vote != null
                && vote.state == ServerState.LOOKING
                && Ballot.of(vote).equals(ballot);
    }
}
