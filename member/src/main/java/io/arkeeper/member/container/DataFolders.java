package io.arkeeper.member.container;

import io.arkeeper.core.MemberExit;
import io.arkeeper.core.database.FileKind;
import io.arkeeper.core.io.Directories;
import io.arkeeper.member.common.MemberFailure;
import io.arkeeper.member.storage.AmbiguousFolders;
import io.arkeeper.member.storage.DatabaseLocator;
import io.arkeeper.member.storage.FolderSearch;
import io.arkeeper.member.storage.Layout;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the folders for snapshots and transaction logs: those that hold a database, or else those on a mounted volume.
 * It changes nothing.
 */
final class DataFolders {

    /**
     * @param unused other folders with a database, in which no image looks
     * @param isEmpty whether the server begins with an empty tree
     */
    record Choice(Path data, Path logs, List<Path> unused, boolean isEmpty) {}

    private static final int STICKY = 0x200;
    private static final int SEARCH_DEPTH = 4; // a mount may be a large source tree

    private final Path root;
    private final Mounts mounts;
    private final Optional<Path> namedData;
    private final Optional<Path> namedLogs;
    private final List<Layout> layouts = new ArrayList<>();

    /** @param root of the container's file system */
    DataFolders(Path root, Mounts mounts, Optional<Path> namedData, Optional<Path> namedLogs) {
        this.root = root;
        this.mounts = mounts;
        this.namedData = namedData;
        this.namedLogs = namedLogs;
        Layout official = Layout.OFFICIAL_IMAGE.below(root);
        namedData.ifPresent(data -> layouts.add(new Layout(data, official.logs())));
        layouts.add(official);
        layouts.add(Layout.BITNAMI_IMAGE.below(root));
        layouts.add(Layout.CONFLUENT_IMAGE.below(root)); // the last, because Docker always mounts a volume there
    }

    /** @throws MemberFailure where it would have to guess, or where the process may not use the folders */
    Choice choose() throws IOException {
        try {
            Choice choice = find();
            requireAccess(choice.data(), choice.logs());
            return choice;
        } catch (AccessDeniedException e) {
            throw noAccess(Path.of(e.getFile()));
        }
    }

    private Choice find() throws IOException {
        List<Path> usual = usualFolders();
        Optional<Path> snapshots = only(FileKind.SNAPSHOT, usual);
        Optional<Path> logs = only(FileKind.LOG, usual);
        List<Path> unused = elsewhere(usual);
        if (!unused.isEmpty() && (snapshots.isEmpty() || logs.isEmpty()) && !isUsed(snapshots)) {
            throw refusal(("%s holds ZooKeeper's data, but no image looks there; name the folder of the snapshots in"
                            + " ZOO_DATA_DIR and that of the logs in ZOO_DATA_LOG_DIR, or remove that mount")
                    .formatted(unused.getFirst()));
        }
        Optional<Path> found = snapshots.or(() -> logs.map(this::dataBeside));
        Path data = found.isPresent() ? found.get() : newData();
        if (logs.isPresent() && !logFolders(data).contains(logs.get()) && !isSame(data, logs.get())) {
            throw refusal(("%s holds snapshots and %s transaction logs, which no image uses together; if they belong"
                            + " together, set ZOO_DATA_LOG_DIR=%2$s, otherwise remove one of the mounts")
                    .formatted(data, logs.get()));
        }
        if (Files.exists(data.resolveSibling("member.json"))
                && !logFolders(data).contains(data.getParent())) {
            throw refusal(
                    ("%s is the volume of a member of an ensemble, which must not serve alone; use another volume."
                                    + " In a pod of the chart, set the variables and mount the ConfigMap as the chart does")
                            .formatted(data.getParent()));
        }
        Path logFolder = logs.orElseGet(() -> newLogs(data));
        return new Choice(
                data, isSame(data, logFolder) ? data : logFolder, unused, snapshots.isEmpty() && logs.isEmpty());
    }

    /** The folders of the images and the variables. Without a snapshot in them, also a volume that {@link #newData} has chosen. */
    private List<Path> usualFolders() throws IOException {
        List<Path> usual = Stream.concat(
                        layouts.stream().flatMap(layout -> Stream.of(layout.data(), layout.logs())), namedLogs.stream())
                .distinct()
                .toList();
        if (only(FileKind.SNAPSHOT, usual).isPresent()) {
            return usual;
        }
        Stream<Path> own = mounts.forData().stream()
                .filter(volume -> Files.isDirectory(volume.resolve(DatabaseLocator.OWN_FOLDER)));
        return Stream.concat(usual.stream(), own).distinct().toList();
    }

