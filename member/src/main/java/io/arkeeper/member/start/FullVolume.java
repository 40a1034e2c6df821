package io.arkeeper.member.start;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.core.SecondJvm;
import io.arkeeper.core.Verdict;
import io.arkeeper.core.disk.DiskSpace;
import io.arkeeper.core.io.FittedHeap;
import io.arkeeper.member.common.DiskFailures;
import io.arkeeper.member.config.MemberSettings;
import io.arkeeper.member.disk.MemberDisk;
import io.arkeeper.member.disk.RoomForCopy;
import io.arkeeper.member.storage.Compaction;
import io.arkeeper.member.storage.DatabaseFiles;
import io.arkeeper.member.storage.OldFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes room on a volume that is too full to start: first it deletes disposable copies and old files, then it runs a {@link Compaction}. */
final class FullVolume {

    private static final Logger LOG = LoggerFactory.getLogger(FullVolume.class);

    private final MemberSettings settings;
    private final MemberDisk disk;
    private final DatabaseFiles files;
    private final BooleanSupplier anotherServes;
    private long triedWith = Long.MIN_VALUE; // free bytes

    /** @param anotherServes asks whether another member serves as part of a quorum */
    FullVolume(MemberSettings settings, MemberDisk disk, BooleanSupplier anotherServes) {
        this.anotherServes = anotherServes;
        this.settings = settings;
        this.disk = disk;
        this.files = disk.paths().database();
    }

    Verdict mayStart() {
        try {
            Verdict space = disk.space().mayStart();
            return space.yes() && Compaction.isUnfinished(files)
                    ? Verdict.no("the volume of %s is full: its log is not yet replaced with a snapshot"
                            .formatted(settings.data()))
                    : space;
        } catch (IOException e) {
            throw DiskFailures.of(files.logs(), e);
        }
    }

    /** After a failure it tries again only once there is more space, because each attempt reads the whole database. */
    void makeRoom() {
        if (deleteCopy() || !disk.survey().hasDatabase() || free() <= triedWith) {
            return;
        }
        try {
            if (!Compaction.isUnfinished(files)) {
                new OldFiles(files)
                        .deleteWhile(() -> !mayStart().yes(), Long.MAX_VALUE)
                        .ifPresent(_ -> tell("deleted old snapshots and logs"));
            }
            if (!mayStart().yes()) {
                compact();
                tell("replaced its snapshots and logs with one snapshot of the same data");
            }
        } catch (IOException e) {
            LOG.warn(
                    "cannot make room on its volume: {}; tries again with more space or after a restart",
                    e.getMessage());
        }
        triedWith = free() + disk.space().ofEach().getFirst().reserve() / 4;
    }

    /** Until the volume is refilled, a disposable copy may be all that is left of the data, unless a quorum serves. */
    private boolean deleteCopy() {
        RoomForCopy room = new RoomForCopy(disk.paths());
        boolean isRefilled = disk.survey().hasDatabase() && !disk.survey().hasIncompleteCopy();
        if (disk.space().lacking().keySet().stream().noneMatch(space -> room.disposableBytes(space) > 0)
                || !(isRefilled || anotherServes.getAsBoolean())) {
            return false;
        }
        room.release();
        LOG.info("deleted the oldest copy of damaged files, because its volume needs the room");
        return true;
    }

    private long free() {
        return disk.space().ofEach().stream().mapToLong(DiskSpace::freeBytes).sum();
    }

    private void tell(String done) {
        LOG.warn(
                "{}, because its volume was full{}",
                done,
                settings.backup().target().isPresent()
                        ? "; if the backup lacks transactions of these logs, the leader reports a gap"
                        : "");
    }

    /** It has a JVM of its own, because ZooKeeper's classes keep the settings with which they were first loaded. */
    private void compact() throws IOException {
        List<String> command = new ArrayList<>(FittedHeap.java());
        command.addAll(List.of(
                "--enable-native-access=ALL-UNNAMED",
                "-XX:-UsePerfData",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:+UseCompactObjectHeaders",
                "-Xss16m", // as the member, because deep trees are walked by recursion
                "-Xmx" + Runtime.getRuntime().maxMemory(),
                "-Djava.io.tmpdir=" + System.getProperty("java.io.tmpdir"),
                "-Djute.maxbuffer=" + (1 << 28)));
        settings.zooCfg().others().forEach((key, value) -> {
            if (key.matches("(snapshot|digest|serializeLastProcessedZxid)\\..*")) {
                command.add("-Dzookeeper.%s=%s".formatted(key, value));
            }
        });
        command.addAll(List.of(
                "-Dzookeeper.extendedTypesEnabled=true",
                "-cp",
                System.getProperty("java.class.path"),
                Compaction.class.getName(),
                files.snapshots().toString(),
                files.logs().toString()));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        SecondJvm.dropOptions(builder.environment());
        Process process = builder.start();
        try (BufferedReader lines = process.inputReader(UTF_8)) {
            String last = lines.lines()
                    .reduce(
                            "its process was killed",
                            (kept, later) -> SecondJvm.shortage(kept).isPresent() ? kept : later);
            if (process.onExit().join().exitValue() != 0) {
                throw new IOException(SecondJvm.shortage(last).orElse(last));
            }
        }
    }
}
