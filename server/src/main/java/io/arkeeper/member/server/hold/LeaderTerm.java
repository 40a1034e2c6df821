package io.arkeeper.member.server.hold;

import io.arkeeper.member.common.Loop;
import io.arkeeper.member.server.election.FailoverRules;
import io.arkeeper.member.server.election.LeaderSyncs;
import io.arkeeper.member.server.election.MajorityWatch;
import io.arkeeper.member.server.term.Renewal;
import io.arkeeper.member.server.term.SessionClaims;
import io.arkeeper.member.server.term.SessionMoves;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException.SessionExpiredException;
import org.apache.zookeeper.common.Time;
import org.apache.zookeeper.server.ServerCnxn;
import org.apache.zookeeper.server.quorum.Leader;
import org.apache.zookeeper.server.quorum.LeaderZooKeeperServer;
import org.apache.zookeeper.server.quorum.LearnerHandler;
import org.apache.zookeeper.server.quorum.LearnerSyncRequest;
import org.apache.zookeeper.server.quorum.QuorumAccess;
import org.apache.zookeeper.server.quorum.QuorumPacket;
import org.apache.zookeeper.server.util.ZxidUtils;

/**
 * The leader's own term: it steps down when {@link MajorityWatch} says so, and answers what members ask about sessions.
 *
 * <p><b>Invariant.</b> The leading thread is interrupted only between {@link #start} and {@link #end}.
 */
public final class LeaderTerm implements Term {

    private final FailoverRules rules;
    private final HeldConnections held;
    private final SessionMoves moves;
    private final LeaderZooKeeperServer server;
    private final MajorityWatch majority;
    private final boolean holds;
    private final Loop renewing;
    private Optional<Thread> leading = Optional.empty(); // guarded by this
    private Optional<String> steppedDown = Optional.empty(); // guarded by this

    public LeaderTerm(
            FailoverRules rules,
            HeldConnections held,
            Leader leader,
            LeaderZooKeeperServer server,
            SessionMoves moves,
            BooleanSupplier isBacklogFull,
            Consumer<LearnerSyncRequest> answerSync) {
        this.rules = rules;
        this.held = held;
        this.moves = moves;
        this.server = server;
        this.majority = new MajorityWatch(rules, leader, isBacklogFull, this::stepDown, answerSync);
        this.holds = rules.holdsConnections();
        this.renewing = new Loop("own-leases", rules.heartbeatPeriod(), this::noteTouches);
    }

    @Override
    public void start() {
        synchronized (this) {
            leading = Optional.of(Thread.currentThread());
        }
        majority.start();
        if (holds) {
            renewing.start();
        }
    }

    /** The loop would look at a flag only twice a tick. */
    private synchronized void stepDown(String why) {
        leading.ifPresent(thread -> {
            steppedDown = Optional.of(why);
            thread.interrupt();
        });
    }

    /**
     * Leaves no interruption behind for the shutdown, if the thread that leads calls it.
     *
     * @return why it has stepped down, if it has
     */
    public synchronized Optional<String> end() {
        majority.close();
        renewing.close();
        if (leading.isPresent() && holds) {
            noteTouches();
        }
        leading = Optional.empty();
        if (steppedDown.isPresent()) {
            Thread.interrupted();
        }
        return steppedDown;
    }

    /** The leader's own tracker knows when each session would expire. It lists local sessions too, but not all of them. */
    private void noteTouches() {
        long now = System.nanoTime();
        long nowMillis = Time.currentElapsedTime();
        Map<Long, Set<Long>> expiring = server.getSessionExpiryMap(); // a few groups, one for each tick
        Map<Long, Integer> global = server.getZKDatabase().getSessionWithTimeOuts();
        held.leases()
                .renew(connection -> expiring.forEach((expiryMillis, sessions) -> {
                    if (sessions.contains(connection.session()) && global.containsKey(connection.session())) {
                        long ago = nowMillis + connection.sessionTimeout() - expiryMillis;
                        connection.lease().touched(this, now - TimeUnit.MILLISECONDS.toNanos(ago));
                    }
                }));
    }

    public LeaderSyncs syncs() {
        return majority.syncs();
    }

    /** See {@link MajorityWatch#awaitMajority}. */
    public boolean awaitMajority() {
        return majority.awaitMajority();
    }

    /** Whether a majority has followed it at or after this moment of {@code System.nanoTime}. */
    public boolean isFollowedSince(long nanos) {
        return majority.ledNanos() - nanos >= 0;
    }

    /** Call it before a member learns that a session is valid, because it must know by then that it needs a lease. */
    public void greet(LearnerHandler member) {
        majority.greet(member);
    }

    /** Touches a member's sessions, as ZooKeeper does for the answer to a ping, and confirms that. */
    public void renew(Renewal renewal, LearnerHandler member) {
        majority.repeated(member, renewal.heartbeatNanos());
        Set<Long> touched = new HashSet<>();
        renewal.timeouts().forEach((session, timeout) -> {
            if (server.getSessionTracker().touchSession(session, timeout)) {
                touched.add(session);
            }
        });
        long led = majority.ledNanos();
        byte[] receipt = renewal.receipt(System.nanoTime() - led, touched).bytes();
        QuorumAccess.sendTo(member, QuorumAccess.revalidation(receipt));
    }

    /** Answers a member's question about the sessions that it holds. */
    public void answerClaim(QuorumPacket question, LearnerHandler member) {
        greet(member);
        Set<Long> confirmed = holds
                ? confirm(SessionClaims.readQuestion(question.getData()), QuorumAccess.sid(member), member)
                : Set.of();
        QuorumAccess.sendTo(member, QuorumAccess.revalidation(SessionClaims.answer(confirmed)));
    }

    @Override
    public LeaderZooKeeperServer server() {
        return server;
    }

    @Override
    public boolean grantsLeases() {
        return holds;
    }

    @Override
    public OptionalLong ledNanos() {
        return holds ? OptionalLong.of(majority.ledNanos()) : OptionalLong.empty();
    }

    @Override
    public void claim(Map<Long, Integer> timeouts, Consumer<Set<Long>> confirmed) {
        confirmed.accept(confirm(timeouts, rules.peer().getMyId(), ServerCnxn.me));
    }

    /** @param owner ZooKeeper's handle of the member */
    private Set<Long> confirm(Map<Long, Integer> timeouts, long member, Object owner) {
        if (ZxidUtils.getCounterFromZxid(server.getZxid()) == 0) {
            // After a term without a transaction, ZooKeeper may synchronize by snapshot, which ends all holds.
            server.submitLearnerRequest(new AppliedRequest(0, 0, () -> {}));
        }
        return moves.claim(timeouts, member, session -> trySetOwner(session, owner));
    }

    private boolean trySetOwner(long session, Object owner) {
        try {
            server.setOwner(session, owner);
            return true;
        } catch (SessionExpiredException e) {
            return false;
        }
    }
}
