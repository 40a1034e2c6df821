package io.arkeeper.member.server.files;

import io.arkeeper.core.io.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Finds the database in a directory that the user names. */
public final class VolumeLayout {

    private static final String VERSION = "version-2";

    private VolumeLayout() {}

    /**
     * The database in the volume of a member or of another chart, in a {@code dataDir} of plain ZooKeeper, or in a {@code version-2} itself.
     *
     * @param txnLog where the transaction log is, if not beside the snapshots
     */
    public static DatabaseFiles of(Path directory, Optional<Path> txnLog) throws IOException {
        DatabaseFiles expected = expected(directory, txnLog);
        boolean isOneFolder = txnLog.isEmpty() && expected.logs().equals(expected.snapshots());
        if (isOfMember(directory) || isWhole(expected) || (isOneFolder && isAny(expected))) {
            return isOneFolder ? completed(expected) : expected;
        }
        return DatabaseSearch.on(List.of(directory, txnLog.orElse(directory))).orElse(expected);
    }

    /** The folders {@code data} and {@code log} together, if {@code half} is one of them and no database of its own. */
    private static DatabaseFiles completed(DatabaseFiles half) throws IOException {
        for (Path named :
                List.of(half.logs().toAbsolutePath().normalize(), half.logs().toRealPath())) {
            Path volume = named.resolve("../..").normalize();
            DatabaseFiles both = expected(volume, Optional.empty());
            boolean isPart = named.equals(both.snapshots()) || named.equals(both.logs());
            if (isPart && (isOfMember(volume) || (isWhole(both) && !isWhole(half)))) {
                return both;
            }
        }
        return half;
    }

    /** Folders alone prove nothing, because a volume that was given back to its old server keeps the member's. */
    private static boolean isWhole(DatabaseFiles files) throws IOException {
        return isAny(files)
                && !files.listSnapshots().isEmpty()
                && !files.listLogs().isEmpty();
    }

    private static boolean isOfMember(Path volume) {
        return Files.exists(volume.resolve("member.json"));
    }

    private static DatabaseFiles expected(Path directory, Optional<Path> txnLog) {
        boolean isVolume = Files.isDirectory(directory.resolve("data")) || Files.isDirectory(directory.resolve("log"));
        Path snapshots = isVolume ? directory.resolve("data", VERSION) : versioned(directory);
        Path logs = isVolume ? directory.resolve("log", VERSION) : snapshots;
        return new DatabaseFiles(snapshots, txnLog.map(VolumeLayout::versioned).orElse(logs));
    }

    private static Path versioned(Path directory) {
        return Files.isDirectory(directory.resolve(VERSION)) ? directory.resolve(VERSION) : directory;
    }

    /** Whether there is any file of a database. */
    public static boolean isAny(DatabaseFiles files) throws IOException {
        return isAny(files.snapshots()) || isAny(files.logs());
    }

    private static boolean isAny(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return false;
        }
        return directory.endsWith(VERSION)
                || Directories.list(directory).stream()
                        .map(entry -> entry.getFileName().toString())
                        .anyMatch(name -> name.startsWith("snapshot.") || name.startsWith("log."));
    }
}
