package io.arkeeper.member.server.hold;

import io.arkeeper.member.common.Loop;
import io.arkeeper.member.server.election.FailoverRules;
import io.arkeeper.member.server.term.Lease;
import java.time.Duration;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.zookeeper.metrics.Counter;
import org.apache.zookeeper.server.ServerCnxn.DisconnectReason;
import org.apache.zookeeper.server.ServerMetrics;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enforces one rule: a client is connected only while its {@link Lease} covers it. That holds for a leader, a follower and an
 * observer, while they serve and between terms.
 *
 * <p>No stalled thread can suspend the rule. The thread {@code leases} reads volatile fields and shuts sockets down; it takes
 * no lock of ZooKeeper's, and neither logs nor writes. Another thread closes those connections afterwards. If {@code leases}
 * alone stalls, sessions are still renewed, and so none of a running client expires.
 */
final class Leases {

    private static final Logger LOG = LoggerFactory.getLogger(Leases.class);

    private static final int LOOKS_PER_HEARTBEAT = 4;

    private final FailoverRules rules;
    private final Set<HoldableConnection> connected = ConcurrentHashMap.newKeySet();
    private final Map<HoldableConnection, Runnable> waiting = new ConcurrentHashMap<>();
    private final Queue<HoldableConnection> cutOff = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean started = new AtomicBoolean();
    private final Loop enforcing;
    private final Loop closing;
    private final Counter lapses =
            ServerMetrics.getMetrics().getMetricsProvider().getRootContext().getCounter("arkeeper_lapsed_leases_total");

    Leases(FailoverRules rules) {
        this.rules = rules;
        this.enforcing =
                new Loop("leases", () -> rules.heartbeatPeriod().dividedBy(LOOKS_PER_HEARTBEAT), this::enforce);
        this.closing = new Loop("lapsed-leases", rules::heartbeatPeriod, this::close);
    }

    /**
     * The leader has accepted the connection's session.
     *
     * @param term in which it did; empty under a leader that is no member
     * @param answer tells the client that it is connected. It waits for the lease, as at the very start of a term
     */
    void begin(HoldableConnection connection, ZooKeeperServer server, Optional<Term> term, Runnable answer) {
        if (connected.contains(connection)) { // ZooKeeper answers a client that sends the request createSession
            answer.run();
            return;
        }
        Integer first = server.getZKDatabase().getSessionWithTimeOuts().get(connection.session());
        Duration timeout = Duration.ofMillis(connection.sessionTimeout());
        Lease lease = new Lease(timeout, first == null ? timeout : Duration.ofMillis(first));
        if (first != null || !rules.peer().areLocalSessionsEnabled()) {
            term.ifPresent(by -> lease.touched(by, connection.acceptedNanos()));
        }
        connection.setLease(lease);
        if (started.compareAndSet(false, true)) {
            enforcing.start();
            closing.start();
        }
        waiting.put(connection, answer);
        answerIfCovered(connection);
    }

    /** @param touch is given each connection, and notes what the leader has confirmed */
    void renew(Consumer<HoldableConnection> touch) {
        connected.forEach(touch);
        waiting.keySet().forEach(touch);
        answerCovered();
    }

    /** Answers the clients that have waited for their first lease. */
    void answerCovered() {
        waiting.keySet().forEach(this::answerIfCovered);
    }

    private void answerIfCovered(HoldableConnection connection) {
        if (!connection.isClosed() && connection.lease().covers(System.nanoTime())) {
            Optional.ofNullable(waiting.remove(connection)).ifPresent(answer -> {
                connected.add(connection);
                connection.markInSession();
                answer.run();
            });
        }
    }

    private void enforce() {
        for (Iterator<HoldableConnection> each = connected.iterator(); each.hasNext(); ) {
            HoldableConnection connection = each.next();
            if (connection.hasEnded()) {
                each.remove();
            } else if (!connection.lease().covers(System.nanoTime())) {
                connection.cutOff();
                each.remove();
                cutOff.add(connection);
            }
        }
    }

    private void close() {
        waiting.keySet().removeIf(HoldableConnection::isClosed);
        for (HoldableConnection connection = cutOff.poll(); connection != null; connection = cutOff.poll()) {
            lapses.inc();
            LOG.info(
                    "has disconnected session 0x{} before it could expire: its client was silent, or the leader has not"
                            + " confirmed it in time. If the client runs, run 'arkeeper doctor'",
                    Long.toHexString(connection.session()));
            connection.close(DisconnectReason.CONNECTION_EXPIRED);
        }
        if (!rules.peer().isRunning()) {
            enforcing.close();
            closing.close();
        }
    }
}
