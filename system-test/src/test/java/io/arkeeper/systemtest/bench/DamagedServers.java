package io.arkeeper.systemtest.bench;

import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.awaitility.Awaitility.await;

import io.arkeeper.member.storage.DatabaseFiles;
import io.arkeeper.member.storage.Layout;
import io.arkeeper.systemtest.bench.SupervisedServer.Probe;
import io.arkeeper.systemtest.harness.ZnodeDump;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import org.apache.commons.io.FileUtils;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;

/** Three servers with a history, which start again and again from a copy of their files, each time with one fault. */
final class DamagedServers {

    enum Outcome {
        RIGHT,
        DOWN,
        WRONG
    }

    interface Fault {
        void hit(DatabaseFiles files) throws Exception;
    }

    static final String PATH = "/epoch1/0";
    static final Duration PATIENCE = Duration.ofSeconds(45);

    private static final int EPOCHS = 3;
    private static final int WRITES_AN_EPOCH = 700;
    private static final int SNAP_COUNT = 600;
    private static final int MOST_EXITS = 4;
    private static final int SUBNET = 215;

    private final Contender contender;
    private final Path work;
    private final Path original;
    private final Commands commands;
    private final Map<Integer, SupervisedServer> servers = new TreeMap<>();
    private final ZnodeDump expected;

    DamagedServers(Contender contender, Path home, Path root) throws Exception {
        this.contender = contender;
        this.work = root.resolve(contender.name());
        this.original = root.resolve(contender.name() + "-original");
        this.commands = new Commands(home, work, Ensemble.SERVERS, "128m", List.of("zooCfg.snapCount=" + SNAP_COUNT));
        commands.wantServers(Ensemble.SERVERS);
        for (int epoch = 1; epoch <= EPOCHS; epoch++) {
            stop();
            startAll();
            write(epoch);
        }
        expected = ZnodeDump.of(clients(0));
        stop();
        FileUtils.copyDirectory(work.toFile(), original.toFile());
    }

    /** The waits for each server make sure that all have logged everything. */
    private void write(int epoch) throws Exception {
        await("all serve")
                .atMost(Duration.ofMinutes(3))
                .until(() -> servers.values().stream().allMatch(SupervisedServer::hasMode));
        RandomData data = new RandomData(100);
        try (ZooKeeper client = Members.connect(clients(0), new ZKClientConfig())) {
            client.create("/epoch" + epoch, null, OPEN_ACL_UNSAFE, PERSISTENT);
            for (int i = 0; i < WRITES_AN_EPOCH; i++) {
                client.create("/epoch%d/%d".formatted(epoch, i), data.next(), OPEN_ACL_UNSAFE, PERSISTENT);
            }
        }
        servers.keySet().forEach(ordinal -> ZnodeDump.of(clients(ordinal)));
    }

    /** All start together, as after a power cut. */
    Outcome after(int damaged, Fault fault) throws Exception {
        commands.deleteData();
        FileUtils.copyDirectory(original.toFile(), work.toFile());
        fault.hit(files(damaged));
        try {
            startAll();
            return watch();
        } finally {
            stop();
        }
    }

    /** A member can exit to heal while its data are read. */
    private Outcome watch() throws Exception {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        Set<Integer> right = new TreeSet<>();
        while (right.size() < Ensemble.SERVERS) {
            for (int ordinal = 0; ordinal < Ensemble.SERVERS; ordinal++) {
                if (!right.contains(ordinal) && servers.get(ordinal).hasMode()) {
                    long began = System.nanoTime();
                    Optional<ZnodeDump> served = ZnodeDump.ifServing(clients(ordinal));
                    if (served.isEmpty()) {
                        continue;
                    }
                    if (!served.get().equals(expected)) {
                        return Outcome.WRONG;
                    }
                    deadline += System.nanoTime() - began; // no other server was asked meanwhile
                    right.add(ordinal);
                }
            }
            boolean isInACrashLoop = right.size() == Ensemble.SERVERS - 1
                    && servers.values().stream().anyMatch(server -> server.exits() >= MOST_EXITS);
            if (right.size() < Ensemble.SERVERS && (isInACrashLoop || System.nanoTime() > deadline)) {
                return Outcome.DOWN;
            }
            LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
        }
        return Outcome.RIGHT;
    }

    private DatabaseFiles files(int ordinal) {
        Path plain = work.resolve("p%d/data".formatted(ordinal));
        return contender == Contender.PLAIN
                ? DatabaseFiles.in(plain, plain)
                : Layout.MEMBER
                        .below(work.resolve("m%d/data".formatted(ordinal)))
                        .files();
    }

    private static String clients(int ordinal) {
        return Commands.address(SUBNET, ordinal) + ":" + Members.CLIENTS;
    }

    private void startAll() throws IOException {
        for (int ordinal = 0; ordinal < Ensemble.SERVERS; ordinal++) {
            start(ordinal);
        }
    }

    private void start(int ordinal) throws IOException {
        ProcessBuilder command = contender == Contender.PLAIN
                ? commands.plain(
                        Commands.addresses(SUBNET), ordinal, Optional.empty(), "snapCount=%d\n".formatted(SNAP_COUNT))
                : commands.member(SUBNET, ordinal);
        Probe probe = contender == Contender.PLAIN ? Probe.RUOK : Probe.LIVEZ;
        servers.put(
                ordinal,
                SupervisedServer.started(
                        command,
                        Commands.address(SUBNET, ordinal),
                        probe,
                        Duration.ZERO,
                        work.resolve(ordinal + ".log")));
    }

    private void stop() {
        for (SupervisedServer server : servers.values()) { // all at once, before the others begin another epoch
            server.suspendRestarts();
            server.process().ifPresent(ProcessHandle::destroyForcibly);
        }
        servers.values().forEach(SupervisedServer::close);
    }
}
