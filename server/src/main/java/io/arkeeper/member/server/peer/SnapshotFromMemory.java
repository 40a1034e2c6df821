package io.arkeeper.member.server.peer;

import io.arkeeper.core.Verdict;
import io.arkeeper.core.database.Finding;
import io.arkeeper.member.server.store.GuardedTxnSnapLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Replaces files of a server with its tree and its epochs. Any thread may use it, also after the server has ended. */
public final class SnapshotFromMemory {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotFromMemory.class);

    /** Writes both epochs again. */
    public interface EpochWriter {
        void write() throws IOException;
    }

    private final EpochWriter epochs;
    private final MemberDatabase database;
    private final GuardedTxnSnapLog files;

    public SnapshotFromMemory(MemberDatabase database, GuardedTxnSnapLog files, EpochWriter epochs) {
        this.database = database;
        this.files = files;
        this.epochs = epochs;
    }

    /** Whether the tree is fit to replace files. */
    public Verdict ofTree() {
        if (!database.hasWholeTree()) {
            return Verdict.no("its tree is not complete, because it waits for a leader's copy");
        }
        return database.tree().differsSince().isPresent()
                ? Verdict.no("its tree differs from the leader's")
                : Verdict.yes("its tree is complete");
    }

    /**
     * Removes the damaged files once the snapshot was read back.
     *
     * @param rolledAt the last transaction of the log that was ended for this
     * @return false if the tree is not fit, or has not reached that transaction; no file was removed then
     */
    public boolean replaceDamaged(List<Finding> damage, long rolledAt) throws IOException {
        synchronized (database.treeLock()) {
            return write(rolledAt, true) && files.database().drop(damage, rolledAt);
        }
    }

    /** The same for files that were deleted, emptied or replaced. It deletes nothing. */
    public boolean replaceMissing(long rolledAt) throws IOException {
        synchronized (database.treeLock()) {
            boolean isWritten = write(rolledAt, false);
            if (isWritten) {
                files.database().forgetLogs(rolledAt);
            }
            return isWritten;
        }
    }

    private boolean write(long rolledAt, boolean replacesDamage) throws IOException {
        if (!ofTree().yes() || database.getDataTreeLastProcessedZxid() < rolledAt) {
            return false;
        }
        epochs.write();
        files.saveForRepair(database.tree(), database.getSessionWithTimeOuts(), replacesDamage);
        return true;
    }

    /** ZooKeeper clears the tree for a full copy, and loads the files again if the copy breaks off. */
    void beforeFullCopy() {
        try {
            List<Path> missing = files.database().missingFiles();
            if (!missing.isEmpty() && database.volume().takesSnapshot() && replaceMissing(files.endLog())) {
                LOG.warn("wrote a snapshot before the leader's full copy, because {} is missing", missing.getFirst());
            }
        } catch (IOException e) {
            LOG.warn("cannot save its tree before the leader's full copy ({})", e.toString());
        }
    }
}
