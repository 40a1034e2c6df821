package io.arkeeper.member.storage;

import io.arkeeper.core.database.DatabaseState;
import io.arkeeper.core.database.Epochs;
import io.arkeeper.core.database.FileKind;
import io.arkeeper.core.database.Finding;
import io.arkeeper.core.database.LogContent;
import io.arkeeper.core.database.LogHistory;
import io.arkeeper.core.database.LogIndex;
import io.arkeeper.core.database.SnapshotContent;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.database.ZxidRun;
import io.arkeeper.core.healing.Lineage;
import io.arkeeper.core.io.Directories;
import io.arkeeper.member.storage.DatabaseFiles.Named;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.zookeeper.server.DataTree;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The changes that a server makes to its database, apart from appending to the log. Each keeps the {@link LogIndex} true, also
 * if the power fails in between.
 *
 * <p>Any thread may call it. Its lock guards only the index, so no write of the log waits for a snapshot.
 */
public final class WritableDatabase {

    private static final Logger LOG = LoggerFactory.getLogger(WritableDatabase.class);
    private static final String REPLACED = "replaced-";

    private final DatabaseFiles files;
    private final List<DatabaseFolder> folders;
    private final MissingFiles missing;
    private final LineageFile lineage;
    private final Object snapshotLock = new Object();
    private volatile LogIndex index = LogIndex.EMPTY; // changed under the lock
    private volatile long newestSnapshot = -1; // the zxid of the one that the next start loads
    private volatile boolean isTruncated; // changed under snapshotLock

    public WritableDatabase(DatabaseFiles files) {
        this.files = files;
        this.folders = List.of(new DatabaseFolder(files.snapshots()), new DatabaseFolder(files.logs()));
        this.missing = new MissingFiles(files);
        this.lineage = new LineageFile(files.snapshots());
    }

    public LineageFile lineage() {
        return lineage;
    }

    /**
     * Clears up after a crash, and makes durable what the member is about to vote with. A killed process may have left that only
     * in the kernel's cache.
     *
     * @param state one that starts
     */
    public void open(DatabaseState state) throws IOException {
        Lineage found = state.isEmpty() ? LineageFile.unknown() : LineageFile.read(files.snapshots());
        long epoch = Math.max(state.epochs().accepted().orElse(0), Zxid.epoch(state.restorable()));
        if (!state.isEmpty()) {
            if (state.snapshot().isEmpty()) {
                FirstSnapshot.write(files);
            }
            force(state);
            raiseEpochs(state, epoch);
        }
        if (state.history().runs().isEmpty()
                && state.lastLogged() < state.restorable()
                && LogStart.read(files.snapshots()) < state.restorable()) {
            LogStart.write(files.snapshots(), state.restorable()); // a follower applies before it logs
        }
        replaceIndex(_ -> indexOf(state).inEpoch(epoch));
        newestSnapshot = state.isEmpty() ? -1 : state.history().after();
        lineage.opened(found, epoch);
        for (LogContent log : state.logs()) {
            if (log.isBlank()) {
                Files.delete(files.logs().resolve(log.file()));
                Directories.force(files.logs());
            }
        }
    }

    /**
     * Deletes the sound snapshots that are newer than the one of this state, which must have been loaded. They hold parts of transactions
     * that the log lacks, and a start could not see that once the log has later ones.
     */
    public void deleteSnapshotsPassedOver(DatabaseState loaded) throws IOException {
        for (Path snapshot : files.snapshotsAfter(loaded.history().after())) {
            if (isKnownSound(snapshot)) {
                LOG.warn(
                        "deletes {}, which holds parts of transactions after {}, where the log ends; older files give the tree up to there",
                        snapshot,
                        Zxid.text(loaded.restorable()));
                Files.delete(snapshot);
            }
        }
        Directories.force(files.snapshots());
    }

