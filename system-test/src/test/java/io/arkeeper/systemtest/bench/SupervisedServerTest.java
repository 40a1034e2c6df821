package io.arkeeper.systemtest.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.bench.SupervisedServer.Probe;
import io.arkeeper.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
final class SupervisedServerTest {

    private static final String UNUSED_ADDRESS = "127.0.215.99";

    @TempDir
    Path work;

    @Test
    void theThresholds_areTheCharts() throws IOException {
        String values =
                Files.readString(Checkout.chart().resolve("values.yaml")).replaceAll("(?m)^ *#.*\n", "");

        assertThat(values)
                .contains(
                        "\nprobeInitialDelaySeconds: %d\n".formatted(SupervisedServer.INITIAL_DELAY.toSeconds()),
                        "\nprobeTimeoutSeconds: %d\n".formatted(SupervisedServer.TIMEOUT.toSeconds()),
                        "\nlivenessProbe:\n  periodSeconds: %d\n  failureThreshold: %d\n"
                                .formatted(SupervisedServer.PERIOD.toSeconds(), SupervisedServer.FAILURE_THRESHOLD),
                        "\nterminationGracePeriodSeconds: %d\n".formatted(SupervisedServer.GRACE.toSeconds()));
    }

    @Test
    void aServerThatExits_isRestarted() {
        try (SupervisedServer server = supervised("false")) {
            await().atMost(Duration.ofMinutes(1)).until(() -> server.starts() > 2);
        }
    }

    @Test
    @Tag("integration") // three probes take 20 s
    void aServerThatFailsItsProbe_getsSigterm_andIsRestarted() {
        try (SupervisedServer server = supervised("sleep", "300")) {
            server.skipInitialDelay();

            await().atMost(Duration.ofMinutes(2)).until(() -> server.starts() == 2);
            assertThat(work.resolve("log")).content().contains("exit code 143");
        }
    }

    private SupervisedServer supervised(String... command) {
        return SupervisedServer.started(
                new ProcessBuilder(command), UNUSED_ADDRESS, Probe.RUOK, Duration.ZERO, work.resolve("log"));
    }
}
