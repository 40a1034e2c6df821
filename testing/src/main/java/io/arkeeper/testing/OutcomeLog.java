package io.arkeeper.testing;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Writes for {@code scripts/test-summary} what Surefire's reports lack: classes and factories that skip themselves, and
 * classes whose JVM ends before they do. Each line has an event, {@code CLASS} or {@code CLASS#METHOD}, and a reason.
 */
public final class OutcomeLog implements TestExecutionListener {

    /** Maven sets it, so an IDE writes nothing. */
    private final Optional<Path> file = Optional.ofNullable(System.getProperty("test.reports"))
            .map(folder -> Path.of(folder, "outcomes-" + ProcessHandle.current().pid() + ".tsv"));

    @Override
    public void executionStarted(TestIdentifier test) {
        if (test.getSource().orElse(null) instanceof ClassSource) {
            write("started", test, "");
        }
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        write("skipped", test, reason);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
            write(
                    "skipped",
                    test,
                    result.getThrowable().map(Throwable::getMessage).orElse(""));
        }
        if (test.getSource().orElse(null) instanceof ClassSource) {
            write("finished", test, "");
        }
    }

    private void write(String event, TestIdentifier test, String reason) {
        if (file.isEmpty()) {
            return;
        }
        String name = switch (test.getSource().orElse(null)) {
            case ClassSource type -> type.getJavaClass().getSimpleName();
            case MethodSource method -> method.getJavaClass().getSimpleName() + "#" + method.getMethodName();
            case null, default -> test.getDisplayName();
        };
        try {
            Files.createDirectories(file.get().getParent());
            Files.writeString(
                    file.get(),
                    event + "\t" + name + "\t" + reason.strip().replaceAll("\\s+", " ") + "\n",
                    CREATE,
                    APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
