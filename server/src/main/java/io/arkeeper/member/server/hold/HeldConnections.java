package io.arkeeper.member.server.hold;

import io.arkeeper.member.internals.LabelledCounter;
import io.arkeeper.member.server.applications.Confinement;
import io.arkeeper.member.server.election.FailoverRules;
import io.arkeeper.member.server.requests.MoveRequests;
import io.arkeeper.member.server.term.ConnectionFacts;
import io.arkeeper.member.server.term.CurrentTerm;
import io.arkeeper.member.server.term.HoldLimit;
import io.arkeeper.member.server.term.HoldOutcome;
import io.arkeeper.member.server.term.Holds;
import io.arkeeper.member.server.term.SessionMoves;
import io.arkeeper.member.server.term.TermState.Serving;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.apache.zookeeper.metrics.CounterSet;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.ServerAccess;
import org.apache.zookeeper.server.ServerCnxn;
import org.apache.zookeeper.server.ServerCnxn.DisconnectReason;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ServerMetrics;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.quorum.QuorumAccess;
import org.apache.zookeeper.txn.TxnHeader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds clients' connections from the end of one term until the next one serves. ZooKeeper closes them all.
 *
 * <p>Watch events wait in the connection, because the tree changes by transactions that may never be committed. If the
 * next leader lacks one of them, it has the tree replaced, and all connections close.
 *
 * <p>{@link Leases} see to it that no hold hides the expiry of a session, and {@link SessionMoves} that none delivers a
 * write that its client has given up.
 *
 * <p>{@link Holds} decides, and this class carries that out under its lock.
 */
public final class HeldConnections {

    private static final Logger LOG = LoggerFactory.getLogger(HeldConnections.class);
    private static final Duration MAX_WAIT_FOR_APPLY = Duration.ofSeconds(5);
    private static final Duration MAX_WAIT_FOR_FORWARDER = Duration.ofMillis(100);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private final FailoverRules rules;
    private final Confinement confinement;
    private final Leases leases;
    private final CounterSet outcomes = LabelledCounter.of(
            "arkeeper_held_connections_total", Stream.of(HoldOutcome.values()).map(HoldOutcome::key));

    private final CurrentTerm<Term> current;
    private final Holds<HoldableConnection> holds; // guarded by this

    public HeldConnections(FailoverRules rules, Confinement confinement, CurrentTerm<Term> current) {
        this.current = current;
        this.holds = new Holds<>(current, this::facts);
        this.confinement = confinement;
        this.rules = rules;
        this.leases = new Leases(rules);
        ServerMetrics.getMetrics()
                .getMetricsProvider()
                .getRootContext()
                .registerGauge("arkeeper_holds_connections", () -> canHold() ? 1 : 0);
    }

    /** See {@link Leases#begin}. */
    public void beginSession(HoldableConnection connection, ZooKeeperServer server, Runnable answer) {
        leases.begin(
                connection,
                server,
                current.serving()
                        .map(Serving::term)
                        .filter(term -> term.server().equals(server)),
                answer);
    }

    Leases leases() {
        return leases;
    }

    /**
     * Closes each connection that cannot be held.
     *
     * @param ended empty if only an attempt to begin a term has ended
     */
    public void hold(Optional<Serving<Term>> ended) {
        List<HoldableConnection> begun = begin(ended.filter(HeldConnections::canHoldAfter));
        if (closeOverdue() && !begun.isEmpty()) {
            Thread.ofPlatform().daemon().name("held-connections").start(this::closeInTime);
        }
    }

    /** Whether connections would be held if the term ended now. */
    public boolean canHold() {
        return current.serving().filter(HeldConnections::canHoldAfter).isPresent();
    }

    private static boolean canHoldAfter(Serving<Term> serving) {
        return Holds.arePossibleAfter(serving.term());
    }

    private synchronized List<HoldableConnection> begin(Optional<Serving<Term>> ended) {
        List<HoldableConnection> open = new ArrayList<>();
        for (ServerCnxn connection : connections()) {
            HoldableConnection.of(connection)
                    .filter(holdable -> holdable.isInSession() && (ended.isPresent() || holds.contains(holdable)))
                    .ifPresentOrElse(open::add, () -> connection.close(DisconnectReason.SERVER_SHUTDOWN));
        }
        open.removeIf(holds::contains);
        if (!open.isEmpty()) {
            holdAll(open, ended.orElseThrow());
        }
        return open;
    }

    private List<ServerCnxn> connections() {
        List<ServerCnxn> all = new ArrayList<>();
        QuorumAccess.clientPorts(rules.peer())
                .forEach(port -> port.getConnections().forEach(all::add));
        return all;
    }

    private List<HoldableConnection> connectionsOf(long session) {
        List<HoldableConnection> found = new ArrayList<>();
        for (ServerCnxnFactory port : QuorumAccess.clientPorts(rules.peer())) {
            ServerAccess.connection(port, session)
                    .flatMap(HoldableConnection::of)
                    .ifPresent(found::add);
        }
        return found;
    }

    /** A connection that ZooKeeper no longer finds by its session may have missed a transaction. */
    private ConnectionFacts facts(HoldableConnection connection) {
        return connection.facts(connectionsOf(connection.session()).contains(connection));
    }

