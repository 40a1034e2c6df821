package io.arkeeper.systemtest.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.core.QuorumTimings;
import io.arkeeper.systemtest.bench.JoinReport.Turn;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.client.ZKClientConfig;

/**
 * How long two servers take to join an ensemble of three with a given number of znodes of 1 KiB, how much memory that
 * needs, and how long one of them takes to restart, while a client writes. Members and plain servers take turns.
 */
final class JoinBench {

    private static final int TURNS = Integer.getInteger("bench.turns", 3);
    private static final int FROM = 3;
    private static final int TO = 5;
    private static final int SUBNET = 215;
    private static final int SMALL = 200_000; // znodes; up to this number, a heap of 1 GiB is enough
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final Contender contender;
    private final Size size;
    private final Path work;
    private final Commands commands;
    private final List<Server> servers = new ArrayList<>();

    private JoinBench(Contender contender, Size size, Path home, Path work) {
        this.contender = contender;
        this.size = size;
        this.work = work;
        this.commands = new Commands(home, work, TO, size.heap(), List.of("initTicks=" + size.initTicks()));
    }

    /**
     * The number of znodes, and the heap of each server.
     *
     * @param initTicks how long a joiner may take to load the leader's snapshot
     */
    private record Size(int znodes, String heap, int initTicks) {

        /** {@code 10000}, {@code 10000:512m} with the heap, or {@code 10000:512m:30} with {@code initTicks}, too. */
        static Size of(String argument) {
            String[] parts = argument.split(":", 3);
            int znodes = Integer.parseInt(parts[0]);
            return new Size(
                    znodes,
                    parts.length > 1 ? parts[1] : znodes <= SMALL ? "1g" : "4g",
                    parts.length > 2 ? Integer.parseInt(parts[2]) : QuorumTimings.DEFAULT.initTicks());
        }
    }

    static String report(Path home, Path work, List<String> given) throws Exception {
        List<JoinReport.Size> found = new ArrayList<>();
        for (Size size : given.stream().map(Size::of).toList()) {
            found.add(new JoinReport.Size(
                    size.znodes(),
                    size.heap(),
                    Turns.take(
                            TURNS,
                            List.of(Contender.values()),
                            contender -> contender,
                            contender -> new JoinBench(contender, size, home, work.resolve("join")).run())));
        }
        return new JoinReport(found).text();
    }

    private Turn run() throws Exception {
        try {
            commands.wantServers(FROM);
            start(0, FROM);
            slowest(servers);
            try (ZooKeeper client = connect()) {
                Znodes.create(client, size.znodes(), 1024);
            }
            return joinAndRestart();
        } finally {
            for (Server server : servers) {
                server.process().destroyForcibly().waitFor();
            }
            commands.deleteData(); // a million znodes are gigabytes
        }
    }

    private Turn joinAndRestart() throws Exception {
        try (SteadyLoad load = new SteadyLoad(JoinBench::connect, Duration.ZERO)) {
            Server leader = leader();
            leader.forgetPeak();
            commands.wantServers(TO);
            List<Server> joiners = start(FROM, TO);
            double serving = slowest(joiners);
            awaitVoters();
            double voting = (System.nanoTime() - joiners.getFirst().startedNanos()) / 1e6;
            double leaderMebibytes = leader.peakMebibytes();
            double joinerMebibytes = Math.max(
                    joiners.getFirst().peakMebibytes(), joiners.getLast().peakMebibytes());

            joiners.getLast().close();
            double restart = slowest(start(TO - 1, TO));
            return new Turn(serving, voting, restart, joinerMebibytes, leaderMebibytes, load.stop());
        }
    }

    private Server leader() throws IOException {
        return servers.stream()
                .filter(server -> server.srvr().contains("Mode: leader"))
                .findFirst()
                .orElseThrow(() -> new IOException("no server leads"));
    }

    /** Milliseconds from its start until the slowest serves. */
    private static double slowest(List<Server> started) throws Exception {
        try (ExecutorService waiting = Executors.newVirtualThreadPerTaskExecutor()) {
            double slowest = 0;
            for (Future<Double> each : waiting.invokeAll(started.stream()
                    .<Callable<Double>>map(server -> () -> server.millisUntilServing(TIMEOUT))
                    .toList())) {
                slowest = Math.max(slowest, each.get());
            }
            return slowest;
        }
    }

    private List<Server> start(int from, int to) throws IOException {
        List<Server> started = new ArrayList<>();
        for (int ordinal = from; ordinal < to; ordinal++) {
            started.add(Server.start(
                    contender == Contender.PLAIN ? plain(ordinal) : commands.member(SUBNET, ordinal),
                    Commands.address(SUBNET, ordinal),
                    work.resolve("%d.log".formatted(servers.size()))));
            servers.add(started.getLast());
        }
        return started;
    }

    /** As ZooKeeper's manual says, a joiner starts with the ensemble's servers and itself. */
    private ProcessBuilder plain(int ordinal) throws IOException {
        return new Commands(commands.home(), work, FROM, size.heap())
                .plain(
                        Commands.addresses(SUBNET),
                        ordinal,
                        Optional.empty(),
                        "skipACL=yes\ninitLimit=%d\n%s\n"
                                .formatted(size.initTicks(), ordinal < FROM ? "" : line(ordinal, "observer")));
    }

    private static String line(int ordinal, String role) {
        return "server.%d=%2$s:2888:3888:%3$s;%2$s:2181"
                .formatted(ordinal + 1, Commands.address(SUBNET, ordinal), role);
    }

    private static String firstServers() {
        return IntStream.range(0, FROM)
                .mapToObj(ordinal -> Commands.address(SUBNET, ordinal) + ":" + Members.CLIENTS)
                .collect(Collectors.joining(","));
    }

    private static ZooKeeper connect() throws IOException, InterruptedException {
        return Members.connect(firstServers(), new ZKClientConfig());
    }

    /** Members change the configuration themselves. */
    private void awaitVoters() throws Exception {
        List<String> joining = IntStream.range(FROM, TO)
                .mapToObj(each -> line(each, "participant"))
                .toList();
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        try (ZooKeeperAdmin client = new ZooKeeperAdmin(firstServers(), 30_000, _ -> {})) {
            while (System.nanoTime() < deadline) {
                try {
                    if (contender == Contender.PLAIN) {
                        client.reconfigure(joining, null, null, -1, null);
                    }
                    String config = new String(client.getConfig(false, null), UTF_8);
                    if (config.lines()
                                    .filter(line -> line.contains(":participant"))
                                    .count()
                            == TO) {
                        return;
                    }
                } catch (KeeperException e) {
                    System.out.println("asks again after " + e.code());
                }
                Server.pause();
            }
        }
        throw new IOException("not all vote");
    }
}
