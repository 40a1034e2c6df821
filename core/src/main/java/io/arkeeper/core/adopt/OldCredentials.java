package io.arkeeper.core.adopt;

import io.arkeeper.core.json.JsonObject;
import java.util.Optional;

/** What the old servers expect of a peer: a certificate, a login, both or neither. */
public record OldCredentials(Optional<Tls> tls, Optional<Login> login) implements JsonObject {
    public static final OldCredentials NONE = new OldCredentials(Optional.empty(), Optional.empty());

    /** @param base64 a file in the format JKS, PKCS12 or PEM */
    public record Store(String base64, String password) implements JsonObject {

        @Override
        public String toString() {
            return "a key store";
        }
    }

    /** @param checksNames whether an old server's certificate must name its host */
    public record Tls(Store keys, Store trust, boolean checksNames) implements JsonObject {}

    /** For SASL with DIGEST-MD5. */
    public record Login(String user, String password) implements JsonObject {

        @Override
        public String toString() {
            return "the login of " + user;
        }
    }
}
