package io.arkeeper.testing.outcomes;

import io.arkeeper.testing.outcomes.Outcome.Kind;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The end of {@code scripts/test}: the slowest classes, and what was skipped or has failed. Maven ignores failed tests
 * there, so this exit code decides. The arguments are the step's folder, and Maven's list of named tests or nothing.
 */
public final class Summary {

    private Summary() {}

    public static void main(String[] arguments) throws IOException {
        String file = System.getenv().getOrDefault("ARKEEPER_TEST_EXPECTED_SKIPS", "");
        Optional<List<String>> expectedSkips =
                file.isEmpty() ? Optional.empty() : Optional.of(Files.readAllLines(Path.of(file)));
        System.exit(print(Path.of(arguments[0]), arguments[1], expectedSkips, System.out) ? 0 : 1);
    }

    /** @param expectedSkips lines of {@code CLASS} or {@code CLASS#METHOD}; if empty, any test may skip itself */
    static boolean print(Path step, String named, Optional<List<String>> expectedSkips, PrintStream out) {
        TestRecord record = TestRecord.read(step.resolve(".."));
        StepResult result = StepResult.of(step, record);
        List<String> errors = new ArrayList<>();
        result.failed().forEach(run -> errors.addAll(StepResult.problems(run)));

        out.println("\nThe slowest classes, in seconds:");
        times(result.passed()).limit(10).forEach(out::println);
        out.println(result.skipped().isEmpty() ? "\nSkipped: nothing" : "\nSkipped:");
        result.skipped().stream()
                .map(skip -> "  " + skip.name() + ": " + skip.reason())
                .distinct()
                .forEach(out::println);
        expectedSkips.ifPresent(expected -> result.skipped().stream()
                .filter(skip -> !expected.contains(skip.name()) && !expected.contains(className(skip.name())))
                .forEach(skip -> errors.add(skip.name() + " was skipped, which is not expected")));

        // Maven also passes if a name matches no test.
        Stream.of(named.split(","))
                .map(name -> className(name.strip()))
                .filter(name -> name.matches("\\w+"))
                .filter(name -> record.runs().stream()
                        .noneMatch(run -> run.name().equals(name)
                                && run.outcomes().stream().anyMatch(each -> each.kind() != Kind.SKIPPED)))
                .forEach(name -> errors.add(name + " did not run; see the skips above, or check the name"));
        if (result.passed().isEmpty() && result.repeated().isEmpty() && named.isEmpty()) {
            errors.add("no test passed");
        }

        out.println();
        errors.stream().distinct().forEach(error -> out.println("error: " + error));
        out.printf(
                "%d tests passed in %d classes, %d classes failed, %d skips%n",
                result.passedTests(),
                result.passed().size(),
                result.failed().size(),
                result.skipped().size());
        return errors.isEmpty();
    }

    /** One line for each run that has ended, the slowest first. */
    static Stream<String> times(List<ClassRun> runs) {
        return runs.stream()
                .filter(run -> run.time().isPresent())
                .sorted(Comparator.comparing((ClassRun run) -> run.time().orElse(Duration.ZERO))
                        .reversed())
                .map(run -> "%6d %s".formatted(run.time().orElseThrow().toSeconds(), run.title()));
    }

    private static String className(String test) {
        return test.replaceFirst("#.*", "");
    }
}
