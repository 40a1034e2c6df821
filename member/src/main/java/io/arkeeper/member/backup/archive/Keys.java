package io.arkeeper.member.backup.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.core.backup.BackupKey;
import io.arkeeper.member.backup.store.Hashes;
import io.arkeeper.member.backup.store.SecretText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The encryption keys: the Secret's entry {@code key} encrypts, and all its entries decrypt. */
public final class Keys {

    private final Optional<SecretText> secret;
    private final List<String> further;

    /** @param further keys that only decrypt */
    public Keys(Optional<Path> secret, List<String> further) {
        this.secret = secret.map(SecretText::new);
        this.further = List.copyOf(further);
    }

    /** Empty where the backup is not encrypted. */
    Optional<byte[]> current() throws IOException {
        if (secret.isEmpty()) {
            return Optional.empty();
        }
        String key = secret.get().entries().getOrDefault("key", "");
        if (!BackupKey.isUsable(key)) {
            throw new IOException(
                    BackupKey.refusal("the entry 'key' in the Secret of backup.encryption.existingSecret"));
        }
        return Optional.of(key.getBytes(UTF_8));
    }

    byte[] withId(long id) throws IOException {
        List<String> all = new ArrayList<>(further);
        if (secret.isPresent()) {
            all.addAll(secret.get().entries().values());
        }
        return all.stream()
                .filter(BackupKey::isUsable)
                .map(key -> key.getBytes(UTF_8))
                .filter(key -> id(key) == id)
                .findFirst()
                .orElseThrow(() -> new MissingKey(id));
    }

    /** Of the key that encrypts; 0 where there is none. */
    long currentId() throws IOException {
        return current().map(Keys::id).orElse(0L);
    }

    static long id(byte[] key) {
        return ByteBuffer.wrap(Hashes.hmac(key, "key id")).getLong();
    }
}
