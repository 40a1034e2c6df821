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
        if (Files.exists(directory.resolve("member.json")) || (isAny(expected.snapshots()) && isAny(expected.logs()))) {
            return txnLog.isEmpty() && expected.logs().equals(expected.snapshots()) ? completed(expected) : expected;
        }
        return DatabaseSearch.on(List.of(directory, txnLog.orElse(directory))).orElse(expected);
    }

    /** The folders {@code data} and {@code log} together, if {@code half} is in one of them and lacks snapshots or logs. */
    private static DatabaseFiles completed(DatabaseFiles half) throws IOException {
        Path named = half.snapshots().toAbsolutePath().normalize();
        DatabaseFiles both = expected(named.resolve("../..").normalize(), Optional.empty());
        boolean lacksLogs = named.equals(both.snapshots()) && half.listLogs().isEmpty();
        boolean lacksSnapshots =
                named.equals(both.logs()) && half.listSnapshots().isEmpty();
        return (lacksLogs && isAny(both.logs())) || (lacksSnapshots && isAny(both.snapshots())) ? both : half;
    }

    private static DatabaseFiles expected(Path directory, Optional<Path> txnLog) {
        if (Files.isDirectory(directory.resolve("data")) || Files.isDirectory(directory.resolve("log"))) {
            return new DatabaseFiles(
                    directory.resolve("data").resolve(VERSION),
                    txnLog.orElse(directory.resolve("log")).resolve(VERSION));
        }
        Path snapshots = Files.isDirectory(directory.resolve(VERSION)) ? directory.resolve(VERSION) : directory;
        Optional<Path> logs =
                txnLog.map(named -> Files.isDirectory(named.resolve(VERSION)) ? named.resolve(VERSION) : named);
        return new DatabaseFiles(snapshots, logs.orElse(snapshots));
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
