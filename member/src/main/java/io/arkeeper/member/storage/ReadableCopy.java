package io.arkeeper.member.storage;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import io.arkeeper.core.database.FileKind;
import io.arkeeper.core.database.Finding;
import io.arkeeper.core.io.Directories;
import io.arkeeper.member.storage.DatabaseFiles.Named;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies what can be read of a file. A block that cannot be read becomes bytes of {@code 0xff}, because zeros would look like the
 * end of a log, and the copy would pass for sound.
 */
public final class ReadableCopy {

    private static final Logger LOG = LoggerFactory.getLogger(ReadableCopy.class);
    private static final int BLOCK = 4096; // bytes: a page, the least that a buffered read can lose
    private static final int CHUNK = 64 * BLOCK;

    private ReadableCopy() {}

    /** The target must not exist, and is on the disk afterwards. */
    public static void copy(Path file, Path target) throws IOException {
        try {
            Files.copy(file, target, StandardCopyOption.COPY_ATTRIBUTES);
        } catch (IOException e) { // it does not say which file has failed; an error of writing comes again
            Files.deleteIfExists(target);
            copyBlocks(file, target, FileBytes::open);
        }
        Directories.force(target);
    }

    static void copyBlocks(Path file, Path target, FileBytes.Opener opener) throws IOException {
        long unreadable = 0;
        try (FileBytes source = opener.open(file);
                FileChannel out = FileChannel.open(target, CREATE_NEW, WRITE)) {
            ByteBuffer buffer = ByteBuffer.allocate(CHUNK);
            long size = source.size();
            for (long offset = 0; offset < size; ) {
                if (!read(source, buffer, offset, Math.min(CHUNK, size - offset))) {
                    long rest = Math.min(BLOCK - offset % BLOCK, size - offset);
                    if (!read(source, buffer, offset, rest)) { // the error may be in a later block of the chunk
                        unreadable += rest;
                        spoil(buffer, (int) rest);
                    }
                }
                offset += write(out, buffer, offset);
            }
            if (unreadable > 0) {
                LOG.warn(
                        "cannot read {} bytes of {}; its copy has other bytes there, and is damaged", unreadable, file);
                if (isSoundLog(
                        target)) { // within a record's length, the bytes can look like a write that a crash cut short
                    spoil(buffer, 1);
                    write(out, buffer, 0);
                }
            }
        }
    }

    /** Whether the buffer now has some of these bytes. */
    private static boolean read(FileBytes source, ByteBuffer buffer, long offset, long length) {
        try {
            boolean hasBytes = source.read(buffer.clear().limit((int) length), offset) > 0;
            buffer.flip();
            return hasBytes;
        } catch (IOException e) {
            return false;
        }
    }

    private static void spoil(ByteBuffer buffer, int length) {
        Arrays.fill(buffer.array(), 0, length, (byte) 0xff);
        buffer.clear().limit(length);
    }

    private static int write(FileChannel out, ByteBuffer buffer, long offset) throws IOException {
        while (buffer.hasRemaining()) {
            out.write(buffer, offset + buffer.position());
        }
        return buffer.limit();
    }

    private static boolean isSoundLog(Path file) throws IOException {
        OptionalLong zxid = FileKind.LOG.zxidOf(file.getFileName().toString());
        return zxid.isPresent()
                && LogReader.read(new Named(file, zxid.getAsLong()), true, FileBytes::open).findings().stream()
                        .noneMatch(Finding::isDamage);
    }
}
