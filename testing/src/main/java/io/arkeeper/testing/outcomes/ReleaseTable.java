package io.arkeeper.testing.outcomes;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The end of {@code scripts/verify-release}: the time of each class, and one table of what passed, failed and was
 * skipped. The argument is the record, whose {@code steps.tsv} has a line for each attempt at a step.
 */
public final class ReleaseTable {

    private static final int BUDGET_MINUTES = 180;
    private static final Set<String> OUTSIDE_THE_BUDGET = Set.of("soak", "twin");

    /** @param result "passed", "failed", "stopped", "not run", or "skipped" with its reason */
    private record Attempt(String step, String result, long seconds) {

        static Attempt parse(String line) {
            String[] fields = line.split("\t");
            return new Attempt(fields[0], fields[1], Long.parseLong(fields[2]));
        }
    }

    private ReleaseTable() {}

    public static void main(String[] arguments) throws IOException {
        print(Path.of(arguments[0]), System.out);
    }

    static void print(Path folder, PrintStream out) throws IOException {
        TestRecord record = TestRecord.read(folder);
        List<Attempt> attempts = Files.readAllLines(folder.resolve("steps.tsv")).stream()
                .map(Attempt::parse)
                .toList();
        Map<String, List<Attempt>> steps =
                attempts.stream().collect(groupingBy(Attempt::step, LinkedHashMap::new, toList()));

        out.println("\nThe time of each class, in seconds:");
        Summary.times(record.runs()).forEach(out::println);
        out.println("\n| Step | Result | Minutes |\n|---|---|---|");
        steps.forEach((step, tries) -> printStep(tries, StepResult.of(folder.resolve(step), record), out));
        double minutes = minutes(attempts.stream()
                .filter(attempt -> !OUTSIDE_THE_BUDGET.contains(attempt.step()))
                .toList());
        out.printf(
                Locale.ROOT,
                "| all but soak and twin | %s the budget of %d minutes | %.1f |%n",
                minutes > BUDGET_MINUTES ? "over" : "within",
                BUDGET_MINUTES,
                minutes);
    }

    private static void printStep(List<Attempt> attempts, StepResult classes, PrintStream out) {
        String result = attempts.getLast().result();
        if (result.equals("passed")
                && attempts.stream().anyMatch(attempt -> attempt.result().equals("failed"))) {
            result = "passed when repeated";
        }
        if (!classes.passed().isEmpty()) {
            result += "; %d tests passed in %d classes"
                    .formatted(classes.passedTests(), classes.passed().size());
        }
        out.printf(Locale.ROOT, "| %s | %s | %.1f |%n", attempts.getLast().step(), result, minutes(attempts));
        classes.failed().stream()
                .flatMap(run -> StepResult.problems(run).stream())
                .distinct()
                .forEach(problem -> printDetail(problem, out));
        classes.repeated().stream()
                .map(run -> "%s passed when repeated; before, %s"
                        .formatted(run.title(), String.join(", ", StepResult.problems(run))))
                .distinct()
                .forEach(repeated -> printDetail(repeated, out));
        classes.skipped().stream()
                .map(skip -> skip.name() + " was skipped: " + skip.reason())
                .distinct()
                .forEach(skip -> printDetail(skip, out));
    }

    private static void printDetail(String text, PrintStream out) {
        out.println("| | " + text.replace("|", "\\|") + " | |");
    }

    private static double minutes(List<Attempt> attempts) {
        return attempts.stream().mapToLong(Attempt::seconds).sum() / 60.0;
    }
}
