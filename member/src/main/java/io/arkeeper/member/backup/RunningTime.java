package io.arkeeper.member.backup;

import java.time.Duration;
import java.util.function.Supplier;

/** The time for which this process was seen to run. A leap of the monotonic clock, as in a restored virtual machine, does not count. */
final class RunningTime implements Supplier<Duration> {

    private static final long LONGEST_LEAP = Duration.ofMinutes(5).toNanos();

    private long askedAt = System.nanoTime();
    private long nanos;

    /** It must be asked more often than every five minutes. */
    @Override
    public synchronized Duration get() {
        long now = System.nanoTime();
        nanos += Math.clamp(now - askedAt, 0, LONGEST_LEAP);
        askedAt = now;
        return Duration.ofNanos(nanos);
    }
}
