package org.apache.zookeeper.server.quorum;

import io.arkeeper.member.server.election.LeaderAddress;
import io.arkeeper.member.server.requests.ReadableRequests;
import io.arkeeper.member.server.stats.RequestStats;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import org.apache.zookeeper.proto.RequestHeader;
import org.apache.zookeeper.server.FinalRequestProcessor;
import org.apache.zookeeper.server.HoldableConnection;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.RequestRecord;
import org.apache.zookeeper.server.RequestThrottler;
import org.apache.zookeeper.server.ServerCnxn;
import org.apache.zookeeper.server.ServerStats;
import org.apache.zookeeper.server.SyncRequestProcessor;
import org.apache.zookeeper.server.ZooKeeperServerListener;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;

/**
 * A follower that checks its leader's ensemble, leaves a silent leader and holds connections, see {@link LearnerTerm}.
 *
 * <p>It is in ZooKeeper's package because the constructors of {@link Follower} and of its server are package-private.
 */
final class GuardedFollower extends RetryingFollower {

    private static final Duration TIMEOUT = Duration.ofMillis(400); // as long as ZooKeeper's own follower

    private final GuardedPeer peer;
    private final LeaderAddress leaderAddress;
    private volatile Optional<LearnerTerm> term = Optional.empty();

    GuardedFollower(GuardedPeer peer, FileTxnSnapLog files, LeaderAddress leaderAddress) throws IOException {
        super(peer, new Server(files, peer), TIMEOUT, peer::isConnectedWithLeader);
        this.peer = peer;
        this.leaderAddress = leaderAddress;
    }

    @Override
    protected void connectToLeader(MultipleAddresses address, String hostname) throws IOException {
        super.connectToLeader(address, hostname);
        peer.requireSameEnsemble(sock, hostname);
        term = Optional.of(new LearnerTerm(peer, this));
    }

    @Override
    protected void sockConnect(Socket socket, InetSocketAddress leader, int timeout) throws IOException {
        super.sockConnect(socket, leaderAddress.next(leader), timeout);
    }

    @Override
    protected void syncWithLeader(long newLeaderZxid) throws Exception {
        super.syncWithLeader(newLeaderZxid);
        term.orElseThrow().serves(newLeaderZxid);
    }

    @Override
    void writePacket(QuorumPacket packet, boolean flush) throws IOException {
        super.writePacket(packet, flush && (packet == null || !RequestForwarder.flushesLater()));
    }

    @Override
    protected void ping(QuorumPacket packet) throws IOException {
        if (!term.orElseThrow().answers(packet)) {
            super.ping(packet);
        }
    }

    @Override
    protected void revalidate(QuorumPacket packet) throws IOException {
        if (!term.orElseThrow().takes(packet)) {
            super.revalidate(packet);
        }
    }

    @Override
    public void shutdown() {
        term.ifPresent(LearnerTerm::close);
        super.shutdown();
    }

    private static final class Server extends FollowerZooKeeperServer {

        private final ReadableRequests readable = new ReadableRequests();
        private final GuardedPeer peer;
        private final ServerStats stats;

        Server(FileTxnSnapLog files, GuardedPeer peer) throws IOException {
            super(files, peer, peer.getZkDb());
            this.peer = peer;
            stats = RequestStats.of(this, peer.inbox());
        }

        @Override
        public ServerStats serverStats() {
            return stats;
        }

        @Override
        public void finishSessionInit(ServerCnxn connection, boolean valid) {
            HoldableConnection.beginsSession(connection, valid);
            super.finishSessionInit(connection, valid);
        }

        @Override
        public void processPacket(ServerCnxn connection, RequestHeader header, RequestRecord request)
                throws IOException {
            if (HoldableConnection.admits(connection, header, request)) {
                super.processPacket(connection, header, request);
            }
        }

        /** ZooKeeper's chain, with another first processor. */
        @Override
        protected void setupRequestProcessors() {
            commitProcessor = new CommitProcessor(
                    new FinalRequestProcessor(this), Long.toString(getServerId()), true, getZooKeeperServerListener());
            commitProcessor.start();
            SendAckRequestProcessor acknowledgements = new SendAckRequestProcessor(getFollower());
            RequestForwarder forwarder = new RequestForwarder(this, commitProcessor, acknowledgements);
            firstProcessor = forwarder;
            forwarder.start();
            syncProcessor = new SyncRequestProcessor(this, acknowledgements);
            syncProcessor.start();
        }

        @Override
        protected RequestThrottler createRequestThrottler() {
            return new DirectSubmission(this);
        }

        @Override
        public void submitRequestNow(Request request) {
            super.submitRequestNow(readable.orError(request));
        }

        @Override
        public ZooKeeperServerListener getZooKeeperServerListener() {
            return peer.applyThread().listener(super.getZooKeeperServerListener());
        }

        @Override
        protected void shutdownComponents() {
            super.shutdownComponents();
            peer.held().awaitEndOf(this);
        }
    }
}