    /** Called after each transaction, whether it came from the leader or from the log. */
    public void onApplied(Request logged) {
        TxnHeader transaction = logged.getHdr();
        connectionsOf(transaction.getClientId())
                .forEach(connection -> MoveRequests.destination(logged)
                        .ifPresentOrElse(
                                member -> connection.onSessionMoved(
                                        member != rules.peer().getMyId()),
                                () -> connection.onApplied(transaction.getCxid())));
    }

    private void holdAll(List<HoldableConnection> connections, Serving<Term> ended) {
        ZKDatabase database = ended.term().server().getZKDatabase();
        WaitingServer meanwhile = new WaitingServer(database, confinement);
        HoldLimit limit =
                new HoldLimit(System.nanoTime(), ended.term().ledNanos().orElseThrow(), rules.syncTime());
        for (HoldableConnection connection : connections) {
            // A new leader takes the timeout with which the session began.
            int first = database.getSessionWithTimeOuts().getOrDefault(connection.session(), Integer.MAX_VALUE);
            Duration timeout = Duration.ofMillis(Math.min(first, connection.sessionTimeout()));
            connection.hold(ended.term().server(), meanwhile);
            long until =
                    limit.deadlineNanos(connection.lease().touchedNanos().orElse(connection.acceptedNanos()), timeout);
            holds.add(limit.endedNanos(), connection, ended.epoch(), until);
        }
    }

    private void closeInTime() {
        while (closeOverdue()) {
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    /** Whether connections are still held. */
    private synchronized boolean closeOverdue() {
        holds.look(System.nanoTime(), rules.logWrite()).forEach(this::close);
        return !holds.isEmpty();
    }

    /**
     * Each server calls this when it has told its threads to end, whether or not its term has served. ZooKeeper applies the
     * log to the tree next, and a transaction that the former thread applied after that would undo later ones, and fire watches twice.
     */
    public void awaitEndOf(ZooKeeperServer former) {
        if (!endsWithin(QuorumAccess.commitProcessor(former), MAX_WAIT_FOR_APPLY)) {
            onFormerServerStuck();
        } else if (closeOverdue() && endsWithin(QuorumAccess.forwarder(former), MAX_WAIT_FOR_FORWARDER)) {
            onEndOf(former);
        }
    }

    /** ZooKeeper's shutdown tells a thread to end, and does not wait for it. */
    private static boolean endsWithin(Optional<? extends Thread> thread, Duration time) {
        try {
            return thread.isEmpty() || !thread.get().isAlive() || thread.get().join(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private synchronized void onFormerServerStuck() {
        holds.onFormerServerStuck().forEach(this::close);
    }

    private synchronized void onEndOf(ZooKeeperServer former) {
        holds.connections().forEach(connection -> connection.onEndOf(former));
    }

    public synchronized void onDataReplaced() {
        holds.onDataReplaced().forEach(this::close);
    }

    public synchronized void onServing(Serving<Term> now) {
        holds.onServing(now.epoch()).forEach(this::close);
        if (!holds.isEmpty()) { // the moves and changes of former terms must be applied first
            QuorumAccess.commitProcessor(now.term().server())
                    .orElseThrow()
                    .commit(AppliedRequest.barrier(() ->
                            Thread.ofPlatform().daemon().name("claim-sessions").start(() -> claim(now))));
        }
    }

    private void claim(Serving<Term> now) {
        Map<Long, Integer> timeouts = new HashMap<>();
        synchronized (this) {
            holds.toClaim().forEach(connection -> timeouts.put(connection.session(), connection.sessionTimeout()));
        }
        long askedNanos = System.nanoTime();
        try {
            now.term().claim(timeouts, confirmed -> onConfirmed(now, confirmed, askedNanos));
        } catch (IOException e) {
            LOG.debug("cannot ask the leader about held sessions; its term ends", e);
        }
    }

    private synchronized void onConfirmed(Serving<Term> now, Set<Long> confirmed, long askedNanos) {
        if (!current.state().equals(now)) {
            return;
        }
        closeOverdue();
        Map<HoldableConnection, HoldOutcome> ended = holds.onConfirmed(confirmed);
        ended.forEach((connection, outcome) -> {
            if (outcome == HoldOutcome.RESUMED) {
                resume(connection, now.term(), askedNanos);
            } else {
                close(connection, outcome);
            }
        });
        LOG.info(
                "continues {} connections of clients that it held through the election",
                Collections.frequency(ended.values(), HoldOutcome.RESUMED));
    }

    private void resume(HoldableConnection connection, Term term, long touchedNanos) {
        try {
            connection.lease().touched(term, touchedNanos);
            connection.resume(term.server());
            outcomes.inc(HoldOutcome.RESUMED.key());
        } catch (IOException | RuntimeException e) {
            LOG.debug("a request that has waited is refused", e);
            close(connection, HoldOutcome.CLOSED);
        }
    }

    private void close(HoldableConnection connection, HoldOutcome outcome) {
        connection.close(DisconnectReason.SERVER_SHUTDOWN);
        outcomes.inc(outcome.key());
    }
}