    /** Completes a sync that was interrupted. ZooKeeper itself fills in a file that is missing. */
    private void raiseEpochs(DatabaseState state, long accepted) throws IOException {
        if (state.epochs().accepted().isPresent()) {
            EpochFiles.raise(files.snapshots(), Epochs.ACCEPTED_FILE, accepted);
        }
        if (state.epochs().current().isPresent()) {
            // A transaction of an epoch proves that the member has all that the leader of this epoch began with.
            EpochFiles.raise(files.snapshots(), Epochs.CURRENT_FILE, Zxid.epoch(state.restorable()));
        }
    }

    private void force(DatabaseState state) throws IOException {
        if (state.snapshot().isPresent()) {
            Directories.force(files.snapshots().resolve(state.snapshot().get().file()));
        }
        for (LogContent log : state.logs()) {
            Directories.force(files.logs().resolve(log.file()));
        }
        Directories.force(files.snapshots());
        Directories.force(files.logs());
    }

    private static LogIndex indexOf(DatabaseState state) {
        if (state.isEmpty()) {
            return LogIndex.EMPTY;
        }
        long snapshot = state.history().after();
        long syncedAt = state.content().syncedAt();
        long firstBlank = state.logs().stream()
                .filter(LogContent::isBlank)
                .mapToLong(LogContent::start)
                .min()
                .orElse(Long.MAX_VALUE);
        LogIndex known = state.content()
                .index()
                .orElse(LogIndex.EMPTY.withUnlogged(syncedAt <= snapshot ? syncedAt : 0))
                .withLogsBetween(0, Math.min(Math.max(state.lastLogged(), snapshot), firstBlank - 1));
        long before = 0;
        for (LogContent log : state.logs()) {
            if (!log.runs().isEmpty()) {
                known = known.logs().containsKey(log.start()) ? known : known.withLog(log.start(), before);
                before = log.runs().stream().mapToLong(ZxidRun::last).reduce(before, Math::max);
            }
        }
        return state.endsInSnapshot() ? known.withUnlogged(snapshot) : known;
    }

    /** Call it once the epoch is durable. */
    public void epochAccepted(long epoch, boolean asLeader) {
        lineage.epochAccepted(epoch, asLeader);
        extendIndex(known -> known.inEpoch(epoch));
    }

    /** Call it once the log's first transaction is written. */
    public void logBegun(long start, long loggedBefore) throws IOException {
        forceLog(start); // also with forceSync=no
        missing.logBegun(start);
        restoreFolders();
        Directories.force(files.logs()); // ZooKeeper syncs a log's content, but not its name
        long oldest =
                files.listSnapshots().stream().mapToLong(Named::zxid).min().orElse(0);
        extendIndex(known -> known.withLog(start, loggedBefore)
                .withLogsBetween(
                        LogHistory.startOfLogWith(
                                oldest, List.copyOf(known.logs().keySet())),
                        Long.MAX_VALUE));
    }

    /** A log that a user has deleted is no failed write: {@link #missingFiles} finds it, and the tree can replace it. */
    public void forceLog(long start) throws IOException {
        try {
            Directories.force(files.logs().resolve(FileKind.LOG.fileName(start)));
        } catch (NoSuchFileException e) {
            LOG.debug("{} was deleted", e.getFile());
        }
    }

    /** Creates the folders that a user has deleted, as far as {@link DatabaseFolder} allows it. */
    public void restoreFolders() throws IOException {
        for (DatabaseFolder folder : folders) {
            folder.restore();
        }
    }

    /** Call it before a log is ended for a snapshot. A deleted log can still be written while it is open. */
    public void requireSnapshotFolder() throws IOException {
        restoreFolders();
        if (!Files.isDirectory(files.snapshots())) {
            throw new NoSuchFileException(files.snapshots().toString(), null, "is its volume still mounted?");
        }
    }

    /** See {@link MissingFiles}. A change of the files during the call can make one seem to be missing, but not in two calls. */
    public List<Path> missingFiles() throws IOException {
        long snapshot = newestSnapshot;
        return snapshot < 0 ? List.of() : missing.find(snapshot, index);
    }

