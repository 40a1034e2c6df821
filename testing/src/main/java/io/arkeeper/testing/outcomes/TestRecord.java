package io.arkeeper.testing.outcomes;

import static java.util.Comparator.comparing;

import io.arkeeper.testing.outcomes.Outcome.Kind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The runs of all steps, by which each single run is judged. */
record TestRecord(List<ClassRun> runs) {

    static TestRecord read(Path record) {
        return new TestRecord(runsIn(record));
    }

    /** The runs of a record or of one step, the earliest first. */
    static List<ClassRun> runsIn(Path folder) {
        try (Stream<Path> entries = Files.list(folder)) {
            // Not Files.walk, which fails if another JVM renames a file meanwhile.
            return entries.flatMap(entry -> {
                        if (Files.isDirectory(entry)) {
                            return runsIn(entry).stream();
                        }
                        return entry.toString().endsWith(ClassRun.SUFFIX)
                                ? ClassRun.read(entry).stream()
                                : Stream.<ClassRun>empty();
                    })
                    .sorted(comparing(ClassRun::start))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The methods that need not run again. One failure repeats the others of its run, which may depend on each other. */
    Stream<String> passedMethods(String variant) {
        return runs.stream()
                .filter(run -> run.succeeded() && run.variant().equals(variant))
                .flatMap(run -> run.methods().stream().filter(method -> passed(List.of(run), method)));
    }

    /** Whether later runs have done what an unsuccessful one was to do. A skip does not make up for a failure. */
    boolean isMadeUpFor(ClassRun run) {
        List<ClassRun> later = successfulAfter(run);
        return later.stream().flatMap(each -> each.methods().stream()).toList().containsAll(run.methods())
                && later.stream()
                        .anyMatch(each -> each.all(Kind.PASSED).findAny().isPresent())
                && run.all(Kind.FAILED).allMatch(failure -> passed(later, failure.id()));
    }

    /** The skips of a run that no later run has repeated or passed. */
    Stream<Outcome> lastingSkips(ClassRun run) {
        List<ClassRun> later = successfulAfter(run);
        return run.all(Kind.SKIPPED)
                .filter(skip -> later.stream()
                        .flatMap(each -> each.outcomes().stream())
                        .noneMatch(outcome -> outcome.isWithin(skip.id())));
    }

    private List<ClassRun> successfulAfter(ClassRun run) {
        return runs.stream()
                .filter(other ->
                        other.title().equals(run.title()) && other.start().isAfter(run.start()))
                .filter(ClassRun::succeeded)
                .toList();
    }

    private static boolean passed(List<ClassRun> runs, String id) {
        return runs.stream().flatMap(run -> run.all(Kind.PASSED)).anyMatch(outcome -> outcome.isWithin(id));
    }
}
