package io.arkeeper.member.disk;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberExit;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.member.common.DiskFailures;
import io.arkeeper.member.common.MemberFailure;
import io.arkeeper.member.storage.DurableFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;

/** The member's volumes, locked as long as this is open, so that no other process works on them. */
public final class MemberDisk implements AutoCloseable {

    private final DiskPaths paths;
    private final FileChannel lock;
    private final MemberNotes notes;
    private final ConfigFiles configs;
    private final DiskSurvey survey;
    private final JoinRecord entry;
    private final DiskOrders orders;
    private final DiskRepair repair;
    private final VolumeSpace space;
    private final VolumeGauge gauge;
    private final VolumeTakeover takeover;
    private final RestoredVolume restored;

    private MemberDisk(DiskPaths paths, FileChannel lock) {
        this.paths = paths;
        this.lock = lock;
        this.notes = new MemberNotes(paths);
        this.configs = new ConfigFiles(paths);
        this.survey = new DiskSurvey(paths, notes, configs);
        this.entry = new JoinRecord(paths, notes, configs);
        this.orders = new DiskOrders(paths);
        this.repair = new DiskRepair(paths, notes, configs, survey, entry, orders);
        this.space = new VolumeSpace(paths, survey);
        this.gauge = new VolumeGauge(() -> new VolumeGauge.Reading(space.ofEach(), space.usage()));
        this.takeover = new VolumeTakeover(paths);
        this.restored = new RestoredVolume(paths, notes, configs, survey);
    }

    /**
     * Takes the lock. Nothing else is written before {@link #prepare()}, so that another member's volume stays as it
     * is.
     *
     * @param txnLog the volume of the transaction log, where it has one of its own
     * @throws MemberFailure where the volume cannot be written, is full, or is used by another process
     */
    public static MemberDisk open(Path root, Optional<Path> txnLog) {
        return open(new DiskPaths(root, txnLog));
    }

    public static MemberDisk open(DiskPaths paths) {
        Path root = paths.root();
        try {
            DurableFile.createFolders(root);
            FileChannel channel = FileChannel.open(paths.lock(), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (!lock(channel)) {
                channel.close();
                throw new MemberFailure(
                        MemberExit.DISK_IN_USE,
                        "%s is locked by another process; stop the other member that uses this volume".formatted(root));
            }
            return new MemberDisk(paths, channel);
        } catch (IOException e) {
            throw DiskFailures.of(root, e);
        }
    }

    private static boolean lock(FileChannel channel) throws IOException {
        try {
            FileLock lock = channel.tryLock();
            return lock != null;
        } catch (OverlappingFileLockException e) {
            return false; // another member in this very process, as in tests
        }
    }

    /** Creates the directories and checks that each can be written. */
    public void prepare() {
        DiskFailures.writing(paths.root(), () -> {
            for (Path directory : List.of(paths.snapshots(), paths.logs(), paths.conf())) {
                DurableFile.createFolders(directory);
            }
            for (Path directory : List.of(paths.dataDir(), paths.logDir(), paths.conf())) {
                requireWritable(directory);
            }
        });
    }

    private static void requireWritable(Path directory) throws IOException {
        Path probe = directory.resolve(".writable");
        Files.writeString(probe, "x".repeat(4096));
        Files.delete(probe);
    }

    /** ZooKeeper does not start without {@code myid}. Call it once the volume is known to be the member's. */
    public void restoreMyid(MemberIdentity self) {
        DiskFailures.writing(paths.root(), () -> notes.restoreMyid(self));
    }

    /** Writes a deleted {@code member.json}, {@code myid} and configuration again, so that the next start still knows its ensemble. */
    public void restoreNotes(EnsembleConfig committed) {
        DiskFailures.writing(paths.root(), () -> {
            notes.restore();
            configs.restore(committed);
        });
    }

    public DiskPaths paths() {
        return paths;
    }

    public ConfigFiles configs() {
        return configs;
    }

    public DiskSurvey survey() {
        return survey;
    }

    public JoinRecord entry() {
        return entry;
    }

    public DiskOrders orders() {
        return orders;
    }

    public DiskRepair repair() {
        return repair;
    }

    public DatabaseCopies copies() {
        return new DatabaseCopies(paths);
    }

    public VolumeSpace space() {
        return space;
    }

    public VolumeGauge gauge() {
        return gauge;
    }

    public VolumeTakeover takeover() {
        return takeover;
    }

    public RestoredVolume restored() {
        return restored;
    }

    @Override
    public void close() {
        DiskFailures.writing(paths.root(), lock::close);
    }
}
