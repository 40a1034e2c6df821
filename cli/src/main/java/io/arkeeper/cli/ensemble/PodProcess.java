package io.arkeeper.cli.ensemble;

import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;

/** A program that runs in a pod. */
public interface PodProcess extends AutoCloseable {

    OutputStream input();

    InputStream output();

    /** Its exit code; empty if it still runs then, or the connection to it broke. */
    OptionalInt exitCode(Duration timeout) throws InterruptedException;

    /** Whether it is known to have ended, or the connection to it to be broken. */
    boolean hasEnded();

    /** Gives a program that is about to end a moment for that, and returns its {@link #exitCode}. */
    default OptionalInt awaitEnd() {
        try {
            return exitCode(Duration.ofSeconds(2));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return OptionalInt.empty();
        }
    }

    /** For a program that has ended early: the memory limit that it needs, if that was the reason. */
    default Optional<String> memoryShortage() {
        return Optional.empty();
    }

    @Override
    void close();
}
