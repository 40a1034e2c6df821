package io.arkeeper.cli.bundle;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.bundle.testing.TestArchive;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code bundle create --for-release}, with empty packages in place of Debian's. */
@Tag("long")
final class ForReleaseIT {

    private static final Path MEMBER = Path.of("../member/target/dist").toAbsolutePath();
    private static final List<String> PACKAGES = List.of(
            "base-files", "busybox-static", "ca-certificates", "libc-bin", "libc6", "netbase", "util-linux-extra");

    @TempDir
    private Path home;

    @Test
    void anImageWithoutSecurityUpdatesGivesNoBundle() throws Exception {
        TestArchive archive = new TestArchive(home.resolve("debs"));
        StringBuilder index = new StringBuilder();
        for (String name : PACKAGES) {
            index.append(archive.deb(name, "1", Map.of()));
        }
        archive.publish(index.toString());
        String sources = "-Darkeeper.chart=. -Darkeeper.lib=. -Darkeeper.helm=. -Darkeeper.documents=."
                + " '-Darkeeper.member=%s'".formatted(MEMBER);

        try (CliProcess create = CliProcess.start(
                List.of(),
                home,
                Map.of("JDK_JAVA_OPTIONS", sources, "XDG_CACHE_HOME", home.toString()),
                "",
                "bundle",
                "create",
                "--for-release",
                "--no-aot",
                "--output=release.ark",
                "--debs=" + archive.directory(),
                "--debian-keyring=" + archive.keyring(),
                "--jdk=" + System.getProperty("java.home"))) {
            CliProcess.Ended ended = create.ended();

            assertThat(ended.output()).contains("cannot be released", "linux/amd64 lacks Debian's security updates");
            assertThat(ended.exitCode()).isEqualTo(2);
        }
        assertThat(home.resolve("release.ark")).doesNotExist();
    }
}
