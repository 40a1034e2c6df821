package io.arkeeper.member.server.term;

import io.arkeeper.member.server.term.UnansweredRequests.Status;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Decides which held connections are kept, resumed or closed. Each event returns the holds that it ends, and the caller carries that out.
 * Not thread-safe.
 *
 * <p><b>Invariants.</b> {@code docs/design/elections.md} gives their reasons.
 *
 * <ul>
 *   <li>Only a connection with a session stays held.
 *   <li>An unanswered request is repeated only if it has had no effect and can have none: the former server has ended, and
 *       for a change, a later epoch has begun without it. Otherwise its connection closes.
 *   <li>A connection continues only in the same or the very next epoch, after that epoch's leader has confirmed its session, and only
 *       on the tree that has its watches.
 *   <li>Each hold ends exactly once, with one {@link HoldOutcome}, and no later than its {@link HoldLimit} allows.
 *   <li>A member that finds no quorum for {@link #MAX_HOLD} sends its clients away. The time in which it waits for its disk, or
 *       synchronizes with a quorum, does not count: the other members wait for the same term.
 * </ul>
 *
 * @param <C> a connection
 */
public final class Holds<C> {

    /** After so long without a quorum, a client is better off trying other members. */
    public static final Duration MAX_HOLD = Duration.ofSeconds(5);

    /** @param electingNanos {@link CurrentTerm#electingNanos} when the hold began */
    private record Hold(long epoch, long untilNanos, long electingNanos) {}

    private final CurrentTerm<?> current;
    private final Function<C, ConnectionFacts> facts;
    private final Map<C, Hold> held = new LinkedHashMap<>();

    public Holds(CurrentTerm<?> current, Function<C, ConnectionFacts> facts) {
        this.current = current;
        this.facts = facts;
    }

    /** Whether connections are held when this term ends. A {@link HoldLimit} needs its moment {@code led}. */
    public static boolean arePossibleAfter(Lease.Grantor term) {
        return term.ledNanos().isPresent();
    }

    /** @param epoch in which the connection was last served */
    public void add(long nowNanos, C connection, long epoch, long untilNanos) {
        held.put(connection, new Hold(epoch, untilNanos, current.electingNanos(nowNanos)));
    }

    public boolean contains(C connection) {
        return held.containsKey(connection);
    }

    public List<C> connections() {
        return List.copyOf(held.keySet());
    }

    public boolean isEmpty() {
        return held.isEmpty();
    }

    /** Call it often while connections are held, and right before {@link #onConfirmed}. */
    public Map<C, HoldOutcome> look(long nowNanos, LogWrite write) {
        long electingNanos = current.electingNanos(nowNanos);
        return end((hold, connection) -> {
            if (!connection.isInSession()) {
                return Optional.of(HoldOutcome.CLOSED);
            }
            if (connection.unanswered() == Status.LOST) {
                return Optional.of(HoldOutcome.UNANSWERED_REQUEST);
            }
            if (write == LogWrite.STALLED) { // no next term begins without the disk
                return Optional.of(HoldOutcome.CLOSED);
            }
            boolean isOverdue =
                    nowNanos - hold.untilNanos() >= 0 || electingNanos - hold.electingNanos() >= MAX_HOLD.toNanos();
            return isOverdue ? Optional.of(HoldOutcome.TIMED_OUT) : Optional.empty();
        });
    }

    /** The tree is replaced, and its watches are lost. Events that wait may be those of transactions that were never committed. */
    public Map<C, HoldOutcome> onDataReplaced() {
        return end((_, _) -> Optional.of(HoldOutcome.DATA_REPLACED));
    }

    /** The former server still applies a transaction, which could undo later ones and fire watches twice. */
    public Map<C, HoldOutcome> onFormerServerStuck() {
        return end((_, _) -> Optional.of(HoldOutcome.TIMED_OUT));
    }

    /** A term serves. The connections that stay held need its leader's confirmation. */
    public Map<C, HoldOutcome> onServing(long epoch) {
        return end((hold, connection) -> {
            if (epoch > hold.epoch() + 1) { // a leader in between may have moved sessions without recording it
                return Optional.of(HoldOutcome.NOT_CONFIRMED);
            }
            if (epoch == hold.epoch()
                    && connection.unanswered() == Status.CHANGES) { // the same leader may still have them
                return Optional.of(HoldOutcome.UNANSWERED_REQUEST);
            }
            return Optional.empty();
        });
    }

    /** The connections to ask the leader about. Call it once the transactions of former terms are applied. */
    public List<C> toClaim() {
        return held.keySet().stream()
                .filter(connection -> {
                    ConnectionFacts known = facts.apply(connection);
                    return known.isInSession() && !known.hasMovedAway();
                })
                .toList();
    }

    /** Ends all holds. */
    public Map<C, HoldOutcome> onConfirmed(Set<Long> sessions) {
        return end((_, connection) -> {
            if (!sessions.contains(connection.session())) {
                return Optional.of(HoldOutcome.NOT_CONFIRMED);
            }
            boolean continues = switch (connection.unanswered()) {
                case NONE -> true;
                case READS, CHANGES -> connection.isOutcomeKnown();
                case LOST -> false;
            };
            return Optional.of(continues ? HoldOutcome.RESUMED : HoldOutcome.UNANSWERED_REQUEST);
        });
    }

    private Map<C, HoldOutcome> end(BiFunction<Hold, ConnectionFacts, Optional<HoldOutcome>> rule) {
        Map<C, HoldOutcome> ended = new LinkedHashMap<>();
        held.forEach((connection, hold) ->
                rule.apply(hold, facts.apply(connection)).ifPresent(outcome -> ended.put(connection, outcome)));
        held.keySet().removeAll(ended.keySet());
        return ended;
    }
}
