package io.arkeeper.member.server.peer;

import io.arkeeper.member.server.hold.HoldableConnection;
import io.arkeeper.member.server.requests.ReadableRequests;
import io.arkeeper.member.server.stats.RequestStats;
import org.apache.zookeeper.proto.RequestHeader;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.RequestRecord;
import org.apache.zookeeper.server.ServerCnxn;
import org.apache.zookeeper.server.ServerStats;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.ZooKeeperServerListener;

/**
 * What the servers of a leader, a follower and an observer do alike. They have no common class of ours, so each calls these
 * methods from its overrides. They stand here in the order in which a request passes them.
 */
public final class ServerHooks {

    private final ZooKeeperServer server;
    private final PeerParts parts;
    private final ServerStats stats;
    private final ReadableRequests readable = new ReadableRequests();

    public ServerHooks(ZooKeeperServer server, PeerParts parts) {
        this.server = server;
        this.parts = parts;
        this.stats = RequestStats.of(server, parts.options().inbox());
    }

    /** Called before the server answers the request for a session. */
    public void sessionBegins(ServerCnxn connection, boolean valid) {
        if (valid) {
            HoldableConnection.of(connection).ifPresent(HoldableConnection::beginsSession);
        }
    }

    /** False if the request waits in a held connection. */
    public boolean admits(ServerCnxn connection, RequestHeader header, RequestRecord request) {
        return HoldableConnection.of(connection)
                .map(holdable -> holdable.admits(header, request))
                .orElse(true);
    }

    /**
     * Each request of this member's clients passes here, and so a new check of a request is called here.
     *
     * @return the request, or one that changes nothing and is answered with an error in its turn
     */
    public Request checked(Request request) {
        return readable.orError(request);
    }

    public ServerStats stats() {
        return stats;
    }

    public ZooKeeperServerListener listener(ZooKeeperServerListener zooKeepers) {
        return parts.applyThread().listener(zooKeepers);
    }

    /** Called when the server has told its threads to end. */
    public void stopped() {
        parts.held().awaitEndOf(server);
    }
}
