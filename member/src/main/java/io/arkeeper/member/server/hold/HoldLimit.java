package io.arkeeper.member.server.hold;

import io.arkeeper.member.server.election.FollowedUntil;
import java.time.Duration;
import java.util.stream.LongStream;

/**
 * How long a member may hold a client's connection after its term has ended.
 *
 * <p><b>Invariant.</b> A member closes a held connection when the term ends, as plain ZooKeeper does, or at least a third
 * of the session timeout T before any leader can expire the session. So a client learns that it may have lost its session
 * before another client can take its lock, wherever plain ZooKeeper achieves that.
 *
 * <p><b>Proof.</b> A leader expires a session no earlier than T after it last touched it, and it touches all sessions when
 * it begins to serve. The member has two moments on its own clock:
 *
 * <ul>
 *   <li>{@code touched}: a leader has touched the session at or after this moment. So that leader does not expire it
 *       before {@code touched + T}.
 *   <li>{@code led}: each voter of a majority has followed this term's leader at or after this moment. A later leader
 *       needs one of these voters, so it begins after {@code led} and does not expire the session before {@code led + T}.
 * </ul>
 *
 * <p>The hold ends by {@code min(touched, led) + 2T/3}, or at once if that has passed. Each moment is read from the clock
 * before a message is sent, and counts only when the answer to that message has arrived ({@link Renewal}, {@link
 * FollowedUntil}). A link that delays or withholds bytes, in one direction or both, can therefore only leave a moment
 * earlier than the truth, which shortens the hold. No step depends on the size of T, or on the members' clocks showing the
 * same time.
 *
 * <p>Like plain ZooKeeper's guarantee, it needs a member that runs and can reach its client when it closes the connection.
 *
 * @param endedNanos when the term ended
 * @param ledNanos the moment {@code led}
 * @param syncTime the silence after which ZooKeeper itself closes connections
 */
public record HoldLimit(long endedNanos, long ledNanos, Duration syncTime) {

    /** After this time, a client is better off trying other members. */
    public static final Duration MAX_HOLD = Duration.ofSeconds(5);

    /** The moment at which the connection must be closed. All moments are those of {@link System#nanoTime}. */
    public long deadlineNanos(long touchedNanos, Duration sessionTimeout) {
        long third = sessionTimeout.toNanos() / 3;
        long beforeExpiry = Math.min(touchedNanos - endedNanos, ledNanos - endedNanos) + 2 * third;
        long asZooKeeper = ledNanos - endedNanos + syncTime.toNanos();
        // An idle client has heard nothing for a third already, and gives the member up after two.
        return endedNanos
                + LongStream.of(beforeExpiry, asZooKeeper, third, MAX_HOLD.toNanos())
                        .min()
                        .orElseThrow();
    }
}
