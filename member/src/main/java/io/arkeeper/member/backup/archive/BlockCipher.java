package io.arkeeper.member.backup.archive;

import io.arkeeper.member.backup.store.Hashes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** AES-256-GCM for the blocks of one file. Each file has a key of its own, so the block's number can be the nonce. */
final class BlockCipher {

    private static final int TAG_BITS = 128;
    private static final int NONCE_BYTES = 12;
    // The JVM uses the processor's AES instructions only after thousands of calls, whatever their size.
    private static final int STEP_BYTES = 4096;

    private final int mode;
    private final Optional<SecretKeySpec> key;
    private Cipher cipher;
    private int number;

    /**
     * @param key without one, blocks are copied
     * @param context the file's header with its random salt, and its name
     */
    BlockCipher(int mode, Optional<byte[]> key, String context) {
        this.mode = mode;
        this.key = key.map(bytes -> new SecretKeySpec(Hashes.hmac(bytes, context), "AES"));
    }

    void next(ByteBuffer block, ByteBuffer out) throws IOException {
        if (key.isEmpty()) {
            out.put(block);
            return;
        }
        try {
            if (cipher == null) {
                cipher = Cipher.getInstance("AES/GCM/NoPadding");
            }
            cipher.init(
                    mode,
                    key.get(),
                    new GCMParameterSpec(
                            TAG_BITS,
                            ByteBuffer.allocate(NONCE_BYTES)
                                    .putLong(0)
                                    .putInt(number++)
                                    .array()));
            while (mode == Cipher.ENCRYPT_MODE && block.remaining() > STEP_BYTES) {
                cipher.update(block.slice(block.position(), STEP_BYTES), out);
                block.position(block.position() + STEP_BYTES);
            }
            cipher.doFinal(block, out);
        } catch (GeneralSecurityException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
