package io.arkeeper.cli.kube.client;

import static io.arkeeper.cli.kube.client.ClientConfig.filled;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.json.Tree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * The program that a kubeconfig names under {@code exec}, started as client-go starts it: an environment variable
 * describes the cluster and says whether there is a terminal, standard error goes to the user, and standard output is
 * the answer.
 */
final class LoginProgram {

    private static final String VERSION = "client.authentication.k8s.io/v1";
    private static final String INFO = "KUBERNETES_EXEC_INFO";
    private static final String CLUSTER_CONFIG = "client.authentication.k8s.io/exec"; // an extension of the cluster
    private static final List<String> CLUSTER_KEYS =
            List.of("server", "tls-server-name", "insecure-skip-tls-verify", "proxy-url", "disable-compression");

    private final Tree exec;
    private final Tree cluster;

    /**
     * @param exec the section of the user
     * @param cluster the section of the cluster
     */
    LoginProgram(Tree exec, Tree cluster) {
        this.exec = exec;
        this.cluster = cluster;
    }

    /**
     * What the program printed: a token, a certificate with its key in PEM, or both.
     *
     * @param expires when the program must run again
     */
    record Credentials(
            Optional<String> token, Optional<String> certificate, Optional<String> key, Optional<Instant> expires) {}

    /** The program gave no credentials. The message is the end of a sentence whose subject is the program. */
    static final class NoCredentials extends Exception {

        private static final long serialVersionUID = 1;

        NoCredentials(String why) {
            super(why);
        }
    }

    Credentials run() throws NoCredentials {
        String command = exec.requiredText("command");
        List<String> line = new ArrayList<>(List.of(command));
        line.addAll(exec.texts("args"));
        boolean interactive = isInteractive();
        ProcessBuilder program = new ProcessBuilder(line)
                .redirectError(Redirect.INHERIT)
                .redirectInput(
                        interactive
                                ? Redirect.INHERIT
                                : Redirect.from(Path.of("/dev/null").toFile()));
        for (Tree variable : exec.trees("env")) {
            program.environment()
                    .put(variable.requiredText("name"), variable.text("value").orElse(""));
        }
        program.environment().put(INFO, info(interactive));
        String answer;
        try {
            Process process = program.start();
            answer = new String(process.getInputStream().readAllBytes(), UTF_8);
            int code = process.waitFor();
            if (code != 0) {
                throw new NoCredentials("ended with exit code " + code);
            }
        } catch (IOException e) {
            String hint = filled(exec, "installHint")
                    .map(text -> " (" + text.strip() + ")")
                    .orElse("");
            throw new NoCredentials("cannot be started" + hint);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NoCredentials("was interrupted");
        }
        return credentials(answer);
    }

    private Credentials credentials(String answer) throws NoCredentials {
        try {
            return credentials(Tree.of("answer", new Load(LoadSettings.builder().build()).loadFromString(answer)));
        } catch (RuntimeException e) {
            throw new NoCredentials("printed no ExecCredential");
        }
    }

    private Credentials credentials(Tree credential) throws NoCredentials {
        Tree status = credential.tree("status");
        Credentials credentials = new Credentials(
                filled(status, "token"),
                filled(status, "clientCertificateData"),
                filled(status, "clientKeyData"),
                filled(status, "expirationTimestamp")
                        .map(time -> OffsetDateTime.parse(time).toInstant()));
        if (credentials.token().isEmpty()
                && (credentials.certificate().isEmpty() || credentials.key().isEmpty())) {
            throw new NoCredentials("gave neither a token nor a certificate with its key");
        }
        return credentials;
    }

    private boolean isInteractive() throws NoCredentials {
        String mode = exec.text("interactiveMode").orElse("IfAvailable");
        if (mode.equals("Never")) {
            return false;
        }
        boolean terminal = isTerminal();
        if (mode.equals("Always") && !terminal) {
            throw new NoCredentials("needs a terminal to ask for a password, and there is none");
        }
        return terminal;
    }

    /** Whether standard input is a terminal. Java reports one only if the output, which may be a file, is one too. */
    private static boolean isTerminal() {
        try {
            return new ProcessBuilder("test", "-t", "0").inheritIO().start().waitFor() == 0;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private String info(boolean interactive) {
        Map<String, Object> specification = new LinkedHashMap<>();
        if (exec.isTrue("provideClusterInfo")) {
            specification.put("cluster", clusterInfo());
        }
        specification.put("interactive", interactive);
        Map<String, Object> info = new LinkedHashMap<>();
        info.put("kind", "ExecCredential");
        info.put("apiVersion", exec.text("apiVersion").orElse(VERSION));
        info.put("spec", specification);
        return JsonText.of(info);
    }

    private Map<String, Object> clusterInfo() {
        Map<String, Object> info = new LinkedHashMap<>();
        Map<String, Object> known = cluster.asMap();
        CLUSTER_KEYS.forEach(key -> Optional.ofNullable(known.get(key)).ifPresent(value -> info.put(key, value)));
        filled(cluster, "certificate-authority-data")
                .or(() -> filled(cluster, "certificate-authority").map(LoginProgram::base64))
                .ifPresent(data -> info.put("certificate-authority-data", data));
        cluster.trees("extensions").stream()
                .filter(extension -> extension.text("name").equals(Optional.of(CLUSTER_CONFIG)))
                .findFirst()
                .ifPresent(extension -> info.put("config", extension.asMap().get("extension")));
        return info;
    }

    private static String base64(String file) {
        try {
            return Base64.getEncoder().encodeToString(Files.readAllBytes(Path.of(file)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
