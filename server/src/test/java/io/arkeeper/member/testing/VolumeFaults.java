package io.arkeeper.member.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.member.storage.DatabaseFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;

/** What a failing disk or memory leaves in a member's files. */
public final class VolumeFaults {

    private static final int LOG_HEADER_BYTES = 16;

    private VolumeFaults() {}

    /**
     * Flips a bit in the length of a record, which ZooKeeper takes for the end of that log.
     *
     * @param record from 1
     */
    public static void flipLength(Path log, int record) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
            long length = LOG_HEADER_BYTES + Long.BYTES;
            for (int i = 1; i < record; i++) {
                file.seek(length);
                length += Integer.BYTES + file.readInt() + 1 + Long.BYTES;
            }
            flipBit(log, length + 2);
        }
    }

    public static void flipBit(Path path, long offset) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.seek(offset);
            int flipped = file.read() ^ 1;
            file.seek(offset);
            file.write(flipped);
        }
    }

    /** Saves a stopped member's data with another value and sound checksums, and returns the last transaction. */
    public static long changeValue(DatabaseFiles files, String path, String value) throws IOException, KeeperException {
        return changeValue(files, path, value, 0);
    }

    /**
     * The same in a snapshot that began some transactions before the last one. A leader that has replayed nothing sends
     * a full copy, and with it the value, to each follower that joins late; this one sends only what the follower lacks.
     *
     * @param replayed these transactions must be of one epoch, and must not touch the path
     */
    public static long changeValue(DatabaseFiles files, String path, String value, int replayed)
            throws IOException, KeeperException {
        return change(files, replayed, tree -> tree.setData(path, value.getBytes(UTF_8), 0, tree.lastProcessedZxid, 0));
    }

    /** The same with an ACL that lets every client do everything. The znode's stat stays, and so does ZooKeeper's digest. */
    public static void openAcl(DatabaseFiles files, String path, int replayed) throws IOException, KeeperException {
        change(
                files,
                replayed,
                tree -> tree.setACL(
                        path, Ids.OPEN_ACL_UNSAFE, tree.getNode(path).stat.getAversion()));
    }

    private interface Change {
        void of(DataTree tree) throws KeeperException;
    }

    private static long change(DatabaseFiles files, int replayed, Change change) throws IOException, KeeperException {
        FileTxnSnapLog log = new FileTxnSnapLog(
                files.logs().getParent().toFile(), files.snapshots().getParent().toFile());
        try {
            DataTree tree = new DataTree();
            ConcurrentHashMap<Long, Integer> sessions = new ConcurrentHashMap<>();
            long zxid = log.restore(tree, sessions, (header, txn, digest) -> {});
            change.of(tree);
            tree.lastProcessedZxid = zxid - replayed;
            log.save(tree, sessions, true);
            return zxid;
        } finally {
            log.close();
        }
    }
}
