package io.arkeeper.bundle.deb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.arkeeper.bundle.testing.TestArchive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real apt with a mirror in a directory. */
final class AptSourceIT {

    @TempDir
    private Path root;

    private TestArchive archive;
    private DebDirectory debs;

    @BeforeEach
    void publish() throws IOException {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/apt-get")), "needs apt-get");
        archive = new TestArchive(root.resolve("archive"));
        archive.publishMirror(root.resolve("debian"), "trixie", "libc6", "1");
        archive.publishMirror(root.resolve("debian"), "trixie-updates", "libc6", "2");
        debs = new DebDirectory(root.resolve("cache"), Keyring.read(archive.keyring()));
    }

    private String versionFrom(String mirror) throws IOException {
        AptSource apt = new AptSource(
                root.resolve("cache"), archive.keyring(), "trixie", "amd64", Optional.of("copy:" + root + mirror));
        apt.update();
        List<PackageRecord> newest = debs.newest(List.of("libc6"), "amd64");
        apt.download(newest);
        return debs.require(newest.getFirst()).record().version().text();
    }

    @Test
    void securityUpdatesComeFromTheArchiveBesideTheMirror() throws IOException {
        archive.publishMirror(root.resolve("debian-security"), "trixie-security", "libc6", "3");

        assertThat(versionFrom("/debian/")).isEqualTo("3");
        assertThat(debs.hasSecurityUpdates()).isTrue();
    }

    @Test
    void aMirrorWithoutASecurityArchiveIsUsedAlone() throws IOException {
        assertThat(versionFrom("/debian")).isEqualTo("2");
        assertThat(debs.hasSecurityUpdates()).isFalse();
    }

    @Test
    void aMirrorThatDoesNotExistIsNamed() {
        assertThatThrownBy(() -> versionFrom("/debain")).hasMessageContaining("/debain trixie");
    }

    @Test
    void theSecurityArchiveIsNeverOnAnotherHost() {
        assertThat(AptSource.securityArchiveBeside("https://mirror.example/")).isEmpty();
        assertThat(AptSource.securityArchiveBeside("https://mirror.example/debian"))
                .contains("https://mirror.example/debian-security");
    }
}
