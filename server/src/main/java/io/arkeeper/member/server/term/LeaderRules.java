package io.arkeeper.member.server.term;

import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * When a leader sends heartbeats, when it proposes, and when it steps down.
 *
 * <p><b>Invariants.</b>
 *
 * <ul>
 *   <li>While a {@link Promise} binds it, it steps down once it has heard no majority for the silence limit.
 *   <li>Its own pause is no silence of its followers, so a pause of all members ends no term.
 *   <li>It proposes nothing while its followers may have left it, or after its term. No other member would get that proposal, so the
 *       next leader would replace this member's tree, and all its held connections would close.
 *   <li>A stalled disk ends its term only if the others are a quorum without it, and only once writes wait for it or it has lasted three
 *       times {@code syncTicks}. Until then the followers commit, and no client notices.
 *   <li>Its heartbeats keep no follower with a leader whose own loop has stopped.
 * </ul>
 *
 * <p>One thread calls {@link #look}, and one {@link #maySendHeartbeat}. Any thread may call the other methods.
 */
public final class LeaderRules {

    /** @param heard the followers that it has heard within the silence limit */
    public record StepDown(Reason reason, Set<Long> heard) {}

    public enum Reason {
        NO_MAJORITY,
        STALLED_DISK
    }

    /** When a change may be proposed. */
    public enum Proposal {
        NOW,
        LATER,
        NEVER
    }

    /**
     * @param writing how long the current write of the log has taken; zero between writes
     * @param delaysChanges whether the backlog is full, so that the next change waits
     */
    public record OwnLog(Duration writing, boolean delaysChanges) {}

    /** Of {@code syncTicks}. A leader whose disk does not return could neither change the configuration nor synchronize a follower. */
    private static final int LONGEST_STALL = 3;

    private final long self;
    private final Timing timing;
    private final Predicate<Set<Long>> areQuorum;
    private final HeardFollowers followers;
    private final Promise promise;
    private final FollowedUntil followed;
    private volatile boolean hasEnded;
    private int tick = -1;
    private long tickedNanos;

    /**
     * @param areQuorum while the configuration changes, of the former and of the next one; it must not wait
     * @param electedNanos a moment before the first follower joined
     */
    public LeaderRules(long self, Timing timing, Predicate<Set<Long>> areQuorum, long electedNanos) {
        this.self = self;
        this.timing = timing;
        this.areQuorum = areQuorum;
        this.followers = new HeardFollowers(timing.silenceLimit(), timing.period());
        this.promise = new Promise(timing.silenceLimit(), timing.syncTime(), timing.period());
        this.followed = new FollowedUntil(electedNanos);
    }

    /** @param loopTick the count of ZooKeeper's own loop */
    public boolean maySendHeartbeat(long nowNanos, int loopTick) {
        if (loopTick != tick) {
            tick = loopTick;
            tickedNanos = nowNanos;
        }
        Duration limit = timing.silenceLimit();
        Duration longest = Collections.max(List.of(timing.syncTime().minus(limit), limit.multipliedBy(2)));
        return nowNanos - tickedNanos <= longest.toNanos();
    }

    /** See {@link Promise#make}. */
    public Optional<Duration> promise(boolean expectsPauses) {
        return promise.make(expectsPauses);
    }

    /** The member has read the heartbeat of this time. That counts at once, so that its receipt can carry it. */
    public void onRepeated(long nowNanos, long member, long heartbeatNanos) {
        followed.repeated(member, heartbeatNanos);
        followed.update(nowNanos, this::isMajority);
    }

    /** See {@link FollowedUntil}. */
    public long ledNanos() {
        return followed.majorityNanos();
    }

    /** A follower leaves no earlier than the silence limit after the last heartbeat that it has read. */
    public Proposal proposal(long nowNanos) {
        if (hasEnded) {
            return Proposal.NEVER;
        }
        boolean mayHaveLeft = nowNanos - ledNanos() >= timing.silenceLimit().toNanos() && promise.binds();
        return mayHaveLeft ? Proposal.LATER : Proposal.NOW;
    }

    public void onEnd() {
        hasEnded = true;
    }

    /** Call it once a period. The parameters are those of {@link HeardFollowers#look}. */
    public Optional<StepDown> look(
            long nowNanos, Duration passed, Map<Long, Long> received, Set<Long> unread, OwnLog log) {
        followers.look(passed, received, unread);
        followed.update(nowNanos, this::isMajority);
        Set<Long> heard = followers.heard();
        if (isInTheWay(log) && areQuorum.test(heard)) {
            return Optional.of(new StepDown(Reason.STALLED_DISK, heard));
        }
        if (isMajority(heard)) {
            promise.heardMajority();
            return Optional.empty();
        }
        return promise.binds() ? Optional.of(new StepDown(Reason.NO_MAJORITY, heard)) : Optional.empty();
    }

    private boolean isInTheWay(OwnLog log) {
        Duration bearable = timing.syncTime().multipliedBy(log.delaysChanges() ? 1 : LONGEST_STALL);
        return log.writing().compareTo(bearable) >= 0;
    }

    /** Whether these members are a majority together with the leader. */
    public boolean isMajority(Set<Long> others) {
        Set<Long> all = new HashSet<>(others);
        all.add(self);
        return areQuorum.test(all);
    }
}