    /**
     * Returns once the snapshot is durable.
     *
     * @param isCopy whether the tree is a leader's full copy
     * @param lastLogged the last zxid in the log
     */
    public Path writeSnapshot(DataTree tree, Map<Long, Integer> sessions, boolean isCopy, long lastLogged)
            throws IOException {
        synchronized (snapshotLock) {
            long zxid = tree.lastProcessedZxid;
            Path file = SnapshotWriter.file(files.snapshots(), zxid);
            restoreFolders();
            if (!isCopy && !isTruncated) {
                if (!isKnownSound(file)) {
                    SnapshotWriter.write(file, tree, sessions);
                }
                newestSnapshot = Math.max(newestSnapshot, zxid);
                return file;
            }
            if (isCopy) {
                lineage.beginCopy();
            }
            // After SNAP or TRUNC, a learner applies transactions without logging them.
            LogStart.write(files.snapshots(), zxid);
            lineage.save();
            SnapshotWriter.write(file, tree, sessions);
            newestSnapshot = zxid;
            replaceIndex(known -> known.withUnlogged(zxid == lastLogged ? Math.min(zxid, known.unlogged()) : zxid));
            for (Named other : files.listSnapshots()) {
                if (other.zxid() >= zxid && !other.file().equals(file)) {
                    Files.delete(other.file()); // a start would prefer it, with proposals that the leader has dropped
                }
            }
            Directories.force(files.snapshots());
            isTruncated = false;
            return file;
        }
    }

