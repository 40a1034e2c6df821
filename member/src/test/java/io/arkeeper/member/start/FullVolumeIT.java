package io.arkeeper.member.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.member.config.MemberSettings;
import io.arkeeper.member.disk.MemberDisk;
import io.arkeeper.member.storage.SampleDatabase;
import io.arkeeper.member.testing.TestMember;
import io.arkeeper.testing.SmallDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FullVolumeIT {

    @TempDir
    private Path root;

    @ParameterizedTest(name = "a snapshot of {0} MB with {1} of 32 MiB free; another member serves: {2}; deleted: {3}")
    @CsvSource({"0, 1, true, true", "0, 1, false, false", "9, 10, false, true"})
    void aDisposableCopyMakesWayForTheStart_unlessItMayBeTheLastOne(
            int snapshotMegabytes, long freeMebibytes, boolean anotherServes, boolean goes) throws Exception {
        MemberSettings settings = TestMember.settings(root, 0, 3);
        try (SmallDisk small = SmallDisk.mount(settings.data(), "32m");
                MemberDisk disk = MemberDisk.open(settings.data(), Optional.empty())) {
            if (snapshotMegabytes > 0) {
                SampleDatabase.writeLargeSnapshot(SampleDatabase.write(settings.data()), snapshotMegabytes);
            }
            Path copy = Files.createDirectory(small.root().resolve("set-aside"));
            Files.write(copy.resolve("snapshot.1"), new byte[5 << 20]);
            Files.createFile(copy.resolve("disposable"));
            small.fill(freeMebibytes << 20);
            FullVolume volume = new FullVolume(settings, disk, () -> anotherServes);
            assertThat(volume.mayStart().yes()).isFalse();

            volume.makeRoom();

            assertThat(Files.exists(copy)).isEqualTo(!goes);
            assertThat(volume.mayStart().yes()).isEqualTo(goes);
        }
    }
}
