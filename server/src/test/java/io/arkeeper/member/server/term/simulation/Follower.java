package io.arkeeper.member.server.term.simulation;

import io.arkeeper.member.server.term.Heartbeat;
import io.arkeeper.member.server.term.LearnerRules;
import io.arkeeper.member.server.term.LogWrite;
import io.arkeeper.member.server.term.Renewal;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;

/** ZooKeeper's follower around the real {@link LearnerRules}. */
final class Follower implements Term {

    final Member member;
    private final Host host;
    private final Leader leader;
    private final Pipe toLeader;
    private final LearnerRules rules = new LearnerRules(Ensemble.TIMING, true, true);
    private final Map<Long, Integer> active = new HashMap<>();
    private long heardNanos;
    private int silentParts;
    private boolean isTrialPending;

    Follower(Member member, Leader leader) {
        this.member = member;
        this.host = member.host;
        this.leader = leader;
        this.toLeader = new Pipe(host, leader.member.host);
        member.join(this, leader.epoch);
        member.disk.sync(Ensemble.SYNCS_OF_AN_ELECTION, () -> {
            if (isOpen()) {
                toLeader.send(() -> leader.accept(this));
                heardNanos = host.nanos();
                host.every(25 * Timeline.MILLI, this::isOpen, this::listen);
            }
        });
    }

    private boolean isOpen() {
        return member.isIn(this);
    }

    /** Handles a packet, unless it has left. */
    void read(Consumer<Follower> packet) {
        if (isOpen()) {
            heardNanos = host.nanos();
            silentParts = 0;
            packet.accept(this);
        }
    }

    /** As a socket's timeout, which starts again after each packet and after each part of the silence limit. */
    private void listen() {
        Optional<Duration> limit = rules.silenceLimit();
        Duration part = limit.map(whole -> whole.dividedBy(LearnerRules.PARTS)).orElse(Ensemble.TIMING.syncTime());
        if (host.nanos() - heardNanos < part.toNanos()) {
            return;
        }
        heardNanos = host.nanos();
        if (++silentParts == 1 && !isTrialPending) {
            isTrialPending = true;
            member.disk.sync(1, () -> isTrialPending = false);
        }
        if (limit.isEmpty()
                || rules.mustLeaveAfter(silentParts, isTrialPending || member.logWrite() != LogWrite.NONE)) {
            leave();
        }
    }

    private void send(Consumer<Leader.Link> packet) {
        toLeader.send(() -> leader.read(this, packet));
    }

    void synchronize(List<Txn> history) {
        member.synchronize(history, leader.epoch);
        member.disk.log(() -> send(link -> leader.onSynchronized(link, history.size())));
    }

    void serve() {
        rules.onServing(host.nanos());
        member.serve();
        host.every(
                Ensemble.TIMING.period().toNanos(),
                this::isOpen,
                () -> rules.look(host.nanos(), member.logWrite()).ifPresent(_ -> leave()));
    }

    void log(Txn txn) {
        member.log.add(txn);
        member.disk.log(() -> send(link -> leader.onLogged(link.id(), txn.index() + 1)));
    }

    void commit(Txn txn) {
        member.applyUpTo(txn.index() + 1);
    }

    void onHeartbeat(Heartbeat heartbeat) {
        rules.onPing(host.nanos(), Optional.of(heartbeat));
        Renewal renewal = rules.renewal(host.nanos(), Map.copyOf(active)).orElseThrow();
        active.clear();
        send(link -> leader.renew(link, renewal));
    }

    void onReceipt(Renewal.Receipt receipt) {
        rules.onReceipt(host.nanos(), receipt);
        member.connections().stream()
                .filter(connection -> receipt.sessions().contains(connection.client.session))
                .forEach(connection -> connection.lease.touched(this, receipt.touchedNanos()));
    }

    void leave() {
        member.endTerm();
    }

    @Override
    public void revalidate(Client client, Consumer<Boolean> answer) {
        send(link -> {
            leader.greet(link);
            leader.revalidate(client, member.id, lives -> link.send(_ -> answer.accept(lives)));
        });
    }

    @Override
    public void touch(Client client) {
        active.put(client.session, (int) client.timeout.toMillis());
    }

    @Override
    public void write(long session, int cxid) {
        send(link -> leader.write(session, cxid, link.id()));
    }

    @Override
    public void claim(Map<Long, Integer> timeouts, Consumer<Set<Long>> confirmed) {
        send(link -> {
            leader.greet(link);
            Set<Long> sessions = leader.confirm(timeouts, member.id);
            link.send(_ -> confirmed.accept(sessions));
        });
    }

    @Override
    public boolean grantsLeases() {
        return rules.grantsLeases();
    }

    @Override
    public OptionalLong ledNanos() {
        return rules.ledNanos();
    }

    @Override
    public void close() {
        send(leader::drop);
    }
}
