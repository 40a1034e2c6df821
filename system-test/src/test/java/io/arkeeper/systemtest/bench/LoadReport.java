package io.arkeeper.systemtest.bench;

import io.arkeeper.systemtest.bench.Requests.Round;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The results of {@code make bench-load}.
 *
 * @param ownShare of the machine's processors that the load generator took
 * @param znode bytes of heap for each znode of 1 KiB
 */
record LoadReport(
        String zooKeeper,
        double ownShare,
        Map<String, Map<Side, List<Round>>> rounds,
        Map<Side, List<Double>> znode,
        List<TlsCost> tls) {

    /** The servers that are compared. */
    enum Contender {
        PLAIN,
        ARKEEPER
    }

    /** The ensembles that take turns. */
    enum Side {
        PLAIN,
        RELEASED,
        OWN
    }

    /** Members without TLS and with it, in turns. */
    record TlsCost(String when, List<Round> plaintext, List<Round> secure) {

        private String row() {
            return String.format(
                    Locale.ROOT,
                    "| %s | %s | %s | %.2f | %.1f |",
                    when,
                    Round.cell(plaintext),
                    Round.cell(secure),
                    Round.perSecond(secure) / Round.perSecond(plaintext),
                    processor(secure) / processor(plaintext));
        }

        private static double processor(List<Round> rounds) {
            return Figures.of(rounds, Round::processor).median();
        }
    }

    /** For docs/measurements.md. */
    String text() {
        return """
                Requests a second, beside plain ZooKeeper %s without metrics, and Arkeeper %s. By default 20 sessions each keep
                20 requests of 1 KiB in flight, for %d samples of %d s after a warm-up of %d s. The row for a start has %d samples of
                new servers. The load generator took %.0f %% of the CPUs. Brackets hold the p99 and the servers' CPU time per request,
                in ms.

                | | plain ZooKeeper | Arkeeper | ratio | paired, to %2$s |
                |---|---|---|---|---|
                %s
                %s

                The TLS figures come from new servers of all kinds, which still get faster. The plaintext mix above is faster than
                below, because its members had already run the writes and reads.

                | | plaintext | TLS | ratio of requests | ratio of CPU time |
                |---|---|---|---|---|
                %s
                """.formatted(
                        zooKeeper,
                        PreviousRelease.VERSION,
                        rounds.get(Workload.WRITES.name()).get(Side.PLAIN).size(),
                        LoadBench.TURN.toSeconds(),
                        LoadBench.WARM_UP.toSeconds(),
                        LoadBench.STARTS,
                        100 * ownShare,
                        rounds.keySet().stream().map(this::row).collect(Collectors.joining("\n")),
                        heap(),
                        tls.stream().map(TlsCost::row).collect(Collectors.joining("\n")));
    }

    private String row(String workload) {
        List<Round> plain = rounds.get(workload).get(Side.PLAIN);
        List<Round> own = rounds.get(workload).get(Side.OWN);
        return String.format(
                Locale.ROOT,
                "| %s | %s | %s | %.2f | %.2f |",
                workload,
                Round.cell(plain),
                Round.cell(own),
                Round.perSecond(own) / Round.perSecond(plain),
                Figures.paired(own, rounds.get(workload).get(Side.RELEASED), Round::perSecond)
                        .median());
    }

    private String heap() {
        double plain = znode.get(Side.PLAIN).getFirst();
        double own = znode.get(Side.OWN).getFirst();
        return String.format(
                Locale.ROOT,
                "| heap for each of a million znodes of 1 KiB, bytes (measured once) | %.0f | %.0f | %.2f | %.2f |",
                plain,
                own,
                own / plain,
                own / znode.get(Side.RELEASED).getFirst());
    }
}
