package io.arkeeper.member.server.store;

import io.arkeeper.core.database.DatabaseState;
import io.arkeeper.core.database.Finding;
import io.arkeeper.core.database.LogHistory;
import io.arkeeper.core.database.SnapshotContent;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.io.Directories;
import io.arkeeper.member.storage.DamagedDatabase;
import io.arkeeper.member.storage.DatabaseFiles;
import io.arkeeper.member.storage.TreeReplay;
import io.arkeeper.member.storage.WritableDatabase;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zookeeper.common.Time;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.ServerMetrics;
import org.apache.zookeeper.server.persistence.CustomFileTxnSnapLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets ZooKeeper's server use the package {@code storage}: it starts only as the verdict allows, and every file is durable before
 * the server relies on it. Only appending to the log remains ZooKeeper's.
 *
 * <p>One thread at a time changes the log. Snapshots are written beside it.
 */
public class CheckedTxnSnapLog extends CustomFileTxnSnapLog {

    private static final Logger LOG = LoggerFactory.getLogger(CheckedTxnSnapLog.class);

    private record NewLog(long start, long loggedBefore) {}

    private final DatabaseFiles files;
    private final WritableDatabase database;
    private final LogEntries entries = new LogEntries();
    private volatile long lastLogged;
    private volatile long lastSynced;
    private volatile OptionalLong neverSynced = OptionalLong.empty(); // the newest log, with forceSync=no
    private volatile Optional<SnapshotContent> loaded = Optional.empty();
    private Optional<NewLog> unsynced = Optional.empty();

    public CheckedTxnSnapLog(File logs, File snapshots) throws IOException {
        super(logs, snapshots);
        files = DatabaseFiles.in(snapshots.toPath(), logs.toPath());
        database = new WritableDatabase(files);
    }

    /**
     * @param tree one that was never used
     * @throws DamagedDatabase if the verdict allows no start; no file was changed then
     * @throws NotApplied if a transaction failed
     */
    @Override
    public long restore(DataTree tree, Map<Long, Integer> sessions, PlayBackListener listener) throws IOException {
        long started = Time.currentElapsedTime();
        DatabaseState verdict = files.awaitVerdict();
        if (!verdict.starts()) {
            throw new DamagedDatabase(verdict);
        }
        DatabaseState state = withoutLaterParts(verdict);
        state.findings().stream()
                .filter(Finding::isDamage)
                .forEach(damage -> LOG.warn(
                        "{} is damaged at byte {}: {}; the start does not need that part, but check the disk",
                        files.fileOf(damage),
                        damage.offset(),
                        damage.what()));
        new TreeReplay(tree, sessions).loadSnapshot(files, state);
        ServerMetrics.getMetrics().STARTUP_SNAP_LOAD_TIME.add(Time.currentElapsedTime() - started);
        replay(state.history(), tree, sessions, listener);
        if (!state.equals(verdict)) {
            database.deleteSnapshotsPassedOver(state);
        }
        database.open(state);
        loaded = state.snapshot();
        lastLogged = state.lastLogged();
        lastSynced = lastLogged;
        if (state.isEmpty()) {
            return super.restore(tree, sessions, listener); // it decides whether an empty database may vote
        }
        Files.deleteIfExists(files.logs().resolveSibling("initialize")); // as ZooKeeper does
        return tree.lastProcessedZxid;
    }

    /** The member may be elected with the last transaction of its log, so its tree must have no part of a later one. */
    private DatabaseState withoutLaterParts(DatabaseState verdict) throws IOException {
        if (!verdict.hasPartsAfter(verdict.restorable())) {
            return verdict;
        }
        DatabaseState older = files.read().withoutLaterParts();
        boolean isWhole = older.starts()
                && older.restorable() == verdict.restorable()
                && !older.hasPartsAfter(older.restorable());
        return isWhole ? older : verdict;
    }

    /** The snapshot from which the database was last loaded. */
    public Optional<SnapshotContent> loadedSnapshot() {
        return loaded;
    }

