package io.arkeeper.testing;

import java.time.Duration;
import java.util.Optional;
import java.util.Timer;
import java.util.TimerTask;
import org.junit.platform.engine.ConfigurationParameters;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Ends a JVM of Maven in which no test has started or finished for twice the default timeout. JUnit's timeout only
 * interrupts, which ends no blocked read, and Surefire's waits for the running test.
 */
public final class HangMonitor implements TestExecutionListener {

    private Optional<Duration> limit = Optional.empty();
    private Optional<Timer> timer = Optional.empty();

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        ConfigurationParameters settings = plan.getConfigurationParameters();
        boolean isOn = System.getProperty("test.reports") != null
                && !settings.get("junit.jupiter.execution.timeout.mode").equals(Optional.of("disabled"));
        limit = settings.get("junit.jupiter.execution.timeout.default")
                .filter(text -> isOn && text.matches("[0-9]+[smh]"))
                .map(text -> Duration.parse("PT" + text).multipliedBy(2));
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        restart(test);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        restart(test);
    }

    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        timer.ifPresent(Timer::cancel);
    }

    private void restart(TestIdentifier last) {
        timer.ifPresent(Timer::cancel);
        timer = limit.map(longest -> {
            Timer next = new Timer("hang-monitor", true);
            next.schedule(
                    new TimerTask() {
                        @Override
                        public void run() {
                            System.err.println("error: the tests hang at " + last.getUniqueId() + "; ending their JVM");
                            ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
                            Runtime.getRuntime().halt(1);
                        }
                    },
                    longest.toMillis());
            return next;
        });
    }
}
