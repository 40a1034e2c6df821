package io.arkeeper.member.backup.store;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Writes with {@code O_DIRECT}. Filling the page cache costs as much processor time as compression and encryption
 * together, and a backup is rarely read soon.
 */
final class DirectWrite {

    private static final int ALIGNMENT = 64 << 10;
    private static final int STEP = 256 << 10; // the transaction log may wait for the same disk

    private DirectWrite() {}

    /**
     * Writes the beginning of the content into an existing file.
     *
     * @return how many bytes; 0 after any failure, so that an ordinary write succeeds or names the cause
     */
    static int beginning(Path file, byte[] content) {
        int length = content.length - content.length % ALIGNMENT;
        if (length < 2 * STEP) { // not worth a second channel
            return 0;
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE, direct());
                Arena arena = Arena.ofConfined()) {
            ByteBuffer buffer = arena.allocate(STEP, ALIGNMENT).asByteBuffer();
            for (int at = 0; at < length; ) {
                at += channel.write(buffer.clear()
                        .put(content, at, Math.min(STEP, length - at))
                        .flip());
            }
            return length;
        } catch (IOException | UnsupportedOperationException | ReflectiveOperationException e) {
            return 0;
        }
    }

    /** By reflection, because the compiler's warning about this class cannot be suppressed. */
    private static OpenOption direct() throws ReflectiveOperationException {
        return (OpenOption) Class.forName("com.sun.nio.file.ExtendedOpenOption")
                .getField("DIRECT")
                .get(null);
    }
}
