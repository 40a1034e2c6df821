package io.arkeeper.bundle.registry;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.bundle.BundleFailure;
import io.arkeeper.bundle.oci.JsonReader;
import io.arkeeper.core.Printable;
import io.arkeeper.core.json.Tree;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Answers a registry's authentication challenge with the password, or with a token from the token server it names. */
final class Authorizer {

    private static final String CLIENT = "arkeeper";

    private final RegistryAddress registry;
    private final Optional<Credentials> credentials;
    private final RetryingHttp http;
    private final Map<String, String> known = new ConcurrentHashMap<>();

    Authorizer(RegistryAddress registry, Optional<Credentials> credentials, RetryingHttp http) {
        this.registry = registry;
        this.credentials = credentials;
        this.http = http;
    }

    /** The authorization that the registry accepted for this repository before. */
    Optional<String> known(String repository) {
        return Optional.ofNullable(known.get(repository));
    }

    /** Answers a challenge; empty without matching credentials. */
    Optional<String> answer(Challenge challenge, String repository, List<String> scopes)
            throws IOException, InterruptedException {
        Optional<String> header = switch (challenge.scheme()) {
            case "basic" -> credentials.filter(each -> !each.isIdentityToken()).map(Credentials::basic);
            case "bearer" -> Optional.of("Bearer " + token(challenge, repository, scopes));
            default -> Optional.empty();
        };
        header.ifPresent(value -> known.put(repository, value));
        return header;
    }

    /** Whether the registry refuses a token for the credentials only because it lacks the repository, as GitLab's does. */
    boolean lacksOnlyPermission(RegistryAnswer refusal) {
        return credentials.isPresent()
                && Challenge.best(refusal.headers("WWW-Authenticate"))
                        .flatMap(challenge -> challenge.parameter("error"))
                        .equals(Optional.of("insufficient_scope"));
    }

    private String token(Challenge challenge, String repository, List<String> scopes)
            throws IOException, InterruptedException {
        URI realm = realm(challenge);
        Map<String, String> form = new LinkedHashMap<>();
        challenge.parameter("service").ifPresent(service -> form.put("service", service));
        form.put("client_id", CLIENT);
        RegistryAnswer answer = http.withRetries(
                credentials.filter(Credentials::isIdentityToken).isPresent()
                        ? refresh(realm, form, scopes)
                        : ask(realm, form, scopes));
        if (answer.status() == 401 || answer.status() == 403) {
            throw BundleFailure.denied(
                    "%s issued no token for registry %s (%s); give --username and --password-stdin, or log in again"
                            .formatted(realm.getHost(), registry.host(), answer.inWords()));
        }
        if (answer.status() == 400) { // Quay's answer to a name that it does not allow
            throw BundleFailure.registry("%s issued no token for %s in registry %s (%s); check that name and the login"
                            .formatted(realm.getHost(), repository, registry.host(), answer.inWords()))
                    .refusing(repository);
        }
        if (answer.status() != 200) {
            throw BundleFailure.registry("%s issued no token for registry %s (%s); try again later"
                    .formatted(realm.getHost(), registry.host(), answer.inWords()));
        }
        Tree json = JsonReader.read("the token from " + realm.getHost(), answer.body());
        return json.text("token")
                .or(() -> json.text("access_token"))
                .orElseThrow(() -> BundleFailure.registry("%s sent a response without a token for registry %s"
                        .formatted(realm.getHost(), registry.host())));
    }

    private URI realm(Challenge challenge) {
        String text = challenge.parameter("realm").orElse("");
        try {
            URI realm = registry.base().resolve(text);
            // A header must not make this client send the password without encryption.
            if (realm.getHost() != null && (registry.plain() || "https".equals(realm.getScheme()))) {
                return realm;
            }
        } catch (IllegalArgumentException e) {
            // reported below
        }
        throw BundleFailure.registry("registry %s names the token server '%s', expected an https URL"
                .formatted(registry.host(), Printable.withSpaces(text)));
    }

    /** Each scope is a separate parameter here. */
    private Call ask(URI realm, Map<String, String> form, List<String> scopes) {
        credentials.ifPresent(each -> form.put("account", each.user()));
        String separator = realm.getRawQuery() == null ? "?" : "&";
        Call call = Call.of(
                "GET",
                URI.create(realm + separator + encoded(form) + "&"
                        + scopes.stream()
                                .map(scope -> "scope=" + URLEncoder.encode(scope, UTF_8))
                                .collect(Collectors.joining("&"))));
        return credentials.map(each -> call.with("Authorization", each.basic())).orElse(call);
    }

    /** OAuth has one scope parameter with all scopes, separated by spaces. */
    private Call refresh(URI realm, Map<String, String> form, List<String> scopes) {
        form.put("scope", String.join(" ", scopes));
        form.put("grant_type", "refresh_token");
        form.put("refresh_token", credentials.orElseThrow().identityToken());
        return Call.of("POST", realm)
                .with("Content-Type", "application/x-www-form-urlencoded")
                .carrying(bytes(encoded(form).getBytes(UTF_8)));
    }

    static Call.Body bytes(byte[] bytes) {
        return new Call.Body() {
            @Override
            public long length() {
                return bytes.length;
            }

            @Override
            public long transferTo(WritableByteChannel out, long offset, long count) throws IOException {
                return out.write(ByteBuffer.wrap(bytes, Math.toIntExact(offset), Math.toIntExact(count)));
            }
        };
    }

    private static String encoded(Map<String, String> form) {
        return form.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + URLEncoder.encode(entry.getValue(), UTF_8))
                .collect(Collectors.joining("&"));
    }
}
