package io.arkeeper.bundle.registry;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.bundle.BundleFailure;
import io.arkeeper.bundle.oci.JsonReader;
import io.arkeeper.core.json.Tree;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A program that keeps logins for docker and podman, named {@code docker-credential-*}.
 *
 * <p>It is called as they call it: {@code get}, the registry on standard input, JSON on standard output. Standard error
 * is its log.
 *
 * @see <a href="https://github.com/docker/docker-credential-helpers">its protocol</a>
 */
final class CredentialHelper {

    private static final int TIMEOUT_SECONDS = 60; // the user may have to unlock a key ring
    private static final String NOTHING = "credentials not found"; // the start of this message in all helpers
    private static final String TOKEN = "<token>"; // the user name if the secret is an identity token

    private final String name;
    private final Map<String, String> environment;

    /** @param name from the configuration, e.g. {@code desktop} */
    CredentialHelper(String name, Map<String, String> environment) {
        this.name = "docker-credential-" + name;
        this.environment = Map.copyOf(environment);
    }

    private Optional<Path> program() {
        return Arrays.stream(environment.getOrDefault("PATH", "").split(File.pathSeparator))
                .filter(directory -> !directory.isEmpty() && !name.contains("/"))
                .map(directory -> Path.of(directory, name))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /**
     * The login for a registry; empty if the helper has none.
     *
     * @param server as the login was stored, e.g. {@code https://index.docker.io/v1/}
     */
    Optional<Credentials> login(String server) {
        Path program = program().orElseThrow(() -> failure(server, "it is not on the PATH"));
        try {
            Process process = start(program);
            try {
                return answer(process, server);
            } finally {
                process.destroyForcibly();
            }
        } catch (IOException | ExecutionException e) {
            throw failure(server, String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure(server, "it was interrupted");
        }
    }

    private Process start(Path program) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(program.toString(), "get").redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().putAll(environment);
        return builder.start();
    }

    private Optional<Credentials> answer(Process process, String server)
            throws IOException, InterruptedException, ExecutionException {
        CompletableFuture<String> output = CompletableFuture.supplyAsync(
                () -> read(process), task -> Thread.ofVirtual().start(task));
        try {
            process.getOutputStream().write(server.getBytes(UTF_8));
            process.getOutputStream().close();
        } catch (IOException e) {
            // It ended before it read all input, and its output says why.
        }
        try {
            String text = output.get(TIMEOUT_SECONDS, TimeUnit.SECONDS).strip();
            if (process.waitFor() == 0) {
                return Optional.of(credentials(text));
            }
            if (text.startsWith(NOTHING)) {
                return Optional.empty();
            }
            throw failure(server, text.isEmpty() ? "it ended with " + process.exitValue() : text);
        } catch (TimeoutException e) {
            throw failure(server, "it did not respond within %d s".formatted(TIMEOUT_SECONDS));
        }
    }

    private static String read(Process process) {
        try {
            return new String(process.getInputStream().readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new CompletionException(new UncheckedIOException(e));
        }
    }

    private Credentials credentials(String json) {
        Tree login = JsonReader.read("the output of %s".formatted(name), json.getBytes(UTF_8));
        String user = login.text("Username").orElse("");
        String secret = login.text("Secret").orElse("");
        return user.equals(TOKEN) ? new Credentials("", "", secret) : new Credentials(user, secret);
    }

    private BundleFailure failure(String server, String why) {
        return BundleFailure.environment(
                "the login for %s is stored in %s, which returned none (%s); log in again, or give --username and --password-stdin"
                        .formatted(server, name, why.lines().findFirst().orElse("")));
    }
}
