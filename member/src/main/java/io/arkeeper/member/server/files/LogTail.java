package io.arkeeper.member.server.files;

import io.arkeeper.core.backup.Position;
import io.arkeeper.core.database.Zxid;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.server.persistence.Util;

/** Reads transactions from the log files while ZooKeeper writes them. It takes none of ZooKeeper's locks. */
public record LogTail(Path snapshots, Path logs) {

    private static final int HEADER_BYTES = 16;

    /**
     * Where to read on.
     *
     * @param file the zxid in the log's name; -1 for the oldest log
     */
    public record Cursor(Position last, long file, long offset) {}

    /** After a transaction that this server has just applied; it need not be in the log yet. */
    public Cursor after(Position applied) throws IOException {
        return new Cursor(
                applied, Objects.requireNonNullElse(zxids(logs, "log").floor(applied.zxid()), -1L), HEADER_BYTES);
    }

    /** After an archived transaction; empty unless it is part of this history and the log has all that followed. */
    public Optional<Cursor> find(Position archived) throws IOException {
        if (archived.zxid() < LogStart.read(snapshots)) {
            return Optional.empty();
        }
        Optional<Cursor> logged = afterRecord(archived.zxid());
        if (logged.isPresent()) {
            // members that went back in time can use a zxid again
            return logged.filter(cursor -> cursor.last().equals(archived));
        }
        return zxids(snapshots, "snapshot").contains(archived.zxid()) ? Optional.of(after(archived)) : Optional.empty();
    }

    /** Whether the log has a transaction with this zxid and this time, which no other ensemble has. */
    public boolean holds(Position transaction) throws IOException {
        return afterRecord(transaction.zxid()).map(Cursor::last).equals(Optional.of(transaction));
    }

    /** After the record with this zxid, whatever its time. */
    public Optional<Cursor> afterRecord(long zxid) throws IOException {
        Long file = zxids(logs, "log").floor(zxid);
        if (file != null) {
            try (FileChannel in = open(file, HEADER_BYTES)) {
                LogRecords records = new LogRecords(in);
                for (long offset = HEADER_BYTES; records.next(); offset += records.size()) {
                    if (records.position().zxid() == zxid) {
                        return Optional.of(new Cursor(records.position(), file, offset));
                    }
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Copies the next records, until {@code out} has {@code enough} bytes.
     *
     * @param committed later transactions are proposals, which the next leader may drop
     * @return empty where the next transaction is not in the log any more
     */
    public Optional<Cursor> read(Cursor from, long committed, ByteSink out, int enough) throws IOException {
        NavigableSet<Long> files = zxids(logs, "log"); // listed first: a log is complete once the next one exists
        if (from.file() >= 0
                && !files.contains(from.file())
                && !files.contains(from.last().zxid() + 1)) {
            return Optional.empty();
        }
        Cursor at = from;
        for (long file : files.tailSet(from.file(), true)) {
            long offset = file == from.file() ? from.offset() : HEADER_BYTES;
            try (FileChannel in = open(file, offset)) {
                for (LogRecords records = new LogRecords(in); records.next(); ) {
                    Position next = records.position();
                    offset += records.size();
                    if (next.zxid() > committed || out.size() >= enough) {
                        return Optional.of(at);
                    }
                    if (Zxid.follows(at.last().zxid(), next.zxid())) {
                        records.copyTo(out);
                        at = new Cursor(next, file, offset);
                    } else if (next.zxid() > at.last().zxid()) {
                        return at.equals(from) ? Optional.empty() : Optional.of(at);
                    }
                }
            }
        }
        return Optional.of(at);
    }

    /** The newest transaction that a purge may delete; -1 where it deletes nothing. */
    public long purgeable(int retainedSnapshots) throws IOException {
        return zxids(snapshots, "snapshot").reversed().stream()
                .limit(retainedSnapshots)
                .min(Long::compare)
                .orElse(-1L);
    }

    private FileChannel open(long file, long offset) throws IOException {
        return FileChannel.open(logs.resolve(Util.makeLogName(file))).position(offset);
    }

    private static NavigableSet<Long> zxids(Path directory, String prefix) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> Util.getZxidFromName(file.getFileName().toString(), prefix))
                    .filter(zxid -> zxid >= 0)
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }
}
