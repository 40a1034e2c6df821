package org.apache.zookeeper.server.quorum;

import io.arkeeper.member.server.hold.LearnerTerm;
import io.arkeeper.member.server.peer.LeaderConnection;
import io.arkeeper.member.server.peer.ServerHooks;
import io.arkeeper.member.server.requests.MoveRequests;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.apache.zookeeper.KeeperException.NoAuthException;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.RequestHeader;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.RequestRecord;
import org.apache.zookeeper.server.ResponseCache;
import org.apache.zookeeper.server.ServerCnxn;
import org.apache.zookeeper.server.ServerStats;
import org.apache.zookeeper.server.ZooKeeperServerListener;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;

/** The same as {@link GuardedFollower} for an observer, whose classes in ZooKeeper have another superclass. */
final class GuardedObserver extends Observer {

    private final LeaderConnection connection;

    GuardedObserver(GuardedPeer peer, FileTxnSnapLog files) throws IOException {
        LeaderConnection connection = new LeaderConnection(peer, peer.parts, peer.snapshotFromMemory());
        super(peer, new Server(files, peer, connection::isReplaying));
        this.connection = connection;
    }

    @Override
    protected void connectToLeader(MultipleAddresses address, String hostname) throws IOException {
        super.connectToLeader(address, hostname);
        connection.connected(this, hostname);
    }

    @Override
    protected void sockConnect(Socket socket, InetSocketAddress leader, int timeout) throws IOException {
        super.sockConnect(socket, connection.nextAddress(leader), Math.min(timeout, RetryingFollower.MAX_ATTEMPT_MS));
    }

    LearnerTerm term() {
        return connection.term();
    }

    @Override
    void readPacket(QuorumPacket packet) throws IOException {
        super.readPacket(packet);
        if (connection.isSynchronizing()) {
            connection.synchronizing(packet);
        }
    }

    @Override
    protected void processPacket(QuorumPacket packet) throws Exception {
        super.processPacket(packet);
        connection.passedOn(packet);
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

    private static final class Server extends ObserverZooKeeperServer {

        private final ServerHooks hooks;
        private final BooleanSupplier isReplaying;

        Server(FileTxnSnapLog files, GuardedPeer peer, BooleanSupplier isReplaying) throws IOException {
            super(files, peer, peer.getZkDb());
            this.isReplaying = isReplaying;
            hooks = new ServerHooks(this, peer.parts);
        }

        @Override
        protected void setupRequestProcessors() {
            super.setupRequestProcessors();
            commitProcessor.nextProcessor = hooks.guarded(commitProcessor.nextProcessor); // it has no request yet
        }

        @Override
        public void commitRequest(Request request) {
            super.commitRequest(MoveRequests.ofLeader(request));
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
