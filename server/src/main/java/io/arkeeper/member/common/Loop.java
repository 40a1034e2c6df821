package io.arkeeper.member.common;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats a task on a thread of its own until it is closed. Nothing else ends it, not even an {@link Error}, because
 * no other thread would notice that.
 *
 * <p>Turns never overlap. Any thread may call {@link #close()}, which neither interrupts a turn nor waits for it. A
 * loop that is closed before its start still runs one turn.
 */
public final class Loop implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Loop.class);

    private static final Duration FALLBACK_PAUSE = Duration.ofSeconds(1);

    /** What is done at each turn. */
    public interface Turn {
        void run() throws InterruptedException;
    }

    private final String name;
    private final Supplier<Duration> pause;
    private final Turn turn;
    private final CountDownLatch closed = new CountDownLatch(1);

    /**
     * @param name of the thread
     * @param pause between the end of a turn and the next
     */
    public Loop(String name, Duration pause, Turn turn) {
        this(name, () -> pause, turn);
    }

    /** @param pause between the end of a turn and the next, asked for each time */
    public Loop(String name, Supplier<Duration> pause, Turn turn) {
        this.name = name;
        this.pause = pause;
        this.turn = turn;
    }

    public void start() {
        Thread.ofPlatform().daemon().name(name).start(this::run);
    }

    private void run() {
        do {
            try {
                turn.run();
            } catch (InterruptedException | RuntimeException | Error e) {
                LOG.warn("{}: a turn failed; trying again", name, e);
            }
        } while (!isClosedWithin(nextPause()));
    }

    private Duration nextPause() {
        try {
            return pause.get();
        } catch (RuntimeException | Error e) {
            LOG.warn("{}: cannot choose its pause; trying again", name, e);
            return FALLBACK_PAUSE;
        }
    }

    private boolean isClosedWithin(Duration time) {
        try {
            return closed.await(TimeUnit.MILLISECONDS.convert(time), TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            return closed.getCount() == 0; // an interrupt only ends the pause
        }
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
