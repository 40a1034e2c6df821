package io.arkeeper.member.server.peer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.arkeeper.member.server.store.CheckedTxnSnapLog;
import io.arkeeper.member.server.store.GuardedTxnSnapLog;
import io.arkeeper.member.storage.LogStart;
import io.arkeeper.member.testing.NoForeignEnsembles;
import io.arkeeper.member.testing.TestPeers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.quorum.GuardedPeer;
import org.apache.zookeeper.server.quorum.Leader.Proposal;
import org.apache.zookeeper.server.quorum.QuorumPeer.ServerState;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.ErrorTxn;
import org.apache.zookeeper.txn.SetDataTxn;
import org.apache.zookeeper.txn.TxnHeader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MemberDatabaseTest {

    private long zxid;

    @Test
    void recentTransactionsAreLimitedInBytes_andSmallOnesInNumber(@TempDir Path data) throws Exception {
        PeerParts parts = new GuardedPeer(TestPeers.options(new NoForeignEnsembles())).parts();
        MemberDatabase database = new MemberDatabase(new FileTxnSnapLog(data.toFile(), data.toFile()), parts);
        long limit = parts.options().context().heap().shares().recentTransactions();

        commit(database, 100, new byte[(int) (limit / 10)]);
        assertThat(database.getCommittedLog()).hasSizeBetween(4, 9);
        assertThat(database.getminCommittedLog())
                .isEqualTo(zxid + 1 - database.getCommittedLog().size());

        commit(database, 1000, new byte[10]);
        assertThat(database.getCommittedLog()).hasSize(500);

        commit(database, 2, new byte[(int) limit]);
        assertThat(database.getminCommittedLog()).isEqualTo(database.getmaxCommittedLog());
    }

    @Test
    void theLogGivesWhatLiesBetweenALearnerAndTheRecentTransactions(@TempDir Path data) throws Exception {
        PeerParts parts = new GuardedPeer(TestPeers.options(new NoForeignEnsembles())).parts();
        MemberDatabase database = new MemberDatabase(new FileTxnSnapLog(data.toFile(), data.toFile()), parts);
        while (database.getminCommittedLog() < 10) {
            Request request = request(new byte[10]);
            database.append(request);
            database.addCommittedProposal(request);
        }
        database.commit();
        long oldest = database.getminCommittedLog();

        assertThat(database.getProposalsFromTxnLog(oldest - 2, 0))
                .toIterable()
                .extracting(Proposal::getZxid)
                .containsExactly(oldest - 2, oldest - 1, oldest);

        LogStart.write(data.resolve("version-2"), oldest - 2);
        assertThat(database.getProposalsFromTxnLog(oldest - 3, 0))
                .as("before its own copy")
                .isExhausted();
        assertThat(database.getProposalsFromTxnLog(oldest - 2, 0))
                .as("at its own copy")
                .isExhausted();
        assertThat(database.getProposalsFromTxnLog(oldest - 1, 0)).hasNext();
        database.close();
    }

    @Test
    void noLearnerGetsALogThatLacksWhatOnlyASnapshotHadAtAStart(@TempDir Path data) throws Exception {
        PeerParts parts = new GuardedPeer(TestPeers.options(new NoForeignEnsembles())).parts();
        FileTxnSnapLog files = new CheckedTxnSnapLog(data.toFile(), data.toFile());
        MemberDatabase crashed = new MemberDatabase(files, parts);
        apply(crashed, 1, 3, true);
        files.save(crashed.getDataTree(), crashed.getSessionWithTimeOuts(), false);
        new MemberDatabase(files, parts).loadDataBase();
        assertThat(LogStart.read(data.resolve("version-2")))
                .as("with a complete log")
                .isZero();

        apply(crashed, 4, 5, false);
        files.save(crashed.getDataTree(), crashed.getSessionWithTimeOuts(), false);
        files.rollLog();
        MemberDatabase restarted = new MemberDatabase(files, parts);
        restarted.loadDataBase();
        apply(restarted, 0x100000001L, 0x100000002L, true);
        MemberDatabase leader = new MemberDatabase(files, parts);
        leader.loadDataBase();

        assertThat(leader.getProposalsFromTxnLog(2, 0)).isExhausted();
        assertThat(leader.getProposalsFromTxnLog(0x100000001L, 0)).hasNext();
        files.close();
    }

    @Test
    void aLogFileThatOnlyHasTheSnapshotsZxidAsItsNameIsNoCompleteLog(@TempDir Path data) throws Exception {
        PeerParts parts = new GuardedPeer(TestPeers.options(new NoForeignEnsembles())).parts();
        FileTxnSnapLog files = new CheckedTxnSnapLog(data.toFile(), data.toFile());
        MemberDatabase crashed = new MemberDatabase(files, parts);
        apply(crashed, 1, 2, true);
        apply(crashed, 3, 3, false);
        files.save(crashed.getDataTree(), crashed.getSessionWithTimeOuts(), false);
        Path folder = data.resolve("version-2");
        byte[] header = Arrays.copyOf(Files.readAllBytes(folder.resolve("log.1")), 16);
        Files.write(folder.resolve("log.3"), Arrays.copyOf(header, 4096));

        new MemberDatabase(files, parts).loadDataBase();

        assertThat(LogStart.read(folder)).isEqualTo(3);
        files.close();
    }

    @Test
    void aLogWithASuffixIsReadAsZooKeeperReadsIt(@TempDir Path data) throws Exception {
        PeerParts parts = new GuardedPeer(TestPeers.options(new NoForeignEnsembles())).parts();
        FileTxnSnapLog files = new CheckedTxnSnapLog(data.toFile(), data.toFile());
        MemberDatabase stopped = new MemberDatabase(files, parts);
        apply(stopped, 1, 3, true);
        files.save(stopped.getDataTree(), stopped.getSessionWithTimeOuts(), false);
        Path folder = data.resolve("version-2");
        Files.move(folder.resolve("log.1"), folder.resolve("log.1.fixed")); // the name that TxnLogToolkit gives

        assertThat(new MemberDatabase(files, parts).loadDataBase()).isEqualTo(3);

        assertThat(LogStart.read(folder)).isZero();
        files.close();
    }

    private static void apply(MemberDatabase database, long first, long last, boolean isLogged) throws IOException {
        for (long next = first; next <= last; next++) {
            TxnHeader header = new TxnHeader(1, 1, next, 0, OpCode.error);
            if (isLogged) {
                database.append(new Request(header, new ErrorTxn(-1), null));
            }
            database.processTxn(header, new ErrorTxn(-1), null);
        }
        database.commit();
    }

    @Test
    void aLearnerGetsAsMuchOfTheLogAsAThirdOfTheTree_evenBeforeASnapshotHasThatTree(@TempDir Path data)
            throws Exception {
        PeerParts parts = new GuardedPeer(TestPeers.options(new NoForeignEnsembles())).parts();
        MemberDatabase database = new MemberDatabase(new FileTxnSnapLog(data.toFile(), data.toFile()), parts);

        database.getDataTree().createNode("/a", new byte[900_000], Ids.OPEN_ACL_UNSAFE, 0, -1, 1, 0);

        assertThat(database.calculateTxnLogSizeLimit()).isBetween(290_000L, 300_000L);
    }

    private Request request(byte[] data) {
        return new Request(new TxnHeader(1, 1, ++zxid, 0, OpCode.setData), new SetDataTxn("/a", data, 1), null);
    }

    @Test
    void aLearnerWhoseSnapshotIsLaterThanTheLeadersCutAsksForAFullCopy(@TempDir Path data) throws Exception {
        GuardedPeer peer = new GuardedPeer(TestPeers.options(new NoForeignEnsembles()));
        FileTxnSnapLog files = new CheckedTxnSnapLog(data.toFile(), data.toFile());
        peer.setTxnFactory(files);
        peer.setZKDatabase(new ZKDatabase(files));
        MemberDatabase database = peer.database().orElseThrow();
        files.save(database.getDataTree(), database.getSessionWithTimeOuts(), false);
        for (long logged = 1; logged <= 3; logged++) {
            files.append(new Request(new TxnHeader(1, 1, logged, 0, OpCode.error), new ErrorTxn(-1), null));
        }
        files.commit();
        database.loadDataBase();
        files.save(database.getDataTree(), database.getSessionWithTimeOuts(), false);

        assertThatThrownBy(() -> database.truncateLog(2))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("full copy");

        assertThat(peer.getLastLoggedZxid()).as("in an election").isEqualTo(3);
        peer.setPeerState(ServerState.FOLLOWING);
        assertThat(peer.getLastLoggedZxid()).isZero();
        database.clear();
        assertThat(database.needsCopy()).isFalse();
    }

    @Test
    void aLearnerWhoseSnapshotOnlyEndsAfterTheCutAsksForAFullCopy(@TempDir Path data) throws Exception {
        PeerParts parts = new GuardedPeer(TestPeers.options(new NoForeignEnsembles())).parts();
        FileTxnSnapLog files = new CheckedTxnSnapLog(data.toFile(), data.toFile());
        MemberDatabase database = new MemberDatabase(files, parts);
        for (long logged = 1; logged <= 4; logged++) {
            TxnHeader header = new TxnHeader(1, 1, logged, 0, OpCode.error);
            files.append(new Request(header, new ErrorTxn(-1), null));
            if (logged <= 3) {
                database.processTxn(header, new ErrorTxn(-1), null);
            }
        }
        files.commit();
        Path snapshot = files.save(database.getDataTree(), database.getSessionWithTimeOuts(), false)
                .toPath();
        Files.move(snapshot, snapshot.resolveSibling("snapshot.1")); // as if it had begun there

        assertThat(database.truncateLog(3)).isTrue();
        assertThat(database.needsCopy()).isFalse();

        assertThatThrownBy(() -> database.truncateLog(2)).hasMessageContaining("full copy");
        assertThat(database.needsCopy()).isTrue();

        MemberDatabase restarted = new MemberDatabase(files, parts);
        assertThat(restarted.loadDataBase()).as("its log is whole").isEqualTo(3);
        assertThat(restarted.needsCopy()).isFalse();

        TxnHeader asLeader = new TxnHeader(1, 1, 0x100000001L, 0, OpCode.error);
        files.append(new Request(asLeader, new ErrorTxn(-1), null));
        files.commit();
        database.processTxn(asLeader, new ErrorTxn(-1), null);
        assertThat(database.needsCopy()).as("after it has led").isFalse();
        restarted.loadDataBase();
        assertThat(restarted.needsCopy()).as("after it has led and restarted").isFalse();
    }

    private void commit(MemberDatabase database, int times, byte[] data) {
        for (int i = 0; i < times; i++) {
            database.addCommittedProposal(request(data));
        }
    }

    /** A leader deletes the ephemeral nodes of unknown sessions without a transaction. */
    @Test
    void aRejectedSnapshotLeavesNothingInTheTree(@TempDir Path data) throws Exception {
        PeerParts parts = new GuardedPeer(TestPeers.options(new NoForeignEnsembles())).parts();
        FileTxnSnapLog plain = new FileTxnSnapLog(data.toFile(), data.toFile());
        DataTree tree = new DataTree();
        plain.save(tree, new ConcurrentHashMap<>(), false);
        TxnHeader header = new TxnHeader(1, 1, 1, 0, OpCode.create);
        CreateTxn create = new CreateTxn("/app", new byte[0], Ids.OPEN_ACL_UNSAFE, false, 1);
        plain.append(new Request(header, create, null));
        plain.commit();
        tree.processTxn(header, create);
        Path newest = plain.save(tree, new ConcurrentHashMap<>(), false).toPath();
        plain.close();
        byte[] bytes = Files.readAllBytes(newest);
        int endOfOwner = new String(bytes, ISO_8859_1).indexOf("/app") + 4 + 4 + 8 + 4 * 8 + 3 * 4 + 8;
        bytes[endOfOwner - 1] ^= 1;
        Files.write(newest, bytes);
        MemberDatabase database = new MemberDatabase(
                new GuardedTxnSnapLog(data.toFile(), data.toFile(), _ -> {}, Optional.empty()), parts);

        database.loadDataBase();

        assertThat(database.getSessions()).isEmpty();
        assertThat(database.getDataTree().getTreeDigest()).isEqualTo(tree.getTreeDigest());
    }
}
