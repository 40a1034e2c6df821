package org.apache.zookeeper.server.quorum;

import io.arkeeper.core.database.Zxid;
import io.arkeeper.member.server.admission.ConnectionFilter;
import io.arkeeper.member.server.admission.FilteringServerSocket;
import io.arkeeper.member.server.admission.PeerAdmission;
import io.arkeeper.member.server.election.ServerNames;
import io.arkeeper.member.server.hold.LeaderTerm;
import io.arkeeper.member.server.peer.PeerParts;
import io.arkeeper.member.server.requests.ClientRecorder;
import io.arkeeper.member.server.requests.OrderedSync;
import io.arkeeper.member.server.term.Renewal;
import io.arkeeper.member.server.term.SessionClaims;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Puts the member's parts into ZooKeeper's leader: {@link PeerAdmission} at the quorum port, {@code QuorumWait} while it waits
 * for followers, {@link LeaderTerm} while it serves, {@link ReturningFollower} and {@link OrderedSync}.
 */
public final class GuardedLeader extends Leader {

    private static final Duration TIME_TO_WRITE_THE_LOG = Duration.ofMillis(500);

    private static final Logger LOG = LoggerFactory.getLogger(GuardedLeader.class);

    private final PeerParts parts;
    private final GuardedLeaderServer server;
    private final LeaderTerm term;
    private final long heardBefore;

    GuardedLeader(GuardedPeer peer, GuardedLeaderServer server) throws IOException {
        super(peer, server);
        this.parts = peer.parts;
        this.server = server;
        this.term = new LeaderTerm(
                parts.rules(), parts.held(), this, server, server.moves, server.backlog::isFull, this::answerSync);
        this.heardBefore = parts.quorumWait().heard();
    }

    LeaderTerm term() {
        return term;
    }

    @Override
    void lead() throws IOException, InterruptedException {
        try {
            super.lead();
        } catch (InterruptedException e) {
            String why = term.end().orElseThrow(() -> e);
            LOG.warn("stops leading: {}", why);
            shutdown(why);
        } finally {
            term.end();
        }
    }

    @Override
    void shutdown(String reason) {
        term.end();
        // ZooKeeper lets the learners go only after its log is written. Until then they get answers, and so they stay.
        Duration grace = parts.rules().hasStalledDisk() ? Duration.ZERO : TIME_TO_WRITE_THE_LOG;
        CompletableFuture.delayedExecutor(grace.toMillis(), TimeUnit.MILLISECONDS, Thread::startVirtualThread)
                .execute(() -> getLearners().forEach(LearnerHandler::shutdown));
        super.shutdown(reason);
    }

    /** Learners forward no client's ping, so this type marks a {@link Renewal}. */
    @Override
    public void submitLearnerRequest(Request request) {
        if (request.type == OpCode.ping && request.getOwner() instanceof LearnerHandler member) {
            term.renew(Renewal.read(request.readRequestBytes()), member);
        } else {
            if (request.type == OpCode.createSession && request.getOwner() instanceof LearnerHandler member) {
                term.greet(member);
            }
            server.moves.beforeOrdered(request.sessionId);
            super.submitLearnerRequest(request);
        }
    }

    /** A client connects again at another member, or that member asks about the sessions that it holds. */
    @Override
    public void revalidateSession(QuorumPacket question, LearnerHandler member) throws IOException {
        if (SessionClaims.matches(question.getData())) {
            term.answerClaim(question, member);
        } else if (parts.rules().holdsConnections()) {
            term.greet(member);
            ByteBuffer data = ByteBuffer.wrap(question.getData());
            server.moves.move(data.getLong(), data.getInt(), member.getSid(), () -> answer(question, member));
        } else {
            super.revalidateSession(question, member);
        }
    }

    private void answer(QuorumPacket question, LearnerHandler member) {
        try {
            super.revalidateSession(question, member);
        } catch (IOException e) {
            throw new UncheckedIOException(e); // it reads and writes arrays
        }
    }

