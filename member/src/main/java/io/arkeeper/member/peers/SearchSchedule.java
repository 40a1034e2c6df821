package io.arkeeper.member.peers;

import io.arkeeper.core.MemberId;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Which members are searched for, and how often the Service is asked meanwhile. The rate does not grow with them. */
final class SearchSchedule {

    /** A DNS cache has expired by then, and a member that starts later searches by itself. */
    static final Duration LONGEST = Duration.ofMinutes(1);

    private static final Duration QUICK_FOR = Duration.ofSeconds(5); // a Service leads to a new pod within seconds
    static final Duration QUICK = Duration.ofMillis(30);
    private static final Duration SLOW = Duration.ofMillis(500);

    private final LongSupplier nanos;
    private final Map<MemberId, Long> since = new HashMap<>();

    SearchSchedule(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Begins the search for a member, or begins it again. */
    synchronized void add(MemberId id) {
        since.put(id, nanos.getAsLong());
    }

    synchronized void remove(MemberId id) {
        since.remove(id);
    }

    synchronized boolean has(MemberId id) {
        return since.containsKey(id);
    }

    /** The time until the next question; empty if no member is searched for. */
    synchronized Optional<Duration> pause() {
        long now = nanos.getAsLong();
        since.values().removeIf(start -> now - start >= LONGEST.toNanos());
        return since.values().stream()
                .map(start -> now - start < QUICK_FOR.toNanos() ? QUICK : SLOW)
                .min(Duration::compareTo);
    }
}
