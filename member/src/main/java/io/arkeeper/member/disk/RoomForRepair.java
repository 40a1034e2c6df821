package io.arkeeper.member.disk;

import io.arkeeper.core.DataSize;
import io.arkeeper.core.Verdict;
import io.arkeeper.core.database.DatabaseState;
import io.arkeeper.core.database.FileKind;
import io.arkeeper.core.disk.DiskSpace;
import io.arkeeper.core.io.Directories;
import io.arkeeper.core.recovery.RepairRoom;
import io.arkeeper.member.common.DiskFailures;
import io.arkeeper.member.storage.DatabaseFiles;
import io.arkeeper.member.storage.DatabaseFiles.Named;
import io.arkeeper.member.storage.OldFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The room for a repair that a user orders. What it counts as free, the repair frees: disposable copies, and old files that no
 * start needs. Those may be the only way back to an earlier state, so they stay in the copy unless room is short.
 */
public final class RoomForRepair {

    private static final Logger LOG = LoggerFactory.getLogger(RoomForRepair.class);
    private static final int NEGLIGIBLE_DIVISOR = 10;

    private final DiskPaths paths;
    private final DatabaseFiles files;
    private final DatabaseCopies copies;

    public RoomForRepair(DiskPaths paths) {
        this.paths = paths;
        this.files = paths.database();
        this.copies = new DatabaseCopies(paths);
    }

    /** For a member that moves its data aside. It goes by the names and sizes of the files, because reading them can take minutes. */
    public RepairRoom foresee() throws IOException {
        Optional<Named> base = newestSnapshot();
        return foresee(base, oldFilesIfTight(base), false);
    }

    /** For the member from whose volume the ensemble is formed again. */
    public RepairRoom foreseeRecovery(DatabaseState state) throws IOException {
        Optional<Named> base = base(state);
        return foresee(base, oldFiles(base), true);
    }

    private RepairRoom foresee(Optional<Named> base, List<Path> old, boolean isChosen) throws IOException {
        List<Path> freed =
                Stream.of(old, copies.disposable()).flatMap(List::stream).toList();
        List<DiskSpace> spaces = copies.volumes().stream()
                .map(volume -> VolumeSpace.without(paths, volume, freed))
                .toList();
        DiskSpace data = spaces.getFirst();
        long snapshot = DatabaseFiles.bytes(base.stream().toList());
        long tree = treeBytes(base);
        long copy = copies.size() - DatabaseCopies.bytes(old);
        long least = Math.max(copy, 2 * data.reserve()) + snapshot;
        long most = copy + 2 * data.reserve() + tree;
        long free = data.freeBytes() + copies.unfinishedBackupBytes();
        boolean tellsSize = data.totalBytes() > 0;
        return new RepairRoom(
                snapshot,
                tree,
                new RestoreFiles(paths).preparedBytes(),
                tellsSize ? OptionalLong.of(data.freeBytes() - 2 * data.reserve()) : OptionalLong.empty(),
                readOnly()
                        .or(() -> spaces.stream()
                                .skip(1)
                                .filter(log -> !log.mayStart(0).yes())
                                .map(log -> "the volume of %s is full; enlarge it, or free space on it"
                                        .formatted(log.volume()))
                                .findFirst()),
                Optional.of(
                                "the copy of its database and a new snapshot take %s, and %s has room for %s; enlarge the volume, or free space on it"
                                        .formatted(new DataSize(least), data.volume(), new DataSize(free)))
                        .filter(_ -> isChosen && tellsSize && free < least),
                Optional.of(
                                "the copy of its database and a new snapshot may take up to %s, and %s has room for %s. The recovery or a later start can then stop until you enlarge the volume, so do that first if you can"
                                        .formatted(new DataSize(most), data.volume(), new DataSize(free)))
                        .filter(_ -> isChosen && tellsSize && free < most));
    }

    private Optional<String> readOnly() {
        return copies.volumes().stream()
                .filter(volume -> !Files.isWritable(volume))
                .map("%s cannot be written; repair its storage"::formatted)
                .findFirst();
    }

    /** {@link DatabaseCopies#mayAdd}, by the names of the files alone. */
    public Verdict mayAddCopy() {
        return copies.mayAdd(oldFilesIfTight(newestSnapshot()));
    }

    private Optional<Named> newestSnapshot() {
        return VolumeFiles.list(paths.snapshots(), FileKind.SNAPSHOT).reversed().stream()
                .findFirst();
    }

    /** Before the data are moved aside. No server may run. */
    void deleteOldFiles() throws IOException {
        if (!oldFilesIfTight(newestSnapshot()).isEmpty()) { // otherwise no file needs to be read
            Optional<Named> base = base();
            delete(oldFilesIfTight(base), base);
        }
    }

    /** Before the data are copied. No server may run. */
    void makeForRecovery() throws IOException {
        Optional<Named> base = base();
        long tree = treeBytes(base);
        BooleanSupplier isShort = () -> {
            DiskSpace data = VolumeSpace.of(paths, paths.root());
            return data.freeBytes() < copies.size() + 2 * data.reserve() + tree;
        };
        boolean deletes = true;
        while (deletes) {
            deletes = isShort.getAsBoolean() && copies.deleteDisposable();
        }
        delete(isShort.getAsBoolean() ? oldFiles(base) : oldFilesIfTight(base), base);
    }

    private void delete(List<Path> old, Optional<Named> base) throws IOException {
        if (!old.isEmpty()) {
            Directories.force(base.orElseThrow().file());
            Directories.force(files.snapshots());
            LOG.warn(
                    "deletes {} snapshots and logs from before {}, because its volume is short of room",
                    old.size(),
                    base.orElseThrow().file().getFileName());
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
            return old.stream().map(Named::file).toList();
        } catch (IOException e) {
            throw DiskFailures.of(paths.root(), e);
        }
    }

    /** Half of a volume takes any tree that a leader allows. A volume may also be a folder on a large disk that others fill. */
    private List<Path> oldFilesIfTight(Optional<Named> base) {
        List<Path> old = oldFiles(base);
        boolean isTight = copies.volumes().stream().anyMatch(volume -> {
            DiskSpace space = VolumeSpace.of(paths, volume);
            return space.freeBytes() < space.totalBytes() / 2
                    && DatabaseCopies.bytesOn(volume, old) > space.freeBytes() / NEGLIGIBLE_DIVISOR;
        });
        return isTight ? old : List.of();
    }

    /** Each later transaction may have added to the tree. */
    private long treeBytes(Optional<Named> base) throws IOException {
        return DatabaseFiles.bytes(base.stream().toList())
                + DatabaseFiles.bytes(files.logsFrom(base.map(Named::zxid).orElse(0L) + 1));
    }
}
