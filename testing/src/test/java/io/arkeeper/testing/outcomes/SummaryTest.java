package io.arkeeper.testing.outcomes;

import static io.arkeeper.testing.outcomes.Samples.World.BROKEN;
import static io.arkeeper.testing.outcomes.Samples.World.KILLED;
import static io.arkeeper.testing.outcomes.Samples.World.SOUND;
import static io.arkeeper.testing.outcomes.Samples.World.WITHOUT_TOOLS;
import static io.arkeeper.testing.outcomes.Samples.run;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.testing.outcomes.Samples.Prepared;
import io.arkeeper.testing.outcomes.Samples.Rare;
import io.arkeeper.testing.outcomes.Samples.Shaky;
import io.arkeeper.testing.outcomes.Samples.Steady;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Maven ignores failed tests for {@code scripts/test}, so the summary decides. */
final class SummaryTest {

    @TempDir
    private Path record;

    private record Printed(boolean passed, String text) {}

    @Test
    void passedTestsAndExpectedSkipsPass() throws IOException {
        run(step(), SOUND, Steady.class, Rare.class);

        Printed summary = summary("Steady#quick");

        assertThat(summary.text())
                .contains(" Steady\n", "  Rare: too rare\n")
                .endsWith("2 tests passed in 1 classes, 0 classes failed, 1 skips\n");
        assertThat(summary.passed()).isTrue();
    }

    @Test
    void aFailureOfARowOrOfAClassFails() throws IOException {
        run(step(), BROKEN, Steady.class, Shaky.class, Prepared.class);

        assertFails("", "error: Shaky#rows failed\n", "error: Prepared failed\n");
    }

    @Test
    void anUnexpectedSkipFails() throws IOException {
        run(step(), WITHOUT_TOOLS, Shaky.class);

        assertFails("", "  Shaky#rows: Assumption failed: no tool here\n", "Shaky#rows was skipped, which is not");
    }

    @Test
    void aClassThatDoesNotEndFails() throws IOException {
        run(step(), SOUND, Steady.class);
        run(step(), KILLED, Shaky.class);

        assertFails("", "Shaky did not end");
    }

    @Test
    void aFailureOfJUnitItselfFails() throws IOException {
        run(step(), SOUND, Steady.class);
        OutcomeLog log = new OutcomeLog(Optional.of(new CurrentStep(step(), "")));
        TestPlan plan = LauncherFactory.create()
                .discover(LauncherDiscoveryRequestBuilder.request().build());
        log.testPlanExecutionStarted(plan);

        plan.getRoots().forEach(engine -> log.executionFinished(engine, TestExecutionResult.failed(null)));

        assertFails("", "error: JUnit Jupiter failed");
    }

    @Test
    void noTestAtAll_andANamedTestThatDidNotRunFail() throws IOException {
        run(step(), SOUND, Rare.class);
        assertFails("", "no test passed");

        run(step(), SOUND, Steady.class);
        assertFails("Steady,Rare,Misspelt#a*", "error: Rare did not run", "error: Misspelt did not run");
    }

    @Test
    void aFailureCountsUntilItsTestHasPassed_andASkipIsNoPass() throws IOException {
        run(step(), BROKEN, Shaky.class);
        run(record.resolve("later"), WITHOUT_TOOLS, Shaky.class);
        assertFails("", "Shaky#rows failed");

        run(record.resolve("later"), SOUND, Shaky.class);
        assertThat(summary("").passed()).isTrue();
    }

    private void assertFails(String named, String... texts) {
        Printed summary = summary(named);
        assertThat(summary.text()).contains(texts);
        assertThat(summary.passed()).isFalse();
    }

    private Path step() {
        return record.resolve("quick");
    }

    private Printed summary(String named) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        boolean passed = Summary.print(step(), named, Optional.of(List.of("Rare")), new PrintStream(out, true, UTF_8));
        return new Printed(passed, out.toString(UTF_8));
    }
}
