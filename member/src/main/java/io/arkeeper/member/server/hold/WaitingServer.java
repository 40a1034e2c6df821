package io.arkeeper.member.server.hold;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.zookeeper.proto.RequestHeader;
import org.apache.zookeeper.server.RequestRecord;
import org.apache.zookeeper.server.ServerAccess;
import org.apache.zookeeper.server.ServerCnxn;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.ZooKeeperServer;

/**
 * The server of held connections between two terms. It answers nothing; a connection closes itself if its server does not
 * run.
 */
final class WaitingServer extends ZooKeeperServer {

    private static final int HEAP_DIVISOR = 16; // for all waiting requests

    private final AtomicLong room = new AtomicLong(Runtime.getRuntime().maxMemory() / HEAP_DIVISOR);

    /** @param database from which a connection that closes removes its watches */
    WaitingServer(ZKDatabase database) {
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
            ServerAccess.server(connection).processPacket(connection, header, request);
        }
    }
}
