package io.arkeeper.member.server.election;

import io.arkeeper.member.common.Loop;
import io.arkeeper.member.server.term.Heartbeat;
import io.arkeeper.member.server.term.LeaderRules;
import io.arkeeper.member.server.term.LeaderRules.OwnLog;
import io.arkeeper.member.server.term.LeaderRules.Proposal;
import io.arkeeper.member.server.term.LeaderRules.StepDown;
import io.arkeeper.member.server.term.LearnerLink;
import java.net.SocketException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.zookeeper.server.quorum.Leader;
import org.apache.zookeeper.server.quorum.LearnerHandler;
import org.apache.zookeeper.server.quorum.LearnerSyncRequest;
import org.apache.zookeeper.server.quorum.QuorumAccess;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a leader's heartbeats, and tells {@link LeaderRules} what it hears. ZooKeeper pings twice a tick, and waits {@code
 * syncLimit} for an answer.
 */
public final class MajorityWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(MajorityWatch.class);
    /** TCP may start its backoff only at the second lost heartbeat, so their interval adds to a silence twice. */
    private static final Duration LONGEST_INTERVAL = Duration.ofMillis(80);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(1);

    private final FailoverRules rules;
    private final QuorumPeer peer;
    private final Leader leader;
    private final BooleanSupplier isBacklogFull;
    private final Consumer<String> stepDown;
    private final LeaderRules leaderRules;
    private final LeaderSyncs syncs;
    private final Loop beating;
    private final Loop listening;
    private final FullHeap fullHeap = FullHeap.ofProcess();
    private final Map<LearnerHandler, LearnerLink> links = new ConcurrentHashMap<>();
    private long lookedNanos; // used by the listening thread only

    /**
     * @param stepDown is told why, again and again until this is closed
     * @param answer answers a {@code sync} without waiting
     */
    public MajorityWatch(
            FailoverRules rules,
            Leader leader,
            BooleanSupplier isBacklogFull,
            Consumer<String> stepDown,
            Consumer<LearnerSyncRequest> answer) {
        this.rules = rules;
        this.peer = rules.peer();
        this.leader = leader;
        this.isBacklogFull = isBacklogFull;
        this.stepDown = stepDown;
        this.leaderRules =
                new LeaderRules(peer.getMyId(), rules.timing(), rules.voters()::areQuorum, System.nanoTime());
        this.syncs = new LeaderSyncs(leaderRules, rules.holdsConnections(), this::askVoters, answer);
        Duration period = rules.heartbeatPeriod();
        this.beating = new Loop("heartbeat", Collections.min(List.of(period, LONGEST_INTERVAL)), this::beat);
        this.listening = new Loop("majority-watch", period, this::listen);
    }

    public void start() {
        lookedNanos = System.nanoTime();
        if (rules.detectsSilence() || rules.holdsConnections()) {
            beating.start();
        }
        listening.start();
    }

    private void beat() {
        if (!leaderRules.maySendHeartbeat(System.nanoTime(), peer.getTick())) {
            return;
        }
        Optional<Duration> promise =
                rules.detectsSilence() ? leaderRules.promise(fullHeap.getAsBoolean()) : Optional.empty();
        byte[] heartbeat = heartbeat(promise);
        leader.getLearners().stream()
                .filter(MajorityWatch::isSynchronized)
                .forEach(learner -> send(heartbeat, learner));
    }

    /** If too few take it, the next regular heartbeat serves. */
    private void askVoters() {
        long now = System.nanoTime();
        byte[] probe = Heartbeat.probe(now);
        leader.getForwardingFollowers().stream()
                .filter(follower -> isSynchronized(follower) && link(follower).takesProbe(now))
                .forEach(follower -> send(probe, follower));
    }

    private static boolean isSynchronized(LearnerHandler learner) {
        return QuorumAccess.packetsFrom(learner) > 0; // counted from the end of its synchronization
    }

    private void send(byte[] heartbeat, LearnerHandler learner) {
        QuorumAccess.sendTo(learner, QuorumAccess.ping(heartbeat));
        link(learner).greeted();
    }

    private byte[] heartbeat(Optional<Duration> stepsDownAfter) {
        OptionalLong now = rules.holdsConnections() ? OptionalLong.of(System.nanoTime()) : OptionalLong.empty();
        return new Heartbeat(stepsDownAfter, now, now.isPresent()).bytes();
    }

    /** Sends a learner a heartbeat at once, unless it has had one. It makes no promise, and withdraws none. */
    public void greet(LearnerHandler learner) {
        if (rules.holdsConnections() && !link(learner).isGreeted()) {
            send(heartbeat(Optional.empty()), learner);
        }
    }

    /** The learner has read the heartbeat of this time. */
    public void repeated(LearnerHandler learner, long heartbeatNanos) {
        link(learner).repeated(heartbeatNanos);
        leaderRules.onRepeated(System.nanoTime(), QuorumAccess.sid(learner), heartbeatNanos);
        syncs.advance();
    }

    public LeaderSyncs syncs() {
        return syncs;
    }

    private LearnerLink link(LearnerHandler learner) {
        return links.computeIfAbsent(learner, _ -> new LearnerLink());
    }

    private void listen() {
        // A follower sends its first packet before its server starts, which may take long.
        List<LearnerHandler> serving = leader.getLearners().stream()
                .filter(learner -> QuorumAccess.packetsFrom(learner) > 1)
                .toList();
        long now = System.nanoTime();
        Duration passed = Duration.ofNanos(now - lookedNanos);
        lookedNanos = now;
        links.keySet().removeIf(learner -> !learner.isAlive());
        for (LearnerHandler learner : serving) {
            if (link(learner).followsWithoutProof(QuorumAccess.packetsFrom(learner))) {
                leaderRules.onRepeated(now, QuorumAccess.sid(learner), now);
            }
        }
        Map<Long, Long> received =
                serving.stream().collect(Collectors.toMap(QuorumAccess::sid, QuorumAccess::packetsFrom, Long::sum));
        Set<Long> unread = serving.stream()
                .filter(learner -> learner.getState() == Thread.State.BLOCKED)
                .map(QuorumAccess::sid)
                .collect(Collectors.toSet());
        leaderRules
                .look(now, passed, received, unread, new OwnLog(rules.writingLogFor(), isBacklogFull.getAsBoolean()))
                .ifPresent(verdict -> stepDown(verdict, serving));
        syncs.advance();
    }

    private void stepDown(StepDown verdict, List<LearnerHandler> serving) {
        Set<Long> heard = verdict.heard();
        switch (verdict.reason()) {
            case STALLED_DISK ->
                stepDown.accept("its disk is stalled, and servers %s can go on without it".formatted(heard));
            case NO_MAJORITY -> {
                serving.stream()
                        .filter(learner -> !heard.contains(QuorumAccess.sid(learner)))
                        .forEach(MajorityWatch::resetWhenClosed);
                stepDown.accept("it has heard no majority for %d ms, only servers %s (failover.detectSilence)"
                        .formatted(rules.silenceLimit().toMillis(), heard));
            }
        }
    }

    /** Otherwise closing TLS waits for a write that the follower does not take. */
    public static void resetWhenClosed(LearnerHandler learner) {
        try {
            learner.getSocket().setSoLinger(true, 0);
        } catch (SocketException e) {
            LOG.debug("the connection of server {} is closed already", QuorumAccess.sid(learner), e);
        }
    }

    /** Returns true when a change may be proposed, and false when the term has ended. */
    public boolean awaitMajority() {
        Proposal proposal;
        while ((proposal = leaderRules.proposal(System.nanoTime())) == Proposal.LATER) {
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        return proposal == Proposal.NOW;
    }

    /** See {@link LeaderRules#ledNanos}. */
    public long ledNanos() {
        return leaderRules.ledNanos();
    }

    @Override
    public void close() {
        leaderRules.onEnd();
        beating.close();
        listening.close();
    }
}
