package io.arkeeper.systemtest.bench;

import io.arkeeper.systemtest.bench.Ensemble.Setup;
import io.arkeeper.systemtest.disk.SlowFsync;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/**
 * How fast a client with a thousand writes under way is beside a quiet client, and what that client notices, while the time of
 * an {@code fsync} changes: members compared with plain ZooKeeper, in turns in the same run. With {@code
 * -Dbench.earlier=DISTRIBUTION}, members of another build take plain ZooKeeper's place.
 */
final class FloodBench {

    private static final int SUBNET = 225; // and the next one
    private static final Workload FLOOD = new Workload("flood", 0, 1024, 1, 1000);
    private static final List<Integer> FSYNC_MILLIS = List.of(0, 2, 20);
    private static final Duration WARM_UP = Duration.ofSeconds(20);
    private static final Duration TURN = Duration.ofSeconds(2);
    private static final Duration PAUSE = Duration.ofMillis(5); // of the quiet client between two requests

    /** The requests of the quiet client. */
    private enum Quiet {
        READER,
        WRITER
    }

    /** The latencies are those of the quiet client, in milliseconds. */
    private record Turn(double median, double p99, double floodPerSecond) {}

    private record Trial(int fsyncMillis, Quiet quiet, Side side) {
        @Override
        public String toString() {
            return "fsync +%d ms, quiet %s, %s".formatted(fsyncMillis, quiet, side.name);
        }
    }

    /** An ensemble with its two clients, which use the same follower. */
    private record Side(String name, Ensemble ensemble, ZooKeeper flood, ZooKeeper quiet) implements AutoCloseable {

        static Side start(String name, Contender contender, Path home, Path work, int subnet, SlowFsync disks)
                throws Exception {
            Ensemble ensemble = new Ensemble(
                    contender,
                    new Setup(home, "512m", false),
                    work.resolve("e" + subnet),
                    subnet,
                    (command, ordinal) -> command.environment().putAll(disks.environment(pod(ordinal))));
            int follower = ensemble.servers().getFirst().srvr().contains("Mode: follower") ? 0 : 1;
            Side side = new Side(
                    name, ensemble, ensemble.connect(IntStream.of(follower)), ensemble.connect(IntStream.of(follower)));
            Requests.prepare(List.of(side.flood), FLOOD);
            side.quiet.create("/quiet", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            return side;
        }

        Turn together(Quiet kind, Duration time) throws Exception {
            quietRequest(kind);
            try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
                Future<Requests.Round> flooding = thread.submit(
                        () -> Requests.send(List.of(flood), FLOOD, time.toNanos(), ensemble::processorSeconds));
                List<Double> millis = new ArrayList<>();
                while (!flooding.isDone()) {
                    long start = System.nanoTime();
                    quietRequest(kind);
                    millis.add((System.nanoTime() - start) / 1e6);
                    LockSupport.parkNanos(PAUSE.toNanos());
                }
                Figures latencies = Figures.of(millis, each -> each);
                return new Turn(
                        latencies.median(),
                        latencies.sorted().get(millis.size() * 99 / 100),
                        flooding.get().perSecond());
            }
        }

        private void quietRequest(Quiet kind) throws InterruptedException, KeeperException {
            switch (kind) {
                case READER -> quiet.getData("/quiet", false, null);
                case WRITER -> quiet.setData("/quiet", new byte[100], -1);
            }
        }

        @Override
        public void close() throws IOException, InterruptedException {
            flood.close();
            quiet.close();
            ensemble.close();
        }
    }

    /** The turns of all trials. */
    private record Results(Map<Trial, List<Turn>> turns, Side other, Side own) {

        String row(String name, Quiet quiet, String format, ToDoubleFunction<Turn> figure) {
            StringBuilder row = new StringBuilder("| " + name + " |");
            for (int fsync : FSYNC_MILLIS) {
                List<Turn> others = turns.get(new Trial(fsync, quiet, other));
                List<Turn> owns = turns.get(new Trial(fsync, quiet, own));
                Figures ratios = Figures.paired(owns, others, figure);
                row.append(String.format(
                        Locale.ROOT,
                        " %.2f (" + format + " / " + format + ") |",
                        ratios.median(),
                        Figures.of(owns, figure).median(),
                        Figures.of(others, figure).median()));
            }
            return row + "\n";
        }
    }

    private FloodBench() {}

    static String report(Path home, Path work, int turns) throws Exception {
        SlowFsync disks = SlowFsync.compiledIn(work);
        Optional<Path> earlier =
                Optional.ofNullable(System.getProperty("bench.earlier")).map(Path::of);
        try (Side other = earlier.isPresent()
                        ? Side.start("earlier members", Contender.ARKEEPER, earlier.get(), work, SUBNET, disks)
                        : Side.start("plain ZooKeeper", Contender.PLAIN, home, work, SUBNET, disks);
                Side own = Side.start("Arkeeper", Contender.ARKEEPER, home, work, SUBNET + 1, disks)) {
            for (Side side : List.of(other, own)) {
                for (Quiet quiet : Quiet.values()) {
                    side.together(quiet, WARM_UP.dividedBy(2));
                }
            }
            Map<Trial, List<Turn>> found = Turns.take(
                    turns,
                    turn -> trials(turn % 2 == 0 ? List.of(other, own) : List.of(own, other)),
                    trial -> trial,
                    trial -> measure(trial, disks));
            Results results = new Results(found, other, own);
            return """
                    One session keeps %d writes of 1 KiB in flight, beside a quiet session at the same follower. Each cell is the paired
                    ratio of %d samples of %d s; brackets hold the medians of Arkeeper / %s.

                    | Delay of `fsync` | 0 ms | 2 ms | 20 ms |
                    |---|---|---|---|
                    """.formatted(FLOOD.underWay(), turns, TURN.toSeconds(), other.name)
                    + results.row("writes a second beside a quiet reader", Quiet.READER, "%.0f", Turn::floodPerSecond)
                    + results.row("writes a second beside a quiet writer", Quiet.WRITER, "%.0f", Turn::floodPerSecond)
                    + results.row("median of the reader, in ms", Quiet.READER, "%.1f", Turn::median)
                    + results.row("p99 of the reader, in ms", Quiet.READER, "%.1f", Turn::p99)
                    + results.row("median of the quiet writer, in ms", Quiet.WRITER, "%.1f", Turn::median)
                    + results.row("p99 of the quiet writer, in ms", Quiet.WRITER, "%.1f", Turn::p99);
        }
    }

    /** Of one turn. The two sides of a ratio follow each other. */
    private static List<Trial> trials(List<Side> sides) {
        List<Trial> trials = new ArrayList<>();
        for (int fsync : FSYNC_MILLIS) {
            for (Quiet quiet : Quiet.values()) {
                sides.forEach(side -> trials.add(new Trial(fsync, quiet, side)));
            }
        }
        return trials;
    }

    private static Turn measure(Trial trial, SlowFsync disks) throws Exception {
        for (int ordinal = 0; ordinal < Ensemble.SERVERS; ordinal++) {
            disks.delay(pod(ordinal), Duration.ofMillis(trial.fsyncMillis));
        }
        return trial.side.together(trial.quiet, TURN);
    }

    private static String pod(int ordinal) {
        return "zk-" + ordinal;
    }
}
