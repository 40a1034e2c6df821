package io.arkeeper.member.server.clients;

import io.arkeeper.member.server.login.ClientLogin;
import io.arkeeper.member.server.login.SuperuserScheme;
import io.arkeeper.member.server.process.PodCpus;
import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.apache.zookeeper.Login;
import org.apache.zookeeper.server.NIOServerCnxn;
import org.apache.zookeeper.server.NIOServerCnxnFactory;
import org.apache.zookeeper.server.NIOServerCnxnFactory.SelectorThread;
import org.apache.zookeeper.server.ServerCnxn;
import org.apache.zookeeper.server.ServerMetrics;
import org.apache.zookeeper.server.ZooKeeperServer;

/**
 * The plaintext port for clients. Its connections are {@link PlaintextConnection}s, and it refuses blocked addresses. ZooKeeper
 * creates the instance by the name of this class.
 */
public final class PlaintextConnections extends NIOServerCnxnFactory implements DelayableConnections, RefusingPort {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    private final ClientGuards guards = new ClientGuards();
    private volatile long delayUntil = System.nanoTime();

    /** Where {@link RequestThreads} or the user has given it a size, ZooKeeper's pool serves all connections. */
    @Override
    public void start() {
        if (workerPool == null && System.getProperty(ZOOKEEPER_NIO_NUM_WORKER_THREADS) == null) {
            workerPool = new SessionWorkers(2 * PodCpus.of(System.getenv()).count()); // as many as ZooKeeper's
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
        if (guards.blocked.refuses(socket.getRemoteAddress(), socket.getLocalAddress())) {
            ServerMetrics.getMetrics().CONNECTION_REJECTED.add(1);
            throw new IOException("its address is blocked"); // ZooKeeper closes it
        }
        awaitServer();
        return new PlaintextConnection(socket, key, this, selector, guards);
    }

    @Override
    public void delayFor(Duration time) {
        delayUntil = System.nanoTime() + time.toNanos();
    }

    /** The superuser is still served here, because repairs and the leader's own changes need its sessions. */
    @Override
    public void refuseClients(boolean refuses) {
        guards.refusesClients = refuses;
        for (ServerCnxn connection : cnxns) {
            if (refuses && !SuperuserScheme.hasAuthenticated(connection)) {
                connection.close(REFUSED);
            }
        }
    }

    /** It blocks the selector, which has no session to serve while there is no server. */
    private void awaitServer() {
        while (System.nanoTime() - delayUntil < 0
                && Optional.ofNullable(zkServer)
                        .filter(ZooKeeperServer::isRunning)
                        .isEmpty()) {
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    @Override
    public Iterable<ServerCnxn> getConnections() {
        return StatClients.areHiddenFrom(StatClients.CALLERS.getCallerClass()) ? List.of() : super.getConnections();
    }

    /** Each connection comes here once, however it ends. */
    @Override
    public boolean removeCnxn(NIOServerCnxn connection) {
        boolean removed = super.removeCnxn(connection);
        if (removed) {
            ((PlaintextConnection) connection).end();
        }
        return removed;
    }
}
