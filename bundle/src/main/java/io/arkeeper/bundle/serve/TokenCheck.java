package io.arkeeper.bundle.serve;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.core.Sha256;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;

/**
 * Accepts requests with the token: as bearer token, which containerd can send, or as password of any user, which all
 * {@code login} commands send. Without a token it accepts all requests.
 */
public final class TokenCheck {

    private final Optional<byte[]> expected;

    private TokenCheck(Optional<byte[]> expected) {
        this.expected = expected;
    }

    public static TokenCheck open() {
        return new TokenCheck(Optional.empty());
    }

    public static TokenCheck with(String token) {
        return new TokenCheck(Optional.of(hashed(token)));
    }

    boolean accepts(Optional<String> authorization) {
        return expected.isEmpty()
                || authorization
                        .flatMap(TokenCheck::tokenOf)
                        .map(token -> MessageDigest.isEqual(hashed(token), expected.get()))
                        .orElse(false);
    }

    private static Optional<String> tokenOf(String authorization) {
        int space = authorization.indexOf(' ');
        String scheme = authorization.substring(0, Math.max(space, 0)).toLowerCase(Locale.ROOT);
        String value = authorization.substring(space + 1).strip();
        return switch (scheme) {
            case "bearer" -> Optional.of(value);
            case "basic" -> password(value);
            default -> Optional.empty();
        };
    }

    private static Optional<String> password(String base64) {
        try {
            String pair = new String(Base64.getDecoder().decode(base64), UTF_8);
            int colon = pair.indexOf(':');
            return colon < 0 ? Optional.empty() : Optional.of(pair.substring(colon + 1));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Hashes have the same length, so that the time for the comparison reveals nothing. */
    private static byte[] hashed(String token) {
        MessageDigest sha256 = Sha256.create();
        return sha256.digest(token.getBytes(UTF_8));
    }
}
