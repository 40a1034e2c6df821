package io.arkeeper.member.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.backup.Moment;
import io.arkeeper.core.history.Gap;
import io.arkeeper.core.history.Operation;
import io.arkeeper.core.history.Position;
import io.arkeeper.core.history.RecordedClient;
import io.arkeeper.core.history.ZnodeChange;
import io.arkeeper.member.backup.archive.Archive;
import io.arkeeper.member.backup.archive.DamagedBackup;
import io.arkeeper.member.backup.archive.Keys;
import io.arkeeper.member.backup.archive.LogWalk;
import io.arkeeper.member.backup.archive.Replay;
import io.arkeeper.member.backup.history.ChangeCollector;
import io.arkeeper.member.backup.history.ReadProgress;
import io.arkeeper.member.backup.history.Scope;
import io.arkeeper.member.backup.store.FolderStore;
import io.arkeeper.member.server.requests.ClientRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.txn.CreateTxn;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each change is either listed or in a gap that is named. Each write of the leader creates a znode. */
final class HistoryGapsIT {
    private static final EnsembleId OWN = new EnsembleId("a".repeat(16));

    @TempDir
    private Path root;

    @AutoClose
    private TestLeader leader;

    private Archive archive;
    private TestBackup backup;

    private record Read(List<ZnodeChange> changes, List<Gap> gaps) {
        List<Long> zxids() {
            return changes.stream().map(change -> change.at().zxid()).toList();
        }
    }

    @BeforeEach
    void begin() throws Exception {
        leader = new TestLeader(root);
        archive = new Archive(new FolderStore(root.resolve("target")), new Keys(Optional.empty(), List.of()));
        lead(OWN);
    }

    private void lead(EnsembleId ensemble) throws Exception {
        backup = new TestBackup(leader, archive, Duration.ofDays(7)).lead(ensemble);
        backup.work();
    }

    /** One transaction in a file of its own. */
    private long write() throws Exception {
        long zxid = leader.write();
        backup.work();
        return zxid;
    }

    private void snapshot() throws Exception {
        backup.snapshotWanted.set(true);
        backup.work();
    }

    private Path file(String folder, long zxid) throws IOException {
        try (Stream<Path> files = Files.walk(root.resolve("target"))) {
            return files.filter(file -> file.toString().contains(folder)
                            && file.getFileName().toString().contains("-%016x-".formatted(zxid)))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private Read read() throws IOException {
        ChangeCollector collector = new ChangeCollector(new Scope("/", true), 1000, new ReadProgress(_ -> {}));
        LogWalk walk = LogWalk.read(archive, archive.outlines(), Optional.empty(), Optional.empty(), collector);
        return new Read(collector.changes().reversed(), walk.gaps());
    }

    @Test
    void snapshotsAndNewLeadersAreNoGaps() throws Exception {
        long first = write();
        snapshot();
        long before = leader.committed();
        leader.nextEpoch();
        lead(OWN);
        long last = write();

        Read read = read();

        assertThat(read.gaps()).isEmpty();
        assertThat(read.zxids()).containsExactly(first, first + 1, before, last);
        assertThat(read.changes().getLast().before()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMissingOrDamagedFileIsAGapUntilTheNextSnapshot(boolean isMissing) throws Exception {
        long good = write();
        Path lost = file("/log/", write());
        write();
        if (isMissing) {
            Files.delete(lost);
        } else {
            Files.write(lost, new byte[99]);
        }
        assertThat(read().gaps()).singleElement().satisfies(gap -> {
            assertThat(gap.after().map(Position::zxid)).contains(good);
            assertThat(gap.until()).isEmpty();
        });
        snapshot();
        long resumed = leader.committed();
        long last = write();

        Read read = read();

        assertThat(read.zxids()).containsExactly(good, last);
        assertThat(read.gaps())
                .extracting(
                        Gap::kind,
                        gap -> gap.after().orElseThrow().zxid(),
                        gap -> gap.until().orElseThrow().zxid())
                .containsExactly(tuple(Gap.Kind.MISSING, good, resumed));
    }

    @Test
    void aDamagedFirstSnapshotIsAGapAtTheBeginning_andAnErrorIfItIsTheOnlyOne() throws Exception {
        Files.write(file("/snapshots/", leader.committed()), new byte[99]);
        leader.write();
        backup.duty.ship();
        assertThatThrownBy(this::read).isInstanceOf(DamagedBackup.class);
        snapshot();
        long last = write();

        assertThat(read().zxids()).containsExactly(last);
        assertThat(read().gaps())
                .singleElement()
                .satisfies(gap ->
                        assertThat(gap.sentence()).startsWith("Changes before").contains("snapshots/"));
    }

    @Test
    void aRestoreIsSaid_andTheChangesThatItTookBackStay() throws Exception {
        long kept = write();
        long takenBack = write();
        Path data = Files.createDirectory(root.resolve("restored"));
        Replay.to(new Moment.AtZxid(kept), archive, archive.catalog(leader.instant()), _ -> {})
                .tree()
                .save(data, 5000, List.of(OWN.value()));
        leader = leader.restored(data, 5000, List.of(OWN.value()));
        lead(new EnsembleId("b".repeat(16)));
        long last = write();

        Read read = read();

        assertThat(read.changes())
                .extracting(change -> change.at().zxid(), ZnodeChange::timeline)
                .containsExactly(tuple(kept, 1), tuple(takenBack, 1), tuple(last, 2));
        assertThat(read.gaps())
                .extracting(Gap::kind, gap -> gap.after().orElseThrow().zxid())
                .containsExactly(tuple(Gap.Kind.RESTORE, takenBack));
    }

    /** The leader of the next epoch may be of a version that records nothing, and the session may have moved. */
    @Test
    void aRecordCountsOnlyInItsEpoch_exceptForAnExpiry() throws Exception {
        RecordedClient client = new RecordedClient("10.0.0.7", Optional.empty());
        leader.commit(ZooDefs.OpCode.multi, new ClientRecord(1, client).transaction());
        leader.commit(ZooDefs.OpCode.create, new CreateTxn("/lock", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, true, -1));
        backup.work();
        leader.nextEpoch();
        lead(OWN);
        write();
        leader.commit(ZooDefs.OpCode.closeSession, null); // without the list of its ephemeral nodes
        backup.work();

        assertThat(read().changes())
                .extracting(ZnodeChange::operation, change -> change.author().client())
                .containsExactly(
                        tuple(Operation.CREATE, Optional.of(client)),
                        tuple(Operation.CREATE, Optional.empty()),
                        tuple(Operation.DELETE, Optional.of(client)));
    }
}