    private static boolean isKnownSound(Path snapshot) {
        try {
            return Files.exists(snapshot) && DatabaseFiles.isSound(snapshot);
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Writes a snapshot even if one of its zxid looks sound, because the kernel's cache can hide a bad disk. It replaces that one
     * only once it was read back.
     */
    public Path rewriteSnapshot(DataTree tree, Map<Long, Integer> sessions) throws IOException {
        synchronized (snapshotLock) {
            long zxid = tree.lastProcessedZxid;
            Path file = SnapshotWriter.file(files.snapshots(), zxid);
            SnapshotWriter.writeAndRead(file, tree, sessions);
            newestSnapshot = Math.max(newestSnapshot, zxid);
            return file;
        }
    }

    /**
     * Notes that no start and no learner may rely on the logs up to this transaction. It deletes nothing, but renames those that were
     * emptied or compressed: a start cannot know that they held nothing after the snapshot, and would refuse them.
     *
     * @param rolledAt the last transaction of a log that was closed before the newest snapshot, which must reach it
     */
    public void forgetLogs(long rolledAt) throws IOException {
        synchronized (snapshotLock) {
            for (Named log : files.listLogs()) {
                if (log.zxid() <= rolledAt && MissingFiles.hasLostContent(log)) {
                    Files.move(
                            log.file(),
                            log.file().resolveSibling(REPLACED + log.name()),
                            StandardCopyOption.ATOMIC_MOVE);
                    Directories.force(files.logs());
                    LOG.warn(
                            "renamed {} to {}, because it is no readable log; no start needs it",
                            log.file(),
                            REPLACED + log.name());
                }
            }
            forgetLogs(rolledAt, newestSnapshot, Set.of());
        }
    }

    /**
     * The logs that stay keep their place in the index. If the snapshot is damaged later, only that shows a start from an older one that
     * the last log of an epoch is gone.
     *
     * @param leaving the names of the files that are deleted next
     */
    private void forgetLogs(long rolledAt, long snapshot, Set<String> leaving) throws IOException {
        Set<Long> staying = files.listLogs().stream()
                .filter(log -> !leaving.contains(log.file().getFileName().toString()))
                .map(Named::zxid)
                .collect(Collectors.toSet());
        LogStart.write(files.snapshots(), Math.max(rolledAt, LogStart.read(files.snapshots())));
        lineage.save();
        replaceIndex(known -> known.withLogsThat(start -> start > rolledAt || staying.contains(start))
                .withUnlogged(snapshot));
        missing.forgetLogs(rolledAt);
    }

    /**
     * Removes damaged files that a new snapshot has replaced, and the damaged ones that a start would read in their place.
     *
     * @param rolledAt the last transaction of the log that was closed before that snapshot
     * @return false if no sound snapshot reaches that far; nothing was changed then
     */
    public boolean drop(List<Finding> damage, long rolledAt) throws IOException {
        synchronized (snapshotLock) {
            Optional<SnapshotContent> newest =
                    files.readForStart().snapshot().filter(found -> found.zxid() >= Math.max(rolledAt, newestSnapshot));
            if (newest.isEmpty()) {
                return false;
            }
            List<Finding> left = damage;
            while (deleteReplaced(left, newest.get(), rolledAt)) {
                left = files.readForStart().damageUpTo(0);
            }
            return true;
        }
    }

    /** Returns whether it has deleted a file. */
    private boolean deleteReplaced(List<Finding> damage, SnapshotContent newest, long rolledAt) throws IOException {
        List<Finding> replaced = damage.stream()
                .filter(finding ->
                        finding.kind() != Finding.Kind.STRAY_FILE && isReplaced(finding.file(), newest, rolledAt))
                .toList();
        if (replaced.stream().anyMatch(finding -> FileKind.LOG.isPrefixOf(finding.file()))) {
            forgetLogs(
                    rolledAt,
                    newest.zxid(),
                    replaced.stream().map(Finding::file).collect(Collectors.toSet()));
        }
        boolean hasDeleted = false;
        for (Finding finding : replaced) {
            hasDeleted |= Files.deleteIfExists(files.fileOf(finding));
        }
        Directories.force(files.snapshots());
        Directories.force(files.logs());
        return hasDeleted;
    }

    private static boolean isReplaced(String name, SnapshotContent newest, long rolledAt) {
        return FileKind.LOG.zxidOf(name).stream().anyMatch(start -> start <= rolledAt)
                || (FileKind.SNAPSHOT.zxidOf(name).isPresent() && !name.equals(newest.file()));
    }

    /** Whether the log was cut, and no snapshot has been written since. */
    public boolean isTruncated() {
        return isTruncated;
    }

    /**
     * Removes all later transactions from the logs, which must be closed. It waits for a snapshot that is being written.
     *
     * @param isSaved whether the tree was just saved at this zxid, so that the log may continue without another snapshot
     */
    public void truncate(long zxid, boolean isSaved) throws IOException {
        synchronized (snapshotLock) {
            restoreFolders();
            replaceIndex(known -> known.withLogsBetween(0, zxid));
            isTruncated = !isSaved;
            missing.forgetLogs(Long.MAX_VALUE);
            for (Named log : files.logsFrom(zxid).reversed()) { // the newest first, so that a power cut leaves no gap
                if (log.zxid() > zxid) {
                    Files.delete(log.file());
                    Directories.force(files.logs());
                } else {
                    truncate(log, zxid);
                }
            }
        }
    }

    private static void truncate(Named log, long zxid) throws IOException {
        try (FileChannel file = FileChannel.open(log.file(), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            LogRecords records = new LogRecords(file, LogRecords.HEADER_BYTES);
            for (var step = records.step(); step != LogRecords.Place.END; step = records.step()) {
                if (step == LogRecords.Place.RECORD && records.zxid() > zxid) {
                    file.truncate(records.offset()).force(true);
                    return;
                }
            }
        }
    }

    private synchronized void replaceIndex(UnaryOperator<LogIndex> change) throws IOException {
        LogIndex next = change.apply(index);
        LogIndexFile.writeDurably(files.snapshots(), next);
        index = next;
    }

    private synchronized void extendIndex(UnaryOperator<LogIndex> change) {
        index = change.apply(index);
        try {
            LogIndexFile.write(files.snapshots(), index);
        } catch (IOException e) {
            LOG.warn("the index of the logs in {} cannot be written ({})", files.snapshots(), e.toString());
        }
    }
}
