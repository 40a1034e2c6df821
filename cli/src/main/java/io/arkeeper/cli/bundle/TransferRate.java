package io.arkeeper.cli.bundle;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;

/**
 * The current upload speed, and the time the rest will take.
 *
 * <p>Only the last seconds count, because the speed changes during a long transfer. Bytes that the registry had already
 * do not count: they would make the connection look faster than it is.
 */
final class TransferRate {

    private static final long WINDOW = Duration.ofSeconds(10).toNanos();
    private static final long SAMPLE_INTERVAL = Duration.ofMillis(200).toNanos();
    private static final long MIN_SPAN = Duration.ofMillis(500).toNanos(); // a shorter time gives random speeds

    private final Deque<Sample> samples = new ArrayDeque<>();

    private record Sample(long nanos, long bytes) {}

    /** @param sent bytes sent since the start */
    void at(long nanos, long sent) {
        if (samples.isEmpty() || nanos - samples.getLast().nanos() >= SAMPLE_INTERVAL) {
            samples.addLast(new Sample(nanos, sent));
        }
        while (samples.size() > 2 && nanos - samples.getFirst().nanos() > WINDOW) {
            samples.removeFirst();
        }
    }

    /** Absent until there are enough samples. */
    OptionalLong bytesPerSecond(long nanos, long sent) {
        if (samples.isEmpty() || nanos - samples.getFirst().nanos() < MIN_SPAN) {
            return OptionalLong.empty();
        }
        long bytes = Math.max(0, sent - samples.getFirst().bytes());
        return OptionalLong.of(
                Math.round(bytes * 1e9 / (nanos - samples.getFirst().nanos())));
    }

    /** Absent while nothing is sent. */
    OptionalLong secondsLeft(long nanos, long sent, long left) {
        OptionalLong rate = bytesPerSecond(nanos, sent);
        return rate.isPresent() && rate.getAsLong() > 0
                ? OptionalLong.of((left + rate.getAsLong() - 1) / rate.getAsLong())
                : OptionalLong.empty();
    }
}
