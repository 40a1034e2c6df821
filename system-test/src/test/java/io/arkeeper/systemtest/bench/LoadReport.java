package io.arkeeper.systemtest.bench;

import io.arkeeper.systemtest.bench.Requests.Round;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The results of {@code make bench-load}.
 *
 * @param provider the version of ZooKeeper's Prometheus provider
 * @param ownShare of the machine's processors that the load generator took
 * @param first requests a second from the moment when a new ensemble serves
 * @param restart milliseconds without an acknowledged write while all servers stop and start
 * @param znode bytes of heap for each znode of 1 KiB
 */
record LoadReport(
        String zooKeeper,
        String provider,
        Duration turn,
        double ownShare,
        Map<String, Map<Contender, List<Round>>> rounds,
        Map<Contender, List<Double>> first,
        Map<Contender, List<Double>> restart,
        Map<Contender, List<Double>> znode) {

    /** The servers that are compared. */
    enum Contender {
        PLAIN,
        PROVIDER,
        ARKEEPER
    }

    /** For docs/measurements.md. */
    String text() {
        return """
                Three servers each, with the same jars, JVM, collector and heap: plain ZooKeeper %s without metrics, the same with
                ZooKeeper's Prometheus provider %s, and members with the flags and the AOT cache of the image. Requests a second, by
                default from 20 sessions with 20 requests of 1 KiB under way each; medians of %d turns of %d s in the same run.
                %s. The load generator took %.0f %% of the processors.

                | | plain ZooKeeper | with its provider | Arkeeper | ratio to plain | ratio to provider |
                |---|---|---|---|---|---|
                %s
                %s
                """.formatted(
                        zooKeeper,
                        provider,
                        rounds.get(Workload.WRITES.name()).get(Contender.PLAIN).size(),
                        turn.toSeconds(),
                        Round.KEY,
                        100 * ownShare,
                        rounds.keySet().stream().map(this::row).collect(Collectors.joining("\n")),
                        String.join(
                                "\n",
                                row("mix, the first 30 s of a new ensemble", first),
                                row("longest time between two writes while all servers restart, ms", restart),
                                row("heap for each of a million znodes of 1 KiB, bytes", znode)));
    }

    private String row(String workload) {
        Map<Contender, List<Round>> found = rounds.get(workload);
        double own = Round.perSecond(found.get(Contender.ARKEEPER));
        Stream<String> cells = Stream.of(Contender.values())
                .map(contender -> found.containsKey(contender) ? Round.cell(found.get(contender)) : "-");
        Stream<String> ratios = Stream.of(Contender.PLAIN, Contender.PROVIDER)
                .map(peer -> found.containsKey(peer)
                        ? String.format(Locale.ROOT, "%.2f", own / Round.perSecond(found.get(peer)))
                        : "-");
        return Stream.concat(cells, ratios).collect(Collectors.joining(" | ", "| " + workload + " | ", " |"));
    }

    private static String row(String what, Map<Contender, List<Double>> figures) {
        double plain =
                Figures.of(figures.get(Contender.PLAIN), figure -> figure).median();
        double own =
                Figures.of(figures.get(Contender.ARKEEPER), figure -> figure).median();
        int times = figures.get(Contender.ARKEEPER).size();
        String taken = times == 1 ? "measured once" : "median of " + times;
        return "| %s (%s) | ".formatted(what, taken)
                + String.format(Locale.ROOT, "%.0f | - | %.0f | %.2f | - |", plain, own, own / plain);
    }
}
