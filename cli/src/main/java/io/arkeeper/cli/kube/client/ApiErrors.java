package io.arkeeper.cli.kube.client;

import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.kube.api.ClusterFailure.Kind;
import io.arkeeper.cli.kube.api.MissingRight;
import io.arkeeper.cli.kube.api.PodConnectionRights;
import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.json.Tree;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.WebSocketHandshakeException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.UnknownHostException;
import java.net.http.HttpConnectTimeoutException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.UnresolvedAddressException;
import java.security.InvalidAlgorithmParameterException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.OptionalInt;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;

/** Turns errors of the API server, and of the connection to it, into sentences. */
record ApiErrors(String context, String server) {

    static final int TOO_MANY_REQUESTS = 429;

    private static final String NO_TUNNEL = "Tunnel failed"; // the JDK has no type for a CONNECT that a proxy refuses

    /** Whether the same request may succeed later. The 429 of a PodDisruptionBudget is for the caller to handle. */
    static boolean mayPass(int code, String body) {
        return code == HttpURLConnection.HTTP_INTERNAL_ERROR || isBusy(code, body);
    }

    private static boolean isBusy(int code, String body) {
        return code == TOO_MANY_REQUESTS
                ? !message(body).contains("disruption budget")
                : code >= HttpURLConnection.HTTP_BAD_GATEWAY && code <= HttpURLConnection.HTTP_GATEWAY_TIMEOUT;
    }

    /** For a change whose answer was lost. */
    static ClusterFailure uncertain(ClusterFailure failure) {
        return failure.followedBy(" (the change may have been made all the same)");
    }

    /** Whether the request that failed in this way is known to have changed nothing. */
    static boolean changedNothing(ClusterFailure failure) {
        for (Throwable cause = failure.getCause(); cause != null; cause = cause.getCause()) {
            if (cause instanceof ConnectException
                    || cause instanceof HttpConnectTimeoutException
                    || cause instanceof SSLHandshakeException
                    || String.valueOf(cause.getMessage()).startsWith(NO_TUNNEL)) {
                return true;
            }
        }
        return failure.code() == TOO_MANY_REQUESTS || failure.kind() == Kind.UNAUTHENTICATED;
    }

    /** The object in an answer. */
    Tree object(String path, ApiAnswer answer) {
        if (!answer.isSuccess()) {
            throw answered(answer.code(), answer.text());
        }
        try (InputStream json = answer.stream()) {
            return Tree.of(path, JsonText.parse(json));
        } catch (IOException e) {
            throw noApiServer();
        }
    }

    /** For an answer that reports an error. */
    ClusterFailure answered(int code, String body) {
        String message = message(body);
        if (isBusy(code, body)) {
            return busy(code, "HTTP " + code + (message.isEmpty() ? "" : ": " + message));
        }
        return switch (code) {
            case 401 ->
                new ClusterFailure(
                        Kind.UNAUTHENTICATED,
                        code,
                        "the cluster of context '%s' rejected the credentials: they have expired or are wrong; log in again"
                                .formatted(context));
            case 403 -> forbidden(message);
            default ->
                ClusterFailure.quoting(
                        Kind.REFUSED,
                        code,
                        "the API server refused the request (HTTP %d)".formatted(code),
                        message.isEmpty() ? "no message" : message);
        };
    }

    /**
     * For a connection into a pod that the API server refuses with 403. The client keeps only the status of the answer,
     * so the rights are named here.
     *
     * @param resource {@code pods/exec} or {@code pods/portforward}
     */
    ClusterFailure notOpened(String resource, String namespace) {
        return ClusterFailure.ofMissingPermission(
                PodConnectionRights.all(context, namespace, resource).sentence());
    }

    private ClusterFailure busy(int code, String why) {
        return new ClusterFailure(
                Kind.BUSY,
                code,
                "the API server %s of context '%s' is overloaded or restarting (%s); run the same command again later"
                        .formatted(server, context, why));
    }

    /** For a request without an answer, where it is not known whether a connection was made. */
    ClusterFailure lost(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof ConnectException
                    || cause instanceof HttpConnectTimeoutException
                    || cause instanceof SSLException) {
                return unanswered(failure).causedBy(failure);
            }
        }
        boolean isLate = root(failure).getClass().getSimpleName().contains("Timeout");
        return busy(0, isLate ? "no answer in time" : "the connection broke").causedBy(failure);
    }

    /** For a connection that was not made. */
    ClusterFailure unanswered(Throwable cause) {
        Throwable root = root(cause);
        // The second is the JDK's error if the machine has no CA at all.
        if (root instanceof CertPathBuilderException || root instanceof InvalidAlgorithmParameterException) {
            return new ClusterFailure(
                    Kind.UNREACHABLE,
                    0,
                    "the certificate of the API server %s of context '%s' is not signed by a trusted CA; name its CA as the cluster's certificate-authority in the kubeconfig"
                            .formatted(server, context));
        }
        String why = switch (root) {
            case UnknownHostException e -> "its name is unknown";
            case UnresolvedAddressException e -> "its name is unknown";
            case CertificateExpiredException e -> "its certificate has expired";
            case CertificateNotYetValidException e -> "by this machine's clock, its certificate is not valid yet";
            case SSLException e -> "the TLS handshake failed: " + e.getMessage();
            case TimeoutException e -> "no answer in time";
            case IOException e when root.getClass().getSimpleName().contains("Timeout") -> "no answer in time";
            default ->
                root.getMessage() == null || root.getMessage().isBlank() ? connectionError(root) : root.getMessage();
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

    private ClusterFailure forbidden(String message) {
        return MissingRight.in(message)
                .map(right -> ClusterFailure.ofMissingPermission(right.sentence(context)))
                .orElseGet(() -> ClusterFailure.quoting(
                        Kind.FORBIDDEN, 403, "the cluster of context '%s' forbids it".formatted(context), message));
    }

    static String message(String body) {
        if (body == null || body.isBlank()) {
            return "";
        }
        try {
            return Tree.of("status", JsonText.parse(body)).text("message").orElse(body.strip());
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

    /**
     * The HTTP status with which the API server refused to open a connection; the client has it only among the causes.
     */
    static OptionalInt refusal(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof WebSocketHandshakeException refused) {
                return OptionalInt.of(refused.getResponse().code());
            }
            if (cause instanceof KubernetesClientException answered && answered.getCode() > 0) {
                return OptionalInt.of(answered.getCode());
            }
        }
        return OptionalInt.empty();
    }
}
