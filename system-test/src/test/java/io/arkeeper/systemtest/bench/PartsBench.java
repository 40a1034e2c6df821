package io.arkeeper.systemtest.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.member.server.internals.Speedup;
import io.arkeeper.systemtest.bench.Ensemble.Setup;
import io.arkeeper.systemtest.bench.LoadReport.Contender;
import io.arkeeper.systemtest.bench.WatchesBench.Watched;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooKeeper;

/**
 * What each part for speed or memory gains alone. A part for speed is switched on and off in the same three processes, so
 * both sides have the same compiled code. A part for memory is put into plain ZooKeeper.
 */
final class PartsBench {

    private static final int SUBNET = 225; // and the next ones
    private static final Duration TURN = Duration.ofMillis(700);
    private static final int ZNODES = 200_000;
    private static final String CONTROL = "NOTHING";
    private static final String HEADERS = "-XX:+UseCompactObjectHeaders"; // members have it with either tree

    private final int turns;
    private final List<String> rows = new ArrayList<>();

    private PartsBench(int turns) {
        this.turns = turns;
    }

    static String report(Path home, Path work, int turns) throws Exception {
        PartsBench bench = new PartsBench(turns);
        bench.speed(home, work);
        bench.memory(home, work);
        return "| part | load | ratio of paired turns: median | quartiles |\n|---|---|---|---|\n"
                + String.join("\n", bench.rows) + "\n";
    }

    private void speed(Path home, Path work) throws Exception {
        UnaryOperator<String> switchable = word -> word.equals("io.arkeeper.member.Main")
                ? SwitchableMember.class.getName()
                : word.contains("arkeeper-member") ? word + ":" + System.getProperty("java.class.path") : word;
        Setup setup = new Setup(home, "512m", false, Map.of(), switchable);
        try (Ensemble members = new Ensemble(Contender.ARKEEPER, setup, work.resolve("speed"), SUBNET)) {
            for (Speedup part : Speedup.values()) { // both ways of each part get compiled
                switchOff(members, part.name());
                members.send(Workload.MIX, Duration.ofSeconds(8));
            }
            requests(members, Workload.READS, "READ_AHEAD", "DIRECT_SUBMISSION", "REQUEST_FORWARDER");
            requests(members, Workload.MIX, "READ_THREADS");
            requests(members, Workload.WRITES, "REQUEST_FORWARDER");
            requests(members, Workload.FEW, "DIRECT_SUBMISSION", "SEND_NOW", "SESSION_WORKERS");
            try (Watched watched = Watched.of(members)) {
                for (int i = 0; i < 20; i++) {
                    watched.change();
                }
                compare(
                        members,
                        "EVENT_BATCH",
                        "10,000 events",
                        () -> 1 / watched.change().millis());
            }
            members.send(Workload.MANY, Duration.ofSeconds(5));
            requests(members, Workload.MANY, CONTROL);
            for (Speedup part : Speedup.values()) {
                requests(members, Workload.MANY, part.name());
            }
        }
    }

    private void requests(Ensemble members, Workload load, String... parts) throws Exception {
        for (String part : parts) {
            compare(members, part, load.name(), () -> members.send(load, TURN).perSecond());
        }
    }

    private void compare(Ensemble members, String part, String load, Callable<Double> speed) throws Exception {
        pairs(part, load, List.of(CONTROL + " " + CONTROL, part), off -> {
            switchOff(members, off);
            return speed.call();
        });
    }

    /** @param sides with the part, and without it */
    private <T> void pairs(String part, String load, List<T> sides, Turns.Measurement<T, Double> speed)
            throws Exception {
        Turns.take(1, sides, side -> side, speed);
        Map<T, List<Double>> found = Turns.take(turns, sides, side -> side, speed);
        Figures ratios = Figures.of(
                IntStream.range(0, turns).boxed().toList(),
                turn -> found.get(sides.getFirst()).get(turn)
                        / found.get(sides.getLast()).get(turn));
        row(
                "| %s | %s | %.2f | %.2f to %.2f |",
                part,
                load,
                ratios.median(),
                ratios.sorted().get(turns / 4),
                ratios.sorted().get(3 * turns / 4));
    }

    private static void switchOff(Ensemble members, String parts) throws IOException {
        for (Server server : members.servers()) {
            server.process().getOutputStream().write((parts + "\n").getBytes(UTF_8));
            server.process().getOutputStream().flush();
        }
    }

    private static Path compactClasses(Path all, Path chosen) throws IOException {
        try (Stream<Path> files = Files.walk(all)) {
            for (Path file :
                    files.filter(Files::isRegularFile).map(all::relativize).toList()) {
                if (file.toString().matches(".*/server/(DataNode|NodeHashMapImpl|watch/|tree/|internals/).*")) {
                    Files.createDirectories(chosen.resolve(file).getParent());
                    Files.copy(all.resolve(file), chosen.resolve(file));
                }
            }
        }
        return chosen;
    }

    private void memory(Path home, Path work) throws Exception {
        String classes = compactClasses(home.resolve("../classes"), work.resolve("classes")) + ":";
        UnaryOperator<String> headers = word -> word.equals("-XX:+UseG1GC") ? HEADERS : word;
        UnaryOperator<String> compact = word -> word.startsWith("-Xms")
                ? "-Dzookeeper.watchManagerName=org.apache.zookeeper.server.watch.CompactWatchManager"
                : word.contains("zookeeper-jute") ? classes + word : headers.apply(word);
        try (Ensemble with = plain(home, work, compact, 1);
                Ensemble without = plain(home, work, headers, 2)) {
            with.send(Workload.MANY, Duration.ofSeconds(20));
            without.send(Workload.MANY, Duration.ofSeconds(20));
            pairs("tree and watch manager", Workload.MANY.name(), List.of(with, without), side -> side.send(
                            Workload.MANY, TURN)
                    .perSecond());
            double small = heap(with);
            double large = heap(without);
            row("| tree | bytes for a znode of 16 bytes | %.0f / %.0f = %.2f | |", small, large, small / large);
        }
        try (Ensemble with = plain(home, work, compact, 3);
                Ensemble without = plain(home, work, headers, 4)) {
            double small = WatchesBench.heap(with, _ -> WatchesBench.paths(0));
            double large = WatchesBench.heap(without, _ -> WatchesBench.paths(0));
            row("| watch manager | bytes for a watch | %.0f / %.0f = %.2f | |", small, large, small / large);
        }
    }

    private static Ensemble plain(Path home, Path work, UnaryOperator<String> words, int number) throws IOException {
        Setup setup = new Setup(home, "512m", false, Map.of(), words);
        return new Ensemble(Contender.PLAIN, setup, work.resolve("memory" + number), SUBNET + number);
    }

    private static double heap(Ensemble ensemble) throws Exception {
        try (ZooKeeper client = ensemble.connect()) {
            long before = ensemble.heapBytes();
            Znodes.create(client, ZNODES, 16);
            return (ensemble.heapBytes() - before) / (double) ZNODES;
        }
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private void row(String format, Object... figures) {
        rows.add(String.format(Locale.ROOT, format, figures));
        System.out.println(rows.getLast());
    }
}
