package io.arkeeper.member.server.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.disk.DiskSpace;
import io.arkeeper.member.storage.DatabaseFiles;
import io.arkeeper.testing.SmallDisk;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.jute.Record;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.SetDataTxn;
import org.apache.zookeeper.txn.TxnHeader;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A writer so fast that no periodic check runs, and ZooKeeper is always too busy for a snapshot. */
final class VolumeKeeperIT implements LogReaders {

    private static final int MIB = 1 << 20;
    private static final byte[] DATA = new byte[100_000];

    @TempDir
    private Path root;

    @AutoClose
    private SmallDisk data;

    @AutoClose
    private SmallDisk logs;

    private final AccountedTree tree = new DigestComparison();
    private final List<Long> losses = new ArrayList<>();
    private DatabaseFiles files;
    private VolumeKeeper keeper;
    private FileTxnSnapLog log;
    private long zxid = 0x100000001L;
    private boolean backupIsDown;

    @Override
    public long archivedZxid() {
        return backupIsDown ? -1 : tree.lastProcessedZxid;
    }

    @Override
    public void hurry() {}

    @Override
    public void lost(long beforeZxid) {
        losses.add(beforeZxid);
    }

    private void start(boolean separate) throws Exception {
        data = SmallDisk.mount(root.resolve("data"), "8m");
        logs = SmallDisk.mount(root.resolve("logs"), "2m");
        Path logVolume = (separate ? logs : data).root();
        FileTxnSnapLog plain = new FileTxnSnapLog(
                logVolume.resolve("log").toFile(), data.root().resolve("data").toFile());
        files = new DatabaseFiles(
                plain.getSnapDir().toPath(), plain.getDataLogDir().toPath());
        keeper = new VolumeKeeper(
                files,
                () -> Stream.of(data.root(), logVolume)
                        .distinct()
                        .map(Path::toFile)
                        .map(volume -> new DiskSpace("", volume.getUsableSpace(), volume.getTotalSpace()))
                        .toList(),
                () -> this,
                new Random(1));
        log = GuardedTxnSnapLog.inPlaceOf(plain, _ -> {}, keeper);
        snapshot();
        keeper.loaded(tree::storedBytes);
        while (tree.storedBytes() + DATA.length < keeper.maxStoredBytes()) {
            append(
                    OpCode.create,
                    new CreateTxn("/n" + tree.getNodeCount(), DATA, ZooDefs.Ids.OPEN_ACL_UNSAFE, false, -1));
        }
    }

    private File snapshot() throws IOException {
        return log.save(tree, new ConcurrentHashMap<>(), false);
    }

    private void append(int type, Record txn) throws IOException {
        if (keeper.beforeAppend(TxnSize.of(txn), this::snapshot)) {
            log.rollLog();
        }
        TxnHeader header = new TxnHeader(7, 1, zxid, 1_000, type);
        log.append(new Request(7, 1, type, header, txn, zxid++));
        log.commit();
        tree.processTxn(header, txn);
    }

    private void rewrite() throws IOException {
        for (int version = 1; version < 300; version++) {
            append(OpCode.setData, new SetDataTxn("/n10", DATA, version));
            assertThat(data.root().toFile().getUsableSpace()).isGreaterThan(8 * MIB / 20);
            assertThat(logs.root().toFile().getUsableSpace()).isGreaterThan(2 * MIB / 20);
        }
        DataTree restored = new DataTree();
        log.restore(restored, new ConcurrentHashMap<>(), (_, _, _) -> {});
        assertThat(restored.getTreeDigest()).isEqualTo(tree.getTreeDigest());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theLargestTreeIsRewrittenWithoutTouchingTheReserve(boolean separate) throws Exception {
        start(separate);

        rewrite();

        assertThat(tree.storedBytes()).isGreaterThan(8 * MIB / 3);
        assertThat(losses).isEmpty();
    }

    @Test
    void aBackupThatIsDownIsToldWhatItLoses() throws Exception {
        start(false);
        backupIsDown = true;

        rewrite();

        assertThat(losses).isNotEmpty();
    }

    @Test
    void otherFilesLowerTheLimit() throws Exception {
        start(false);
        long before = keeper.maxStoredBytes();

        Files.write(data.root().resolve("other"), new byte[2 * MIB]);
        keeper.check();

        assertThat(keeper.maxStoredBytes()).isLessThan(before - MIB / 2);
    }

    @Test
    void theOnlySnapshotIsNotOverwrittenInPlace() throws Exception {
        start(false);
        Path first = Files.setLastModifiedTime(snapshot().toPath(), FileTime.fromMillis(0));

        snapshot();

        assertThat(files.newestSnapshot()).contains(first);
        assertThat(Files.getLastModifiedTime(first).toMillis()).isZero();
    }
}
