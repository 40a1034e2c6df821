package io.arkeeper.systemtest.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** Keeps all processors busy, and measures how busy they were. */
final class ProcessorHog implements AutoCloseable {

    private final long[] before = ticks();
    private volatile boolean stopped;

    ProcessorHog() throws IOException {
        for (int number = 0; number < Runtime.getRuntime().availableProcessors(); number++) {
            Thread.ofPlatform().daemon().name("hog-" + number).start(() -> {
                while (!stopped) {
                    Thread.onSpinWait();
                }
            });
        }
    }

    double busyPercent() throws IOException {
        long[] now = ticks();
        double idle = now[3] - before[3] + now[4] - before[4]; // with and without waiting for a disk
        return 100
                - 100 * idle / (Arrays.stream(now).sum() - Arrays.stream(before).sum());
    }

    private static long[] ticks() throws IOException {
        return Arrays.stream(
                        Files.readAllLines(Path.of("/proc/stat")).getFirst().split(" +"))
                .skip(1)
                .limit(8) // the later columns are parts of these
                .mapToLong(Long::parseLong)
                .toArray();
    }

    @Override
    public void close() {
        stopped = true;
    }
}
