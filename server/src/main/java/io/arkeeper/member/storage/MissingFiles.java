package io.arkeeper.member.storage;

import io.arkeeper.core.database.Epochs;
import io.arkeeper.core.database.FileKind;
import io.arkeeper.core.database.LogHistory;
import io.arkeeper.core.database.LogIndex;
import io.arkeeper.member.storage.DatabaseFiles.Named;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

/**
 * Finds the files that a server has written, that its next start needs, and that were deleted, emptied or replaced. It reads only
 * their names, their attributes and their first four bytes. Any thread may use it.
 */
final class MissingFiles {

    /** A log as it was after its first write. The server goes on writing to that inode, whatever happens to the name. */
    private record Begun(Optional<Object> inode, long bytes) {

        static Begun of(Path file) throws IOException {
            BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
            return new Begun(Optional.ofNullable(found.fileKey()), found.size());
        }

        boolean isContinuedBy(Path file) {
            try {
                Begun now = of(file);
                return now.inode.equals(inode) && now.bytes >= bytes;
            } catch (IOException _) {
                return true; // an error is no verdict, and the listing shows a deletion
            }
        }
    }

    private final DatabaseFiles files;

    /** The open log, and earlier ones that were changed while they were open; by their first zxid. */
    private final NavigableMap<Long, Begun> begun = new ConcurrentSkipListMap<>();

    MissingFiles(DatabaseFiles files) {
        this.files = files;
    }

    void logBegun(long start) {
        begun.entrySet().removeIf(earlier -> earlier.getValue().isContinuedBy(log(earlier.getKey())));
        try {
            begun.put(start, Begun.of(log(start)));
        } catch (IOException _) {
            begun.remove(start); // the write has succeeded, and the log is still judged by its name and its header
        }
    }

    /** Call it when the logs that begin up to this zxid are replaced by a snapshot, or are cut by the server itself. */
    void forgetLogs(long upTo) {
        begun.headMap(upTo, true).clear();
    }

    /** @param snapshot the zxid of the newest one that the server has loaded or written */
    List<Path> find(long snapshot, LogIndex index) throws IOException {
        List<Path> missing = new ArrayList<>();
        List<Named> logs = files.listLogs();
        long first =
                LogHistory.startOfLogWith(snapshot + 1, List.copyOf(index.logs().keySet()));
        for (long start : index.logs().tailMap(first).keySet()) {
            Map.Entry<Long, Long> next = index.logs().higherEntry(start);
            boolean isInSnapshot = next != null && next.getValue() > 0 && next.getValue() <= snapshot;
            if (!isInSnapshot && logs.stream().noneMatch(log -> log.zxid() == start && isAsWritten(log))) {
                missing.add(log(start));
            }
        }
        if (files.listSnapshots().stream().noneMatch(found -> found.zxid() == snapshot && !hasLostContent(found))) {
            missing.add(SnapshotWriter.file(files.snapshots(), snapshot));
        }
        Stream.of(Epochs.ACCEPTED_FILE, Epochs.CURRENT_FILE)
                .map(files.snapshots()::resolve)
                .filter(Files::notExists)
                .forEach(missing::add);
        return missing;
    }

    private Path log(long start) {
        return files.logs().resolve(FileKind.LOG.fileName(start));
    }

    private boolean isAsWritten(Named log) {
        Begun known = begun.get(log.zxid());
        return !hasLostContent(log) && (known == null || known.isContinuedBy(log.file()));
    }

    /**
     * Whether a log or a snapshot was emptied, or is a file of another format with a suffix, such as {@code log.1.gz}. An open log
     * that was emptied grows again behind zeros. Any other wrong header, and a read error, is left to the check for damage.
     */
    static boolean hasLostContent(Named named) {
        byte[] head;
        try (InputStream in = Files.newInputStream(named.file())) {
            head = in.readNBytes(Integer.BYTES);
        } catch (IOException _) {
            return false;
        }
        int magic = head.length < Integer.BYTES ? 0 : ByteBuffer.wrap(head).getInt();
        boolean isLog = FileKind.LOG.isPrefixOf(named.name());
        boolean hasOwnName = named.name().equals((isLog ? FileKind.LOG : FileKind.SNAPSHOT).fileName(named.zxid()))
                || (!isLog && PackedFile.isPacked(named.file()));
        return magic == 0 || (!hasOwnName && magic != (isLog ? LogReader.MAGIC : SnapshotReader.MAGIC));
    }
}
