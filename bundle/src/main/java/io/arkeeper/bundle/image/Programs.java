package io.arkeeper.bundle.image;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.bundle.BundleFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs a program and waits for it. */
final class Programs {

    private Programs() {}

    /**
     * Runs a program and returns its output.
     *
     * @throws BundleFailure if it cannot be started, fails, or takes longer than {@code timeout}
     */
    static String run(String what, List<String> command, Duration timeout) throws IOException {
        Path output = Files.createTempFile("arkeeper-tool-", ".txt");
        try {
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            boolean finished = process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS);
            String text = Files.readString(output, UTF_8);
            if (!finished || process.exitValue() != 0) {
                process.destroyForcibly();
                throw BundleFailure.environment("%s failed: %s %s"
                        .formatted(
                                what,
                                command.getFirst(),
                                finished ? "printed: " + text.strip() : "did not finish within " + timeout));
            }
            return text;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for " + command.getFirst(), e);
        } finally {
            Files.deleteIfExists(output);
        }
    }
}
