package io.arkeeper.member.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.testing.SmallDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RoomForCopyIT {

    @TempDir
    private Path root;

    @ParameterizedTest(name = "a copy of {0} KiB with {1} of 64 MiB free; disposable: {2}; deleted: {3}")
    @CsvSource({"1000, 12, true, true", "1000, 32, true, false", "10, 12, true, false", "1000, 12, false, false"})
    void aCopyGoesOnlyIfTheVolumeIsLowAndGainsByIt(
            int kibibytes, long freeMebibytes, boolean isDisposable, boolean goes) throws Exception {
        try (SmallDisk disk = SmallDisk.mount(root, "64m")) {
            Path copy = Files.createDirectory(disk.root().resolve("set-aside"));
            Files.write(copy.resolve("snapshot.1"), new byte[kibibytes << 10]);
            if (isDisposable) {
                Files.createFile(copy.resolve("disposable"));
            }
            disk.fill(freeMebibytes << 20);

            boolean released = new RoomForCopy(new DiskPaths(disk.root(), Optional.empty())).releaseIfLow();

            assertThat(released).isEqualTo(goes);
            assertThat(Files.exists(copy)).isEqualTo(!goes);
        }
    }
}
