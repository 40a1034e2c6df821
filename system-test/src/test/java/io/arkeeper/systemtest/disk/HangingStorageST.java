package io.arkeeper.systemtest.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.core.Cause;
import io.arkeeper.core.report.DatabaseFacts;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.systemtest.harness.CheckedWrites;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.TestRelease;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each call of the file system hangs on all members, as while their NFS server restarts. */
final class HangingStorageST {

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5); // the chart's
    private static final Duration SLOW_READING = Duration.ofSeconds(70); // Java's client repeats a request once

    @TempDir
    private Path root;

    private FailingDisk disk;
    private TestEnsemble ensemble;

    @BeforeEach
    void threeMembers() throws IOException {
        disk = FailingDisk.compiledIn(root);
        ensemble = TestEnsemble.started(root, TestRelease.of(3).with(disk.values()));
    }

    @AfterEach
    void stop() throws IOException {
        disk.restore();
        ensemble.close();
    }

    @Test
    void membersAnswerWhileTheirStorageHangs_andServeAgainWithoutARestart() throws Exception {
        for (String pod : ensemble.names()) {
            disk.hang(ensemble.pods().data(pod));
        }

        for (String pod : ensemble.names()) {
            // This command reads the sizes of the folders in ZooKeeper's own code. Its callers give up, its threads
            // stay.
            IntStream.range(0, 4).forEach(_ -> get(pod, "/commands/srvr", Duration.ofMillis(100)));
            assertThat(List.of("/livez", "/startupz", "/metrics", MemberReport.PATH))
                    .allSatisfy(path ->
                            assertThat(get(pod, path, PROBE_TIMEOUT).status()).isEqualTo(200));
        }
        for (String pod : ensemble.names()) {
            await().atMost(TestEnsemble.DEADLINE)
                    .until(
                            () -> ensemble.ask(pod).flatMap(MemberReport::cause),
                            Optional.of(Cause.DISK_STALLED)::equals);
            assertThat(get(pod, "/readyz", PROBE_TIMEOUT).status()).isEqualTo(503);
            assertThat(get(pod, "/livez", PROBE_TIMEOUT).status()).isEqualTo(200);
        }

        disk.restore();
        try (CheckedWrites writes = CheckedWrites.to(ensemble)) {
            ensemble.awaitReady();
            writes.stopAndCheck(ensemble);
        }
        assertThat(ensemble.pods().statuses()).allMatch(status -> status.restarts() == 0);
    }

    /** The state of a volume is what {@code recover} asks for first. */
    @Test
    @Tag("long")
    void aMemberMayTakeLongToReadItsVolume() throws Exception {
        String pod = ensemble.anyFollower();
        disk.hang(ensemble.files(pod).logs());
        CompletableFuture<HttpGet.Answer> state = CompletableFuture.supplyAsync(
                () -> HttpGet.from(ensemble.pods().address(pod), 8081, DatabaseFacts.PATH, Duration.ofMinutes(5)));

        await().during(SLOW_READING).atMost(SLOW_READING.multipliedBy(2)).until(() -> !state.isDone());
        disk.restore();

        assertThat(state.get().status()).isEqualTo(200);
    }

    private HttpGet.Answer get(String pod, String path, Duration timeout) {
        return HttpGet.from(ensemble.pods().address(pod), 8080, path, timeout);
    }
}
