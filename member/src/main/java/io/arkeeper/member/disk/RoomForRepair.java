package io.arkeeper.member.disk;

import io.arkeeper.core.DataSize;
import io.arkeeper.core.Verdict;
import io.arkeeper.core.database.DatabaseState;
import io.arkeeper.core.database.FileKind;
import io.arkeeper.core.disk.DiskSpace;
import io.arkeeper.core.io.Directories;
import io.arkeeper.core.recovery.RepairRoom;
import io.arkeeper.member.storage.DatabaseFiles;
import io.arkeeper.member.storage.DatabaseFiles.Named;
import io.arkeeper.member.storage.OldFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The room for a repair that a user orders. What {@link #foresee} counts as free, the repair frees: disposable copies, and old
 * files that no start needs. Those stay in the copy if they take less than a tenth of the free space.
 */
public final class RoomForRepair {

    private static final int NEGLIGIBLE_DIVISOR = 10;

    private final DiskPaths paths;
    private final DatabaseFiles files;
    private final DatabaseCopies copies;

    public RoomForRepair(DiskPaths paths) {
        this.paths = paths;
        this.files = paths.database();
        this.copies = new DatabaseCopies(paths);
    }

    /** It changes nothing, and may read the whole database. */
    public RepairRoom foresee() throws IOException {
        return foresee(base());
    }

    /** The same, for a database that has just been read. */
    public RepairRoom foresee(DatabaseState state) throws IOException {
        return foresee(base(state));
    }

    private RepairRoom foresee(Optional<Named> base) throws IOException {
        List<Path> old = oldFiles(base);
        List<Path> freed =
                Stream.of(old, copies.disposable()).flatMap(List::stream).toList();
        List<DiskSpace> spaces = copies.volumes().stream()
                .map(volume -> VolumeSpace.without(volume, freed))
                .toList();
        DiskSpace data = spaces.getFirst();
        long tree = treeBytes(base);
        long needed = Math.max(copies.size() - DatabaseCopies.bytes(old), 2 * data.reserve()) + tree;
        long free = data.freeBytes() + copies.unfinishedBackupBytes();
        boolean tellsSize = data.totalBytes() > 0;
        return new RepairRoom(
                tree,
                new RestoreFiles(paths).preparedBytes(),
                tellsSize ? OptionalLong.of(data.freeBytes() - 2 * data.reserve()) : OptionalLong.empty(),
                readOnly().or(() -> spaces.stream()
                        .skip(1)
                        .filter(log -> !log.mayStart(0).yes())
                        .map(log -> "the volume of %s is full; enlarge it, or free space on it".formatted(log.volume()))
                        .findFirst()),
                Optional.of(
                                "the copy of its database and a new snapshot take %s, and %s has room for %s; enlarge the volume, or free space on it"
                                        .formatted(new DataSize(needed), data.volume(), new DataSize(free)))
                        .filter(_ -> tellsSize && free < needed));
    }

    private Optional<String> readOnly() {
        return copies.volumes().stream()
                .filter(volume -> !Files.isWritable(volume))
                .map("%s cannot be written; repair its storage"::formatted)
                .findFirst();
    }

    /** {@link DatabaseCopies#mayAdd}, by the names of the files alone. */
    public Verdict mayAddCopy() {
        return copies.mayAdd(oldFiles(VolumeFiles.list(paths.snapshots(), FileKind.SNAPSHOT).reversed().stream()
                .findFirst()));
    }

    /** Before the data are moved aside. No server may run. */
    void deleteOldFiles() throws IOException {
        deleteOldFiles(base());
    }

    /** Before the data are copied. No server may run. */
    void makeForRecovery() throws IOException {
        Optional<Named> base = base();
        deleteOldFiles(base);
        long needed = copies.size() + treeBytes(base);
        boolean isShort = true;
        while (isShort) {
            isShort = VolumeSpace.of(paths.root()).freeBytes() < needed && copies.deleteDisposable();
        }
    }

    private void deleteOldFiles(Optional<Named> base) throws IOException {
        List<Path> old = oldFiles(base);
        if (!old.isEmpty()) {
            Directories.force(base.orElseThrow().file());
            Directories.force(files.snapshots());
            for (Path file : old) {
                Files.deleteIfExists(file);
            }
        }
    }

    /** The snapshot from which a recovery replays; empty if there is none, or if the files cannot be read. */
    private Optional<Named> base() {
        try {
            DatabaseState state = files.readForStart();
            boolean isAhead = state.snapshot()
                    .filter(used -> used.coveredTo().orElse(0) > state.restorable())
                    .isPresent();
            return base(isAhead ? files.read() : state); // only then can an older snapshot be the better one
        } catch (IOException e) {
            return Optional.empty(); // a resync must be able to move such files aside
        }
    }

    private Optional<Named> base(DatabaseState state) {
        return state.withoutLaterParts()
                .snapshot()
                .map(found -> new Named(files.snapshots().resolve(found.file()), found.zxid()));
    }

    private List<Path> oldFiles(Optional<Named> base) {
        try {
            List<Named> old = base.isEmpty()
                    ? List.of()
                    : new OldFiles(files).before(base.get().zxid());
            boolean matters = copies.volumes().stream()
                    .anyMatch(volume ->
                            DatabaseFiles.bytes(old) > VolumeSpace.of(volume).freeBytes() / NEGLIGIBLE_DIVISOR);
            return matters ? old.stream().map(Named::file).toList() : List.of();
        } catch (IOException e) {
            throw DiskFailures.of(paths.root(), e);
        }
    }

    /** Each later transaction may have added to the tree. */
    private long treeBytes(Optional<Named> base) throws IOException {
        return DatabaseFiles.bytes(base.stream().toList())
                + DatabaseFiles.bytes(files.logsFrom(base.map(Named::zxid).orElse(0L) + 1));
    }
}