    /** The volumes that were mounted for data, but get none. */
    List<Path> unusedVolumes(Choice choice) throws IOException {
        List<Path> unused = new ArrayList<>();
        for (Path mount : mounts.forData()) {
            if (!choice.data().startsWith(mount) && !choice.logs().startsWith(mount) && !isSame(mount, choice.data())) {
                unused.add(mount);
            }
        }
        return unused;
    }

    /** The folder that a new container would lack, although the other one is on the user's volume. */
    Optional<Path> unmountedHalf(Choice choice) {
        return isOnUsersVolume(choice.data()) == isOnUsersVolume(choice.logs())
                ? Optional.empty()
                : Optional.of(isOnUsersVolume(choice.data()) ? choice.logs() : choice.data());
    }

    /** ZooKeeper compares the paths, and would find logs among its snapshots if one volume is mounted twice. */
    private static boolean isSame(Path one, Path other) throws IOException {
        return Files.exists(one) && Files.exists(other) && Files.isSameFile(one, other);
    }

    /**
     * Whether a volume has the empty folders over which Docker mounted anonymous volumes for Confluent's image. This
     * image's own have the sticky bit.
     */
    boolean hasFormerMountPoints() throws IOException {
        Layout confluent = layouts.getLast();
        return Files.isDirectory(confluent.logs())
                && !mounts.all().contains(confluent.logs())
                && Files.notExists(confluent.data().resolve(FileKind.FOLDER))
                && ((int) Files.getAttribute(confluent.logs(), "unix:mode") & STICKY) == 0;
    }

    private static boolean isUsed(Optional<Path> data) {
        return data.filter(folder -> Files.exists(folder.resolve(DatabaseLocator.OWN_FOLDER + "/member.json")))
                .isPresent();
    }

    private static Optional<Path> only(FileKind kind, List<Path> folders) throws IOException {
        try {
            return FolderSearch.only(
                            kind,
                            folders.stream()
                                    .map(folder -> folder.resolve(FileKind.FOLDER))
                                    .toList())
                    .map(Path::getParent);
        } catch (AmbiguousFolders e) {
            throw refusal(e.getMessage()
                    + "; remove the mount of the one that the server must not use, or rename its folder version-2");
        }
    }

    private List<Path> elsewhere(List<Path> usual) throws IOException {
        return FolderSearch.below(mounts.all(), SEARCH_DEPTH).stream()
                .map(Path::getParent)
                .filter(folder -> !usual.contains(folder))
                .toList();
    }

    /** ZooKeeper 3.4 makes the folder for snapshots at its start, but may not have written one. */
    private Path dataBeside(Path logs) {
        return layouts.stream()
                .map(Layout::data)
                .filter(data -> logFolders(data).contains(logs) && Files.isDirectory(data.resolve(FileKind.FOLDER)))
                .findFirst()
                .orElseThrow(
                        () -> refusal(("%s holds transaction logs, but their snapshots are missing; mount the volume"
                                        + " of the earlier server's dataDir too, such as /data")
                                .formatted(logs)));
    }

    private List<Path> logFolders(Path data) {
        Stream<Path> usual =
                layouts.stream().filter(layout -> layout.data().equals(data)).map(Layout::logs);
        return Stream.of(namedLogs.stream(), usual, Stream.of(data))
                .flatMap(folders -> folders)
                .toList();
    }

    /** The folder that a variable names or that this server has used, or else one on the user's only volume for data. */
    private Path newData() throws IOException {
        Path usual = layouts.stream()
                .map(Layout::data)
                .filter(this::mayGetNewData)
                .findFirst()
                .orElse(layouts.getLast().data());
        if (namedData.filter(this::mayGetNewData).isPresent() || isUsed(Optional.of(usual))) {
            return usual;
        }
        List<Path> folders = new ArrayList<>();
        for (Path volume : volumesForNewData()) {
            Path folder = dataFolderOn(volume);
            if (folders.isEmpty() || !(folder.equals(folders.getFirst()) || isSame(folder, folders.getFirst()))) {
                folders.add(folder);
            }
        }
        if (folders.size() > 1) {
            throw refusal(("found no data, and several volumes for them, expected one; set ZOO_DATA_DIR to %s,"
                            + " or remove the other mounts")
                    .formatted(folders.stream().map(Path::toString).collect(Collectors.joining(" or "))));
        }
        return folders.isEmpty() ? usual : folders.getFirst();
    }

