package io.arkeeper.member.backup.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.member.backup.store.DirectWrite;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.zip.CRC32C;
import javax.crypto.Cipher;
import org.xerial.snappy.Snappy;
import org.xerial.snappy.SnappyError;

/**
 * Compresses, encrypts and checksums one file. Checksum and key depend on the file's name, so a file under another name
 * counts as damaged.
 *
 * <pre>
 *   "ARKB", format (1 byte), flags (1), length of the content (4), key id (8), salt (16)
 *   for each 32 KiB of content: length (4), the block after Snappy and AES-256-GCM
 *   CRC-32C of the name and all bytes before (4)
 * </pre>
 */
final class Envelope {

    private static final int MAGIC = 0x41524b42;
    private static final byte FORMAT = 1;
    private static final int COMPRESSED = 1;
    private static final int ENCRYPTED = 2;
    private static final int HEADER_BYTES = 34;
    private static final int SALT_BYTES = 16;
    private static final int BLOCK_BYTES = 32 << 10;
    private static final int LONGEST_BLOCK = BLOCK_BYTES + BLOCK_BYTES / 6 + 64; // Snappy's worst case, tag and length
    private static final int SAMPLE_DISTANCE = 32 * BLOCK_BYTES;
    private static final boolean HAS_SNAPPY = hasSnappy();
    // Kept, because large arrays cause garbage collections. One for each thread, so that no upload waits for another.
    private static final ThreadLocal<ByteBuffer> SEALED = ThreadLocal.withInitial(() -> ByteBuffer.allocate(0));

    private final Keys keys;
    private final SecureRandom random = new SecureRandom();

    Envelope(Keys keys) {
        this.keys = keys;
    }

    /** Its native library does not load from a /tmp that is mounted noexec. */
    private static boolean hasSnappy() {
        try {
            return Snappy.maxCompressedLength(1) > 0;
        } catch (SnappyError | LinkageError e) {
            return false;
        }
    }

    /** The result is valid until this thread seals another file. */
    ByteBuffer seal(String name, byte[] content, int length) throws IOException {
        Optional<byte[]> key = keys.current();
        boolean compressed = HAS_SNAPPY && shrinks(content, length);
        byte[] header = header(length, compressed, key);
        BlockCipher cipher = new BlockCipher(Cipher.ENCRYPT_MODE, key, context(name, header));
        ByteBuffer out = bufferFor(length).put(header);
        byte[] block = new byte[LONGEST_BLOCK];
        ByteBuffer encrypted = ByteBuffer.allocate(LONGEST_BLOCK); // the cipher is slower outside the heap
        for (int at = 0; at < length; at += BLOCK_BYTES) {
            int size = Math.min(BLOCK_BYTES, length - at);
            ByteBuffer packed = compressed
                    ? ByteBuffer.wrap(block, 0, Snappy.compress(content, at, size, block, 0))
                    : ByteBuffer.wrap(content, at, size);
            cipher.next(packed, encrypted.clear());
            out.putInt(encrypted.position()).put(encrypted.flip());
        }
        return out.putInt(checksum(name, out.slice(0, out.position()))).flip();
    }

    private byte[] header(int length, boolean compressed, Optional<byte[]> key) {
        byte[] salt = new byte[SALT_BYTES];
        random.nextBytes(salt);
        return ByteBuffer.allocate(HEADER_BYTES)
                .putInt(MAGIC)
                .put(FORMAT)
                .put((byte) ((compressed ? COMPRESSED : 0) | (key.isPresent() ? ENCRYPTED : 0)))
                .putInt(length)
                .putLong(key.map(Keys::id).orElse(0L))
                .put(salt)
                .array();
    }

    private static ByteBuffer bufferFor(int length) {
        int most = HEADER_BYTES + (length / BLOCK_BYTES + 1) * LONGEST_BLOCK;
        if (SEALED.get().capacity() < most) {
            SEALED.set(DirectWrite.allocate(most + most / 2)); // only a garbage collection frees the former one
        }
        return SEALED.get().clear();
    }

    /** Whether a sample loses a tenth. Data that clients have compressed or encrypted do not. */
    private static boolean shrinks(byte[] content, int length) throws IOException {
        byte[] block = new byte[LONGEST_BLOCK];
        long before = 0;
        long after = 0;
        for (int at = 0; at < length; at += SAMPLE_DISTANCE) {
            int size = Math.min(BLOCK_BYTES, length - at);
            before += size;
            after += Snappy.compress(content, at, size, block, 0);
        }
        return after < 0.9 * before;
    }

    /** As {@link Keys#currentId()} was when the file was sealed; empty for a file without a header. */
    static Optional<Long> keyId(byte[] sealed) {
        return sealed.length < HEADER_BYTES
                ? Optional.empty()
                : Optional.of(ByteBuffer.wrap(sealed).getLong(HEADER_BYTES - SALT_BYTES - Long.BYTES));
    }

    byte[] open(String name, byte[] sealed) throws IOException {
        ByteBuffer in = ByteBuffer.wrap(sealed);
        int end = sealed.length - Integer.BYTES;
        if (end < HEADER_BYTES
                || in.getInt(end) != checksum(name, in.slice(0, end))
                || in.getInt() != MAGIC
                || in.get() != FORMAT) {
            throw new DamagedBackup("the checksum of %s does not match".formatted(name));
        }
        int flags = in.get();
        int length = in.getInt();
        Optional<byte[]> key = (flags & ENCRYPTED) == 0 ? Optional.empty() : Optional.of(keys.withId(in.getLong()));
        boolean compressed = (flags & COMPRESSED) != 0;
        if (compressed && !HAS_SNAPPY) {
            throw new IOException("Snappy's library cannot be loaded; mount /tmp writable and without noexec");
        }
        try {
            return content(
                    in.position(HEADER_BYTES).limit(end),
                    length,
                    compressed,
                    new BlockCipher(Cipher.DECRYPT_MODE, key, context(name, sealed)));
        } catch (IOException | RuntimeException e) {
            throw new DamagedBackup("%s was changed after it was written (%s)".formatted(name, e.getMessage()));
        }
    }

    private static byte[] content(ByteBuffer in, int length, boolean compressed, BlockCipher cipher)
            throws IOException {
        byte[] content = new byte[length];
        byte[] block = new byte[LONGEST_BLOCK];
        for (int at = 0; at < length; at += BLOCK_BYTES) {
            int stored = in.getInt();
            ByteBuffer plain = ByteBuffer.wrap(block);
            cipher.next(in.slice(in.position(), stored), plain);
            in.position(in.position() + stored);
            int size = plain.position();
            // Snappy's native code does not check the bounds of the array
            if ((compressed ? Snappy.uncompressedLength(block, 0, size) : size) != Math.min(BLOCK_BYTES, length - at)) {
                throw new IOException("a block has the wrong length");
            }
            if (compressed) {
                Snappy.uncompress(block, 0, size, content, at);
            } else {
                System.arraycopy(block, 0, content, at, size);
            }
        }
        return content;
    }

    private static String context(String name, byte[] sealed) {
        return HexFormat.of().formatHex(sealed, 0, HEADER_BYTES) + name;
    }

    private static int checksum(String name, ByteBuffer bytes) {
        CRC32C sum = new CRC32C();
        sum.update(name.getBytes(UTF_8));
        sum.update(bytes);
        return (int) sum.getValue();
    }
}
