package org.apache.zookeeper.server.quorum;

import io.arkeeper.core.adopt.OldServer;
import io.arkeeper.member.adopt.LeaderLink;
import io.arkeeper.member.connection.ReadableRequests;
import io.arkeeper.member.connection.RequestsOf34;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import org.apache.jute.BinaryOutputArchive;
import org.apache.zookeeper.server.Request;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.apache.zookeeper.server.quorum.QuorumPeer.QuorumServer;
import org.apache.jute.BinaryInputArchive;
/**
 * ZooKeeper's follower and observer on a {@link LeaderLink}. Both differ from ZooKeeper's in the same points:
 *
 * <ul>
 *   <li>The leader is not in the peer's configuration, and has its own TLS and login.
 *   <li>A failed write does not close the socket, which may still hold the last transactions of a killed leader.
 *   <li>They send markers. A marker asks whether session 0 is valid: that changes nothing, needs no quorum, and the
 *       leader queues its answer behind its transactions.
 * </ul>
 *
 * <p>It is in ZooKeeper's package because the constructors and {@code writePacketNow} are package-private.
 */
final class OldLeaderLearners {
    private static final Logger LOG = LoggerFactory.getLogger(OldLeaderLearners.class);

    private final QuorumPeer peer;
    private final LeaderLink link;
    private final ReadableRequests readable = new ReadableRequests();

    private interface Write {
        void run() throws IOException;
    }

    OldLeaderLearners(QuorumPeer peer, LeaderLink link) {
        this.peer = peer;
        this.link = link;
    }

    Follower follower() throws IOException {
        FollowerZooKeeperServer server = new FollowerZooKeeperServer(peer.getTxnFactory(), peer, peer.getZkDb()) {
            @Override
            public void submitRequestNow(Request request) {
                super.submitRequestNow(readable.orError(request));
            }
        };
        return new Follower(peer, server) {
            @Override
            protected QuorumServer findLeader() {
                return leader();
            }

            @Override
            protected void connectToLeader(MultipleAddresses address, String hostname) throws IOException {
                connect(this, address);
            }

            @Override
            protected void syncWithLeader(long zxid) throws Exception {
                super.syncWithLeader(zxid);
                link.synced(() -> sendMarker(this));
            }

            @Override
            void writePacketNow(QuorumPacket packet, boolean flush) {
                attempt(() -> super.writePacketNow(packet, flush));
            }

            @Override
            protected void revalidate(QuorumPacket packet) throws IOException {
                if (!takeMarker(packet)) {
                    super.revalidate(packet);
                }
            }
        };
    }

    Observer observer() throws IOException {
        ObserverZooKeeperServer server = new ObserverZooKeeperServer(peer.getTxnFactory(), peer, peer.getZkDb()) {
            @Override
            public void submitRequestNow(Request request) {
                super.submitRequestNow(RequestsOf34.orError(readable.orError(request)));
            }
        };
        return new Observer(peer, server) {
            @Override
            protected QuorumServer findLeader() {
                return leader();
            }

            @Override
            protected void connectToLeader(MultipleAddresses address, String hostname) throws IOException {
                connect(this, address);
            }

            @Override
            protected void syncWithLeader(long zxid) throws Exception {
                super.syncWithLeader(zxid);
                link.synced(() -> sendMarker(this));
            }

            @Override
            void writePacketNow(QuorumPacket packet, boolean flush) {
                attempt(() -> super.writePacketNow(packet, flush));
            }

            @Override
            protected void revalidate(QuorumPacket packet) throws IOException {
                if (!takeMarker(packet)) {
                    super.revalidate(packet);
                }
            }
        };
    }

    private QuorumServer leader() {
        OldServer leader = link.leader();
        return new QuorumServer(leader.id(), InetSocketAddress.createUnresolved(leader.host(), leader.quorumPort()));
    }

    private void connect(Learner learner, MultipleAddresses address) throws IOException {
        Socket socket = link.open();
        socket.setSoTimeout(peer.tickTime * peer.initLimit);
        learner.leaderAddr = address;
        learner.sock = socket;
        learner.leaderIs = BinaryInputArchive.getArchive(new BufferedInputStream(socket.getInputStream()));
        learner.bufferedOutput = new BufferedOutputStream(socket.getOutputStream());
        learner.leaderOs = BinaryOutputArchive.getArchive(learner.bufferedOutput);
        if (Learner.getAsyncSending()) {
            learner.startSendingThread();
        }
    }

    private static void attempt(Write write) {
        try {
            write.run();
        } catch (IOException e) {
            LOG.debug("cannot write to the old leader; reading until the connection ends", e);
        }
    }

    private static void sendMarker(Learner learner) {
        byte[] sessionAndTimeout = new byte[Long.BYTES + Integer.BYTES];
        attempt(() -> learner.writePacket(new QuorumPacket(Leader.REVALIDATE, -1, sessionAndTimeout, null), true));
    }

    private boolean takeMarker(QuorumPacket packet) {
        boolean isMarker = ByteBuffer.wrap(packet.getData()).getLong() == 0;
        if (isMarker) {
            link.markerReturned();
        }
        return isMarker;
    }
}
