package io.arkeeper.cli.terminal;

import io.arkeeper.cli.operation.Stopwatch;
import java.io.PrintWriter;
import java.util.List;

/** Shows one line per item. On a terminal all lines are rewritten; elsewhere each changed line is printed. */
public final class LiveLines {

    private final PrintWriter out;
    private final Stopwatch stopwatch;
    private List<String> shown = List.of();
    private final boolean rewrites;
    private int linesToReplace;

    public LiveLines(PrintWriter out, boolean isTerminal, Stopwatch stopwatch) {
        this.out = out;
        this.rewrites = isTerminal;
        this.stopwatch = stopwatch;
    }

    public void show(List<String> lines) {
        show(lines, () -> {});
    }

    /** @param above prints text that stays above the lines; called only if a line has changed */
    public void show(List<String> lines, Runnable above) {
        List<String> before = shown;
        List<String> changed =
                lines.stream().filter(line -> !before.contains(line)).toList();
        if (changed.isEmpty()) {
            return;
        }
        shown = List.copyOf(lines);
        if (rewrites && linesToReplace > 0) {
            out.printf("\u001b[%dA\u001b[J", linesToReplace); // up to their first, and clear from there
        }
        above.run();
        (rewrites ? lines : changed).forEach(line -> out.printf("%7s  %s%n", stopwatch, line));
        linesToReplace = lines.size();
        out.flush();
    }
}
