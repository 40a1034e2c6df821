package io.arkeeper.member.backup.store;

import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.apache.hc.core5.http.HttpException;

/** Why a request to an S3 server got no response, and what to do. */
final class ConnectionFailure extends IOException {

    enum Kind {
        /** Repeating the request does not help. */
        LASTING,
        TEMPORARY,
        TIMEOUT
    }

    private final Kind kind;

    private ConnectionFailure(Kind kind, URI endpoint, String sentence, IOException cause) {
        super(sentence.replace("ENDPOINT", endpoint.toString()), cause);
        this.kind = kind;
    }

    Kind kind() {
        return kind;
    }

    /** Before a TCP connection exists. */
    static ConnectionFailure toConnect(URI endpoint, IOException e) {
        String sentence = switch (e) {
            case UnknownHostException _ -> "the name of ENDPOINT does not resolve; check backup.s3.endpoint and DNS";
            case ConnectException _ ->
                "ENDPOINT cannot be reached, it refuses connections; check the port and the scheme in backup.s3.endpoint, and that the server runs";
            default -> "ENDPOINT cannot be reached; check backup.s3.endpoint, the server and the network policies";
        };
        return new ConnectionFailure(Kind.TEMPORARY, endpoint, sentence, e);
    }

    /** A server without TLS answers a handshake with an error page, waits for the end of a line, or closes. */
    static ConnectionFailure inHandshake(URI endpoint, IOException e) {
        String plain = "write http:// in backup.s3.endpoint, or name the server's port for TLS";
        String reason = String.valueOf(e.getMessage());
        if (e instanceof SSLException && reason.matches("(?is).*(unrecognized (SSL message|record)|plaintext).*")) {
            return new ConnectionFailure(Kind.LASTING, endpoint, "ENDPOINT answers without TLS; " + plain, e);
        }
        if (hasCause(e, CertificateException.class)) {
            return new ConnectionFailure(
                    Kind.LASTING,
                    endpoint,
                    ("TLS with ENDPOINT failed (%s); check the endpoint's name, and ca.crt in the Secret of"
                                    + " backup.s3.existingSecret: without ca.crt, only public CAs are trusted")
                            .formatted(reason),
                    e);
        }
        return new ConnectionFailure(
                Kind.TEMPORARY,
                endpoint,
                "TLS with ENDPOINT failed (%s); check the server. If that port has no TLS, %s".formatted(reason, plain),
                e);
    }

    /** @param mayNeedTls whether the connection was plain, and this endpoint has never answered */
    static ConnectionFailure inRequest(URI endpoint, IOException e, Duration waited, boolean mayNeedTls) {
        String tls = mayNeedTls ? ". If that port needs TLS, write https:// in backup.s3.endpoint" : "";
        if (e instanceof SocketTimeoutException) {
            return new ConnectionFailure(
                    Kind.TIMEOUT,
                    endpoint,
                    "ENDPOINT did not answer within %d s; check the server's load and the network%s"
                            .formatted(waited.toSeconds(), tls),
                    e);
        }
        return new ConnectionFailure(
                Kind.TEMPORARY,
                endpoint,
                hasCause(e, HttpException.class)
                        ? "ENDPOINT does not answer with HTTP; check the port in backup.s3.endpoint" + tls
                        : "the connection to ENDPOINT was lost during a request; check the server, its port and the network"
                                + tls,
                e);
    }

    private static boolean hasCause(Throwable failure, Class<?> type) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).anyMatch(type::isInstance);
    }
}
