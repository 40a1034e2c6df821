package io.arkeeper.member.server.peer;

import io.arkeeper.member.server.applications.Confinement;
import io.arkeeper.member.server.clients.RequestThreads;
import io.arkeeper.member.server.hold.HoldableConnection;
import io.arkeeper.member.server.limits.BoundedResponseCache;
import io.arkeeper.member.server.limits.HeapUse;
import io.arkeeper.member.server.limits.OverloadLog;
import io.arkeeper.member.server.login.ClientLogin;
import io.arkeeper.member.server.requests.ConfinedRequests;
import io.arkeeper.member.server.requests.FloodControl;
import io.arkeeper.member.server.requests.MoveRequests;
import io.arkeeper.member.server.requests.PooledReads;
import io.arkeeper.member.server.requests.ReadableRequests;
import io.arkeeper.member.server.stats.RequestStats;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.RequestHeader;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.RequestProcessor;
import org.apache.zookeeper.server.RequestRecord;
import org.apache.zookeeper.server.ResponseCache;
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
    private final ConfinedRequests confined;
    private final FloodControl flood;
    private final ResponseCache data;
    private final ResponseCache children;

    public ServerHooks(ZooKeeperServer server, PeerParts parts) {
        this.server = server;
        this.parts = parts;
        HeapUse heap = parts.options().context().heap();
        OverloadLog overloads = parts.options().context().overloads();
        this.flood = new FloodControl(heap.requestsOfNewServer(parts.options().volume()::maxUnappliedBytes), overloads);
        this.stats = RequestStats.of(
                server,
                parts.options().inbox(),
                flood,
                confinement(),
                request -> database().watchLimit().served(request));
        this.confined = new ConfinedRequests(
                confinement(), path -> server.getZKDatabase().getNode(path) != null);
        this.data = cache(ZooKeeperServer.GET_DATA_RESPONSE_CACHE_SIZE, heap, "getData");
        this.children = cache(ZooKeeperServer.GET_CHILDREN_RESPONSE_CACHE_SIZE, heap, "getChildren");
    }

    private static ResponseCache cache(String sizeKey, HeapUse heap, String requestType) {
        int size = Integer.getInteger(sizeKey, ResponseCache.DEFAULT_RESPONSE_CACHE_SIZE);
        return new BoundedResponseCache(size, heap.shares().answerCache(), requestType);
    }

    /** @param answer answers the request for a session. False tells the client that its session has expired */
    public void beginSession(ServerCnxn connection, boolean valid, Consumer<Boolean> answer) {
        if (!valid || database().watchLimit().refuses(connection.getSessionId())) {
            answer.accept(false);
            return;
        }
        database().readApplications();
        Runnable accept = () -> answer.accept(true);
        HoldableConnection.of(connection)
                .ifPresentOrElse(holdable -> parts.held().beginSession(holdable, server, accept), accept);
    }

    private MemberDatabase database() {
        return (MemberDatabase) server.getZKDatabase();
    }

    /** False if the request waits in a held connection, or has gone to a later server. */
    public boolean admits(ServerCnxn connection, RequestHeader header, RequestRecord request) throws IOException {
        if (header.getType() == OpCode.sasl) {
            ClientLogin.offerTo(connection);
        }
        Optional<HoldableConnection> holdable = HoldableConnection.of(connection);
        return holdable.isEmpty() || holdable.get().admits(server, header, request);
    }

    public FloodControl flood() {
        return flood;
    }

    /**
     * Each request of this member's clients passes here, and so a new check of a request is called here.
     *
     * @return the request, or one that changes nothing and is answered in its turn
     */
    public Request checked(Request request) {
        Request checked = MoveRequests.ofClient(confined.orError(readable.orError(request)));
        if (!checked.equals(request)) {
            flood.ends(request);
        }
        return checked;
    }

    /** @param answers the processor behind ZooKeeper's {@code CommitProcessor} */
    public RequestProcessor guarded(RequestProcessor answers) {
        int readers = RequestThreads.readers();
        long bytes = parts.options().context().heap().shares().pooledAnswers();
        return readers > 0 ? new PooledReads(answers, () -> database().tree(), bytes / readers) : answers;
    }

    /** As in ZooKeeper, {@code null} if caching is off. */
    public ResponseCache dataCache() {
        return server.isResponseCachingEnabled() ? data : null;
    }

    public ResponseCache childrenCache() {
        return server.isResponseCachingEnabled() ? children : null;
    }

    public Confinement confinement() {
        return parts.options().context().confinement();
    }

    public ServerStats stats() {
        return stats;
    }

    public ZooKeeperServerListener listener(ZooKeeperServerListener zooKeepers) {
        return parts.threads().listener(zooKeepers);
    }

    /** Called when the server has told its threads to end. */
    public void stopped() {
        parts.held().awaitEndOf(server);
    }
}
