package io.arkeeper.testing;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Random;

/**
 * One fault of one file.
 *
 * @param offset where a bit, a page or the end of the file was taken
 */
public record FileDamage(Kind kind, Path file, int offset) {

    public static final int PAGE = 4096;

    public enum Kind {
        NONE,
        BIT,
        PAGE_OF_ZEROS,
        CUT,
        MISSING,
        DOUBLED
    }

    /** Without the zeros at the end. */
    public static int usedBytes(byte[] bytes) {
        int end = bytes.length;
        while (end > 0 && bytes[end - 1] == 0) {
            end--;
        }
        return end;
    }

    public static FileDamage inflict(Kind kind, Path file, Random random) throws IOException {
        return inflict(kind, file, random.nextInt(usedBytes(Files.readAllBytes(file))), random);
    }

    /** It changes the file in place, so a running server can go on appending. */
    public static FileDamage inflict(Kind kind, Path file, int at, Random random) throws IOException {
        int offset = kind == Kind.PAGE_OF_ZEROS ? at - at % PAGE : at;
        try (FileChannel bytes = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            switch (kind) {
                case NONE -> {}
                case BIT -> {
                    ByteBuffer one = ByteBuffer.allocate(1);
                    bytes.read(one, offset);
                    bytes.write(
                            one.put(0, (byte) (one.get(0) ^ (1 << random.nextInt(Byte.SIZE))))
                                    .flip(),
                            offset);
                }
                case PAGE_OF_ZEROS ->
                    bytes.write(ByteBuffer.allocate((int) Math.min(PAGE, bytes.size() - offset)), offset);
                case CUT -> bytes.truncate(offset);
                case MISSING -> Files.delete(file);
                case DOUBLED -> Files.copy(file, Path.of(file + ".bak"), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        return new FileDamage(kind, file, offset);
    }

    /** Whether it can leave a file that looks as if less had been written. */
    public boolean canShorten() {
        return kind == Kind.PAGE_OF_ZEROS || kind == Kind.CUT || kind == Kind.MISSING;
    }
}
