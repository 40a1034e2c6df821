package io.arkeeper.systemtest.bench;

import io.arkeeper.systemtest.bench.HandoverReport.Event;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.zookeeper.Version;
import org.apache.zookeeper.ZooKeeper;

/**
 * How long an ensemble of three has no leader when its leader is stopped or killed, and how long a client waits for a
 * write: members compared with plain {@code QuorumPeerMain} with the same jars, JVM and heap, in turns in the same
 * run.
 *
 * <p>The servers report this themselves: it is the time from the last {@code Mode: leader} of the old leader to the
 * first one of the next, which reports it once a quorum has synced with it and it serves.
 */
public final class HandoverBench {

    private static final int SERVERS = 3;
    private static final String HEAP = "256m";
    private static final Duration PAUSE = Duration.ofMillis(2); // of the client, which must not load the servers
    private static final Duration SESSION = Duration.ofSeconds(30);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Path work;
    private final Commands commands;
    private final int rounds;

    private HandoverBench(Path home, Path work, int rounds) {
        this.work = work;
        this.commands = new Commands(home, work, SERVERS, HEAP);
        this.rounds = rounds;
    }

    /**
     * Arguments: the member's distribution, an empty directory to work in, the file for the report, and how many
     * rounds.
     */
    public static void main(String[] arguments) throws Exception {
        int rounds = Integer.parseInt(arguments[3]);
        List<Event> events = new HandoverBench(Path.of(arguments[0]), Path.of(arguments[1]), rounds).run();
        HandoverReport report = new HandoverReport(Version.getVersion(), events);
        System.out.println(report.stages());
        Files.writeString(Path.of(arguments[2]), report.text());
    }

    private List<Event> run() throws Exception {
        commands.wantServers(SERVERS);
        try (Ensemble plain = new Ensemble(213, commands::plain);
                Ensemble members = new Ensemble(214, commands::member)) {
            plain.start();
            members.start();
            return List.of(
                    compare("leader stopped (SIGTERM)", plain, members, false),
                    compare("leader killed (SIGKILL)", plain, members, true));
        }
    }

    private Event compare(String what, Ensemble plain, Ensemble members, boolean kill) throws Exception {
        Event event = new Event(what, new ArrayList<>(), new ArrayList<>());
        for (int round = 0; round < rounds; round++) {
            event.plain().add(plain.loseLeader(kill));
            event.members().add(members.loseLeader(kill));
            System.out.printf(
                    "%s, round %d: plain %.0f ms, Arkeeper %.0f ms without a leader%n",
                    what,
                    round + 1,
                    event.plain().getLast().leaderless(),
                    event.members().getLast().leaderless());
        }
        return event;
    }

    private interface Command {
        ProcessBuilder of(int subnet, int ordinal) throws IOException;
    }

    private final class Ensemble implements AutoCloseable {

        private final int subnet;
        private final Command command;
        private final List<Server> servers = new ArrayList<>();

        private Ensemble(int subnet, Command command) {
            this.subnet = subnet;
            this.command = command;
        }

        private void start() throws IOException {
            for (int ordinal = 0; ordinal < SERVERS; ordinal++) {
                servers.add(start(ordinal));
            }
            awaitAll();
        }

        private Server start(int ordinal) throws IOException {
            return Server.start(command.of(subnet, ordinal), Commands.address(subnet, ordinal), log(ordinal));
        }

        private Path log(int ordinal) {
            return work.resolve("%d-%d.log".formatted(subnet, ordinal));
        }

        private Handover loseLeader(boolean kill) throws Exception {
            int old = leader(Optional.empty()).orElseThrow();
            Handover handover;
            try (SteadyLoad load = new SteadyLoad(this::connect, PAUSE)) {
                load.awaitWrites(TIMEOUT);
                handover = loseLeader(old, kill, load);
            }
            servers.get(old).process().waitFor();
            servers.set(old, start(old));
            awaitAll();
            return handover;
        }

        private Handover loseLeader(int old, boolean kill, SteadyLoad load) throws Exception {
            Server leader = servers.get(old);
            Moment[] last = {Moment.now()};
            Thread watch = Thread.ofPlatform().start(() -> {
                while (leader.srvr().contains("Mode: leader")) {
                    last[0] = Moment.now();
                    Server.pause();
                }
            });
            if (kill) {
                leader.process().destroyForcibly();
            } else {
                leader.process().destroy();
            }
            long deadline = System.nanoTime() + TIMEOUT.toNanos();
            Optional<Integer> next = Optional.empty();
            while (next.isEmpty()) {
                if (System.nanoTime() > deadline) {
                    throw new IOException("no server leads");
                }
                Server.pause();
                next = leader(Optional.of(old));
            }
            Moment serves = Moment.now();
            watch.join();
            load.awaitWrites(TIMEOUT);
            SteadyLoad.Gap gap = load.stop().longestGap();
            return new Handover(
                    (serves.nanos() - last[0].nanos()) / 1e6,
                    gap.millis(),
                    Math.max(0, gap.toNanos() - serves.nanos()) / 1e6,
                    Handover.stages(LogLine.read(log(next.get())), last[0].clock(), serves.clock()));
        }

        private Optional<Integer> leader(Optional<Integer> but) {
            return IntStream.range(0, SERVERS)
                    .filter(ordinal -> but.isEmpty() || ordinal != but.get())
                    .filter(ordinal -> servers.get(ordinal).srvr().contains("Mode: leader"))
                    .boxed()
                    .findFirst();
        }

        private ZooKeeper connect() throws IOException, InterruptedException {
            String addresses =
                    servers.stream().map(server -> server.address() + ":2181").collect(Collectors.joining(","));
            CountDownLatch connected = new CountDownLatch(1);
            ZooKeeper client =
                    new ZooKeeper(addresses, Math.toIntExact(SESSION.toMillis()), event -> connected.countDown());
            if (!connected.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                client.close();
                throw new IOException("no session with any server");
            }
            return client;
        }

        private void awaitAll() throws IOException {
            for (Server server : servers) {
                server.millisUntilServing();
            }
        }

        @Override
        public void close() throws IOException {
            for (Server server : servers) {
                server.close();
            }
        }
    }

    /** The time of the clock in logs, and of a monotonic one. */
    private record Moment(Instant clock, long nanos) {
        private static Moment now() {
            return new Moment(Instant.now(), System.nanoTime());
        }
    }
}
