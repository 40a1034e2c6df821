package io.arkeeper.systemtest.bench;

import io.arkeeper.systemtest.bench.Requests.Round;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/** The table of {@link BackupCost}. It takes means, because a median would hide a backup that stalls some turns. */
final class BackupCostReport {

    enum Target {
        NONE("none"),
        MEMORY("folder on another device (tmpfs)"),
        DISK("folder on the disk of the logs"),
        S3("S3 with TLS");

        private final String label;

        Target(String label) {
            this.label = label;
        }
    }

    /** @param lag the age of the newest archived transaction afterwards, in seconds */
    record Turn(Round round, double lag) {}

    private final Map<String, List<Map<Target, List<Turn>>>> runsByData = new TreeMap<>();

    void add(String data, Map<Target, List<Turn>> run) {
        runsByData.computeIfAbsent(data, _ -> new ArrayList<>()).add(run);
    }

    String table() {
        StringBuilder table = new StringBuilder("| Data | Target | Writes | p99 | Lag |\n|---|---|---|---|---|\n");
        runsByData.forEach((data, runs) -> {
            table.append(String.format(
                    Locale.ROOT,
                    "| %s | %s | %.0f a second | %.0f ms | |%n",
                    data,
                    Target.NONE.label,
                    mean(turns(runs, Target.NONE), Round::perSecond),
                    mean(turns(runs, Target.NONE), Round::p99)));
            for (Target target : EnumSet.complementOf(EnumSet.of(Target.NONE))) {
                table.append(String.format(
                        Locale.ROOT,
                        "| | %s | %s | %s | %.1f s |%n",
                        target.label,
                        ratio(runs, target, Round::perSecond),
                        ratio(runs, target, Round::p99),
                        Figures.of(turns(runs, target), Turn::lag).worst()));
            }
        });
        return table.toString();
    }

    private static List<Turn> turns(List<Map<Target, List<Turn>>> runs, Target target) {
        return runs.stream().flatMap(run -> run.get(target).stream()).toList();
    }

    private static String ratio(List<Map<Target, List<Turn>>> runs, Target target, ToDoubleFunction<Round> figure) {
        Figures ratios = Figures.of(runs, run -> mean(run.get(target), figure) / mean(run.get(Target.NONE), figure));
        return String.format(Locale.ROOT, "%.3f ± %.3f", ratios.mean(), ratios.standardError());
    }

    private static double mean(List<Turn> turns, ToDoubleFunction<Round> figure) {
        return Figures.of(turns, turn -> figure.applyAsDouble(turn.round())).mean();
    }
}
