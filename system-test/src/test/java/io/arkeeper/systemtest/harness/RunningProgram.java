package io.arkeeper.systemtest.harness;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;

/** A running program that can be interrupted. */
public final class RunningProgram implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(8);
    private static final Duration POLL = Duration.ofMillis(20); // the exact moment matters

    private final List<String> command;
    private final Process process;
    private final Path output;

    private RunningProgram(List<String> command, Process process, Path output) {
        this.command = command;
        this.process = process;
        this.output = output;
    }

    public static RunningProgram of(List<String> command) {
        try {
            Path output = Files.createTempFile("output", ".txt");
            List<String> line = new ArrayList<>(List.of("env", "--default-signal=INT")); // ignored below a shell's &
            line.addAll(command);
            Process process = new ProcessBuilder(line)
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            process.getOutputStream().close();
            return new RunningProgram(command, process, output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The standard output and standard error so far. */
    public String told() {
        try {
            return Files.readString(output, UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns once its output matches this. */
    public RunningProgram awaitTold(String regex) {
        Pattern pattern = Pattern.compile(regex);
        return awaitMoment(
                "it told '" + regex + "'", () -> pattern.matcher(told()).find());
    }

    /** Returns once the condition holds. Fails if the program ends before. */
    public RunningProgram awaitMoment(String what, BooleanSupplier moment) {
        Awaitility.await()
                .atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(POLL)
                .until(() -> !process.isAlive() || moment.getAsBoolean());
        if (!moment.getAsBoolean()) {
            throw new AssertionError("%s ended with %d before %s: %s"
                    .formatted(String.join(" ", command), process.exitValue(), what, told()));
        }
        return this;
    }

    public ProcessHandle handle() {
        return process.toHandle();
    }

    /** Sends KILL, which a program cannot handle. */
    public Program.Ended kill() {
        process.destroyForcibly();
        return awaitEnd();
    }

    /** Sends TERM, or INT like Ctrl-C. */
    public Program.Ended signal(String name) {
        Program.run(List.of("kill", "-" + name, Long.toString(process.pid())), "");
        return awaitEnd();
    }

    /** Waits until the program ends by itself. */
    public Program.Ended awaitEnd() {
        try {
            if (!process.waitFor(TIMEOUT.toMinutes(), TimeUnit.MINUTES)) {
                throw new AssertionError(String.join(" ", command) + " did not end; so far: " + told());
            }
            return new Program.Ended(process.exitValue(), told());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while " + command.getFirst() + " was running", e);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
        try {
            Files.delete(output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
