package io.arkeeper.member.disk;

import io.arkeeper.core.MemberExit;
import io.arkeeper.member.MemberFailure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/**
 * Takes over a volume with snapshots and transaction logs in one directory. ZooKeeper, and many charts with it, use it
 * so where only {@code dataDir} is set. The logs move to where the member keeps them.
 *
 * <p>ZooKeeper refuses to start where either is in the other's place. Each move is a rename on the same volume, so an
 * interrupted start continues at the next one.
 */
public final class SharedDirectory {

    private final DiskPaths paths;
    private final MemberNotes notes;

    SharedDirectory(DiskPaths paths, MemberNotes notes) {
        this.paths = paths;
        this.notes = notes;
    }

    /** Whether the volume has such a directory. One that a member has served from never has. */
    public boolean isThere() {
        return notes.besideData().isEmpty() && !logs().isEmpty();
    }

    private List<Path> logs() {
        return VolumeFiles.list(paths.snapshots(), "log.");
    }

    /** @throws MemberFailure where the logs cannot go there; nothing was changed then */
    public void separate() {
        Path target = paths.logsBesideData();
        if (paths.txnLog().isPresent()) {
            throw new MemberFailure(
                    MemberExit.FOREIGN_DISK,
                    "%s holds transaction logs, but txnLog.storage gives them a volume of their own; move its log.* to version-2 on that volume"
                            .formatted(paths.snapshots()));
        }
        for (Path log : logs()) {
            if (Files.exists(target.resolve(log.getFileName()))) {
                throw new MemberFailure(
                        MemberExit.FOREIGN_DISK,
                        "%s and %s both exist; delete the one that is not this server's. Nothing was changed"
                                .formatted(log, target.resolve(log.getFileName())));
            }
        }
        DiskFailures.writing(paths.root(), () -> {
            Files.createDirectories(target);
            for (Path log : logs()) {
                Files.move(log, target.resolve(log.getFileName()), StandardCopyOption.ATOMIC_MOVE);
            }
            VolumeFiles.force(target);
            VolumeFiles.force(paths.snapshots());
        });
    }
}
