package io.arkeeper.member.server.clients;

import io.arkeeper.member.server.limits.ClientAnswerMemory;
import io.arkeeper.member.server.limits.ClientRequestMemory;
import io.arkeeper.member.server.limits.PartialRequestBudget;
import io.arkeeper.member.server.limits.UnreadAnswerBudget;
import io.arkeeper.member.server.login.AuditedConnection;
import io.arkeeper.member.server.login.ClientLogin;
import io.arkeeper.member.server.login.RequestedChange;
import io.arkeeper.member.server.requests.BlockedClients;
import io.arkeeper.member.server.stats.ClosedConnections;
import io.arkeeper.member.server.stats.FailedLogins;
import io.arkeeper.member.superuser.SuperuserSession;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.apache.jute.Record;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Login;
import org.apache.zookeeper.MultiResponse;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.metrics.CounterSet;
import org.apache.zookeeper.proto.ReplyHeader;
import org.apache.zookeeper.server.NIOServerCnxn;
import org.apache.zookeeper.server.NIOServerCnxnFactory;
import org.apache.zookeeper.server.NIOServerCnxnFactory.SelectorThread;
import org.apache.zookeeper.server.PlaintextConnection;
import org.apache.zookeeper.server.ServerCnxn.DisconnectReason;
import org.apache.zookeeper.server.ServerMetrics;
import org.apache.zookeeper.server.ZooKeeperServer;

/**
 * The plaintext connections of clients. In addition to ZooKeeper's {@link NIOServerCnxnFactory} it
 *
 * <ul>
 *   <li>counts closed connections by reason, and failed logins;
 *   <li>{@linkplain ClientRequestMemory limits} the memory for requests that have not arrived completely,
 *       and {@linkplain ClientAnswerMemory for answers};
 *   <li>can {@linkplain BlockedClients block} addresses that send malformed messages;
 *   <li>reports what the connections of the superuser are used for.
 * </ul>
 *
 * <p>ZooKeeper creates the instance by the name of this class.
 */
public final class PlaintextConnections extends NIOServerCnxnFactory implements DelayableConnections {

    private static final Duration LOOK_FOR_SERVER = Duration.ofMillis(5);

    private final CounterSet ended = ClosedConnections.counter();
    private final FailedLogins failedLogins = new FailedLogins();
    private final ClientRequestMemory held = new ClientRequestMemory();
    private final ClientAnswerMemory unread = new ClientAnswerMemory();
    private final BlockedClients blocked = new BlockedClients();
    private volatile long delayUntil = System.nanoTime();

    /** With many processors, and where the user has chosen its size, ZooKeeper's pool serves all connections. */
    @Override
    public void start() {
        int processors = Runtime.getRuntime().availableProcessors();
        if (workerPool == null
                && ReadThreads.areFew(processors)
                && System.getProperty(ZOOKEEPER_NIO_NUM_WORKER_THREADS) == null) {
            workerPool = new SessionWorkers(2 * processors); // as many as ZooKeeper's
        }
        super.start();
    }

    @Override
    protected void configureSaslLogin() throws IOException {
        Optional<Login> own = ClientLogin.open();
        if (own.isPresent()) {
            login = own.get();
        } else {
            super.configureSaslLogin();
        }
    }

    @Override
    protected NIOServerCnxn createConnection(SocketChannel socket, SelectionKey key, SelectorThread selector)
            throws IOException {
        if (blocked.refuses(socket.getRemoteAddress(), socket.getLocalAddress())) {
            ServerMetrics.getMetrics().CONNECTION_REJECTED.add(1);
            throw new IOException("its address is blocked"); // ZooKeeper closes it
        }
        awaitServer();
        return new CountedConnection(socket, key, selector);
    }

    @Override
    public void delayFor(Duration time) {
        delayUntil = System.nanoTime() + time.toNanos();
    }

    /** It blocks the selector, which has no session to serve while there is no server. */
    private void awaitServer() {
        while (System.nanoTime() - delayUntil < 0
                && Optional.ofNullable(zkServer)
                        .filter(ZooKeeperServer::isRunning)
                        .isEmpty()) {
            LockSupport.parkNanos(LOOK_FOR_SERVER.toNanos());
        }
    }

    /** Each connection comes here once, however it ends. */
    @Override
    public boolean removeCnxn(NIOServerCnxn connection) {
        boolean removed = super.removeCnxn(connection);
        if (removed && connection instanceof CountedConnection counted) {
            ended.inc(counted.reason());
            if (counted.hasEndedMalformed()) {
                blocked.malformed(counted.from());
            }
            counted.end();
        }
        return removed;
    }

    private static String result(ReplyHeader header, Record answer) {
        int error = header.getErr();
        if (error == Code.OK.intValue() && answer instanceof MultiResponse parts) {
            for (OpResult part : parts) {
                if (error == Code.OK.intValue() && part instanceof OpResult.ErrorResult failed) {
                    error = failed.getErr();
                }
            }
        }
        Code code = Code.get(error);
        return code == null ? "error " + error : code.name();
    }

    private final class CountedConnection extends PlaintextConnection implements AuditedConnection {

        private final PartialRequestBudget.Share share;
        private final UnreadAnswerBudget.Share answers;
        private volatile Optional<SuperuserSession> superuser = Optional.empty();

        CountedConnection(SocketChannel socket, SelectionKey key, SelectorThread selector) throws IOException {
            super(zkServer, socket, key, PlaintextConnections.this, selector);
            share = held.of(from().getAddress(), () -> close(DisconnectReason.CONNECTION_CLOSE_FORCED));
            answers = unread.of(from().getAddress(), () -> close(DisconnectReason.CONNECTION_CLOSE_FORCED));
        }

        @Override
        public void sendBuffer(ByteBuffer... parts) {
            if (answers.queues(parts)) {
                super.sendBuffer(parts);
            }
        }

        @Override
        protected void packetSent() {
            super.packetSent();
            answers.sent();
        }

        @Override
        public void close(DisconnectReason reason) {
            super.close(reason);
            dropAnswers();
        }

        @Override
        protected void waitsFor(int announced) {
            share.holds(announced);
        }

        @Override
        public void becomes(SuperuserSession session) {
            Optional<SuperuserSession> before = superuser;
            superuser = Optional.of(session);
            before.ifPresent(SuperuserSession::ended);
        }

        @Override
        protected void readRequest() throws IOException {
            Optional<SuperuserSession> audited = superuser;
            if (audited.isPresent()) {
                note(audited.get(), incomingBuffer);
            }
            super.readRequest();
        }

        @Override
        public int sendResponse(
                ReplyHeader header, Record answer, String tag, String cacheKey, Stat stat, int operation) {
            failedLogins.look(header.getErr());
            superuser.ifPresent(session -> session.answered(header.getXid(), result(header, answer)));
            return super.sendResponse(header, answer, tag, cacheKey, stat, operation);
        }

        /**
         * Frees the memory now, because ZooKeeper keeps references to closed connections, as in its log of committed
         * requests.
         */
        void end() {
            share.end();
            answers.end();
            incomingBuffer = ByteBuffer.allocate(1); // one that is never full
            superuser.ifPresent(SuperuserSession::ended);
        }

        String reason() {
            return ClosedConnections.key(disconnectReason);
        }

        private static void note(SuperuserSession session, ByteBuffer request) throws IOException {
            RequestedChange asked = RequestedChange.of(request);
            asked.change().ifPresentOrElse(change -> session.asksFor(asked.id(), change), session::reads);
        }
    }
}
