package io.arkeeper.systemtest.bench;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** The results of {@code make bench NAME=join}: how long servers take to join and to restart, by the amount of data. */
record JoinReport(List<Size> sizes) {

    /** The results for one number of znodes. */
    record Size(int znodes, String heap, Map<Contender, List<Turn>> turns) {}

    /** Times are milliseconds from the start of a process, and memory is the peak until all vote. */
    record Turn(
            double serving,
            double voting,
            double restart,
            double joinerMebibytes,
            double leaderMebibytes,
            SteadyLoad.Outcome load) {}

    /** For docs/measurements.md. Of the servers that join together, the slower and the larger one counts. */
    String text() {
        return """
                Two empty servers join three that hold znodes of 1 KiB, while one client writes; then one restarts. Ratios are paired,
                from %d samples. Pauses and failed writes cover all samples.

                | | plain ZooKeeper | Arkeeper | ratio |
                |---|---|---|---|
                %s
                """.formatted(
                        sizes.getFirst().turns().get(Contender.PLAIN).size(),
                        sizes.stream().map(JoinReport::rows).collect(Collectors.joining("\n")));
    }

    private static String rows(Size size) {
        String znodes = String.format(Locale.ROOT, "%,d znodes", size.znodes());
        return String.join(
                "\n",
                "| **%s, heap %s** | | | |".formatted(znodes, size.heap()),
                medians(size, znodes + ": both serve", "%.1f s", turn -> turn.serving() / 1_000),
                medians(size, znodes + ": both vote", "%.1f s", turn -> turn.voting() / 1_000),
                medians(size, znodes + ": one restarts", "%.1f s", turn -> turn.restart() / 1_000),
                medians(size, "memory of a joiner", "%.0f MiB", Turn::joinerMebibytes),
                medians(size, "memory of the leader", "%.0f MiB", Turn::leaderMebibytes),
                String.format(
                        Locale.ROOT,
                        "| %s: longest time between two writes | %.0f ms | %.0f ms | |",
                        znodes,
                        longestGap(size, Contender.PLAIN),
                        longestGap(size, Contender.ARKEEPER)),
                "| failed writes | %d | %d | |"
                        .formatted(failed(size, Contender.PLAIN), failed(size, Contender.ARKEEPER)));
    }

    /** The ratio is the median of the turns' ratios. */
    private static String medians(Size size, String what, String unit, ToDoubleFunction<Turn> figure) {
        List<Turn> plain = size.turns().get(Contender.PLAIN);
        List<Turn> own = size.turns().get(Contender.ARKEEPER);
        Figures ratios = Figures.paired(own, plain, figure);
        return String.format(
                Locale.ROOT,
                "| %s | " + unit + " | " + unit + " | %.2f |",
                what,
                Figures.of(plain, figure).median(),
                Figures.of(own, figure).median(),
                ratios.median());
    }

    private static double longestGap(Size size, Contender contender) {
        return Figures.of(
                        size.turns().get(contender),
                        turn -> turn.load().longestGap().millis())
                .worst();
    }

    private static int failed(Size size, Contender contender) {
        return size.turns().get(contender).stream()
                .flatMap(turn -> turn.load().failed().values().stream())
                .mapToInt(Integer::intValue)
                .sum();
    }
}
