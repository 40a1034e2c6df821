package io.arkeeper.systemtest.bench;

import static org.awaitility.Awaitility.await;

import io.arkeeper.core.io.Directories;
import io.arkeeper.systemtest.bench.StorageReport.Side;
import io.arkeeper.systemtest.bench.StorageReport.Turn;
import io.arkeeper.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;

/**
 * How long a member takes to start with many znodes of 1 KiB, and how long its writes pause while it writes a snapshot of
 * them. This version and the previous release take turns, each on a volume that it has filled itself. The member is alone,
 * because a majority would hide its pause.
 */
final class StorageBench {

    private static final int SUBNET = 215;
    private static final int SMALL = 200_000; // znodes; up to this number, a heap of 1 GiB is enough
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** A snapshot begins after at least half as many writes, which warm the member up. */
    private static final int SNAP_COUNT = 20_000;

    private final Commands commands;
    private final Path snapshots;
    private final Path log;

    private StorageBench(Path home, Path work, String heap) {
        this.commands = new Commands(home, work, 1, heap, List.of("zooCfg.snapCount=" + SNAP_COUNT));
        this.snapshots = work.resolve("m0/data/data/version-2");
        this.log = work.resolve("member.log");
    }

    static String report(Path home, Path work, int turns, int znodes) throws Exception {
        String heap = znodes <= SMALL ? "1g" : "4g";
        StorageBench own = new StorageBench(home, work.resolve("own"), heap);
        StorageBench released = new StorageBench(PreviousRelease.member(), work.resolve("released"), heap);
        own.fill(znodes);
        released.fill(znodes);
        StorageReport report = new StorageReport(
                PreviousRelease.VERSION,
                znodes,
                heap,
                Turns.take(
                        turns,
                        List.of(Side.values()),
                        side -> side,
                        side -> (side == Side.OWN ? own : released).measure()));
        System.out.println(report.comparisonWithRelease());
        return report.text();
    }

    /** It ends with a sample that does not count, after which the volume has a snapshot and a short log, as after each other. */
    private void fill(int znodes) throws Exception {
        commands.wantServers(1);
        try (Server server = start()) {
            server.millisUntilServing(TIMEOUT);
            try (ZooKeeper client = connect()) {
                Znodes.create(client, znodes, 1024);
            }
        }
        measure();
    }

    private Turn measure() throws Exception {
        flush();
        try (Server server = start()) {
            double start = server.millisUntilServing(TIMEOUT);
            flush();
            return new Turn(start, longestPauseOfASnapshot());
        }
    }

    /** From the creation of the snapshot's file until ZooKeeper reports the end, and the file has its final name. */
    private double longestPauseOfASnapshot() throws Exception {
        List<Path> before = commands.snapshotsOfMember(0);
        long taken = snapshotsTaken();
        try (SteadyLoad load = new SteadyLoad(StorageBench::connect, Duration.ZERO)) {
            until("a snapshot begins", Duration.ofMillis(5), () -> !before.containsAll(filesOfSnapshots()));
            load.forgetLongestGap();
            until(
                    "the snapshot is complete",
                    Duration.ofMillis(100),
                    () -> snapshotsTaken() > taken && !before.containsAll(commands.snapshotsOfMember(0)));
            load.awaitWrites(TIMEOUT);
            SteadyLoad.Outcome outcome = load.stop();
            if (!outcome.failed().isEmpty()) {
                throw new IOException("writes have failed: " + outcome);
            }
            return outcome.longestGap().millis();
        }
    }

    /** Also one that is being written, under whichever name. */
    private List<Path> filesOfSnapshots() throws IOException {
        return Directories.list(snapshots, file -> file.getFileName().toString().matches("snapshot[.].*|.*-snapshot"));
    }

    private long snapshotsTaken() throws IOException {
        return Files.readAllLines(log).stream()
                .filter(line -> line.contains("Snapshot taken in"))
                .count();
    }

    private static void until(String what, Duration interval, Callable<Boolean> condition) {
        await(what).pollInSameThread().pollInterval(interval).atMost(TIMEOUT).until(condition);
    }

    /** Otherwise the kernel would write the files of one measurement during the next. */
    private void flush() {
        Tool.of("sync", "--file-system", snapshots.toString()).within(TIMEOUT).ok();
    }

    private Server start() throws IOException {
        return Server.start(commands.member(SUBNET, 0), Commands.address(SUBNET, 0), log);
    }

    private static ZooKeeper connect() throws IOException, InterruptedException {
        return Members.connect(Commands.address(SUBNET, 0) + ":" + Members.CLIENTS, new ZKClientConfig());
    }
}
