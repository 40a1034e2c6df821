package io.arkeeper.systemtest.upgrade;

import static io.arkeeper.systemtest.upgrade.EarlierServers.ALL;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.io.Directories;
import io.arkeeper.systemtest.harness.FrozenProcesses;
import io.arkeeper.systemtest.harness.LogSentence;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.ZnodeDump;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

/**
 * Takes three servers through the events that leave unusual but sound files. Each event asserts that it has happened, keeps
 * the volumes that show it, and ends with all servers serving. Servers only ever end by SIGKILL.
 */
final class VolumeHistory {

    /** For {@code zoo.cfg}: frequent snapshots, small logs, and a full copy for a learner that lacks over 500 transactions. */
    static final Map<String, Integer> SETTINGS =
            Map.of("snapCount", 400, "preAllocSize", 256, "snapshotSizeFactor", -1);

    private static final int BEYOND_COMMIT_LOG = 520; // transactions
    private static final int FEW = 20;
    private static final int ATTEMPTS = 3;
    private static final int LONG_SESSION_MS = 40_000; // its expiry would be a transaction
    private static final String TRUNCATION = LogSentence.TRUNCATION.text();
    private static final String FULL_SYNC = LogSentence.FULL_COPY.text();

    /** Something that happens while all servers are down. */
    interface Step {
        void run() throws IOException;
    }

    private final EarlierServers servers;
    private final KeptVolumes kept;
    private final AtomicInteger rounds = new AtomicInteger();
    private int marks;

    VolumeHistory(EarlierServers servers, KeptVolumes kept) {
        this.servers = servers;
        this.kept = kept;
    }

    /** ZooKeeper 3.4 has no snapshot yet. */
    void begin() throws Exception {
        servers.start(ALL);
        try (ZooKeeper client = connect()) {
            MixedWrites.prepare(client);
        }
        write(FEW);
        int follower = follower();
        killAndKeep("first-writes", follower);
        servers.start(List.of(follower));
    }

