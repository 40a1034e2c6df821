package org.apache.zookeeper.server;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.zookeeper.proto.RequestHeader;

/**
 * The server of held connections between two terms. It answers nothing; a connection closes itself if its server does not
 * run.
 *
 * <p>It is in ZooKeeper's package because a connection's server is package-private.
 */
public final class WaitingServer extends ZooKeeperServer {

    private static final int PART_OF_HEAP = 16;

    private final AtomicLong room = new AtomicLong(Runtime.getRuntime().maxMemory() / PART_OF_HEAP);

    /** @param database from which a connection that closes removes its watches */
    public WaitingServer(ZKDatabase database) {
        setZKDatabase(database);
    }

    /** Takes memory for a request that waits. */
    boolean hasRoomFor(int bytes) {
        return room.addAndGet(-bytes) >= 0;
    }

    @Override
    public boolean isRunning() {
        return true;
    }

    /** An answer of the former server must not make the connection read again. */
    @Override
    public boolean shouldThrottle(long outstanding) {
        return true;
    }

    /** The connection may have been resumed since it chose this server. */
    @Override
    public void processPacket(ServerCnxn connection, RequestHeader header, RequestRecord request) throws IOException {
        if (HoldableConnection.of(connection)
                .filter(held -> !held.keepsRequest(header, request))
                .isPresent()) {
            connection.zkServer.processPacket(connection, header, request);
        }
    }
}
