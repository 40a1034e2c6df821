package org.apache.zookeeper.server.quorum;

import io.arkeeper.member.server.hold.LearnerTerm;
import io.arkeeper.member.server.peer.LeaderConnection;
import io.arkeeper.member.server.peer.ServerHooks;
import io.arkeeper.member.server.requests.ForwardQueue;
import io.arkeeper.member.server.requests.MoveRequests;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.apache.zookeeper.KeeperException.NoAuthException;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.RequestHeader;
import org.apache.zookeeper.server.FinalRequestProcessor;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.RequestRecord;
import org.apache.zookeeper.server.ResponseCache;
import org.apache.zookeeper.server.ServerCnxn;
import org.apache.zookeeper.server.ServerStats;
import org.apache.zookeeper.server.SyncRequestProcessor;
import org.apache.zookeeper.server.ZooKeeperServerListener;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.quorum.flexible.QuorumVerifier;

/**
 * A follower that checks its leader's ensemble, leaves a silent leader and holds connections, see {@link LearnerTerm}.
 *
 * <p>It is in ZooKeeper's package because the constructors of {@link Follower} and of its server are package-private.
 */
final class GuardedFollower extends RetryingFollower {

    private static final Duration TIMEOUT = Duration.ofMillis(400); // as long as ZooKeeper's own follower

    private final LeaderConnection connection;

    GuardedFollower(GuardedPeer peer, FileTxnSnapLog files) throws IOException {
        LeaderConnection connection = new LeaderConnection(peer, peer.parts, peer.snapshotFromMemory());
        super(
                peer,
                new Server(files, peer, connection::isReplaying),
                TIMEOUT,
                () -> QuorumAccess.connectedServers(peer)
                        .contains(peer.getCurrentVote().getId()));
        this.connection = connection;
    }

    @Override
    protected void connectToLeader(MultipleAddresses address, String hostname) throws IOException {
        super.connectToLeader(address, hostname);
        connection.connected(this, hostname);
    }

    @Override
    protected void sockConnect(Socket socket, InetSocketAddress leader, int timeout) throws IOException {
        super.sockConnect(socket, connection.nextAddress(leader), timeout);
    }

    LearnerTerm term() {
        return connection.term();
    }

    /** While it synchronizes, ZooKeeper overlooks the commit of a reconfiguration that waits behind another transaction. */
    @Override
    void readPacket(QuorumPacket packet) throws IOException {
        super.readPacket(packet);
        boolean synchronizes = connection.isSynchronizing();
        if (synchronizes) {
            connection.synchronizing(packet);
        }
        if (synchronizes && packet.getType() == Leader.COMMITANDACTIVATE) {
            QuorumVerifier proposed = self.getLastSeenQuorumVerifier();
            long leader = ByteBuffer.wrap(packet.getData()).getLong();
            if (proposed != null
                    && proposed.getVersion() == packet.getZxid()
                    && self.processReconfig(proposed, leader, packet.getZxid(), true)) {
                throw new IOException("changes proposed in reconfig");
            }
        }
    }

    @Override
    protected void processPacket(QuorumPacket packet) throws Exception {
        super.processPacket(packet);
        connection.passedOn(packet);
    }

    /** The forwarding thread of a former term can write here too, and flushes each packet. */
    @Override
    void writePacket(QuorumPacket packet, boolean flush) throws IOException {
        if (packet != null
                && Thread.currentThread() instanceof FollowerRequestProcessor forwarder
                && forwarder.zks.equals(zk)
                && forwarder.queuedRequests instanceof ForwardQueue queue) {
            queue.flushLater();
            super.writePacket(packet, false);
        } else {
            super.writePacket(packet, flush);
        }
    }

    @Override
    protected void ping(QuorumPacket packet) throws IOException {
        connection.term().answer(packet);
    }

    @Override
    protected void revalidate(QuorumPacket packet) throws IOException {
        if (!connection.term().tryHandle(packet)) {
            super.revalidate(packet);
        }
    }

    @Override
    public void shutdown() {
        connection.close();
        super.shutdown();
    }

    private static final class Server extends FollowerZooKeeperServer {

        private final ServerHooks hooks;
        private final BooleanSupplier isReplaying;
        private final boolean isStock;

        Server(FileTxnSnapLog files, GuardedPeer peer, BooleanSupplier isReplaying) throws IOException {
            super(files, peer, peer.getZkDb());
            this.isReplaying = isReplaying;
            hooks = new ServerHooks(this, peer.parts);
            isStock = peer.parts.options().isStock();
        }

        /** ZooKeeper's chain. It starts the forwarding thread before that can get another queue. */
        @Override
        protected void setupRequestProcessors() {
            commitProcessor = new CommitProcessor(
                    hooks.guarded(new FinalRequestProcessor(this)),
                    Long.toString(getServerId()),
                    true,
                    getZooKeeperServerListener());
            commitProcessor.start();
            SendAckRequestProcessor leader = new SendAckRequestProcessor(getFollower());
            FollowerRequestProcessor forwarder = new FollowerRequestProcessor(this, commitProcessor);
            if (!isStock) {
                forwarder.queuedRequests = new ForwardQueue(leader);
            }
            firstProcessor = forwarder;
            forwarder.start();
            syncProcessor = new SyncRequestProcessor(this, leader);
            syncProcessor.start();
        }

        @Override
        public void logRequest(Request request) {
            super.logRequest(MoveRequests.ofLeader(request));
        }

        @Override
        public void createSessionTracker() {
            sessionTracker = new ReplayingSessionTracker(this, isReplaying);
        }

        @Override
        public ServerStats serverStats() {
            return hooks.stats();
        }

        @Override
        public void finishSessionInit(ServerCnxn client, boolean valid) {
            hooks.beginSession(client, valid, lives -> super.finishSessionInit(client, lives));
        }

        @Override
        public void processPacket(ServerCnxn client, RequestHeader header, RequestRecord request) throws IOException {
            if (hooks.admits(client, header, request)) {
                super.processPacket(client, header, request);
            }
        }

        @Override
        public void submitRequestNow(Request request) {
            super.submitRequestNow(hooks.checked(request));
        }

        @Override
        public boolean shouldThrottle(long underWay) {
            return hooks.flood().pauses(underWay) || super.shouldThrottle(underWay);
        }

        @Override
        public void submitRequest(Request request) {
            hooks.flood().begins(request);
            super.submitRequest(request);
        }

        @Override
        public void requestFinished(Request request) {
            hooks.flood().ends(request);
            super.requestFinished(request);
        }

        @Override
        public ResponseCache getReadResponseCache() {
            return hooks.dataCache();
        }

        @Override
        public ResponseCache getGetChildrenResponseCache() {
            return hooks.childrenCache();
        }

        @Override
        public void checkACL(ServerCnxn client, List<ACL> acl, int permission, List<Id> ids, String path, List<ACL> set)
                throws NoAuthException {
            hooks.confinement()
                    .checkAcl(
                            acl, permission, ids, path, () -> super.checkACL(client, acl, permission, ids, path, set));
        }

        @Override
        public ZooKeeperServerListener getZooKeeperServerListener() {
            return hooks.listener(super.getZooKeeperServerListener());
        }

        @Override
        protected void shutdownComponents() {
            super.shutdownComponents();
            hooks.stopped();
        }
    }
}
