package io.arkeeper.member.server.peer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.arkeeper.core.database.DatabaseState;
import io.arkeeper.core.io.Directories;
import io.arkeeper.member.server.store.CheckedTxnSnapLog;
import io.arkeeper.member.server.store.GuardedTxnSnapLog;
import io.arkeeper.member.storage.DatabaseFiles;
import io.arkeeper.member.testing.NoForeignEnsembles;
import io.arkeeper.member.testing.TestPeers;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.quorum.GuardedPeer;
import org.apache.zookeeper.server.quorum.Leader.Proposal;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.TxnHeader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a database does whose files are deleted while it is open. */
final class MissingFilesTest {

    @TempDir
    private Path node;

    private Path volume;
    private DatabaseFiles files;
    private GuardedTxnSnapLog log;
    private MemberDatabase database;

    @BeforeEach
    void open() throws Exception {
        volume = node.resolve("volume");
        Path data = volume.resolve("data");
        files = DatabaseFiles.in(data, data);
        log = new GuardedTxnSnapLog(data.toFile(), data.toFile(), _ -> {}, Optional.empty());
        database = new MemberDatabase(log, new GuardedPeer(TestPeers.options(new NoForeignEnsembles())).parts());
        database.loadDataBase();
        Files.writeString(files.snapshots().resolve("acceptedEpoch"), "0");
        Files.writeString(files.snapshots().resolve("currentEpoch"), "0");
    }

