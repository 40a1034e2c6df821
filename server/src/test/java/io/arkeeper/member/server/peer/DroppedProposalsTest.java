package io.arkeeper.member.server.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.arkeeper.member.server.store.CheckedTxnSnapLog;
import io.arkeeper.member.testing.NoForeignEnsembles;
import io.arkeeper.member.testing.TestPeers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.quorum.GuardedPeer;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.TxnHeader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A member's snapshot holds a proposal that the leader has dropped. Whenever the member may be elected, its tree must be the result of the
 * transaction that it votes with. Each transaction here creates a znode that is named after its zxid.
 *
 * <p>To reproduce the bug in plain ZooKeeper 3.10.0, take a snapshot that begins at 1 and ends at 3, call {@code truncateLog(2)}, and read
 * the znode of 3 from the database that this loads.
 */
final class DroppedProposalsTest {

    private static final long OF_NEXT_EPOCH = 0x100000001L;

    @TempDir
    private Path data;

    private CheckedTxnSnapLog files;
    private MemberDatabase database;

    @BeforeEach
    void writeThreeTransactions() throws Exception {
        start();
        for (long zxid = 1; zxid <= 3; zxid++) {
            write(zxid);
        }
    }

    @AfterEach
    void close() throws IOException {
        database.close();
    }

    private void start() throws Exception {
        files = new CheckedTxnSnapLog(data.toFile(), data.toFile());
        database = new MemberDatabase(files, new GuardedPeer(TestPeers.options(new NoForeignEnsembles())).parts());
        database.loadDataBase();
    }

    private void restart() throws Exception {
        close();
        start();
    }

    private Request apply(long zxid) {
        Request request = new Request(
                new TxnHeader(1, 1, zxid, 0, OpCode.create),
                new CreateTxn("/" + Long.toHexString(zxid), new byte[0], Ids.OPEN_ACL_UNSAFE, false, -1),
                null);
        database.processTxn(request.getHdr(), request.getTxn(), null);
        return request;
    }

    private void write(long zxid) throws IOException {
        database.append(apply(zxid));
        database.commit();
    }

    private Path save(boolean isCopy) throws IOException {
        return files.save(database.getDataTree(), database.getSessionWithTimeOuts(), isCopy)
                .toPath();
    }

    private void saveAsIfBegunAt(long zxid) throws IOException {
        Path snapshot = save(false);
        Files.move(snapshot, snapshot.resolveSibling("snapshot." + zxid));
    }

    private Set<String> znodes() {
        Set<String> names = new TreeSet<>(database.getNode("/").getChildren());
        names.remove("zookeeper");
        return names;
    }

    @Test
    void aStartUsesNoSnapshotThatEndsBehindTheLog_norDoesALaterStart() throws Exception {
        saveAsIfBegunAt(1);
        files.truncateLog(2);

        restart();
        assertThat(znodes()).containsExactly("1", "2");
        assertThat(database.needsCopy()).isFalse();

        write(OF_NEXT_EPOCH);
        restart();
        assertThat(znodes()).containsExactly("1", "100000001", "2");
    }

    @Test
    void ifNoOlderSnapshotLeadsAsFar_theStartKeepsItAndAsksForAFullCopy() throws Exception {
        saveAsIfBegunAt(2);
        files.truncateLog(1);

        restart();

        assertThat(database.getDataTreeLastProcessedZxid()).isEqualTo(2);
        assertThat(database.needsCopy()).isTrue();
        assertThat(data.resolve("version-2/snapshot.2")).exists();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 3})
    void theLogStaysWholeUntilTheFullCopyIsDurable(long snapshotBegan) throws Exception {
        saveAsIfBegunAt(snapshotBegan);

        assertThatThrownBy(() -> database.truncateLog(2)).hasMessageContaining("full copy");

        assertThat(database.needsCopy()).isTrue();
        assertThat(database.getDataTreeLastProcessedZxid()).isEqualTo(3);
        assertThat(files.getLastLoggedZxid()).isEqualTo(3);
    }

    @Test
    void noStartAndNoLearnerGetsTheProposalFromTheLog_afterACopyOfALaterEpoch() throws Exception {
        saveAsIfBegunAt(3);
        assertThatThrownBy(() -> database.truncateLog(2)).hasMessageContaining("full copy");

        database.clear();
        apply(1);
        apply(2);
        apply(OF_NEXT_EPOCH);
        save(true);
        write(OF_NEXT_EPOCH + 1);

        restart();
        assertThat(znodes()).containsExactly("1", "100000001", "100000002", "2");
        assertThat(database.getProposalsFromTxnLog(2, 0)).isExhausted();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 3})
    void theFullCopyRemovesTheProposalFromAllFiles(long snapshotBegan) throws Exception {
        saveAsIfBegunAt(snapshotBegan);
        assertThatThrownBy(() -> database.truncateLog(2)).hasMessageContaining("full copy");

        database.clear();
        apply(1);
        apply(2);
        save(true);

        assertThat(files.needsSnapshot()).isFalse();
        write(OF_NEXT_EPOCH);
        restart();
        assertThat(znodes()).containsExactly("1", "100000001", "2");
    }
}
