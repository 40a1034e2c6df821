package io.arkeeper.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.member.testing.TestMember;
import io.arkeeper.testing.TestNames;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Dashboards and alerts made for ZooKeeper, or for an earlier release, find each metric under its name and type. */
final class MetricNamesIT {

    private static final Path NAMES = Path.of("src", "test", "resources", "metric-names.txt");

    @TempDir
    private Path root;

    @Test
    void eachMetricKeepsItsNameAndType() throws Exception {
        TestNames.lead("127.0.77.1", "127.0.77.2", "127.0.77.3");
        List<String> promised = Files.readAllLines(NAMES);

        try (TestMember member = TestMember.start(TestMember.settings(root, 0, 1))) {
            member.awaitReady(Duration.ofSeconds(60));

            assertThat(member.get("/metrics").body().lines().filter(line -> line.startsWith("# TYPE ")))
                    .hasSizeGreaterThan(200)
                    .containsAll(promised);
        }
    }
}
