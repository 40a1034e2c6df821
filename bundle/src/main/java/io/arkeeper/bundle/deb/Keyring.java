package io.arkeeper.bundle.deb;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.bundle.BundleFailure;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.bouncycastle.bcpg.ArmoredInputStream;
import org.bouncycastle.bcpg.HashAlgorithmTags;
import org.bouncycastle.openpgp.PGPException;
import org.bouncycastle.openpgp.PGPPublicKey;
import org.bouncycastle.openpgp.PGPPublicKeyRingCollection;
import org.bouncycastle.openpgp.PGPSignature;
import org.bouncycastle.openpgp.PGPSignatureList;
import org.bouncycastle.openpgp.PGPUtil;
import org.bouncycastle.openpgp.bc.BcPGPObjectFactory;
import org.bouncycastle.openpgp.operator.bc.BcKeyFingerprintCalculator;
import org.bouncycastle.openpgp.operator.bc.BcPGPContentVerifierBuilderProvider;

/** The keys an archive's index may be signed with. */
public final class Keyring {

    private static final Set<Integer> STRONG_HASHES =
            Set.of(HashAlgorithmTags.SHA256, HashAlgorithmTags.SHA384, HashAlgorithmTags.SHA512);

    private final Path file;
    private final PGPPublicKeyRingCollection keys;

    private Keyring(Path file, PGPPublicKeyRingCollection keys) {
        this.file = file;
        this.keys = keys;
    }

    public static Keyring read(Path file) {
        try (InputStream in = PGPUtil.getDecoderStream(new BufferedInputStream(Files.newInputStream(file)))) {
            return new Keyring(file, new PGPPublicKeyRingCollection(in, new BcKeyFingerprintCalculator()));
        } catch (IOException | PGPException e) {
            throw BundleFailure.badInput(
                    "the keyring %s cannot be read (%s); install debian-archive-keyring or name one"
                            .formatted(file, e.getMessage()),
                    e);
        }
    }

    /**
     * Takes the text out of a clear-signed document, provided one of the keys signed it.
     *
     * @throws BundleFailure if no key of this ring made a valid signature
     */
    String verify(String place, byte[] document) {
        try {
            ClearSigned parts = ClearSigned.read(place, document);
            for (PGPSignature signature : parts.signatures()) {
                PGPPublicKey key = keys.getPublicKey(signature.getKeyID());
                if (key != null && isGood(signature, key, parts.canonical())) {
                    return parts.canonical().replace("\r\n", "\n");
                }
            }
        } catch (IOException | PGPException e) {
            throw BundleFailure.notVerified(
                    "%s is not a signed index (%s); fetch it again".formatted(place, e.getMessage()), e);
        }
        throw BundleFailure.notVerified(
                "%s has no valid signature by a key of %s; it was changed, or the keyring belongs to another archive"
                        .formatted(place, file));
    }

    private static boolean isGood(PGPSignature signature, PGPPublicKey key, String canonical) throws PGPException {
        if (!STRONG_HASHES.contains(signature.getHashAlgorithm()) || key.hasRevocation() || !wasValid(signature, key)) {
            return false;
        }
        signature.init(new BcPGPContentVerifierBuilderProvider(), key);
        signature.update(canonical.getBytes(UTF_8));
        return signature.verify();
    }

    /** Accepts signatures from the time before a key expired, because copies of an archive at offline sites get old. */
    private static boolean wasValid(PGPSignature signature, PGPPublicKey key) {
        Instant made = signature.getCreationTime().toInstant();
        Instant keyMade = key.getCreationTime().toInstant();
        return !made.isBefore(keyMade)
                && (key.getValidSeconds() == 0 || made.isBefore(keyMade.plusSeconds(key.getValidSeconds())));
    }

    /**
     * A clear-signed document taken apart.
     *
     * @param canonical the text as it was signed: no blanks at line ends, lines separated by CR LF
     */
    private record ClearSigned(String canonical, List<PGPSignature> signatures) {

        static ClearSigned read(String place, byte[] document) throws IOException {
            try (ArmoredInputStream in = new ArmoredInputStream(new ByteArrayInputStream(document))) {
                if (!in.isClearText()) {
                    throw new IOException("no clear-signed text");
                }
                ByteArrayOutputStream text = new ByteArrayOutputStream(document.length);
                for (int c = in.read(); in.isClearText() && c >= 0; c = in.read()) {
                    text.write(c);
                }
                List<PGPSignature> signatures = new ArrayList<>();
                // The armor of the signatures follows in the same stream.
                if (new BcPGPObjectFactory(in).nextObject() instanceof PGPSignatureList list) {
                    list.forEach(signatures::add);
                }
                if (signatures.isEmpty()) {
                    throw new IOException("no signature in " + place);
                }
                return new ClearSigned(canonical(text.toString(UTF_8)), signatures);
            }
        }

        private static String canonical(String text) {
            return text.lines().map(String::stripTrailing).collect(Collectors.joining("\r\n"));
        }
    }
}