    /** The leader logs a proposal that no follower gets, and the next leader drops it. */
    void truncation(Step whileAllAreDown) throws Exception {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            write(FEW);
            int leader = servers.leader();
            String last = nextMark();
            String dropped = nextMark();
            ZnodeDump committed = znodes().with(last);
            proposeAlone(leader, last, dropped);
            kept.add("uncommitted-proposal", servers.volume(leader), committed.with(dropped));
            whileAllAreDown.run();
            servers.start(others(leader));
            // It is a full sync instead if the new leader has a snapshot at the last transaction, or commits another
            // one.
            if (startAndRead(leader).contains(TRUNCATION)) {
                kill(List.of(leader));
                kept.add("truncated", servers.volume(leader), committed);
                servers.start(List.of(leader));
                write(FEW);
                killAndKeep("writes-after-truncation", leader);
                servers.start(List.of(leader));
                return;
            }
        }
        throw new AssertionError("no log was truncated in %d attempts".formatted(ATTEMPTS));
    }

    /** All servers log the creation of one znode, and only the leader that of the next. Then all end. */
    private void proposeAlone(int leader, String last, String dropped) throws Exception {
        try (ZooKeeper client = new ZooKeeper(servers.clients(leader), LONG_SESSION_MS, _ -> {})) {
            create(client, last);
            ALL.forEach(server -> awaitLogged(server, last));
            try (FrozenProcesses _ = freeze(others(leader))) {
                client.create(dropped, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT, (_, _, _, _) -> {}, "");
                awaitLogged(leader, dropped);
                kill(ALL);
            }
        }
    }

    /** Two leaders in a row commit nothing. */
    void emptyEpochs() throws Exception {
        write(FEW);
        ZnodeDump before = znodes();
        List<Long> epochs = new ArrayList<>();
        kill(ALL);
        int leader = 0;
        for (int restart = 0; restart < 2; restart++) {
            servers.start(ALL);
            leader = servers.leader();
            epochs.add(currentEpoch(leader));
            kill(ALL);
        }
        kept.add("leader-of-empty-epochs", servers.volume(leader), before);
        servers.start(ALL);
        write(FEW);
        int follower = follower();
        killAndKeep("writes-after-empty-epochs", follower);
        assertThat(logs(follower).stream().map(log -> Zxid.epoch(zxidOf(log))))
                .as("the epochs in which a log begins")
                .doesNotContainAnyElementsOf(epochs)
                .anyMatch(epoch -> epoch > epochs.getLast());
        servers.start(List.of(follower));
    }

    /** The learner's old logs end long before its new snapshot. */
    void fullSync() throws Exception {
        int learner = follower();
        kill(List.of(learner));
        write(BEYOND_COMMIT_LOG);
        ZnodeDump copied = znodes();
        assertThat(startAndRead(learner)).contains(FULL_SYNC);
        kill(List.of(learner));
        kept.add("full-sync", servers.volume(learner), copied);
        servers.start(List.of(learner));
        write(FEW);
        killAndKeep("writes-after-full-sync", learner);
        servers.start(List.of(learner));
    }

    /** The learner has no log up to its only copy, which holds parts of later transactions. */
    void fullSyncOfAnEmptyVolumeUnderWrites() throws Exception {
        int learner = follower();
        kill(List.of(learner));
        servers.wipe(learner);
        write(BEYOND_COMMIT_LOG);
        try (ZooKeeper client = connect()) {
            Thread writer = writeInBackground(client);
            assertThat(startAndRead(learner)).contains(FULL_SYNC);
            writer.interrupt();
            writer.join();
        }
        killAndKeep("full-sync-of-empty-volume", learner);
        servers.start(List.of(learner));
    }

    /** Servers purge when they start. */
    void purge() throws Exception {
        int follower = follower();
        Path oldest = logs(follower).getFirst();
        while (files(follower, "snapshot").stream()
                        .filter(snapshot -> zxidOf(snapshot) > zxidOf(oldest))
                        .count()
                < 5) {
            write(BEYOND_COMMIT_LOG);
        }
        kill(List.of(follower));
        servers.start(List.of(follower));
        await("the purge").atMost(TestEnsemble.DEADLINE).until(() -> Files.notExists(oldest));
        killAndKeep("purged", follower);
        servers.start(List.of(follower));
    }

    /** The volume of the next leader decides which of the last writes count. */
    void killOfAllUnderWrites() throws Exception {
        try (ZooKeeper client = connect()) {
            Thread writer = writeInBackground(client);
            kill(ALL);
            writer.interrupt();
            writer.join();
        }
        List<Path> copies = new ArrayList<>();
        for (int server : ALL) {
            copies.add(kept.copyOf(servers.volume(server)));
        }
        servers.start(ALL);
        kept.add("killed-under-writes", copies.get(servers.leader()), znodes());
    }

    /** As operators restore plain ZooKeeper: each server gets one snapshot, without logs and epochs. */
    void restoreOfASnapshot() throws Exception {
        int leader = servers.leader();
        kill(ALL);
        Path newest = files(leader, "snapshot").getLast();
        byte[] snapshot = Files.readAllBytes(newest);
        for (int server : ALL) {
            servers.wipe(server);
            Path folder = servers.volume(server).resolve(servers.volume(leader).relativize(newest.getParent()));
            Files.write(Files.createDirectories(folder).resolve(newest.getFileName()), snapshot);
        }
        servers.start(ALL);
        write(FEW);
        int follower = follower();
        killAndKeep("restored-snapshot", follower);
        servers.start(List.of(follower));
    }

    ZnodeDump znodes() {
        return ZnodeDump.of(servers.clients(servers.leader()));
    }

    /** Each call leaves a znode of its own, so that no later write hides a lost part of the history. */
    private void write(int transactions) throws Exception {
        try (ZooKeeper client = connect()) {
            create(client, nextMark());
            for (int done = 0; done < transactions; done += MixedWrites.TRANSACTIONS_PER_ROUND) {
                MixedWrites.round(client, rounds.incrementAndGet());
            }
            MixedWrites.finish(client);
        }
    }

    private Thread writeInBackground(ZooKeeper client) {
        int before = rounds.get();
        Thread writer = Thread.ofPlatform().daemon().start(() -> {
            try {
                while (true) {
                    MixedWrites.round(client, rounds.incrementAndGet());
                }
            } catch (KeeperException | InterruptedException _) {
                // its end
            }
        });
        await("writes").atMost(TestEnsemble.DEADLINE).until(() -> rounds.get() > before + FEW);
        return writer;
    }

    private String nextMark() {
        return "/mark-%03d".formatted(++marks);
    }

    private static String create(ZooKeeper client, String path) throws KeeperException, InterruptedException {
        return client.create(path, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    /** A follower can apply a transaction before it logs it. */
    private void killAndKeep(String name, int server) throws Exception {
        try (ZooKeeper client = connect()) {
            awaitLogged(server, create(client, nextMark()));
        }
        kill(List.of(server));
        kept.add(name, servers.volume(server), znodes());
    }

    private void awaitLogged(int server, String path) {
        await("server %d has logged %s".formatted(server, path))
                .atMost(TestEnsemble.DEADLINE)
                .pollInterval(Duration.ofMillis(10))
                .ignoreExceptions() // the purge deletes files meanwhile
                .until(() -> {
                    for (Path log : logs(server).reversed()) {
                        if (Files.readString(log, ISO_8859_1).contains(path)) {
                            return true;
                        }
                    }
                    return false;
                });
    }

    /** Returns what it has printed until it served. */
    private String startAndRead(int server) throws IOException {
        int before = servers.output(server).length();
        servers.start(List.of(server));
        return servers.output(server).substring(before);
    }

    private void kill(List<Integer> some) {
        try (FrozenProcesses _ = freeze(some)) {
            servers.kill(some);
        }
    }

    private FrozenProcesses freeze(List<Integer> some) {
        return FrozenProcesses.of(some.stream().map(servers::process).toList());
    }

    private ZooKeeper connect() throws IOException {
        return TestEnsemble.connect(servers.clients(servers.leader()));
    }

    private int follower() {
        return others(servers.leader()).getFirst();
    }

    private static List<Integer> others(int server) {
        return ALL.stream().filter(other -> other != server).toList();
    }

    private long currentEpoch(int server) throws IOException {
        Path snapshots = files(server, "snapshot").stream()
                .findAny()
                .orElse(logs(server).getFirst())
                .getParent();
        return Long.parseLong(
                Files.readString(snapshots.resolve("currentEpoch")).strip());
    }

    private List<Path> logs(int server) throws IOException {
        return files(server, "log");
    }

    /** By their zxids. */
    private List<Path> files(int server, String kind) throws IOException {
        List<Path> found = new ArrayList<>();
        for (String folder : List.of("version-2", "data/version-2", "log/version-2")) {
            found.addAll(Directories.listIfPresent(servers.volume(server).resolve(folder)));
        }
        return found.stream()
                .filter(file -> file.getFileName().toString().matches(kind + "[.][0-9a-f]+"))
                .sorted(Comparator.comparingLong(VolumeHistory::zxidOf))
                .toList();
    }

    private static long zxidOf(Path file) {
        return Long.parseLong(file.getFileName().toString().replaceFirst(".*[.]", ""), 16);
    }
}
