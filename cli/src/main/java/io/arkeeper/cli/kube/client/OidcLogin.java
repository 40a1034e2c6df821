package io.arkeeper.cli.kube.client;

import static io.arkeeper.cli.kube.client.ClientConfig.filled;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.json.Tree;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The id token of {@code auth-provider: oidc}. Only kubectl renews it.
 *
 * <p>A provider may accept each refresh token once, so the program that uses one must save the next one in the user's
 * kubeconfig, under kubectl's lock. Neither fabric8 nor Helm can do that with their copy, so neither gets the token.
 */
final class OidcLogin {

    /** kubectl renews a token only this long before it expires; {@code expiryDelta} in client-go's oidc.go. */
    static final Duration RENEWAL = Duration.ofSeconds(10);

    private final Kubeconfig kubeconfig;
    private String token;
    private Instant expires;

    private OidcLogin(Kubeconfig kubeconfig) {
        this.kubeconfig = kubeconfig;
        take(kubeconfig);
    }

    static boolean isNamedBy(Tree user) {
        return user.tree("auth-provider").text("name").equals(Optional.of("oidc"));
    }

    /** Empty if the user has no such provider, or also a login that client-go prefers. */
    static Optional<OidcLogin> of(Kubeconfig kubeconfig) {
        Tree user = kubeconfig.user();
        boolean hasOthers = Stream.of("token", "tokenFile", "username")
                .anyMatch(key -> filled(user, key).isPresent());
        return isNamedBy(user) && !hasOthers ? Optional.of(new OidcLogin(kubeconfig)) : Optional.empty();
    }

    /**
     * A token that is valid for this long, or a new one. It may wait until kubectl is willing to renew the old one.
     *
     * @throws ClusterFailure if kubectl does not renew it
     */
    String token(Duration needed) {
        synchronized (OidcLogin.class) { // two runs of kubectl at a time would use the same refresh token
            if (!lasts(needed) && kubeconfig.files().stream().allMatch(Files::isRegularFile)) {
                take(KubeconfigFiles.readAgain(kubeconfig));
            }
            if (!lasts(needed)) {
                renew();
            }
            return token;
        }
    }

    private boolean lasts(Duration needed) {
        return Instant.now().plus(needed).isBefore(expires);
    }

    private void take(Kubeconfig read) {
        token = filled(read.user().tree("auth-provider").tree("config"), "id-token")
                .orElse("");
        expires = claim("exp").orElse(Instant.EPOCH);
    }

    private void renew() {
        requireRoomForNextToken();
        String old = token;
        String said = runKubectl();
        take(KubeconfigFiles.readAgain(kubeconfig));
        if (token.equals(old)) {
            throw notRenewed("kubectl did not renew it (%s); log in again".formatted(said));
        }
        // By its lifetime, so that kubectl does not run for each request if this machine's clock is ahead.
        claim("iat")
                .map(issued -> Instant.now().plus(Duration.between(issued, expires)))
                .filter(_ -> !lasts(RENEWAL))
                .ifPresent(end -> expires = end);
    }

    /** kubectl would use the refresh token first, and only then fail to save the next one. */
    private void requireRoomForNextToken() {
        for (Path file : kubeconfig.files()) {
            Path lock = file.resolveSibling(file.getFileName() + ".lock");
            if (Files.exists(lock)) {
                throw notRenewed("kubectl cannot save the next one while %s exists; delete that file if no kubectl runs"
                        .formatted(lock));
            }
        }
        if (kubeconfig.files().stream().noneMatch(file -> Files.isRegularFile(file) && Files.isWritable(file))) {
            throw notRenewed("kubectl cannot save the next one; give a kubeconfig that is a writable file");
        }
    }

    /** @return its last line of errors */
    private String runKubectl() {
        ProcessBuilder kubectl = new ProcessBuilder(
                        "kubectl", "--context=" + kubeconfig.context(), "get", "--raw", "/version")
                .redirectInput(Redirect.from(Path.of("/dev/null").toFile()))
                .redirectOutput(Redirect.DISCARD);
        kubectl.environment()
                .put(
                        "KUBECONFIG",
                        kubeconfig.files().stream()
                                .map(Path::toString)
                                .collect(Collectors.joining(File.pathSeparator)));
        try {
            Thread.sleep(Duration.between(Instant.now(), expires.minus(RENEWAL)));
            Process process = kubectl.start();
            String errors = new String(process.getErrorStream().readAllBytes(), UTF_8);
            process.waitFor();
            return errors.strip().lines().reduce((_, last) -> last).orElse("no message");
        } catch (IOException e) {
            throw notRenewed("only kubectl can renew it; put kubectl on the PATH, and run the same command again");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    private ClusterFailure notRenewed(String why) {
        return new ClusterFailure(
                ClusterFailure.Kind.UNAUTHENTICATED,
                0,
                "the id-token of context '%s' (auth-provider oidc) has expired or is about to, and %s"
                        .formatted(kubeconfig.context(), why));
    }

    /** A time in the token; empty if the token is no JWT. */
    private Optional<Instant> claim(String name) {
        String[] parts = token.split("[.]", -1);
        try {
            Map<String, Object> claims =
                    parts.length == 3 ? JsonText.parse(Base64.getUrlDecoder().decode(parts[1])) : Map.of();
            return claims.get(name) instanceof Number seconds
                    ? Optional.of(Instant.ofEpochSecond(seconds.longValue()))
                    : Optional.empty();
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
