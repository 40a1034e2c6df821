package org.apache.zookeeper.server.quorum;

import io.arkeeper.member.server.hold.Renewal;
import io.arkeeper.member.server.hold.SessionClaims;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.zookeeper.common.Time;
import org.apache.zookeeper.server.ServerCnxn;
import org.apache.zookeeper.server.util.ZxidUtils;

/** The leader's own term: it steps down when it hears no majority, and answers what members ask about sessions. */
final class LeaderOwnTerm implements Term {

    private final GuardedPeer peer;
    private final GuardedLeaderServer server;
    private final MajorityWatch majority;
    private Optional<Thread> leading = Optional.empty(); // guarded by this
    private Optional<String> steppedDown = Optional.empty(); // guarded by this

    LeaderOwnTerm(GuardedPeer peer, Leader leader, GuardedLeaderServer server) {
        this.peer = peer;
        this.server = server;
        this.majority = new MajorityWatch(peer, leader, this::stepDown);
    }

    /** Called by the thread that leads, before its loop. */
    void serves() {
        synchronized (this) {
            leading = Optional.of(Thread.currentThread());
        }
        peer.held().serves(this, ZxidUtils.getEpochFromZxid(server.getZxid()));
        majority.start();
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
    synchronized Optional<String> end() {
        majority.close();
        if (leading.isPresent() && peer.holdsConnections()) {
            noteTouches();
        }
        leading = Optional.empty();
        if (steppedDown.isPresent()) {
            Thread.interrupted();
        }
        return steppedDown;
    }

    /** The leader's own tracker knows when each session would expire. */
    private void noteTouches() {
        long now = System.nanoTime();
        long nowMillis = Time.currentElapsedTime();
        server.getSessionExpiryMap().forEach((expiryMillis, sessions) -> sessions.stream()
                .flatMap(session -> peer.connectionOf(session).stream())
                .forEach(connection -> connection.touched(
                        now + TimeUnit.MILLISECONDS.toNanos(expiryMillis - nowMillis - connection.sessionTimeout()))));
    }

    /** Touches a member's sessions, as ZooKeeper does for the answer to a ping, and confirms that. */
    void renew(Renewal renewal, LearnerHandler member) {
        majority.followed().repeated(member.getSid(), renewal.heartbeatNanos());
        Set<Long> touched = new HashSet<>();
        renewal.timeouts().forEach((session, timeout) -> {
            if (server.getSessionTracker().touchSession(session, timeout)) {
                touched.add(session);
            }
        });
        long led = majority.followed().majorityNanos();
        byte[] receipt = renewal.receipt(System.nanoTime() - led, touched).bytes();
        member.queuePacket(new QuorumPacket(Leader.REVALIDATE, -1, receipt, null));
    }

    /** Answers a member's question about the sessions that it holds. */
    void answerClaim(QuorumPacket question, LearnerHandler member) {
        Set<Long> confirmed = peer.holdsConnections()
                ? server.moves().claim(SessionClaims.readQuestion(question.getData()), member.getSid(), member)
                : Set.of();
        member.queuePacket(new QuorumPacket(Leader.REVALIDATE, -1, SessionClaims.answer(confirmed), null));
    }

    @Override
    public GuardedLeaderServer server() {
        return server;
    }

    @Override
    public OptionalLong ledNanos() {
        return peer.holdsConnections() ? OptionalLong.of(majority.followed().majorityNanos()) : OptionalLong.empty();
    }

    @Override
    public void claim(Map<Long, Integer> timeouts, Consumer<Set<Long>> confirmed) {
        confirmed.accept(server.moves().claim(timeouts, peer.getMyId(), ServerCnxn.me));
    }
}
