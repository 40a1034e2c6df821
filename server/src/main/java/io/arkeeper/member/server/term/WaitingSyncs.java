package io.arkeeper.member.server.term;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * When a leader answers a {@code sync}: once the earlier proposals are committed, and a majority is known to have followed it after the
 * request was made. No other leader can have acknowledged a write before that request then. This is Raft's ReadIndex.
 *
 * <p><b>Invariants.</b>
 *
 * <ul>
 *   <li>Each {@code sync} is answered after the earlier ones, and before the commit of a later proposal. A server pairs the answers with
 *       its requests in that order.
 *   <li>No commit waits for a {@code sync}, because a majority's acknowledgement of a later proposal is a proof too.
 *   <li>It asks for one heartbeat at a time, which all that wait share.
 * </ul>
 *
 * <p>Any thread may call it.
 *
 * @param <S> a request
 */
public final class WaitingSyncs<S> {

    private record Waiting<S>(S sync, long arrivedNanos, boolean isConfirmed) {

        boolean isConfirmedBy(long ledNanos) {
            return isConfirmed || ledNanos - arrivedNanos >= 0;
        }
    }

    private final Consumer<S> answer;
    private final Deque<Waiting<S>> waiting = new ArrayDeque<>();
    private int ordered; // how many of the first have only committed proposals before them
    private OptionalLong unaskedSince = OptionalLong.empty(); // the last arrival that no heartbeat has followed
    private OptionalLong askedNanos = OptionalLong.empty();

    /** @param answer must not wait */
    public WaitingSyncs(Consumer<S> answer) {
        this.answer = answer;
    }

    /** @param isConfirmed whether it needs no heartbeat */
    public synchronized void onArrived(long nowNanos, S sync, boolean isConfirmed) {
        waiting.add(new Waiting<>(sync, nowNanos, isConfirmed));
        if (!isConfirmed) {
            unaskedSince = OptionalLong.of(nowNanos);
        }
    }

    /** All proposals before the next request are committed. It is called once for each request, in their order. */
    public synchronized void onOrdered() {
        ordered++;
    }

    /** Call it before any member learns of a commit. Its proposal is later than each request that is ordered. */
    public synchronized void beforeCommit() {
        while (ordered > 0) {
            answerFirst();
        }
    }

    /**
     * Answers what it can. Call it after {@link #onArrived} and {@link #onOrdered}, and when a member has repeated a heartbeat.
     *
     * @param ledNanos see {@link FollowedUntil}
     * @return whether the caller must send a heartbeat now
     */
    public synchronized boolean advance(long nowNanos, long ledNanos) {
        while (ordered > 0 && waiting.element().isConfirmedBy(ledNanos)) {
            answerFirst();
        }
        if (waiting.isEmpty() || !isLaterThan(ledNanos, unaskedSince) || isLaterThan(ledNanos, askedNanos)) {
            return false;
        }
        unaskedSince = OptionalLong.empty();
        askedNanos = OptionalLong.of(nowNanos);
        return true;
    }

    private static boolean isLaterThan(long ledNanos, OptionalLong moment) {
        return moment.isPresent() && moment.getAsLong() - ledNanos > 0;
    }

    private void answerFirst() {
        ordered--;
        answer.accept(waiting.remove().sync());
    }
}
