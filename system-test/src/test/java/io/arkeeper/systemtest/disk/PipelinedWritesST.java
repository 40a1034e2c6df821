package io.arkeeper.systemtest.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.harness.MetricsPage;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.TestRelease;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A slow disk needs large batches. {@code make bench NAME=flood} measures the rates. */
final class PipelinedWritesST {

    private static final int WRITES = 400;

    @TempDir
    private Path root;

    @Test
    void besideAReader_hundredsOfWritesAreUnderWay_whenTheDisksHaveBecomeSlow() throws Exception {
        SlowFsync disks = SlowFsync.compiledIn(root);
        try (TestEnsemble ensemble = TestEnsemble.started(root, TestRelease.WITH_DEFAULT_TICKS.with(disks.values()));
                ZooKeeper writer = TestEnsemble.connect(ensemble.clientsOf(ensemble.pod(0)));
                ZooKeeper reader = TestEnsemble.connect(ensemble.clientsOf(ensemble.pod(0)))) {
            writer.create("/written", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            reader.exists("/written", false);
            for (String pod : ensemble.names()) {
                disks.delay(pod, Duration.ofSeconds(2));
            }

            for (int write = 0; write < WRITES; write++) {
                writer.setData("/written", new byte[0], -1, (_, _, _, _) -> {}, null);
            }

            await().atMost(TestEnsemble.DEADLINE).untilAsserted(() -> {
                reader.exists("/written", false);
                assertThat(MetricsPage.of(ensemble.pods().address(ensemble.pod(0)))
                                .sum("outstanding_requests"))
                        .isGreaterThan(WRITES / 2.0);
            });
            disks.restore();
            assertThat(writer.exists("/written", false).getVersion()).isEqualTo(WRITES);
        }
    }
}
