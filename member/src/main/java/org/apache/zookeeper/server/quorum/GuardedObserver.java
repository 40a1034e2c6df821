package org.apache.zookeeper.server.quorum;

import io.arkeeper.member.server.election.LeaderAddress;
import io.arkeeper.member.server.requests.ReadableRequests;
import io.arkeeper.member.server.stats.RequestStats;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Optional;
import org.apache.zookeeper.proto.RequestHeader;
import org.apache.zookeeper.server.HoldableConnection;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.RequestRecord;
import org.apache.zookeeper.server.RequestThrottler;
import org.apache.zookeeper.server.ServerCnxn;
import org.apache.zookeeper.server.ServerStats;
import org.apache.zookeeper.server.ZooKeeperServerListener;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;

/** The same as {@link GuardedFollower} for an observer, whose classes in ZooKeeper have another superclass. */
final class GuardedObserver extends Observer {

    private final GuardedPeer peer;
    private final LeaderAddress leaderAddress;
    private volatile Optional<LearnerTerm> term = Optional.empty();

    GuardedObserver(GuardedPeer peer, FileTxnSnapLog files, LeaderAddress leaderAddress) throws IOException {
        super(peer, new Server(files, peer));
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
        super.sockConnect(socket, leaderAddress.next(leader), Math.min(timeout, RetryingFollower.LONGEST_TRY_MS));
    }

    @Override
    protected void syncWithLeader(long newLeaderZxid) throws Exception {
        super.syncWithLeader(newLeaderZxid);
        term.orElseThrow().serves(newLeaderZxid);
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

    private static final class Server extends ObserverZooKeeperServer {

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
