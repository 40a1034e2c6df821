package io.arkeeper.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the modules' main code says, for tests that compare the manual with it. */
public final class SourceCode {

    private SourceCode() {}

    /** All of it, with each text in one piece wherever a line ends within it. */
    public static String of(String... modules) {
        return List.of(modules).stream()
                .map(module -> Path.of("..", module, "src", "main", "java"))
                .map(SourceCode::read)
                .collect(Collectors.joining())
                .replaceAll("\"\\s*\\+\\s*\"", "");
    }

    /** The golden files, which tests compare with the JSON that the code writes. */
    public static String goldenJson() {
        return read(Path.of("..", "core", "src", "test", "resources", "json"));
    }

    private static String read(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            StringBuilder code = new StringBuilder();
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                code.append(Files.readString(file));
            }
            return code.toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
