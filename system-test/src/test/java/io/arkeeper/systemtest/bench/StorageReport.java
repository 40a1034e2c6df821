package io.arkeeper.systemtest.bench;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * The results of {@code make bench NAME=storage}.
 *
 * @param released the version of the previous release
 */
record StorageReport(String released, int znodes, String heap, Map<Side, List<Turn>> turns) {

    private static final String START = "start, until it serves";
    private static final String PAUSE = "longest time between two writes during the snapshot";

    /** The control is the previous release once more, so its ratios show the noise. */
    enum Side {
        RELEASED,
        OWN,
        CONTROL
    }

    /** Milliseconds: from the start of the process until it serves, and between two writes during a snapshot. */
    record Turn(double start, double longestPause) {}

    /** For docs/measurements.md. */
    String text() {
        return String.format(
                Locale.ROOT,
                """
                One member with %,d znodes of 1 KiB and a heap of %s starts from files in the page cache. Then it writes a snapshot
                while one client writes. Each row has %d samples.

                | | Median |
                |---|---|
                | %s | %.1f s |
                | %s | %.0f ms |
                """,
                znodes,
                heap,
                turns.get(Side.OWN).size(),
                START,
                Figures.of(turns.get(Side.OWN), Turn::start).median() / 1_000,
                PAUSE,
                Figures.of(turns.get(Side.OWN), Turn::longestPause).median());
    }

    /** For the terminal. A loss that users would notice belongs in the release notes. */
    String comparisonWithRelease() {
        return """
                Ratios are paired, with the least and the most in brackets. The control compares version %1$s with
                itself, and so shows the noise.

                | | Arkeeper %1$s | this version | ratio | control |
                |---|---|---|---|---|
                %2$s
                %3$s
                """.formatted(
                        released,
                        row(START, "%.1f s", turn -> turn.start() / 1_000),
                        row(PAUSE, "%.0f ms", Turn::longestPause));
    }

    private String row(String what, String unit, ToDoubleFunction<Turn> figure) {
        return String.format(
                Locale.ROOT,
                "| %s | " + unit + " | " + unit + " | %s | %s |",
                what,
                Figures.of(turns.get(Side.RELEASED), figure).median(),
                Figures.of(turns.get(Side.OWN), figure).median(),
                ratios(Side.OWN, figure),
                ratios(Side.CONTROL, figure));
    }

    private String ratios(Side side, ToDoubleFunction<Turn> figure) {
        Figures ratios = Figures.paired(turns.get(side), turns.get(Side.RELEASED), figure);
        return String.format(
                Locale.ROOT,
                "%.2f (%.2f to %.2f)",
                ratios.median(),
                ratios.sorted().getFirst(),
                ratios.worst());
    }
}
