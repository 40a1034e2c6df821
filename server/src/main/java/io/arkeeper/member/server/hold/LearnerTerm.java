package io.arkeeper.member.server.hold;

import io.arkeeper.core.database.Epochs;
import io.arkeeper.member.common.Loop;
import io.arkeeper.member.server.election.FailoverRules;
import io.arkeeper.member.server.election.LeaderInput;
import io.arkeeper.member.server.election.TrialSync;
import io.arkeeper.member.server.term.Heartbeat;
import io.arkeeper.member.server.term.LearnerRules;
import io.arkeeper.member.server.term.LearnerRules.Leave;
import io.arkeeper.member.server.term.LogWrite;
import io.arkeeper.member.server.term.Renewal;
import io.arkeeper.member.server.term.SessionClaims;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.jute.BinaryInputArchive;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.RequestRecord;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.quorum.Learner;
import org.apache.zookeeper.server.quorum.QuorumAccess;
import org.apache.zookeeper.server.quorum.QuorumPacket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A follower's or an observer's side of the connection to the leader: it renews its clients' sessions, asks the leader about held ones,
 * and leaves when {@link LearnerRules} say so.
 */
public final class LearnerTerm implements Term, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LearnerTerm.class);

    private static final int BUFFER_BYTES = 64 * 1024;

    private final FailoverRules rules;
    private final HeldConnections held;
    private final Learner learner;
    private final LeaderInput input;
    private final LearnerRules learnerRules;
    private final TrialSync trial;
    private final Loop beating;
    private final Loop watching; // a thread of its own, because every other one can wait for a write
    private volatile Optional<Consumer<Set<Long>>> claimant = Optional.empty();

    /** Call it when the learner has connected, before it reads. */
    public LearnerTerm(FailoverRules rules, HeldConnections held, Learner learner) throws IOException {
        this.rules = rules;
        this.held = held;
        this.learner = learner;
        this.learnerRules = new LearnerRules(rules.timing(), rules.detectsSilence(), rules.holdsConnections());
        this.trial =
                new TrialSync(rules.peer().getTxnFactory().getSnapDir().toPath().resolve(Epochs.ACCEPTED_FILE));
        this.input = new LeaderInput(learner.getSocket(), this::mustLeaveAfter);
        Duration period = rules.heartbeatPeriod();
        this.beating = new Loop("heartbeat", period, this::beat);
        this.watching = new Loop("leader-watch", period, this::watch);
        QuorumAccess.readFrom(learner, BinaryInputArchive.getArchive(new BufferedInputStream(input, BUFFER_BYTES)));
    }

    @Override
    public void start() {
        learnerRules.onServing(System.nanoTime());
        beating.start();
        watching.start();
    }

    /** The trial begins early in a silence, so that a healthy disk has answered before the limit. */
    private boolean mustLeaveAfter(int parts) {
        if (parts == 1) {
            trial.start();
        }
        return learnerRules.mustLeaveAfter(parts, trial.isPending() || rules.logWrite() != LogWrite.NONE);
    }

    /** Notes the ping, and answers it. */
    public void answer(QuorumPacket ping) throws IOException {
        Optional<Duration> before = learnerRules.silenceLimit();
        learnerRules.onPing(System.nanoTime(), Heartbeat.read(ping.getData()));
        Optional<Duration> limit = learnerRules.silenceLimit();
        if (!limit.equals(before)) {
            input.limitTo(limit.orElseThrow());
            LOG.info(
                    "the silence limit for the leader of epoch {} is {} ms (failover.detectSilence)",
                    rules.peer().getCurrentEpoch(),
                    limit.orElseThrow().toMillis());
        }
        renew(Heartbeat.isProbe(ping.getData()) ? Map.of() : takeActive());
    }

    private Map<Long, Integer> takeActive() {
        return Map.copyOf(QuorumAccess.takeTouches(learner)); // a late touch may still change it
    }

    /** Tells the leader which sessions were active: with a {@link Renewal} if it takes those, or as ZooKeeper does. */
    private void renew(Map<Long, Integer> active) throws IOException {
        Optional<Renewal> renewal = learnerRules.renewal(System.nanoTime(), active);
        if (renewal.isPresent()) {
            RequestRecord bytes = RequestRecord.fromBytes(renewal.get().bytes());
            QuorumAccess.sendToLeader(learner, new Request(null, 0, 0, OpCode.ping, bytes, List.of()));
        } else {
            QuorumAccess.sendToLeader(learner, QuorumAccess.ping(SessionClaims.touches(active)));
        }
    }

    private void beat() {
        if (learnerRules.needsStandIn(System.nanoTime(), input.silence())) {
            learnerRules.onStandInWriting(System.nanoTime());
            try {
                renew(takeActive());
            } catch (IOException e) {
                leave("cannot write to the leader (%s)".formatted(e.getMessage()));
            } finally {
                learnerRules.onStandInWritten();
            }
        }
    }

    private void watch() {
        learnerRules
                .look(System.nanoTime(), rules.logWrite())
                .ifPresent(reason -> leave(
                        switch (reason) {
                            case Leave.StalledDisk _ -> "its disk is stalled";
                            case Leave.DeafLeader(Duration unheard) ->
                                "the leader has taken nothing for %d ms".formatted(unheard.toMillis());
                        }));
    }

    /** The thread that reads fails at its next read. */
    private void leave(String why) {
        close();
        try (Socket socket = learner.getSocket()) {
            socket.setSoLinger(true, 0); // otherwise closing TLS waits for a write
            LOG.warn("{}; electing again", why);
        } catch (IOException e) {
            LOG.debug("the connection to the leader is closed already", e);
        }
    }

    @Override
    public ZooKeeperServer server() {
        return QuorumAccess.server(learner);
    }

    @Override
    public boolean grantsLeases() {
        return learnerRules.grantsLeases();
    }

    @Override
    public OptionalLong ledNanos() {
        return learnerRules.ledNanos();
    }

    @Override
    public void claim(Map<Long, Integer> timeouts, Consumer<Set<Long>> confirmed) throws IOException {
        claimant = Optional.of(confirmed);
        QuorumAccess.sendToLeader(learner, QuorumAccess.revalidation(SessionClaims.question(timeouts)));
    }

    /** Handles the answer to a renewal or to {@link #claim}, and returns false for any other packet. */
    public boolean tryHandle(QuorumPacket revalidation) {
        byte[] data = revalidation.getData();
        if (!SessionClaims.matches(data)) {
            return false;
        }
        Renewal.Receipt.read(data)
                .ifPresentOrElse(
                        this::renewed,
                        () -> claimant.ifPresent(waiting -> waiting.accept(SessionClaims.readAnswer(data))));
        return true;
    }

    private void renewed(Renewal.Receipt receipt) {
        learnerRules.onReceipt(System.nanoTime(), receipt);
        if (receipt.sessions().isEmpty()) {
            held.leases().answerCovered();
            return;
        }
        held.leases().renew(connection -> {
            if (receipt.sessions().contains(connection.session())) {
                connection.lease().touched(this, receipt.touchedNanos());
            }
        });
    }

    @Override
    public void close() {
        beating.close();
        watching.close();
    }
}
