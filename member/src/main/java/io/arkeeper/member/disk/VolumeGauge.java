package io.arkeeper.member.disk;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.arkeeper.core.disk.DiskSpace;
import io.arkeeper.core.report.DiskUsage;
import io.arkeeper.member.common.MemberFailure;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The space of the volumes for reports and metrics, which must answer while the storage hangs or fails. One thread at a time
 * measures. Any thread may ask.
 */
public final class VolumeGauge {

    private static final Logger LOG = LoggerFactory.getLogger(VolumeGauge.class);
    private static final Duration PATIENCE = Duration.ofSeconds(1); // other members wait two for a report
    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(5);

    /** @param usage of the data's volume */
    public record Reading(List<DiskSpace> volumes, DiskUsage usage) {}

    private record Measurement(long startNanos, CountDownLatch ended) {

        Duration age() {
            return Duration.ofNanos(System.nanoTime() - startNanos);
        }

        boolean hasEnded() {
            return ended.getCount() == 0;
        }
    }

    private final Supplier<Reading> source;
    private final Executor thread = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("volume-gauge").factory());
    private Optional<Measurement> newest = Optional.empty(); // guarded by this object's lock
    private volatile Optional<Reading> last = Optional.empty();

    VolumeGauge(Supplier<Reading> source) {
        this.source = source;
    }

    /** A new reading, or the last one if the storage takes more than a second. Empty while the storage fails. */
    public Optional<Reading> read() {
        Measurement measurement = measure(Duration.ZERO);
        try {
            boolean _ =
                    measurement.ended().await(PATIENCE.minus(measurement.age()).toNanos(), NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return last;
    }

    /** Whether a measurement has taken this long. It never waits, and begins one if the last is some seconds old. */
    public boolean hangsFor(Duration limit) {
        Measurement measurement = measure(IDLE_INTERVAL);
        return !measurement.hasEnded() && measurement.age().compareTo(limit) >= 0;
    }

    private synchronized Measurement measure(Duration maxAge) {
        if (newest.filter(before -> !before.hasEnded() || before.age().compareTo(maxAge) < 0)
                .isEmpty()) {
            Measurement next = new Measurement(System.nanoTime(), new CountDownLatch(1));
            thread.execute(() -> take(next));
            newest = Optional.of(next);
        }
        return newest.orElseThrow();
    }

    private void take(Measurement measurement) {
        try {
            last = Optional.of(source.get());
        } catch (MemberFailure e) {
            LOG.debug("the space of its volumes is unknown: {}", e.getMessage());
            last = Optional.empty();
        } finally {
            measurement.ended().countDown();
        }
    }
}