    @AfterEach
    void close() throws IOException {
        database.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"log.", ""})
    void theEndOfATermAppliesWhatWasAcknowledged(String prefix) throws IOException {
        write(1, 3, true);
        write(4, 5, false);
        delete(prefix);

        assertThat(database.fastForwardDataBase()).isEqualTo(5);

        assertThat(database.getNode("/").getChildren()).contains("1", "2", "3", "4", "5");
        assertThat(database.getCommittedLog()).extracting(Proposal::getZxid).containsExactly(4L, 5L);
    }

    @Test
    void proposalsThatTheLeaderHasDroppedAreNotAppliedLater() throws IOException {
        write(1, 3, true);
        write(4, 5, false);

        assertThat(database.truncateLog(3)).isTrue();

        assertThat(database.fastForwardDataBase()).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"log.", "snapshot.", ""})
    void aCutOfTheLogKeepsTheTree_andAsksForAFullCopy(String prefix) throws IOException {
        write(1, 5, true);
        delete(prefix);

        assertThatThrownBy(() -> database.truncateLog(4)).hasMessageContaining("full copy");

        assertThat(database.getNode("/").getChildren()).contains("1", "2", "3", "4", "5");
        assertThat(database.needsCopy()).isTrue();
    }

    @Test
    void aFullCopyThatBreaksOffLeavesTheFormerTree() throws IOException {
        write(1, 5, true);
        delete("log.");

        new SnapshotFromMemory(database, log, () -> {}).beforeFullCopy();
        database.clear();

        assertThat(database.loadDataBase()).isEqualTo(5);
        assertThat(database.getNode("/").getChildren()).contains("1", "2", "3", "4", "5");
    }

    @Test
    void aLogThatIsDeletedBeforeItsFirstSyncIsNoFailedWrite() throws IOException {
        database.append(create(1));
        delete("log.");

        database.commit();

        assertThat(log.lastSynced()).isEqualTo(1);
    }

    @Test
    void theEndOfATermAppliesATransactionThatWasSynced_althoughTheBeginningOfItsLogFailed(@TempDir Path other)
            throws Exception {
        CheckedTxnSnapLog failing = new CheckedTxnSnapLog(other.toFile(), other.toFile()) {
            @Override
            public void commit() throws IOException {
                super.commit();
                throw new IOException("the index cannot be written");
            }
        };
        MemberDatabase own =
                new MemberDatabase(failing, new GuardedPeer(TestPeers.options(new NoForeignEnsembles())).parts());
        own.loadDataBase();
        byte[] large = new byte[1_000_000];

        assertThatThrownBy(() -> {
                    for (int zxid = 1; zxid < 100; zxid++) { // until a log is full
                        own.append(new Request(
                                new TxnHeader(1, 1, zxid, 0, OpCode.create),
                                new CreateTxn("/" + zxid, large, Ids.OPEN_ACL_UNSAFE, false, zxid),
                                null));
                    }
                })
                .hasMessage("the index cannot be written");

        assertThat(own.fastForwardDataBase()).isEqualTo(failing.lastSynced());
        own.close();
    }

    @Test
    void onlyFilesThatTheNextStartNeedsAreMissed() throws IOException {
        write(1, 3, true);
        log.rollLog();
        write(4, 5, true);
        log.save(database.getDataTree(), database.getSessionWithTimeOuts(), false);
        log.rollLog();
        write(6, 7, true);

        delete("snapshot.0");
        delete("log.1");
        delete("log.4");
        assertThat(log.database().missingFiles()).isEmpty();
        assertThat(files.readForStart().starts()).isTrue();

        delete("");
        assertThat(log.database().missingFiles())
                .extracting(file -> file.getFileName().toString())
                .containsExactly("log.6", "snapshot.5", "acceptedEpoch", "currentEpoch");
    }

    /** Zxids cannot show that the last log of an epoch is gone, and the later logs reach the damaged snapshot's. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void noStartFallsBackPastALogThatASnapshotHasReplaced(boolean isDeleted) throws IOException {
        long nextEpoch = 1L << 32;
        write(1, 3, true);
        log.rollLog();
        write(4, 5, true);
        log.rollLog();
        Files.writeString(files.snapshots().resolve("acceptedEpoch"), "1");
        Files.writeString(files.snapshots().resolve("currentEpoch"), "1");
        log.epochAccepted(1, false);
        write(nextEpoch + 1, nextEpoch + 2, true);
        SnapshotFromMemory repair = new SnapshotFromMemory(database, log, () -> {});
        if (isDeleted) {
            delete("log.4");
            assertThat(repair.replaceMissing(log.endLog())).isTrue();
        } else {
            flipBit(files.logs().resolve("log.4"));
            assertThat(repair.replaceDamaged(files.readForStart().damageUpTo(0), log.endLog()))
                    .isTrue();
        }
        assertThat(log.database().missingFiles()).isEmpty();
        assertThat(files.readForStart().starts()).isTrue();

        flipBit(files.listSnapshots().getLast().file());

        assertThat(files.readForStart().starts()).isFalse();
        assertThat(files.readForStart().restorable()).isEqualTo(3);
    }

    @Test
    void theFoldersOfAnEmptiedVolumeAreCreatedAgain() throws IOException {
        write(1, 5, true);
        Directories.delete(volume.resolve("data"));

        repair();

        assertStartsWith(5);
    }

    @Test
    void theLogStaysOpenWhileAnotherFolderIsInThePlaceOfTheVolume() throws IOException {
        write(1, 3, true);
        Path away = Files.move(volume, node.resolve("away"));
        Files.createDirectory(volume);

        assertThatThrownBy(log::endLog).isInstanceOf(IOException.class);
        write(4, 5, true);

        assertThat(volume).isEmptyDirectory();
        Files.delete(volume);
        Files.move(away, volume);
        assertStartsWith(5);
    }

    enum Change {
        COMPRESSED,
        EMPTIED,
        SHORTENED,
        REPLACED_BY_A_COPY;

        void apply(Path file) throws IOException {
            byte[] bytes = Files.readAllBytes(file);
            switch (this) {
                case COMPRESSED -> {
                    try (OutputStream packed = new GZIPOutputStream(Files.newOutputStream(Path.of(file + ".gz")))) {
                        packed.write(bytes);
                    }
                    Files.delete(file);
                }
                case EMPTIED -> Files.write(file, new byte[0]);
                case SHORTENED -> Files.write(file, Arrays.copyOf(bytes, 100));
                case REPLACED_BY_A_COPY ->
                    Files.move(Files.write(file.resolveSibling("copy"), bytes), file, REPLACE_EXISTING);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aSnapshotReplacesAnOpenLogThatWasChanged(Change change) throws IOException {
        write(1, 3, true);
        change.apply(files.logs().resolve("log.1"));
        write(4, 5, true);
        log.endLog(); // for a snapshot that failed
        write(6, 7, true);
        assertThat(log.database().missingFiles()).containsExactly(files.logs().resolve("log.1"));

        repair();

        assertStartsWith(7);
    }

    @ParameterizedTest
    @CsvSource({"COMPRESSED, .gz", "EMPTIED, ''"})
    void closedLogsThatAStartCannotReadAreKeptUnderOtherNames(Change change, String suffix) throws IOException {
        write(1, 3, true);
        log.rollLog();
        write(4, 5, true);
        log.rollLog();
        change.apply(files.logs().resolve("log.1"));
        change.apply(files.logs().resolve("log.4"));
        assertThat(log.database().missingFiles()).hasSize(2);

        repair();

        assertStartsWith(5);
        assertThat(files.logs().resolve("replaced-log.1" + suffix)).exists();
        assertThat(files.logs().resolve("replaced-log.4" + suffix)).exists();
    }

    @Test
    void anEmptiedSnapshotIsWrittenAgain() throws IOException {
        write(1, 5, true);
        Path snapshot = log.save(database.getDataTree(), database.getSessionWithTimeOuts(), false)
                .toPath();
        Change.EMPTIED.apply(snapshot);
        assertThat(log.database().missingFiles()).containsExactly(snapshot);

        repair();

        assertStartsWith(5);
    }

    @Test
    void filesThatAStartReadsUnderAnotherNameAreNotMissed() throws IOException {
        write(1, 5, true);

        Files.move(files.logs().resolve("log.1"), files.logs().resolve("log.1.fixed"));
        Change.COMPRESSED.apply(files.snapshots().resolve("snapshot.0"));

        assertStartsWith(5);
    }

    @Test
    void aFlippedBitInAHeaderIsLeftToTheCheckForDamage() throws IOException {
        write(1, 5, true);

        try (RandomAccessFile file =
                new RandomAccessFile(files.logs().resolve("log.1").toFile(), "rw")) {
            file.write('Z' ^ 1);
        }

        assertThat(log.database().missingFiles()).isEmpty();
    }

    @Test
    void aLogThatTheLeaderHasCutIsNotMissed() throws IOException {
        write(1, 3, true);
        write(4, 5, false);

        database.truncateLog(3);

        assertStartsWith(3);
    }

    /** So no verdict can let the first history start, and refuse the second. */
    @Test
    void withoutTheNewestLog_theFilesDoNotShowWhetherTheSnapshotHadAllOfIt() throws IOException {
        write(1, 3, true);
        log.save(database.getDataTree(), database.getSessionWithTimeOuts(), false);
        Map<Path, String> withoutLoss = filesExceptTheLog();

        write(4, 5, true);
        database.close();

        assertThat(filesExceptTheLog()).isEqualTo(withoutLoss);
        delete("log.");
        DatabaseState state = files.readForStart();
        assertThat(state.starts()).isFalse();
        assertThat(state.isRecoverable()).isTrue();
        assertThat(state.restorable()).isEqualTo(3);
    }

    private Map<Path, String> filesExceptTheLog() throws IOException {
        Map<Path, String> contents = new HashMap<>();
        for (Path file : Directories.list(files.logs(), file -> !file.endsWith("log.1"))) {
            contents.put(file, Files.readString(file, ISO_8859_1));
        }
        return contents;
    }

    private void repair() throws IOException {
        SnapshotFromMemory repair = new SnapshotFromMemory(database, log, () -> {
            Files.writeString(files.snapshots().resolve("acceptedEpoch"), "0");
            Files.writeString(files.snapshots().resolve("currentEpoch"), "0");
        });
        assertThat(repair.replaceMissing(log.endLog())).isTrue();
    }

    private void assertStartsWith(long zxid) throws IOException {
        assertThat(log.database().missingFiles()).isEmpty();
        assertThat(files.readForStart().damageUpTo(zxid)).isEmpty();
        assertThat(files.readForStart().restorable()).isEqualTo(zxid);
    }

    private static void flipBit(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[40] ^= 1;
        Files.write(file, bytes);
    }

    private void write(long first, long last, boolean isApplied) throws IOException {
        for (long zxid = first; zxid <= last; zxid++) {
            Request request = create(zxid);
            database.append(request);
            if (isApplied) {
                database.processTxn(request.getHdr(), request.getTxn(), null);
            }
        }
        database.commit();
    }

    private static Request create(long zxid) {
        return new Request(
                new TxnHeader(1, 1, zxid, 0, OpCode.create),
                new CreateTxn("/" + zxid, new byte[0], Ids.OPEN_ACL_UNSAFE, false, (int) zxid),
                null);
    }

    private void delete(String prefix) throws IOException {
        for (Path file : Directories.list(files.logs())) {
            if (file.getFileName().toString().startsWith(prefix)) {
                Files.delete(file);
            }
        }
    }
}