    /** Called in the order of the requests. */
    @Override
    public synchronized void processSync(LearnerSyncRequest sync) {
        if (sync instanceof OrderedSync own) {
            server.commitProcessor.processRequest(own.checked());
        }
        term.syncs().onArrived(sync);
        super.processSync(sync);
    }

    /** Called when everything that was proposed before is committed. */
    @Override
    public void sendSync(LearnerSyncRequest sync) {
        term.syncs().onOrdered();
    }

    @Override
    public void commit(long zxid) {
        term.syncs().beforeCommit();
        super.commit(zxid);
    }

    @Override
    public void commitAndActivate(long zxid, long designatedLeader) {
        term.syncs().beforeCommit();
        super.commitAndActivate(zxid, designatedLeader);
    }

    private void answerSync(LearnerSyncRequest sync) {
        if (sync instanceof OrderedSync own) {
            server.commitProcessor.commit(own.original());
        } else {
            super.sendSync(sync);
        }
    }

    /** Called first for each follower, by a thread of its own, and by the leader, which waits here for a quorum. */
    @Override
    public long getEpochToPropose(long sid, long lastAcceptedEpoch) throws InterruptedException, IOException {
        if (sid != self.getMyId()) {
            parts.admission().requireOwnFollower(sid);
            return super.getEpochToPropose(sid, lastAcceptedEpoch);
        }
        if (!parts.options().isStock()) {
            parts.quorumWait().begin(this, heardBefore);
        }
        try {
            return super.getEpochToPropose(sid, lastAcceptedEpoch);
        } finally {
            parts.quorumWait().end();
        }
    }

    /** Called last before a learner is synchronized, by its thread, and once by the leader. */
    @Override
    public void waitForEpochAck(long sid, StateSummary state) throws IOException, InterruptedException {
        super.waitForEpochAck(sid, state);
        if (Thread.currentThread() instanceof LearnerHandler learner) {
            ReturningFollower.prepare(this, learner);
        }
    }

    @Override
    public synchronized void processAck(long sid, long zxid, SocketAddress from) {
        if (!ReturningFollower.readsFormerConnection(this)) {
            super.processAck(sid, zxid, from);
        }
    }

    /** ZooKeeper compares these to see whether a new configuration moves the leader, and commits nothing more if it does. */
    @Override
    MultipleAddresses recreateSocketAddresses(MultipleAddresses addresses) {
        return ServerNames.unresolved(addresses);
    }

    public ClientRecorder clients() {
        return server.clients;
    }

    public ZooKeeperServer server() {
        return zk;
    }

    /** The newest transaction that a quorum has acknowledged, or an earlier one: it takes no lock that writes need. */
    public long committed() {
        return lastCommitted;
    }

    /** The same, but until the first commit of the term the zxid that its database had before. */
    public long lastCommittedTransaction() {
        long committed = lastCommitted;
        return Zxid.counter(committed) == 0 ? electedWith() : committed;
    }

    /** The zxid that its database had before the term. */
    public long electedWith() {
        return leaderStateSummary.getLastZxid();
    }

    /** See {@link LeaderTerm#isFollowedSince}. */
    public boolean isFollowedSince(long nanos) {
        return term.isFollowedSince(nanos);
    }

    /** Called by the constructor of ZooKeeper's class, so no field of this class is set yet. */
    @Override
    Optional<ServerSocket> createServerSocket(InetSocketAddress address, boolean portUnification, boolean tls) {
        PeerAdmission admission = ((GuardedPeer) self).parts.admission();
        return super.createServerSocket(address, portUnification, tls)
                .map(socket -> filtered(socket, admission.quorumPort(self.isQuorumSaslAuthEnabled())));
    }

    private static ServerSocket filtered(ServerSocket socket, ConnectionFilter filter) {
        try {
            return new FilteringServerSocket(socket, filter);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
