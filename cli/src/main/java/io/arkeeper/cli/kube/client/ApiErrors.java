package io.arkeeper.cli.kube.client;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.kube.api.ClusterFailure.Kind;
import io.arkeeper.cli.kube.api.MissingRight;
import io.arkeeper.cli.kube.api.PodConnectionRights;
import io.arkeeper.core.json.Tree;
import java.io.IOException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertificateExpiredException;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;

/** Turns errors of the API server, and of the connection to it, into sentences. */
record ApiErrors(String context, String server) {

    /** For an answer that reports an error. */
    ClusterFailure answered(int code, String body) {
        String message = message(body);
        return switch (code) {
            case 401 ->
                new ClusterFailure(
                        Kind.UNAUTHENTICATED,
                        code,
                        "the cluster of context '%s' rejected the credentials: they have expired or are wrong; log in again"
                                .formatted(context));
            case 403 -> new ClusterFailure(Kind.FORBIDDEN, code, forbidden(message));
            default ->
                new ClusterFailure(
                        Kind.REFUSED,
                        code,
                        "the API server refused the request (HTTP %d): %s"
                                .formatted(code, message.isEmpty() ? "no message" : message));
        };
    }

    /**
     * For a connection into a pod that the API server refuses with 403. The client keeps only the status of the answer,
     * so the rights are named here.
     *
     * @param resource {@code pods/exec} or {@code pods/portforward}
     */
    ClusterFailure notOpened(String resource, String namespace) {
        return new ClusterFailure(
                Kind.FORBIDDEN,
                403,
                PodConnectionRights.all(context, namespace, resource).sentence());
    }

    /** For a request without an answer. */
    ClusterFailure unanswered(Throwable cause) {
        Throwable root = root(cause);
        String why =
                switch (root) {
                    case UnknownHostException e -> "its name is unknown";
                    case UnresolvedAddressException e -> "its name is unknown";
                    case CertificateExpiredException e -> "its certificate has expired";
                    case SSLException e -> "the TLS handshake failed: " + e.getMessage();
                    case TimeoutException e -> "no answer in time";
                    case IOException e when root.getClass().getSimpleName().contains("Timeout") -> "no answer in time";
                    default ->
                        root.getMessage() == null || root.getMessage().isBlank()
                                ? connectionError(root)
                                : root.getMessage();
                };
        return new ClusterFailure(
                Kind.UNREACHABLE,
                0,
                "the API server %s of context '%s' cannot be reached: %s; check the network, or choose another --context"
                        .formatted(server, context, why));
    }

    /**
     * For a login program of the kubeconfig that gave no credentials.
     *
     * @param why the end of a sentence about it
     */
    ClusterFailure noCredentials(String program, String why) {
        return new ClusterFailure(
                Kind.UNAUTHENTICATED,
                0,
                "context '%s' gets its credentials from the program %s, which %s; run it by hand to see why"
                        .formatted(context, program, why));
    }

    /** For an answer that is not from an API server, such as a proxy's page. */
    ClusterFailure noApiServer() {
        return new ClusterFailure(
                Kind.UNREACHABLE,
                0,
                "the server at %s of context '%s' is not a Kubernetes API server; check the address, and proxies on the way"
                        .formatted(server, context));
    }

    private static String connectionError(Throwable root) {
        return root.getClass().getSimpleName().startsWith("Connect") || root instanceof ClosedChannelException
                ? "the connection is refused"
                : root.getClass().getSimpleName();
    }

    private String forbidden(String message) {
        return MissingRight.in(message)
                .map(right -> right.sentence(context))
                .orElseGet(() -> "the cluster of context '%s' forbids it: %s".formatted(context, message));
    }

    static String message(String body) {
        if (body == null || body.isBlank()) {
            return "";
        }
        try {
            return Tree.of("status", JSON.std.mapFrom(body)).text("message").orElse(body.strip());
        } catch (IOException | RuntimeException e) {
            return body.strip();
        }
    }

    static Throwable root(Throwable cause) {
        Throwable root = cause;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root;
    }
}
