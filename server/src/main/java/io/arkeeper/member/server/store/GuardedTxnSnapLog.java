package io.arkeeper.member.server.store;

import io.arkeeper.member.storage.WritableDatabase;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;

/**
 * ZooKeeper's files, to which nothing is written after the first write that failed.
 *
 * <p>ZooKeeper keeps the stream whose write failed, looks for a leader, and appends to the stream again once it follows
 * one. It then writes the bytes left in the buffer a second time, behind the half of them that is on disk already. That
 * damages the middle of the log, and the member does not start any more. Here nothing follows a failed write, so it
 * leaves only a last record that is cut short, which every start tolerates.
 */
public final class GuardedTxnSnapLog extends CheckedTxnSnapLog {

    private final Consumer<IOException> failed;
    private final Optional<VolumeKeeper> keeper;
    private volatile IOException failure;
    private volatile boolean isClosed;

    private volatile long writingSince; // 0 between writes of the log

    /** @param failed is told the first failure, from the thread that wrote; it must not wait for that thread */
    public GuardedTxnSnapLog(File logs, File snapshots, Consumer<IOException> failed, Optional<VolumeKeeper> keeper)
            throws IOException {
        super(logs, snapshots);
        this.keeper = keeper;
        this.failed = failed;
    }

    /** The same directories, guarded. */
    public static GuardedTxnSnapLog inPlaceOf(FileTxnSnapLog files, Consumer<IOException> failed, VolumeKeeper keeper) {
        try {
            return new GuardedTxnSnapLog(
                    files.getDataLogDir().getParentFile(),
                    files.getSnapDir().getParentFile(),
                    failed,
                    Optional.of(keeper));
        } catch (IOException e) {
            throw new UncheckedIOException(e); // the directories were there a moment ago
        }
    }

    private interface Write<T> {
        T run() throws IOException;
    }

    private synchronized <T> T guarded(Write<T> write) throws IOException {
        refuseAfterFailure();
        writingSince = System.nanoTime() | 1;
        try {
            return write.run();
        } catch (IOException e) {
            failure = e;
            failed.accept(e);
            throw e;
        } finally {
            writingSince = 0;
        }
    }

    /** How long the current write of the log has taken. It takes no lock. */
    public Duration writingFor() {
        long now = System.nanoTime();
        long since = writingSince;
        return since == 0 ? Duration.ZERO : Duration.ofNanos(now - since);
    }

    private void refuseAfterFailure() throws IOException {
        if (failure != null) {
            throw new IOException("an earlier write failed, nothing more is written", failure);
        }
    }

    @Override
    public boolean append(Request request) throws IOException {
        return guarded(() -> super.append(request));
    }

    @Override
    public void commit() throws IOException {
        guarded(() -> {
            super.commit();
            return true;
        });
    }

    @Override
    public void rollLog() throws IOException {
        guarded(() -> {
            super.rollLog();
            return true;
        });
    }

    /**
     * Ends the log's file, and returns its last transaction. Any thread may call it, also after the server has ended.
     *
     * @throws IOException also if no snapshot could follow because its folder is gone; the log stays open then
     */
    public synchronized long endLog() throws IOException {
        if (failure == null && !isClosed) {
            database().requireSnapshotFolder();
            rollLog();
        }
        return lastSynced();
    }

    /** A snapshot is written in parallel to the log, so it must not wait for it. */
    @Override
    public File save(DataTree tree, ConcurrentHashMap<Long, Integer> sessions, boolean isCopy) throws IOException {
        return keeper.isPresent()
                ? keeper.get().save(isCopy, () -> write(tree, sessions, isCopy))
                : write(tree, sessions, isCopy);
    }

    /**
     * Writes a snapshot that the server has not asked for. Its failure leaves no trace in the files, so it does not end the
     * server, whose tree may be the last good copy.
     *
     * @param replacesDamage see {@link WritableDatabase#rewriteSnapshot}
     */
    public File saveForRepair(DataTree tree, ConcurrentHashMap<Long, Integer> sessions, boolean replacesDamage)
            throws IOException {
        VolumeKeeper.Saving saving = () -> replacesDamage && !needsSnapshot()
                ? database().rewriteSnapshot(tree, sessions).toFile()
                : super.save(tree, sessions, false);
        return keeper.isPresent() ? keeper.get().save(false, saving) : saving.save();
    }

    private File write(DataTree tree, ConcurrentHashMap<Long, Integer> sessions, boolean isCopy) throws IOException {
        refuseAfterFailure();
        try {
            return super.save(tree, sessions, isCopy);
        } catch (IOException e) {
            failure = e;
            failed.accept(e);
            throw e;
        }
    }

    /** Closing flushes the buffer, which must not be written after a failed write. */
    @Override
    public void close() throws IOException {
        isClosed = true;
        if (failure == null) {
            super.close();
        }
    }
}
