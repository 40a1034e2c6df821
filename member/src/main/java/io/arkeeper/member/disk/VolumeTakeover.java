package io.arkeeper.member.disk;

import io.arkeeper.core.MemberExit;
import io.arkeeper.member.MemberFailure;
import io.arkeeper.member.database.DatabaseFiles;
import io.arkeeper.member.database.DatabaseSearch;
import io.arkeeper.member.database.FirstSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;

/**
 * Takes over the volumes of another chart's server, and gives them back. Snapshots and transaction logs move to where a
 * member keeps them; the server's {@code myid} and {@code conf} move to {@code taken-over/}.
 *
 * <p>The earlier layout is written first, and each move is a rename on one volume. So an interrupted run continues.
 */
public final class VolumeTakeover {

    private static final List<String> BESIDE_SNAPSHOTS = List.of("snapshot.", "acceptedEpoch", "currentEpoch");
    private static final List<String> LOGS = List.of("log.");

    private final DiskPaths paths;
    private final DatabaseFiles own;
    private final EarlierLayout layout;

    private interface Transfer {
        void run(Path file, Path target) throws IOException;
    }

    VolumeTakeover(DiskPaths paths) {
        this.paths = paths;
        this.own = new DatabaseFiles(paths.snapshots(), paths.logs());
        this.layout = new EarlierLayout(paths);
    }

    /** Whether the volumes hold a database that a member would not find. Never true once a member has used them. */
    public boolean isNeeded() {
        try {
            return !Files.exists(paths.note())
                    && (layout.read().isPresent()
                            || search().filter(this::isElsewhere).isPresent());
        } catch (IOException e) {
            throw DiskFailures.of(paths.root(), e);
        }
    }

    private boolean isElsewhere(DatabaseFiles found) {
        return (has(found.snapshots(), "snapshot.") && !found.snapshots().equals(own.snapshots()))
                || (has(found.logs(), "log.") && !found.logs().equals(own.logs()));
    }

    private Optional<DatabaseFiles> search() throws IOException {
        return DatabaseSearch.on(List.of(paths.root(), paths.logVolume()));
    }

    /** @throws MemberFailure where the files are on the wrong volume; nothing was changed then */
    public void takeOver() {
        if (Files.exists(paths.note())) {
            return;
        }
        DiskFailures.writing(paths.root(), () -> {
            if (layout.read().isEmpty()) {
                layout.write(onTheirVolumes(search().orElse(own)));
            }
            for (Path file : serverFiles()) {
                if (Files.exists(file) && !Files.exists(aside(file))) {
                    rename(file, aside(file));
                }
            }
            receive(layout.read().orElseThrow(), VolumeTakeover::rename);
        });
    }

    private DatabaseFiles onTheirVolumes(DatabaseFiles found) {
        boolean logsFit = found.logs().startsWith(paths.logVolume());
        boolean snapshotsFit = found.snapshots().startsWith(paths.root());
        if (!logsFit && has(found.logs(), "log.")) {
            throw new MemberFailure(
                    MemberExit.FOREIGN_DISK,
                    ("%s holds transaction logs, but txnLog.storage gives them a volume of their own; leave it empty,"
                                    + " or move log.* to version-2 on that volume")
                            .formatted(found.logs()));
        }
        if (!snapshotsFit && has(found.snapshots(), "snapshot.")) {
            throw new MemberFailure(
                    MemberExit.FOREIGN_DISK,
                    "%s holds snapshots, expected only transaction logs on that volume; swap the two volumes"
                            .formatted(found.snapshots()));
        }
        return new DatabaseFiles(
                snapshotsFit ? found.snapshots() : own.snapshots(), logsFit ? found.logs() : own.logs());
    }

    /** Fills new volumes with a copy of another server's database. */
    public void copy(DatabaseFiles source) {
        if (Files.exists(paths.note())) {
            throw new MemberFailure(
                    MemberExit.FOREIGN_DISK,
                    "a member has used %s, expected a new volume. Nothing was changed".formatted(paths.root()));
        }
        DiskFailures.writing(
                paths.root(),
                () -> receive(source, (file, target) -> {
                    Files.copy(file, target, StandardCopyOption.REPLACE_EXISTING);
                    VolumeFiles.force(target);
                }));
    }

    private void receive(DatabaseFiles source, Transfer transfer) throws IOException {
        transfer(source.logs(), own.logs(), LOGS, transfer);
        transfer(source.snapshots(), own.snapshots(), BESIDE_SNAPSHOTS, transfer);
        if (!has(own.snapshots(), "snapshot.")) {
            FirstSnapshot.addIfMissing(own);
        }
    }

    /** Moves the database, as it is now, to where the earlier server looks for it. */
    public void giveBack() {
        DiskFailures.writing(paths.root(), () -> {
            Optional<DatabaseFiles> earlier = layout.read();
            if (earlier.isEmpty()) {
                return;
            }
            deleteMemberFiles();
            transfer(own.snapshots(), earlier.get().snapshots(), BESIDE_SNAPSHOTS, VolumeTakeover::rename);
            transfer(own.logs(), earlier.get().logs(), LOGS, VolumeTakeover::rename);
            for (Path file : serverFiles()) {
                if (Files.exists(aside(file))) {
                    rename(aside(file), file);
                }
            }
            layout.delete();
        });
    }

    /** The note is deleted last: without it, {@code conf} and {@code myid} are the earlier server's. */
    private void deleteMemberFiles() throws IOException {
        if (Files.exists(paths.note())) {
            DatabaseCopies.delete(paths.conf());
            Files.deleteIfExists(paths.myid());
            Files.deleteIfExists(paths.noteBesideLog().orElse(paths.note()));
            Files.deleteIfExists(paths.note());
        }
    }

    /** Pravega's operator keeps the addresses of the old servers in {@code conf}, under the names that a member reads. */
    private List<Path> serverFiles() {
        return List.of(paths.myid(), paths.conf());
    }

    private Path aside(Path file) {
        return paths.takenOver().resolve(file.getFileName());
    }

    private static void transfer(Path from, Path to, List<String> prefixes, Transfer transfer) throws IOException {
        Files.createDirectories(to);
        for (String prefix : prefixes) {
            for (Path file : VolumeFiles.list(from, prefix)) {
                transfer.run(file, to.resolve(file.getFileName()));
            }
        }
        VolumeFiles.force(to);
    }

    private static void rename(Path file, Path target) throws IOException {
        Files.move(file, target, StandardCopyOption.ATOMIC_MOVE);
        VolumeFiles.force(file.getParent());
    }

    private static boolean has(Path directory, String prefix) {
        return !VolumeFiles.list(directory, prefix).isEmpty();
    }
}
