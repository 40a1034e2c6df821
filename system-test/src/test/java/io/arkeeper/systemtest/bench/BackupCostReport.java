package io.arkeeper.systemtest.bench;

import io.arkeeper.systemtest.bench.Requests.Round;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/** The table of {@link BackupCost}. */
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

    /** @param lag how far the backup is behind afterwards, in seconds */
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
                    writes(turns(runs, Target.NONE)),
                    p99(turns(runs, Target.NONE))));
            for (Target target : EnumSet.complementOf(EnumSet.of(Target.NONE))) {
                table.append(String.format(
                        Locale.ROOT,
                        "| | %s | %s | %s | %.2f s |%n",
                        target.label,
                        ratio(runs, target, BackupCostReport::writes),
                        ratio(runs, target, BackupCostReport::p99),
                        Figures.of(turns(runs, target), Turn::lag).mean()));
            }
        });
        return table.toString();
    }

    private static List<Turn> turns(List<Map<Target, List<Turn>>> runs, Target target) {
        return runs.stream().flatMap(run -> run.get(target).stream()).toList();
    }

    private static String ratio(
            List<Map<Target, List<Turn>>> runs, Target target, ToDoubleFunction<List<Turn>> figure) {
        Figures ratios = Figures.of(
                runs, run -> figure.applyAsDouble(run.get(target)) / figure.applyAsDouble(run.get(Target.NONE)));
        return String.format(Locale.ROOT, "%.3f ± %.3f", ratios.mean(), ratios.standardError());
    }

    /** The mean, because a median would hide a backup that stalls some turns. */
    private static double writes(List<Turn> turns) {
        return Figures.of(turns, turn -> turn.round().perSecond()).mean();
    }

    /** The median, because one stall sets the p99 of its turn, but hardly moves that of all requests. */
    private static double p99(List<Turn> turns) {
        return Figures.of(turns, turn -> turn.round().p99()).median();
    }
}
