package io.arkeeper.member.storage;

import static io.arkeeper.core.DataSize.mebibytes;

import io.arkeeper.core.database.DatabaseState;
import io.arkeeper.core.database.SnapshotContent;
import io.arkeeper.core.disk.DiskSpace;
import io.arkeeper.core.io.Directories;
import io.arkeeper.member.storage.LogHoles.Hole;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.GZIPOutputStream;
import org.apache.jute.BinaryOutputArchive;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.persistence.SnapStream;
import org.apache.zookeeper.server.util.SerializeUtils;
import org.xerial.snappy.SnappyOutputStream;

/**
 * A program that replaces all snapshots and logs of a full volume with one snapshot of the same data. It deletes them only
 * after it has read that snapshot, and it can be repeated after an interruption at any point.
 */
public final class Compaction {

    private static final String UNFINISHED = "compacted.tmp"; // of versions up to 0.4.0
    private static final long SLACK = 1 << 18; // bytes, for the snapshot's seals and the file system's own blocks

    private final DatabaseFiles files;
    private final LogHoles holes;
    private final DataTree tree = new FuzzyTree();
    private final Map<Long, Integer> sessions = new ConcurrentHashMap<>();

    private Compaction(DatabaseFiles files) {
        this.files = files;
        this.holes = new LogHoles(files);
    }

    /** Takes the directories of snapshots and of logs. If it fails, its last line says why. */
    @SuppressWarnings("SystemOut")
    public static void main(String[] args) {
        Thread.ofPlatform().daemon().start(Compaction::endWithMember);
        try {
            new Compaction(new DatabaseFiles(Path.of(args[0]), Path.of(args[1]))).run();
            System.exit(0);
        } catch (IOException | NotApplied e) {
            System.out.println(e.getMessage());
            System.exit(1);
        }
    }

    /** The member holds the volume's lock, and its end closes this program's input. */
    private static void endWithMember() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            Runtime.getRuntime().halt(1);
        }
    }

    /** Whether a run was interrupted at a point from which no server may start. */
    public static boolean isUnfinished(DatabaseFiles files) throws IOException {
        return LogHoles.mark(files).isPresent();
    }

    private void run() throws IOException {
        Files.deleteIfExists(files.snapshots().resolve(UNFINISHED));
        Files.deleteIfExists(SnapshotWriter.unfinished(files.snapshots()));
        holes.resume();
        DatabaseState state = files.read();
        if (!state.isSound() || state.isEmpty()) {
            throw new IOException("the database is "
                    + state.firstDamage().map(at -> "damaged: " + at).orElse("empty"));
        }
        long zxid = state.restorable();
        Optional<SnapshotContent> whole = state.snapshot().filter(snapshot -> snapshot.zxid() == zxid);
        Path snapshot = whole.map(found -> files.snapshots().resolve(found.file()))
                .orElse(SnapshotWriter.file(files.snapshots(), zxid));
        if (whole.isEmpty()) {
            TreeReplay replay = new TreeReplay(tree, sessions);
            replay.loadSnapshot(files, state);
            replay.follow(files, state.history(), _ -> {});
            makeRoom(snapshotBytes() + SLACK);
            SnapshotWriter.write(snapshot, tree, sessions);
        }
        OldFiles.deleteAllBut(snapshot, files);
        Optional<Path> mark = LogHoles.mark(files);
        if (mark.isPresent()) {
            Files.delete(mark.get());
            Directories.force(files.logs());
        }
    }

    private long snapshotBytes() throws IOException {
        Counter counter = new Counter();
        try (OutputStream out = switch (SnapStream.getStreamMode()) {
            case GZIP -> new GZIPOutputStream(counter);
            case SNAPPY -> new SnappyOutputStream(counter);
            case CHECKED -> counter;
        }) {
            SerializeUtils.serializeSnapshot(tree, BinaryOutputArchive.getArchive(out), sessions);
        }
        return counter.bytes;
    }

    private void makeRoom(long bytes) throws IOException {
        VolumeLimit limit = VolumeLimit.of(System.getenv());
        DiskSpace volume = limit.spaceOf(files.snapshots());
        boolean hasLogs = Files.getFileStore(files.snapshots()).equals(Files.getFileStore(files.logs()));
        long free = volume.freeBytes();
        long freed = free + files.snapshotBytes() + (hasLogs ? files.logBytes() : 0);
        long afterwards = Math.min(freed, volume.totalBytes()) - bytes; // the files may exceed a limit
        List<Hole> possible = hasLogs && free < bytes ? holes.find(tree) : List.of();
        Iterator<Hole> next = possible.iterator();
        boolean starts = new DiskSpace("", afterwards, volume.totalBytes())
                .mayStart(bytes)
                .yes();
        if ((starts || isUnfinished(files))
                && free + possible.stream().mapToLong(Hole::bytes).sum() >= bytes) {
            // A limit counts holes as used, so all of them are made there.
            while (limit.spaceOf(files.snapshots()).freeBytes() < bytes && next.hasNext()) {
                holes.make(next.next());
            }
            return;
        }
        throw new IOException("there is no room for a snapshot of " + mebibytes(bytes));
    }

    private static final class Counter extends OutputStream {

        private long bytes;

        @Override
        public void write(int value) {
            bytes++;
        }

        @Override
        public void write(byte[] values, int offset, int length) {
            bytes += length;
        }
    }
}
