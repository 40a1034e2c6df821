package io.arkeeper.testing.outcomes;

import io.arkeeper.testing.outcomes.Outcome.Kind;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Records each class when it begins, and again when it ends. Surefire's reports lack classes that skip themselves, and
 * those whose JVM ends before they do.
 */
public final class OutcomeLog implements TestExecutionListener {

    private record Begun(Path file, ClassRun run) {}

    private final Optional<CurrentStep> step;
    private final Map<TestIdentifier, Begun> classes = new HashMap<>();
    private @Nullable TestPlan plan;

    public OutcomeLog() {
        this(CurrentStep.ofThisJvm());
    }

    OutcomeLog(Optional<CurrentStep> step) {
        this.step = step;
    }

    @Override
    public synchronized void testPlanExecutionStarted(TestPlan started) {
        plan = started;
    }

    @Override
    public synchronized void executionStarted(TestIdentifier test) {
        if (classOf(test).equals(test) && test.getParentId().isPresent()) {
            begin(test);
        }
    }

    private void begin(TestIdentifier test) {
        if (step.isEmpty()) {
            return;
        }
        List<String> methods = plan().getDescendants(test).stream()
                .filter(each -> each.getSource().orElse(null) instanceof MethodSource)
                .map(TestIdentifier::getUniqueId)
                .toList();
        Begun begun = new Begun(
                step.get().folder().resolve(UUID.randomUUID() + ClassRun.SUFFIX),
                new ClassRun(
                        name(test), step.get().variant(), Instant.now(), methods, new ArrayList<>(), Optional.empty()));
        classes.put(test, begun);
        begun.run().write(begun.file());
    }

    @Override
    public synchronized void executionSkipped(TestIdentifier test, String reason) {
        executionStarted(test);
        add(test, Kind.SKIPPED, reason);
        end(test);
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        switch (result.getStatus()) {
            case FAILED -> {
                if (test.getParentId().isEmpty()) {
                    begin(test); // the engine itself has failed, perhaps before any class
                }
                add(test, Kind.FAILED, "");
            }
            case ABORTED ->
                add(
                        test,
                        Kind.SKIPPED,
                        result.getThrowable().map(Throwable::getMessage).orElse(""));
            case SUCCESSFUL -> {
                if (test.isTest()) {
                    add(test, Kind.PASSED, "");
                }
            }
        }
        end(test);
    }

    private void add(TestIdentifier test, Kind kind, String reason) {
        Begun begun = classes.get(classOf(test));
        if (begun != null) {
            begun.run().outcomes().add(new Outcome(kind, test.getUniqueId(), name(test), reason.strip()));
        }
    }

    private void end(TestIdentifier test) {
        if (classes.remove(test) instanceof Begun(Path file, ClassRun run)) {
            Duration time = Duration.between(run.start(), Instant.now());
            new ClassRun(run.name(), run.variant(), run.start(), run.methods(), run.outcomes(), Optional.of(time))
                    .write(file);
        }
    }

    /** The outermost class; for the engine, the engine. */
    private TestIdentifier classOf(TestIdentifier test) {
        return upFrom(test)
                .filter(each -> each.getParentId().isPresent())
                .reduce((_, outer) -> outer)
                .orElse(test);
    }

    private String name(TestIdentifier test) {
        return classOf(test).getLegacyReportingName().replaceFirst(".*[.$]", "")
                + upFrom(test)
                        .flatMap(each -> each.getSource().stream())
                        .filter(MethodSource.class::isInstance)
                        .map(method -> "#" + ((MethodSource) method).getMethodName())
                        .findFirst()
                        .orElse("");
    }

    private Stream<TestIdentifier> upFrom(TestIdentifier test) {
        return Stream.concat(Stream.of(test), plan().getParent(test).stream().flatMap(this::upFrom));
    }

    private TestPlan plan() {
        return Objects.requireNonNull(plan);
    }
}
