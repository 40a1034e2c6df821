package io.arkeeper.bundle.oci;

import io.arkeeper.bundle.BundleFailure;
import io.arkeeper.core.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * The SHA-256 digest of a blob, which is also its name.
 *
 * <p>OCI allows other algorithms, but they are not used in practice, and not all are strong enough.
 *
 * @param hex 64 lower-case hexadecimal digits
 */
public record Digest(String hex) implements Comparable<Digest> {

    private static final String PREFIX = "sha256:";
    private static final Pattern HEX = Pattern.compile("[0-9a-f]{64}");

    public Digest {
        if (!HEX.matcher(hex).matches()) {
            throw BundleFailure.badInput(
                    "a digest is '%s', expected 64 hexadecimal digits after sha256:".formatted(hex));
        }
    }

    /** Reads {@code sha256:HEX}. */
    public static Digest parse(String text) {
        if (!text.startsWith(PREFIX)) {
            throw BundleFailure.badInput(
                    "a digest is '%s', expected sha256: and 64 hexadecimal digits".formatted(text));
        }
        return new Digest(text.substring(PREFIX.length()));
    }

    public static Digest of(byte[] bytes) {
        return new Digest(HexFormat.of().formatHex(Sha256.create().digest(bytes)));
    }

    public static Digest of(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return of(in);
        }
    }

    /** Reads the stream to its end, without closing it. */
    public static Digest of(InputStream in) throws IOException {
        MessageDigest sha256 = Sha256.create();
        // Closing this stream would close the caller's.
        @SuppressWarnings("resource")
        DigestInputStream digesting = new DigestInputStream(in, sha256);
        digesting.transferTo(OutputStream.nullOutputStream());
        return finished(sha256);
    }

    /** The digest of what was fed to a {@link Sha256#create()}. */
    public static Digest finished(MessageDigest sha256) {
        return new Digest(HexFormat.of().formatHex(sha256.digest()));
    }

    /** The path of the blob in an OCI layout. */
    public String blobPath() {
        return "blobs/sha256/" + hex;
    }

    /** Java generates a record's own equals and hashCode at their first call, which takes longer than a small push. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Digest digest && hex.equals(digest.hex);
    }

    @Override
    public int hashCode() {
        return hex.hashCode();
    }

    @Override
    public int compareTo(Digest other) {
        return hex.compareTo(other.hex);
    }

    @Override
    public String toString() {
        return PREFIX + hex;
    }
}
