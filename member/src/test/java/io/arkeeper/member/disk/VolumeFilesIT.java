package io.arkeeper.member.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.member.testing.TestMember;
import io.arkeeper.testing.ManualPage;
import io.arkeeper.testing.TestNames;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** docs/reference.md says what each file on a member's volume is for. */
final class VolumeFilesIT {

    @TempDir
    private Path root;

    @Test
    void thePageKnowsWhatAMemberWrites() throws Exception {
        TestNames.lead("127.0.77.1", "127.0.77.2", "127.0.77.3");
        Set<String> documented = ManualPage.of("reference.md").section("## Files on the volume").rows().stream()
                .flatMap(row -> ManualPage.code(row.getFirst()).stream())
                .map(path -> path.replace("/", ""))
                .collect(Collectors.toCollection(TreeSet::new));

        try (TestMember member = TestMember.start(TestMember.settings(root, 0, 1))) {
            member.awaitReady(Duration.ofSeconds(60));

            try (Stream<Path> written = Files.list(root.resolve("zk-0"))) {
                assertThat(written.map(path -> path.getFileName().toString()))
                        .hasSizeGreaterThan(3)
                        .isSubsetOf(documented);
            }
        }
    }
}
