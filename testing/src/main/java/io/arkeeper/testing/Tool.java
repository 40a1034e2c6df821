package io.arkeeper.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A program that a test runs to its end. Unless told otherwise, it has this process's folder and environment, an empty input
 * and two minutes. Each setting returns a copy.
 */
public final class Tool {

    /**
     * How a program ended.
     *
     * @param output standard output and standard error together, unless {@link #errorsApart()}
     * @param errors standard error with {@link #errorsApart()}, otherwise empty
     */
    public record Result(int exitCode, String output, String errors) {}

    private final List<String> command;
    private final Consumer<ProcessBuilder> settings;
    private final String input;
    private final Duration timeout;

    private Tool(List<String> command, Consumer<ProcessBuilder> settings, String input, Duration timeout) {
        this.command = List.copyOf(command);
        this.settings = settings;
        this.input = input;
        this.timeout = timeout;
    }

    public static Tool of(List<String> command) {
        return new Tool(command, builder -> builder.redirectErrorStream(true), "", Duration.ofMinutes(2));
    }

    public static Tool of(String... command) {
        return of(List.of(command));
    }

    /** One of {@link OtherPrograms}. */
    public static Tool require(String name) {
        return of(OtherPrograms.require(name).toString());
    }

    /** A program of the JDK that runs the tests, such as {@code java}. */
    public static Tool ofJdk(String name) {
        return of(Path.of(System.getProperty("java.home"), "bin", name).toString());
    }

    public Path program() {
        return Path.of(command.getFirst());
    }

    /** Adds to those that it has. */
    public Tool arguments(String... more) {
        return new Tool(Stream.concat(command.stream(), Stream.of(more)).toList(), settings, input, timeout);
    }

    public Tool in(Path folder) {
        return and(builder -> builder.directory(folder.toFile()));
    }

    /** Its folder and its {@code HOME}, so that the user's configuration cannot affect a test. */
    public Tool atHome(Path home) {
        return in(home).with(Map.of("HOME", home.toString()));
    }

    public Tool with(Map<String, String> variables) {
        return and(builder -> builder.environment().putAll(variables));
    }

    /** Removes variables that it has so far, by their names. */
    public Tool without(Predicate<String> names) {
        return and(builder -> builder.environment().keySet().removeIf(names));
    }

    public Tool errorsApart() {
        return and(builder -> builder.redirectErrorStream(false));
    }

    public Tool input(String text) {
        return new Tool(command, settings, text, timeout);
    }

    public Tool within(Duration limit) {
        return new Tool(command, settings, input, limit);
    }

    private Tool and(Consumer<ProcessBuilder> setting) {
        return new Tool(command, settings.andThen(setting), input, timeout);
    }

    /** For a program that keeps running, such as a server. Input and time limit do not apply. */
    public ProcessBuilder builder() {
        ProcessBuilder builder = new ProcessBuilder(command);
        settings.accept(builder);
        return builder;
    }

    /**
     * @throws AssertionError if it does not end in time; it is then killed, with its descendants
     * @throws UncheckedIOException if it cannot be started
     */
    public Result run() {
        // Files, because a full pipe would block the program.
        try (TemporaryFile in = new TemporaryFile();
                TemporaryFile output = new TemporaryFile();
                TemporaryFile errors = new TemporaryFile()) {
            Process process = builder()
                    .redirectInput(Files.writeString(in.path(), input).toFile())
                    .redirectOutput(output.path().toFile())
                    .redirectError(errors.path().toFile())
                    .start();
            if (!endsInTime(process)) {
                throw new AssertionError("%s did not end within %d s; so far: %s%s"
                        .formatted(command, timeout.toSeconds(), output.text(), errors.text()));
            }
            return new Result(process.exitValue(), output.text(), errors.text());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs it {@link #atHome}. */
    public Result run(Path home, Map<String, String> variables, String... arguments) {
        return atHome(home).with(variables).arguments(arguments).run();
    }

    /** Runs it, fails unless it succeeds, and returns its output. */
    public String ok() {
        Result result = run();
        if (result.exitCode() != 0) {
            throw new AssertionError(
                    "%s ended with %d: %s%s".formatted(command, result.exitCode(), result.output(), result.errors()));
        }
        return result.output();
    }

    /** The same {@link #atHome}. */
    public String ok(Path home, String... arguments) {
        return atHome(home).arguments(arguments).ok();
    }

    private boolean endsInTime(Process process) {
        try {
            return process.waitFor(timeout);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while " + command.getFirst() + " was running", e);
        } finally {
            if (process.isAlive()) {
                List<ProcessHandle> descendants = process.descendants().toList();
                process.destroyForcibly();
                descendants.forEach(ProcessHandle::destroyForcibly);
                process.onExit().join();
            }
        }
    }

    private record TemporaryFile(Path path) implements AutoCloseable {

        TemporaryFile() throws IOException {
            this(Files.createTempFile("tool-", ".txt"));
        }

        /** Bytes that are not UTF-8 are replaced. */
        String text() throws IOException {
            return new String(Files.readAllBytes(path), UTF_8);
        }

        @Override
        public void close() throws IOException {
            Files.delete(path);
        }
    }
}
