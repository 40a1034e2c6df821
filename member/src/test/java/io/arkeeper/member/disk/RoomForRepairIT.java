package io.arkeeper.member.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.recovery.RepairRoom;
import io.arkeeper.member.common.DiskFailures;
import io.arkeeper.member.storage.DatabaseFiles;
import io.arkeeper.member.storage.Layout;
import io.arkeeper.member.storage.SampleDatabase;
import io.arkeeper.member.testing.VolumeFaults;
import io.arkeeper.testing.SmallDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A volume of 32 MiB with a snapshot of 4 MB, and an old log of 10 MiB. */
final class RoomForRepairIT {

    private static final DiskOrder.Reform ORDER =
            new DiskOrder.Reform("id", Instant.EPOCH, 7, List.of(), OptionalLong.empty());

    @TempDir
    private Path root;

    @AutoClose
    private SmallDisk small;

    @AutoClose
    private MemberDisk disk;

    private DatabaseFiles files;

    @BeforeEach
    void aDatabase() throws Exception {
        small = SmallDisk.mount(root, "32m");
        files = SampleDatabase.write(root);
        SampleDatabase.writeLargeSnapshot(files, 4);
        Files.write(files.listLogs().getFirst().file(), new byte[10 << 20], StandardOpenOption.APPEND);
        disk = MemberDisk.open(root, Optional.empty());
    }

    private RepairRoom room() throws IOException {
        return new RoomForRepair(disk.paths()).foreseeRecovery(files.read());
    }

    private DatabaseFiles copy(String name) {
        return Layout.MEMBER.below(root.resolve(name)).files();
    }

    @Test
    void oldFilesCountAsFree_andTheCopyHasAllThatAStartNeeds() throws IOException {
        long last = files.read().restorable();
        small.fill(1 << 20);

        assertThat(room().recoveryRefusal()).isEmpty();
        disk.repair().backUp(ORDER);

        assertThat(copy("backup").read().isSound()).isTrue();
        assertThat(copy("backup").read().restorable()).isEqualTo(last);
    }

    @Test
    void aResyncLeavesTheRoomThatWasForeseen() throws IOException {
        small.fill(1 << 20);
        long takes = new RoomForRepair(disk.paths()).foresee().takesBytes().orElseThrow();

        disk.repair().resync(new MemberIdentity("test", "zk", 1));

        assertThat(takes).isGreaterThan(7 << 20);
        assertThat(disk.space().ofEach().getFirst().mayStart(takes - (64 << 10)).yes())
                .isTrue();
        assertThat(copy("set-aside").read().isSound()).isTrue();
    }

    @Test
    void oldFilesStayInTheCopyWhileHalfOfTheVolumeIsFree() throws IOException {
        disk.repair().resync(new MemberIdentity("test", "zk", 1));

        assertThat(copy("set-aside").listLogs()).hasSize(2);
    }

    @Test
    void logsThatMayNotHaveAddedToTheTreeGiveAWarning_andNoRefusal() throws IOException {
        Files.delete(files.listLogs().getFirst().file());
        assertThat(room().recoveryWarning()).isEmpty();
        Files.write(files.listLogs().getLast().file(), new byte[9 << 20], StandardOpenOption.APPEND);

        assertThat(room().recoveryRefusal()).isEmpty();
        assertThat(room().recoveryWarning()).get().asString().contains("until you enlarge the volume");
    }

    @Test
    void filesBeforeADamagedSnapshotAreNotOld() throws IOException {
        files.listSnapshots().stream().skip(1).forEach(snapshot -> damage(snapshot.file()));
        small.fill(1 << 20);

        assertThat(room().recoveryRefusal()).get().asString().contains("enlarge the volume");
        assertThatThrownBy(() -> disk.repair().backUp(ORDER)).hasMessageContaining("no space left");

        assertThat(files.listLogs()).hasSize(2);
        assertThat(root.resolve("backup.unfinished")).doesNotExist();
    }

    private static void damage(Path snapshot) {
        DiskFailures.writing(snapshot, () -> VolumeFaults.flipBit(snapshot, Files.size(snapshot) / 2));
    }

    @Test
    void aDisposableCopyCountsAsFree_andNoOtherDoes() throws IOException {
        Files.delete(files.listLogs().getFirst().file());
        Path earlier = Files.createDirectory(root.resolve("set-aside"));
        Files.write(earlier.resolve("snapshot.1"), new byte[10 << 20]);
        small.fill(1 << 20);
        assertThat(room().recoveryRefusal()).isPresent();

        Files.createFile(earlier.resolve("disposable"));
        assertThat(room().recoveryRefusal()).isEmpty();
        disk.repair().backUp(ORDER);

        assertThat(earlier).doesNotExist();
        assertThat(copy("backup").read().isSound()).isTrue();
    }
}
