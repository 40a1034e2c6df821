package io.arkeeper.member.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.arkeeper.core.io.AtomicFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;

/** The record of members that run on one machine. The text is its own version, because no two terms write the same. */
public record RecordFile(Path file) implements RecordStore {

    /** Names the file. It is no {@code ARKEEPER_} variable, because members of 0.6.0 refuse an unknown one. */
    public static final String VARIABLE = "ENSEMBLE_RECORD_FILE";

    @Override
    public Stored read() throws IOException {
        String text = Files.notExists(file) ? "" : new String(Files.readAllBytes(file), UTF_8);
        return new Stored(text, text);
    }

    @Override
    public void replace(Stored before, String text) throws IOException {
        try (FileChannel channel = FileChannel.open(file.resolveSibling(file.getFileName() + ".lock"), CREATE, WRITE);
                FileLock lock = channel.tryLock()) {
            if (lock == null || !read().equals(before)) {
                throw new IOException("another member writes " + file);
            }
            AtomicFile.write(file, out -> out.write(text.getBytes(UTF_8)));
        }
    }
}
