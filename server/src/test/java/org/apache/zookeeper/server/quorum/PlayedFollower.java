package org.apache.zookeeper.server.quorum;

import io.arkeeper.member.server.EmbeddedPeer;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import org.apache.jute.BinaryInputArchive;
import org.apache.jute.BinaryOutputArchive;
import org.apache.zookeeper.server.util.ZxidUtils;

/** One connection to a leader's quorum port, on which a test plays the follower. */
final class PlayedFollower implements AutoCloseable {

    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final int PROTOCOL = 0x10000;

    private final Socket socket;

    /** Says which transaction it has, and returns before the leader's answer. */
    PlayedFollower(EmbeddedPeer leader, long id, long lastZxid) throws IOException {
        long epoch = leader.peer().getCurrentEpoch();
        socket = new Socket(EmbeddedPeer.address(leader.id()), 2888);
        socket.setTcpNoDelay(true);
        byte[] info = ByteBuffer.allocate(20).putLong(id).putInt(PROTOCOL).array();
        send(Leader.FOLLOWERINFO, ZxidUtils.makeZxid(epoch, 0), info);
        await(Leader.LEADERINFO);
        send(Leader.ACKEPOCH, lastZxid, ByteBuffer.allocate(4).putInt(-1).array());
    }

    void finishSynchronization() throws IOException {
        acknowledge(await(Leader.NEWLEADER));
        await(Leader.UPTODATE);
    }

    void acknowledge(long zxid) throws IOException {
        send(Leader.ACK, zxid, null);
    }

    void acknowledgeIfConnected(long zxid) throws IOException {
        try {
            acknowledge(zxid);
        } catch (SocketException _) {
            socket.close(); // the leader has reset it
        }
    }

    /** Skips all packets before the next one of this type, and returns its zxid. */
    long await(int type) throws IOException {
        QuorumPacket packet = next();
        while (packet.getType() != type) {
            packet = next();
        }
        return packet.getZxid();
    }

    QuorumPacket next() throws IOException {
        return next(DEADLINE).orElseThrow();
    }

    Optional<QuorumPacket> next(Duration within) throws IOException {
        socket.setSoTimeout(Math.toIntExact(within.toMillis()));
        QuorumPacket packet = new QuorumPacket();
        try {
            BinaryInputArchive.getArchive(socket.getInputStream()).readRecord(packet, "packet");
            return Optional.of(packet);
        } catch (SocketTimeoutException _) {
            return Optional.empty();
        }
    }

    private void send(int type, long zxid, byte[] data) throws IOException {
        BinaryOutputArchive.getArchive(socket.getOutputStream())
                .writeRecord(new QuorumPacket(type, zxid, data, null), "packet");
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
