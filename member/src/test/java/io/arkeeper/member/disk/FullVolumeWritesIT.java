package io.arkeeper.member.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.arkeeper.member.storage.DatabaseFiles;
import io.arkeeper.member.storage.DatabaseRewrite;
import io.arkeeper.member.storage.DurableFile;
import io.arkeeper.member.storage.LogStart;
import io.arkeeper.member.storage.SampleDatabase;
import io.arkeeper.testing.SmallDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A small file keeps its old text if the volume has no room for the new one. */
final class FullVolumeWritesIT {

    private static final int PAGE = 4096;

    @TempDir
    private Path root;

    @Test
    void aTextThatFitsOnlyInPartReplacesNothing() throws Exception {
        try (SmallDisk disk = SmallDisk.mount(root.resolve("disk"), "1m")) {
            Path file = Files.writeString(disk.root().resolve("zoo.cfg"), "old");
            disk.fill(PAGE);

            assertThatThrownBy(() -> DurableFile.replace(file, "x".repeat(2 * PAGE)))
                    .hasMessageContaining("No space left");

            assertThat(file).hasContent("old");
        }
    }

    @Test
    void theStartOfTheLogStaysKnown() throws Exception {
        try (SmallDisk disk = SmallDisk.mount(root.resolve("disk"), "1m")) {
            LogStart.write(disk.root(), 7);
            disk.fill(0);

            assertThatThrownBy(() -> LogStart.write(disk.root(), 8)).hasMessageContaining("No space left");

            assertThat(LogStart.read(disk.root())).isEqualTo(7);
        }
    }

    @Test
    void skippingATransactionKeepsTheEpoch_andCanBeRepeated() throws Exception {
        try (SmallDisk disk = SmallDisk.mount(root.resolve("disk"), "1m")) {
            DatabaseFiles files = SampleDatabase.write(disk.root());
            Path epoch = Files.writeString(files.snapshots().resolve("currentEpoch"), "1");
            DatabaseRewrite.order(
                    files.snapshots(), new DatabaseRewrite.Order(2, List.of(0x100000008L), OptionalLong.empty()));
            disk.fill(0);

            assertThatThrownBy(() -> DatabaseRewrite.carryOut(files)).hasMessageContaining("No space left");
            assertThat(epoch).hasContent("1");

            disk.free();
            DatabaseRewrite.carryOut(files);
            assertThat(epoch).hasContent("2");
        }
    }
}