    /** A volume for logs gets the snapshots too if there is no other. */
    private List<Path> volumesForNewData() {
        List<Path> others = mounts.forNewData().stream()
                .filter(volume -> !volume.endsWith("datalog")
                        && !volume.endsWith("log")
                        && !namedLogs.equals(Optional.of(volume)))
                .toList();
        return others.isEmpty() ? mounts.forNewData() : others;
    }

    private Path dataFolderOn(Path volume) {
        return layouts.stream()
                .map(Layout::data)
                .filter(data -> data.startsWith(volume) && isOnUsersVolume(data))
                .findFirst()
                .orElse(volume);
    }

    /** Beside the snapshots unless they have a volume, so that a new container does not lose one half of the data. */
    private Path newLogs(Path data) {
        return Stream.concat(
                        namedLogs.filter(this::mayGetNewData).stream(),
                        logFolders(data).stream().filter(this::isVolumeForLogs))
                .filter(logs -> isOnUsersVolume(logs)
                        || !isOnUsersVolume(data)
                        || Files.exists(logs.resolve(DatabaseLocator.MEMBER_NOTE))) // chosen at an earlier start
                .findFirst()
                .orElse(data);
    }

    /** An anonymous volume counts only if an earlier server has prepared it. */
    private boolean isVolumeForLogs(Path folder) {
        return mounts.chosen().contains(folder)
                || (mounts.all().contains(folder) && Files.isDirectory(folder.resolve(FileKind.FOLDER)));
    }

    /** Not the anonymous {@code /data} and {@code /datalog}, which would take the data from the user's volume. */
    private boolean mayGetNewData(Path folder) {
        return isOnUsersVolume(folder)
                || (folder.startsWith(layouts.getLast().data().getParent()) && isOnVolume(folder));
    }

    /** By the innermost mount, because an anonymous volume may cover a folder of the user's. */
    private boolean isOnUsersVolume(Path folder) {
        return mounts.all().stream()
                .filter(folder::startsWith)
                .max(Comparator.comparingInt(Path::getNameCount))
                .filter(mounts.chosen()::contains)
                .isPresent();
    }

    private boolean isOnVolume(Path folder) {
        return mounts.all().stream().anyMatch(folder::startsWith);
    }

    private static void requireAccess(Path data, Path logs) throws IOException {
        Path own = data.resolve(DatabaseLocator.OWN_FOLDER);
        for (Path written : List.of(data, logs, data.resolve(FileKind.FOLDER), logs.resolve(FileKind.FOLDER), own)) {
            if (!Files.isWritable(nearest(written))) {
                throw new AccessDeniedException(written.toString());
            }
        }
        for (Path folder : List.of(data, logs)) {
            for (Path file : files(folder.resolve(FileKind.FOLDER))) {
                if (!Files.isReadable(file)) {
                    throw new AccessDeniedException(file.toString());
                }
            }
        }
    }

    /** None if the folder is missing. A folder that may not be read is an error, because it may hold data. */
    private static List<Path> files(Path folder) throws IOException {
        return Files.isRegularFile(nearest(folder)) ? List.of() : Directories.listIfPresent(folder);
    }

    /** The path itself, or the nearest folder above it that the process sees. */
    private static Path nearest(Path path) {
        return Files.exists(path) ? path : nearest(path.getParent());
    }

    private MemberFailure noAccess(Path denied) throws IOException {
        Path path = nearest(denied);
        String remedy = path.equals(root) || !isOnVolume(path)
                ? "mount a volume there"
                : "mount it writable, and run the container with --user %s or give the files to its user with chown -R"
                        .formatted(Files.getAttribute(path, "unix:uid"));
        return new MemberFailure(
                MemberExit.DISK_NOT_WRITABLE,
                "the container's user may not read and write %s; %s. Nothing was changed".formatted(denied, remedy));
    }

    private static MemberFailure refusal(String sentence) {
        return new MemberFailure(MemberExit.FOREIGN_DISK, sentence + ". Nothing was changed");
    }
}
