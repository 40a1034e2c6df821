package io.arkeeper.member.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.Ports;
import io.arkeeper.core.Topology;
import io.arkeeper.core.database.Epochs;
import io.arkeeper.core.database.Finding;
import io.arkeeper.core.database.LogIndex;
import io.arkeeper.member.disk.DiskOrder;
import io.arkeeper.member.disk.MemberDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a start writes before the verdict does not weaken it. Here only the index shows that the newest log is missing. */
final class ChangesBeforeVerdictTest {

    private static final MemberIdentity OWNER = new MemberIdentity("prod", "zk", 0);
    private static final MemberIdentity COPY = new MemberIdentity("copy", "zk", 0);

    @TempDir
    private Path root;

    private DatabaseFiles files;
    private MemberDisk disk;
    private Finding obstacle;

    @BeforeEach
    void write() throws IOException {
        files = SampleDatabase.write(root);
        EpochFiles.raise(files.snapshots(), Epochs.ACCEPTED_FILE, 1);
        EpochFiles.raise(files.snapshots(), Epochs.CURRENT_FILE, 1);
        LogIndexFile.write(
                files.snapshots(), LogIndex.EMPTY.inEpoch(1).withLog(SampleDatabase.LAST + 1, SampleDatabase.LAST));
        obstacle = files.read().obstacle().orElseThrow();
        disk = MemberDisk.open(root, Optional.empty());
    }

    @AfterEach
    void close() {
        disk.close();
    }

    private static Topology topology(MemberIdentity member) {
        return new Topology(member.namespace(), "zk", "zk-headless", "cluster.local", Ports.DEFAULT, 1);
    }

    private void takeOverAsCopy() {
        disk.prepare();
        disk.entry().beginRestart(OWNER, topology(OWNER).initialConfig());
        disk.restored().takeOver(COPY, topology(COPY));
    }

    @Test
    void aRestoredCopy_alsoAfterAnInterruptionBetweenTheIndexAndTheEpoch() throws IOException {
        takeOverAsCopy();
        assertThat(files.read().obstacle()).contains(obstacle);

        Files.writeString(files.snapshots().resolve(Epochs.ACCEPTED_FILE), "1");
        EpochFiles.acceptWithIndex(files.snapshots(), 1 << 16);

        assertThat(files.read().obstacle()).contains(obstacle);
    }

    @Test
    void aRestoredCopyWhoseEpochsContradictEachOther() throws IOException {
        LogIndexFile.delete(files.snapshots());
        EpochFiles.raise(files.snapshots(), Epochs.CURRENT_FILE, 2);

        takeOverAsCopy();

        assertThat(files.read().obstacle().map(Finding::file)).contains(Epochs.ACCEPTED_FILE);
    }

    @Test
    void aRecoveryThatGivesNothingUp() throws IOException {
        DiskOrder.Reform order = new DiskOrder.Reform("id", Instant.EPOCH, 7, List.of(), OptionalLong.empty());

        disk.repair().reform(OWNER, order, topology(OWNER).initialConfig());

        assertThat(files.read().obstacle()).contains(obstacle);
    }

    @Test
    void aTakeover() throws IOException {
        Files.move(files.snapshots(), root.resolve("version-2"));

        disk.takeover().takeOver();

        assertThat(files.read().obstacle()).contains(obstacle);
    }

    @Test
    void noFolderIsChosenWhileAnotherCannotBeRead() throws IOException {
        Files.createDirectories(root.resolve("other/version-2/log.200000001/entry")); // a folder cannot be read

        assertThatThrownBy(() -> DatabaseLocator.onVolumes(List.of(root))).isInstanceOf(IOException.class);
    }
}
