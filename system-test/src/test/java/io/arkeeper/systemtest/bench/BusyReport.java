package io.arkeeper.systemtest.bench;

import io.arkeeper.systemtest.bench.Requests.Round;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The results of {@code make bench NAME=busy}.
 *
 * @param ownShare of the machine's processors that the load generator took
 */
record BusyReport(
        String zooKeeper,
        double ownShare,
        Map<String, Map<Side, List<Round>>> rounds,
        List<Usage> usages,
        List<Variant> variants) {

    /** Members with another setting or machine, and members with the defaults, in turns. */
    record Variant(String how, List<Round> rounds, List<Round> usual) {

        private String row() {
            return String.format(
                    Locale.ROOT,
                    "| members %s | %s | %.2f | %.2f |",
                    how,
                    Round.cell(rounds),
                    Figures.paired(rounds, usual, Round::perSecond).median(),
                    Figures.paired(rounds, usual, Round::processor).median());
        }
    }

    /** For docs/measurements.md. */
    String text() {
        return """
                Requests a second of the Java client, beside plain ZooKeeper %s without metrics. Plain ZooKeeper runs with its defaults
                and with `commitProcessor.numWorkerThreads=0`; each row has the faster one, and a star marks the second. By default 20
                sessions each keep 20 requests of 1 KiB in flight, for %d samples of %d s after a warm-up of %d s. The row for a start has
                %d samples of new servers. The load generator took %.0f %% of the CPUs. Brackets hold the p99 and the servers' CPU time
                per request, in ms.

                | | plain ZooKeeper | Arkeeper | ratio |
                |---|---|---|---|
                %s

                The servers have a heap of 512 MiB, and 2 GiB for the next figure, which is measured once.

                | | plain ZooKeeper | Arkeeper | ratio |
                |---|---|---|---|
                %s

                The last ratios are paired, to members without TLS that see the two CPUs that all of them share. They show what a
                request path costs, and not how fast 16 real CPUs are.

                | | the mix | ratio of requests | ratio of CPU time |
                |---|---|---|---|
                %s
                """.formatted(
                        zooKeeper,
                        rounds.get(Workload.WRITES.name()).get(Side.PLAIN).size(),
                        BusyBench.TURN.toSeconds(),
                        BusyBench.WARM_UP.toSeconds(),
                        BusyBench.STARTS,
                        100 * ownShare,
                        rounds.keySet().stream().map(this::row).collect(Collectors.joining("\n")),
                        usages.stream().map(Usage::row).collect(Collectors.joining("\n")),
                        variants.stream().map(Variant::row).collect(Collectors.joining("\n")));
    }

    /** For the terminal. A loss that users would notice belongs in the release notes. */
    String comparisonWithRelease() {
        StringBuilder text = new StringBuilder("Ratios to version " + PreviousRelease.VERSION + ":\n");
        rounds.forEach((workload, sides) -> {
            Figures ratios = Figures.paired(sides.get(Side.OWN), sides.get(Side.RELEASED), Round::perSecond);
            text.append(line(workload + ", requests a second", ratios.median()));
        });
        usages.forEach(usage -> text.append(line(usage.what(), usage.ratioToRelease())));
        return text.toString();
    }

    private static String line(String what, double ratio) {
        return String.format(Locale.ROOT, "  %s: %.2f%n", what, ratio);
    }

    private String row(String workload) {
        Map<Side, List<Round>> sides = rounds.get(workload);
        Side plain = Side.fasterPlain(sides);
        List<Round> own = sides.get(Side.OWN);
        return String.format(
                Locale.ROOT,
                "| %s | %s | %s | %.2f |",
                workload,
                plain.cell(sides),
                Round.cell(own),
                Round.perSecond(own) / Round.perSecond(sides.get(plain)));
    }
}
