package org.apache.zookeeper.server.quorum;

import io.arkeeper.member.server.admission.ConnectionFilter;
import io.arkeeper.member.server.admission.FilteringServerSocket;
import io.arkeeper.member.server.admission.QuorumMessageParser;
import io.arkeeper.member.server.hold.Renewal;
import io.arkeeper.member.server.hold.SessionClaims;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.Set;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.ClientRecorder;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A leader whose quorum port stands behind a {@link ConnectionFilter}, that takes no followers of other ensembles, and
 * that looks for a leader again as soon as no quorum can follow it, or its majority is silent.
 *
 * <p>ZooKeeper's {@link Leader} accepts each follower with a known number, and waits {@code initLimit} for a quorum
 * even where the other servers follow another leader already.
 *
 * <p>It is in ZooKeeper's package because {@link #createServerSocket} is package-private.
 */
public final class GuardedLeader extends OrderedSyncLeader {

    private static final Logger LOG = LoggerFactory.getLogger(GuardedLeader.class);

    private final GuardedPeer peer;
    private final LeaderOwnTerm term;
    private final long heardBefore;
    private final Object lock = new Object();
    private Thread waiting; // guarded by the lock
    private boolean givenUp; // guarded by the lock

    GuardedLeader(GuardedPeer peer, GuardedLeaderServer server) throws IOException {
        super(peer, server);
        this.peer = peer;
        this.term = new LeaderOwnTerm(peer, this, server);
        this.heardBefore = peer.lostQuorum().heard();
    }

    /** A quorum is synchronized, and the server runs. */
    void serves() {
        term.serves();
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
        super.shutdown(reason);
    }

    /** Learners forward no client's ping, so this type marks a {@link Renewal}. */
    @Override
    public void submitLearnerRequest(Request request) {
        if (request.type == OpCode.ping && request.getOwner() instanceof LearnerHandler member) {
            term.renew(Renewal.read(request.readRequestBytes()), member);
        } else {
            term.server().moves().beforeOrdered(request.sessionId);
            super.submitLearnerRequest(request);
        }
    }

    /** A client connects again at another member, or that member asks about the sessions that it holds. */
    @Override
    public void revalidateSession(QuorumPacket question, LearnerHandler member) throws IOException {
        if (SessionClaims.matches(question.getData())) {
            term.answerClaim(question, member);
        } else if (peer.holdsConnections()) {
            ByteBuffer data = ByteBuffer.wrap(question.getData());
            term.server().moves().move(data.getLong(), data.getInt(), member.getSid(), () -> answer(question, member));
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

    /**
     * Called first for each follower, by a thread of its own. A follower that is ahead of the leader has its log cut,
     * wherever its transactions came from; so its ensemble is checked before the two agree on an epoch.
     */
    @Override
    public long getEpochToPropose(long sid, long lastAcceptedEpoch) throws InterruptedException, IOException {
        if (sid != peer.getMyId() && peer.isForeign(sid)) {
            throw new IOException(
                    "server %d holds data of another ensemble and must not follow this leader".formatted(sid));
        }
        if (sid != peer.getMyId()) {
            return super.getEpochToPropose(sid, lastAcceptedEpoch);
        }
        beginToWait();
        try {
            return super.getEpochToPropose(sid, lastAcceptedEpoch);
        } finally {
            endWait();
        }
    }

    /**
     * ZooKeeper asks whether a new configuration moves the leader, and commits nothing more if it does. It resolves the
     * leader's name twice for that, and two name servers with caches can give two addresses. So the names are compared.
     */
    @Override
    MultipleAddresses recreateSocketAddresses(MultipleAddresses addresses) {
        return new MultipleAddresses(addresses.getAllAddresses().stream()
                .map(address -> InetSocketAddress.createUnresolved(address.getHostString(), address.getPort()))
                .toList());
    }

    public ClientRecorder clients() {
        return term.server().clients();
    }

    public ZooKeeperServer server() {
        return zk;
    }

    /** The newest transaction that a quorum has acknowledged, or an earlier one: it takes no lock that writes need. */
    public long committed() {
        return lastCommitted;
    }

    private void beginToWait() {
        synchronized (lock) {
            waiting = Thread.currentThread();
        }
        peer.setCandidate(Optional.of(this));
        reconsider(); // what was heard before there was a candidate
    }

    /** Leaves no interruption behind that was meant for the wait. */
    private void endWait() {
        peer.setCandidate(Optional.empty());
        synchronized (lock) {
            waiting = null;
            if (givenUp) {
                Thread.interrupted();
            }
        }
    }

    /** Ends the wait for a quorum, and with it the leader, if there can be none. */
    void reconsider() {
        Set<Long> coming;
        synchronized (connectingFollowers) {
            coming = Set.copyOf(connectingFollowers);
        }
        long round = peer.getElectionAlg() instanceof FastLeaderElection election ? election.logicalclock.get() : 0;
        Set<Long> connected = peer.getQuorumCnxManager().senderWorkerMap.keySet();
        boolean lost = peer.lostQuorum()
                .leavesNoQuorumFor(peer.getMyId(), round, heardBefore, coming, connected, peer.getQuorumVerifier());
        synchronized (lock) {
            if (lost && waiting != null && !givenUp) {
                LOG.info("stops leading: no quorum can form in election round {}; electing again", round);
                givenUp = true;
                waiting.interrupt();
            }
        }
    }

    /** Called by the constructor of ZooKeeper's class, so no field of this class is set yet. */
    @Override
    Optional<ServerSocket> createServerSocket(InetSocketAddress address, boolean portUnification, boolean tls) {
        GuardedPeer owner = (GuardedPeer) self;
        return super.createServerSocket(address, portUnification, tls)
                .map(socket -> filtered(
                        socket, owner.filter("quorum", new QuorumMessageParser(owner.isQuorumSaslAuthEnabled()))));
    }

    private static ServerSocket filtered(ServerSocket socket, ConnectionFilter filter) {
        try {
            return new FilteringServerSocket(socket, filter);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
