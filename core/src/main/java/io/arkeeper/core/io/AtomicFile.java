package io.arkeeper.core.io;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Replaces a file in one step: a reader sees the old content or the new one, never a part of it. This class does not
 * wait for the disk, so the new content may not survive a power cut.
 */
public final class AtomicFile {

    private AtomicFile() {}

    @FunctionalInterface
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /** Writes a file with the usual permissions, by way of {@code FILE.partial}. */
    public static void write(Path file, Content content) throws IOException {
        Path partial = file.resolveSibling(file.getFileName() + ".partial");
        Files.deleteIfExists(partial);
        replace(file, partial, content);
    }

    /** Writes a file that only its owner may read. Several processes may write the same file at once. */
    public static void writePrivate(Path file, String text) throws IOException {
        Path partial = Files.createTempFile(file.toAbsolutePath().getParent(), "." + file.getFileName(), ".next");
        replace(file, partial, out -> out.write(text.getBytes(UTF_8)));
    }

    private static void replace(Path file, Path partial, Content content) throws IOException {
        try {
            try (OutputStream out = Files.newOutputStream(partial)) {
                content.writeTo(out);
            }
            Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(partial);
        }
    }
}
