package io.arkeeper.cli.text;

import java.util.ArrayList;
import java.util.List;

/**
 * Compares two texts line by line, like {@code diff -u}.
 *
 * <p>java-diff-utils would replace only {@link #compare}: it has no bound on its work, which is quadratic for a znode
 * that was rewritten.
 */
public final class LineDiff {
    private static final int CONTEXT = 3; // lines
    private static final long MOST_PAIRS = 4_000_000; // beyond it, the differing middle is shown as replaced

    private LineDiff() {}

    /** Each line begins with a space, a minus or a plus; {@code ...} stands for equal lines that are left out. */
    public static List<String> of(List<String> from, List<String> to) {
        int head = 0;
        while (head < Math.min(from.size(), to.size()) && from.get(head).equals(to.get(head))) {
            head++;
        }
        int tail = 0;
        while (head + tail < Math.min(from.size(), to.size())
                && from.reversed().get(tail).equals(to.reversed().get(tail))) {
            tail++;
        }
        List<String> lines = new ArrayList<>();
        from.subList(0, head).forEach(line -> lines.add(" " + line));
        compare(from.subList(head, from.size() - tail), to.subList(head, to.size() - tail), lines);
        from.subList(from.size() - tail, from.size()).forEach(line -> lines.add(" " + line));
        return nearChanges(lines);
    }

    /** By the longest common subsequence. */
    private static void compare(List<String> from, List<String> to, List<String> lines) {
        int i = 0;
        int j = 0;
        if ((long) from.size() * to.size() <= MOST_PAIRS) {
            int[][] common = new int[from.size() + 1][to.size() + 1];
            for (int a = from.size() - 1; a >= 0; a--) {
                for (int b = to.size() - 1; b >= 0; b--) {
                    common[a][b] = from.get(a).equals(to.get(b))
                            ? common[a + 1][b + 1] + 1
                            : Math.max(common[a + 1][b], common[a][b + 1]);
                }
            }
            while (i < from.size() && j < to.size()) {
                if (from.get(i).equals(to.get(j))) {
                    lines.add(" " + from.get(i++));
                    j++;
                } else if (common[i + 1][j] >= common[i][j + 1]) {
                    lines.add("-" + from.get(i++));
                } else {
                    lines.add("+" + to.get(j++));
                }
            }
        }
        from.subList(i, from.size()).forEach(line -> lines.add("-" + line));
        to.subList(j, to.size()).forEach(line -> lines.add("+" + line));
    }

    private static List<String> nearChanges(List<String> lines) {
        List<String> shown = new ArrayList<>();
        boolean skips = false;
        for (int i = 0; i < lines.size(); i++) {
            boolean isNear = lines.subList(Math.max(0, i - CONTEXT), Math.min(lines.size(), i + CONTEXT + 1)).stream()
                    .anyMatch(line -> !line.startsWith(" "));
            if (isNear || !skips) {
                shown.add(isNear ? lines.get(i) : "...");
            }
            skips = !isNear;
        }
        return shown;
    }
}