    private void replay(LogHistory history, DataTree tree, Map<Long, Integer> sessions, PlayBackListener listener)
            throws IOException {
        long started = Time.currentElapsedTime();
        new TreeReplay(tree, sessions)
                .follow(
                        files,
                        history,
                        applied -> listener.onTxnLoaded(applied.getHeader(), applied.getTxn(), applied.getDigest()));
        if (!history.runs().isEmpty()) {
            ServerMetrics.getMetrics().STARTUP_TXNS_LOADED.add(history.transactions());
            ServerMetrics.getMetrics().STARTUP_TXNS_LOAD_TIME.add(Time.currentElapsedTime() - started);
        }
    }

    @Override
    public boolean append(Request request) throws IOException {
        boolean beginsLog = beginsLog();
        if (request.getHdr() == null) {
            return false;
        }
        if (beginsLog) {
            database.restoreFolders();
            forceNewestLog();
        }
        if (!super.append(entries.of(request))) {
            return false;
        }
        long zxid = request.getHdr().getZxid();
        if (beginsLog) {
            neverSynced = syncsCommits() ? OptionalLong.empty() : OptionalLong.of(zxid);
            unsynced = Optional.of(new NewLog(zxid, Math.min(lastLogged, zxid - 1)));
        }
        lastLogged = zxid;
        return true;
    }

    @Override
    public void commit() throws IOException {
        sync();
    }

    /** The log is synced first. Otherwise a power cut could keep the next one without the end of this one. */
    @Override
    public void rollLog() throws IOException {
        sync();
        super.rollLog();
    }

    private void sync() throws IOException {
        super.commit();
        lastSynced = lastLogged;
        if (unsynced.isPresent()) {
            database.logBegun(unsynced.get().start(), unsynced.get().loggedBefore());
            unsynced = Optional.empty();
        }
    }

    /** With {@code forceSync=no}, a power cut may take the end of the history, but nothing before a later log or snapshot. */
    private void forceNewestLog() throws IOException {
        OptionalLong log = neverSynced;
        if (log.isPresent()) {
            database.forceLog(log.getAsLong());
        }
    }

    /** ZooKeeper would cut another file if this one is damaged, and syncs none. As there, false ends the process. */
    @Override
    public synchronized boolean truncateLog(long zxid) {
        try {
            cutAfter(zxid, false);
            return true;
        } catch (IOException e) {
            LOG.error("the log in {} cannot be cut after {}", files.logs(), Zxid.text(zxid), e);
            return false;
        }
    }

    /** See {@link WritableDatabase#truncate}. */
    private synchronized void cutAfter(long zxid, boolean isSaved) throws IOException {
        reopenLog();
        unsynced = Optional.empty();
        database.truncate(zxid, isSaved);
        lastLogged = Math.min(lastLogged, zxid);
        lastSynced = Math.min(lastSynced, zxid);
    }

    /** @param isCopy whether the tree is a leader's full copy; only for that ZooKeeper asks for a sync */
    @Override
    public File save(DataTree tree, ConcurrentHashMap<Long, Integer> sessions, boolean isCopy) throws IOException {
        LOG.info("Snapshotting: 0x{} to {}", Long.toHexString(tree.lastProcessedZxid), files.snapshots());
        forceNewestLog();
        File snapshot =
                database.writeSnapshot(tree, sessions, isCopy, lastLogged).toFile();
        forceNewestLog(); // the snapshot has parts of the transactions since
        if (isCopy && lastLogged > tree.lastProcessedZxid) {
            cutAfter(tree.lastProcessedZxid, true); // the leader has dropped these, or sends them again
        }
        return snapshot;
    }

    /**
     * Whether a sync was interrupted after the leader had cut the log. The tree may have transactions then that are in no file,
     * and the log must not continue behind them without a snapshot.
     */
    public boolean needsSnapshot() {
        return database.isTruncated();
    }

    /** Call it after ZooKeeper has stored an accepted epoch. ZooKeeper syncs the file, but not its folder. */
    public void epochAccepted(long epoch, boolean asLeader) throws IOException {
        Directories.force(files.snapshots());
        database.epochAccepted(epoch, asLeader);
    }

    /** The last transaction that is durable in the log. */
    public long lastSynced() {
        return lastSynced;
    }

    public WritableDatabase database() {
        return database;
    }
}
