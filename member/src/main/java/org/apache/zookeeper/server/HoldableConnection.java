package org.apache.zookeeper.server;

import io.arkeeper.member.server.requests.ReadableRequests;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.zookeeper.ClientCnxn;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.RequestHeader;
import org.apache.zookeeper.server.ServerCnxn.DisconnectReason;

/**
 * A client's connection, with TLS or without, that can outlive the server it was opened with. While it is held, requests,
 * answers and watch events wait in their order.
 *
 * <p>ZooKeeper creates a server for each term, and a connection belongs to one server for good. This class is in
 * ZooKeeper's package because it changes that field, {@code ServerCnxn.zkServer}.
 */
public final class HoldableConnection {

    private static final Field SERVER = serverField();

    private record Packet(RequestHeader header, RequestRecord request) {}

    private record Hold(WaitingServer server, List<Packet> requests, List<Runnable> output) {}

    private final ServerCnxn connection;

    // all guarded by this
    private Optional<Hold> hold = Optional.empty();
    private boolean inSession;
    private boolean movedAway;
    private long touchedNanos = System.nanoTime(); // the leader touches a session before it lets a connection begin it
    private long asked;
    private long answered;
    private long lastForLeader; // the number of the last request that only a leader can answer

    HoldableConnection(ServerCnxn connection) {
        this.connection = connection;
    }

    /** Empty for a connection that has ended, or is none of ours. */
    public static Optional<HoldableConnection> of(ServerCnxn connection) {
        return switch (connection) {
            case PlaintextConnection plaintext -> Optional.of(plaintext.holdable());
            case NettyServerCnxn tls -> TlsConnections.holdable(tls);
            case null, default -> Optional.empty();
        };
    }

    /** The session's connection at a client port, which is null if the member does not have that port. */
    public static Optional<HoldableConnection> of(ServerCnxnFactory port, long session) {
        return port == null ? Optional.empty() : of(port.sessionMap.get(session));
    }

    /** A server calls this before it answers the request for a session. */
    public static void beginsSession(ServerCnxn connection, boolean valid) {
        of(connection).filter(_ -> valid).ifPresent(HoldableConnection::begin);
    }

    /** A server calls this for each request, and processes it only if this is true. */
    public static boolean admits(ServerCnxn connection, RequestHeader header, RequestRecord request) {
        Optional<HoldableConnection> holdable = of(connection);
        return holdable.isEmpty() || holdable.get().admits(header, request);
    }

    private synchronized void begin() {
        inSession = true;
        asked++;
    }

    private synchronized boolean admits(RequestHeader header, RequestRecord request) {
        if (keepsRequest(header, request)) {
            return false;
        }
        asked++;
        if (needsLeader(header.getType())) {
            lastForLeader = asked;
        }
        return true;
    }

    /** Whether only a leader can answer a request of this type. */
    public static boolean needsLeader(int type) {
        return ReadableRequests.isChange(type) || type == OpCode.sync || type == OpCode.closeSession;
    }

    /** Keeps the request if the connection is held, and reads no further one. */
    synchronized boolean keepsRequest(RequestHeader header, RequestRecord request) {
        if (hold.isEmpty()) {
            return false;
        }
        if (hold.get().server().hasRoomFor(request.limit())) {
            hold.get().requests().add(new Packet(header, request));
        } else {
            inSession = false;
        }
        connection.disableRecv(false);
        return true;
    }

    /**
     * Called for each message to the client.
     *
     * @param xid in its header; that of its request, or {@link ClientCnxn#NOTIFICATION_XID}
     * @param send sends it later
     * @return false if the caller sends it now
     */
    synchronized boolean keepsOutput(int xid, Runnable send) {
        if (xid != ClientCnxn.NOTIFICATION_XID) {
            answered++;
        }
        hold.ifPresent(held -> held.output().add(send));
        return hold.isPresent();
    }

    /** The server closes it once its answers are sent. */
    synchronized void ends() {
        inSession = false;
    }

    public long session() {
        return connection.getSessionId();
    }

    /** In milliseconds. */
    public int sessionTimeout() {
        return connection.getSessionTimeout();
    }

    /** A leader has touched the session at or after this moment of {@link System#nanoTime}. */
    public synchronized void touched(long nanos) {
        touchedNanos = nanos;
    }

    public synchronized long touchedNanos() {
        return touchedNanos;
    }

    /** A transaction has recorded that the session is at another member, or at this one. */
    public synchronized void sessionMoved(boolean away) {
        movedAway = away;
    }

    public synchronized boolean hasMovedAway() {
        return movedAway;
    }

    /** Whether it has a session, and neither side has begun to close it. */
    public synchronized boolean isInSession() {
        return inSession && !connection.isStale() && !connection.isInvalid();
    }

    /** Whether each request that a server has got is answered. */
    public synchronized boolean isAnswered() {
        return answered == asked;
    }

    /** Whether a request is unanswered whose outcome only a leader knows. */
    public synchronized boolean awaitsLeader() {
        return answered < lastForLeader;
    }

    /** From now on no server gets a request of it, and the client gets nothing. */
    public synchronized void hold(WaitingServer meanwhile) {
        hold = Optional.of(new Hold(meanwhile, new ArrayList<>(), new ArrayList<>()));
        // The connection's MBean refers to the server of its term, and would keep that server's caches in the heap.
        port(connection.zkServer).ifPresent(port -> port.unregisterConnection(connection));
        bindTo(meanwhile);
    }

    /** Sends what has waited, and passes the waiting requests to the server, before any later ones. */
    public synchronized void resume(ZooKeeperServer server) throws IOException {
        Hold ended = hold.orElseThrow();
        hold = Optional.empty();
        bindTo(server);
        port(server).ifPresent(this::register);
        ended.output().forEach(Runnable::run);
        connection.enableRecv(); // first, because the server may disable it again
        for (Packet waiting : ended.requests()) {
            server.processPacket(connection, waiting.header(), waiting.request());
        }
    }

    /** Closes it. What has waited is never sent. */
    public void close() {
        connection.close(DisconnectReason.SERVER_SHUTDOWN);
        synchronized (this) { // frees the memory, because ZooKeeper keeps references to closed connections
            hold = hold.map(held -> new Hold(held.server(), new ArrayList<>(), new ArrayList<>()));
        }
    }

    private Optional<ServerCnxnFactory> port(ZooKeeperServer server) {
        return Stream.of(server.getServerCnxnFactory(), server.getSecureServerCnxnFactory())
                .filter(port -> port != null && port.cnxns.contains(connection))
                .findAny();
    }

    private void register(ServerCnxnFactory port) {
        port.registerConnection(connection);
        if (connection.isStale()) { // it was closed meanwhile
            port.unregisterConnection(connection);
        }
    }

    private void bindTo(ZooKeeperServer server) {
        try {
            SERVER.set(connection, server);
        } catch (IllegalAccessException e) {
            throw new LinkageError("ZooKeeper's ServerCnxn has changed", e);
        }
    }

    private static Field serverField() {
        try {
            Field field = ServerCnxn.class.getDeclaredField("zkServer");
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException e) {
            throw new LinkageError("ZooKeeper's ServerCnxn has changed", e);
        }
    }
}
