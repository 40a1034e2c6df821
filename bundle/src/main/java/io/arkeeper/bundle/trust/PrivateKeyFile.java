package io.arkeeper.bundle.trust;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.bundle.BundleFailure;
import io.arkeeper.bundle.oci.JsonReader;
import io.arkeeper.bundle.oci.JsonWriter;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.tls.PemBlock;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Set;
import java.util.function.Supplier;
import org.bouncycastle.crypto.generators.SCrypt;

/**
 * A private key in cosign's format: PKCS#8 in a secretbox whose key is derived from a passphrase.
 *
 * <p>Arkeeper and cosign can read each other's keys. Unencrypted keys can be read as well.
 */
public final class PrivateKeyFile {

    private static final String SIGSTORE = "ENCRYPTED SIGSTORE PRIVATE KEY";
    private static final Set<String> ENCRYPTED = Set.of(SIGSTORE, "ENCRYPTED COSIGN PRIVATE KEY");
    private static final String CLEAR = "PRIVATE KEY";
    private static final int SCRYPT_N = 1 << 16; // cosign's value; 64 MiB and a quarter of a second
    private static final int SCRYPT_R = 8;
    private static final int SCRYPT_P = 1;
    private static final int LARGEST_N = 1 << 18; // a forged file must not exhaust the memory
    private static final int SALT_BYTES = 32;

    private PrivateKeyFile() {}

    public static String encrypted(PrivateKey key, byte[] passphrase, SecureRandom random) {
        byte[] salt = new byte[SALT_BYTES];
        byte[] nonce = new byte[SecretBox.NONCE_BYTES];
        random.nextBytes(salt);
        random.nextBytes(nonce);
        byte[] boxKey = SCrypt.generate(passphrase, salt, SCRYPT_N, SCRYPT_R, SCRYPT_P, SecretBox.KEY_BYTES);
        byte[] json = JsonWriter.bytes(JsonWriter.object()
                .put(
                        "kdf",
                        JsonWriter.object()
                                .put("name", "scrypt")
                                .put(
                                        "params",
                                        JsonWriter.object()
                                                .put("N", SCRYPT_N)
                                                .put("r", SCRYPT_R)
                                                .put("p", SCRYPT_P)
                                                .done())
                                .put("salt", base64(salt))
                                .done())
                .put(
                        "cipher",
                        JsonWriter.object()
                                .put("name", "nacl/secretbox")
                                .put("nonce", base64(nonce))
                                .done())
                .put("ciphertext", base64(SecretBox.seal(boxKey, nonce, key.getEncoded())))
                .done());
        return PemBlock.text(SIGSTORE, json);
    }

    /**
     * @param place the source of the text, for messages
     * @param passphrase called only if the key is encrypted
     */
    public static ECPrivateKey read(String place, String text, Supplier<byte[]> passphrase) {
        PemBlock pem = P256.block(place, text, "a private key");
        if (ENCRYPTED.contains(pem.label())) {
            return key(place, opened(place, JsonReader.read(place, pem.bytes()), passphrase.get()));
        }
        if (pem.label().equals(CLEAR)) {
            return key(place, pem.bytes());
        }
        throw BundleFailure.badInput("%s holds a '%s', expected '%s' or '%s'; make a pair with 'bundle keygen'"
                .formatted(place, pem.label(), SIGSTORE, CLEAR));
    }

    private static byte[] opened(String place, Tree json, byte[] passphrase) {
        Tree kdf = json.requiredTree("kdf");
        Tree params = kdf.requiredTree("params");
        long n = params.requiredNumber("N");
        if (!kdf.requiredText("name").equals("scrypt")
                || !json.requiredTree("cipher").requiredText("name").equals("nacl/secretbox")
                || n < 2
                || n > LARGEST_N
                || Long.bitCount(n) != 1
                || params.requiredNumber("r") != SCRYPT_R
                || params.requiredNumber("p") != SCRYPT_P) {
            throw BundleFailure.badInput(
                    "%s is encrypted in a way cosign does not use; make a pair with 'bundle keygen'".formatted(place));
        }
        byte[] boxKey = SCrypt.generate(
                passphrase, bytes(place, kdf.requiredText("salt")), (int) n, SCRYPT_R, SCRYPT_P, SecretBox.KEY_BYTES);
        return SecretBox.open(
                        boxKey,
                        bytes(place, json.requiredTree("cipher").requiredText("nonce")),
                        bytes(place, json.requiredText("ciphertext")))
                .orElseThrow(
                        () -> BundleFailure.badInput("the passphrase for %s is wrong; try again".formatted(place)));
    }

    private static ECPrivateKey key(String place, byte[] pkcs8) {
        try {
            ECPrivateKey key =
                    (ECPrivateKey) KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
            P256.require(place, key.getParams());
            return key;
        } catch (GeneralSecurityException e) {
            throw P256.other(place);
        }
    }

    private static byte[] bytes(String place, String base64) {
        try {
            return Base64.getDecoder().decode(base64);
        } catch (IllegalArgumentException e) {
            throw BundleFailure.badInput("%s is damaged; restore it from a backup".formatted(place), e);
        }
    }

    private static String base64(byte[] bytes) {
        return new String(Base64.getEncoder().encode(bytes), UTF_8);
    }
}
