package org.apache.zookeeper.server.quorum;

import io.arkeeper.member.failover.SessionClaims;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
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
        leading = Optional.empty();
        if (steppedDown.isPresent()) {
            Thread.interrupted();
        }
        return steppedDown;
    }

    /** Answers a member's question about the sessions that it holds. */
    void answerClaim(QuorumPacket question, LearnerHandler member) {
        Set<Long> confirmed = recordsMoves()
                ? server.moves().claim(SessionClaims.readQuestion(question.getData()), member.getSid(), member)
                : Set.of();
        member.queuePacket(new QuorumPacket(Leader.REVALIDATE, -1, SessionClaims.answer(confirmed), null));
    }

    @Override
    public GuardedLeaderServer server() {
        return server;
    }

    @Override
    public boolean recordsMoves() {
        return peer.holdsConnections();
    }

    @Override
    public Duration silence() {
        return majority.silence();
    }

    @Override
    public void claim(Map<Long, Integer> timeouts, Consumer<Set<Long>> confirmed) {
        confirmed.accept(server.moves().claim(timeouts, peer.getMyId(), ServerCnxn.me));
    }
}
