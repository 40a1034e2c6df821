package io.arkeeper.member.backup;

import io.arkeeper.core.database.Zxid;
import io.arkeeper.member.database.GuardedDatabase;
import io.arkeeper.member.database.LogTail;
import io.arkeeper.member.database.TreeExport;
import io.arkeeper.member.server.LeaderTerm;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.TxnDigest;
import org.apache.zookeeper.txn.TxnHeader;

/** ZooKeeper's own log and tree, with a clock and commits that a test controls. Each transaction creates a znode. */
final class TestLeader implements LeaderTerm, InstantSource, AutoCloseable {
    private final GuardedDatabase files;
    private final DataTree tree = new DataTree();
    private Instant now = Instant.parse("2026-03-01T00:00:00Z");
    private long logged = 1L << 32;
    private long committed = logged;
    private int znodeBytes;

    TestLeader(Path volume) throws IOException {
        files = new GuardedDatabase(
                volume.resolve("log").toFile(), volume.resolve("data").toFile(), _ -> {});
    }

    LogTail log() {
        return new LogTail(files.getSnapDir().toPath(), files.getDataLogDir().toPath());
    }

    /** Logs a transaction that no quorum has acknowledged. */
    void propose() throws IOException {
        pass(Duration.ofSeconds(1));
        TxnHeader header = new TxnHeader(1, 0, ++logged, millis(), ZooDefs.OpCode.create);
        CreateTxn create = new CreateTxn("/n" + logged, new byte[znodeBytes], ZooDefs.Ids.OPEN_ACL_UNSAFE, false, -1);
        tree.processTxn(header, create);
        Request request = new Request(1, 0, header.getType(), header, create, logged);
        request.setTxnDigest(new TxnDigest(2, tree.getTreeDigest()));
        files.append(request);
        files.commit();
    }

    long write() throws IOException {
        propose();
        committed = logged;
        return committed;
    }

    void useZnodesOf(int bytes) {
        znodeBytes = bytes;
    }

    void nextEpoch() {
        logged = Zxid.endOf(Zxid.epoch(logged)) + 1;
    }

    /** Writes a snapshot and begins a new log. */
    void roll() throws IOException {
        files.save(tree, new ConcurrentHashMap<>(), false);
        files.rollLog();
    }

    /** As a follower that is sent a transaction with a full copy, and so does not log it. */
    void receiveCopy() throws IOException {
        tree.lastProcessedZxid = ++logged;
        files.save(tree, new ConcurrentHashMap<>(), true);
    }

    void changeWithoutTransaction() throws KeeperException {
        tree.setData("/n" + committed, new byte[1], 1, committed, 0);
    }

    void pass(Duration time) {
        now = now.plus(time);
    }

    @Override
    public Instant instant() {
        return now;
    }

    @Override
    public boolean leads() {
        return true;
    }

    @Override
    public long committed() {
        return committed;
    }

    @Override
    public long barrier() throws IOException {
        return write();
    }

    @Override
    public TreeExport export() {
        return new TreeExport(tree);
    }

    @Override
    public List<String> predecessors() {
        return List.of();
    }

    @Override
    public void close() throws IOException {
        files.close();
    }
}
