package io.arkeeper.testing.outcomes;

import static java.util.stream.Collectors.partitioningBy;

import io.arkeeper.testing.outcomes.Outcome.Kind;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The runs of one step, judged by the whole record.
 *
 * @param repeated runs that failed or did not end, and for which later ones have made up
 */
record StepResult(List<ClassRun> passed, List<ClassRun> repeated, List<ClassRun> failed, List<Outcome> skipped) {

    static StepResult of(Path step, TestRecord record) {
        List<ClassRun> runs = TestRecord.runsIn(step);
        Map<Boolean, List<ClassRun>> madeUpFor =
                runs.stream().filter(run -> !run.succeeded()).collect(partitioningBy(record::isMadeUpFor));
        return new StepResult(
                runs.stream()
                        .filter(run -> run.succeeded()
                                && run.all(Kind.PASSED).findAny().isPresent())
                        .toList(),
                madeUpFor.getOrDefault(true, List.of()),
                madeUpFor.getOrDefault(false, List.of()),
                runs.stream().flatMap(record::lastingSkips).toList());
    }

    long passedTests() {
        return passed.stream().flatMap(run -> run.all(Kind.PASSED)).count();
    }

    /** What went wrong in an unsuccessful run. */
    static List<String> problems(ClassRun run) {
        if (run.time().isEmpty()) {
            return List.of(run.title() + " did not end: its JVM crashed or was stopped");
        }
        return run.all(Kind.FAILED)
                .map(failure -> (failure.name() + " " + run.variant()).strip() + " failed")
                .distinct()
                .toList();
    }
}
