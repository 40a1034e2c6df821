package io.arkeeper.testing.outcomes;

import io.arkeeper.testing.outcomes.Outcome.Kind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One run of a test class. Tags choose methods, so several runs may each have a part of a class.
 *
 * @param variant what tells this run from another of the same methods, such as "with pools"; usually empty
 * @param methods the unique ids of the methods that were to run
 * @param time empty if the class has not ended, because its JVM crashed or was stopped
 */
record ClassRun(
        String name,
        String variant,
        Instant start,
        List<String> methods,
        List<Outcome> outcomes,
        Optional<Duration> time) {

    static final String SUFFIX = ".run";

    String title() {
        return (name + " " + variant).strip();
    }

    boolean succeeded() {
        return time.isPresent() && all(Kind.FAILED).findAny().isEmpty();
    }

    Stream<Outcome> all(Kind kind) {
        return outcomes.stream().filter(outcome -> outcome.kind() == kind);
    }

    /** Replaces the file at once, so that a process that is killed leaves a whole one. */
    void write(Path file) {
        List<String> lines = new ArrayList<>();
        lines.add(line(
                name, variant, start.toString(), time.map(Duration::toString).orElse("")));
        methods.forEach(method -> lines.add(line(method)));
        outcomes.forEach(each -> lines.add(line(each.kind().name(), each.id(), each.name(), each.reason())));
        try {
            Path next = Files.write(file.resolveSibling(file.getFileName() + ".next"), lines);
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Empty for an empty file, which a power cut can leave. */
    static Optional<ClassRun> read(Path file) {
        List<String[]> lines;
        try {
            lines = Files.readAllLines(file).stream()
                    .map(line -> line.split("\t", -1))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return lines.stream()
                .findFirst()
                .map(head -> new ClassRun(
                        head[0],
                        head[1],
                        Instant.parse(head[2]),
                        lines.stream()
                                .filter(fields -> fields.length == 1)
                                .map(fields -> fields[0])
                                .toList(),
                        lines.stream()
                                .skip(1)
                                .filter(fields -> fields.length > 1)
                                .map(fields -> new Outcome(Kind.valueOf(fields[0]), fields[1], fields[2], fields[3]))
                                .toList(),
                        Optional.of(head[3]).filter(text -> !text.isEmpty()).map(Duration::parse)));
    }

    private static String line(String... fields) {
        return String.join(
                "\t",
                Stream.of(fields).map(field -> field.replaceAll("\\s+", " ")).toList());
    }
}
