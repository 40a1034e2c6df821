package io.arkeeper.member.backup.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.member.config.S3Settings;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;

/** Signed requests to one endpoint. It follows no redirect, uses no proxy, and has no credentials but the Secret's. */
final class S3Client {

    private static final int ATTEMPTS = 3;
    private static final Duration BACK_OFF = Duration.ofMillis(100);

    /** The connections that were made with one {@code ca.crt}; the one that was used last comes first. */
    private record Pool(String authorities, Optional<SSLContext> tls, Deque<S3Connection> idle) {

        Optional<S3Connection> take() {
            for (S3Connection next = idle.poll(); next != null; next = idle.poll()) {
                if (next.isReusable()) {
                    return Optional.of(next);
                }
                next.close();
            }
            return Optional.empty();
        }

        void clear() {
            for (S3Connection next = idle.poll(); next != null; next = idle.poll()) {
                next.close();
            }
        }
    }

    private final S3Settings settings;
    private final SecretText secret;
    private final Duration timeout;
    private Optional<Pool> pool = Optional.empty();

    /** @param timeout for a request with its whole response */
    S3Client(S3Settings settings, Duration timeout) {
        this.settings = settings;
        this.secret = new SecretText(settings.secret());
        this.timeout = timeout;
    }

    boolean usesTls() {
        return settings.endpoint().getScheme().equals("https");
    }

    /** Repeats a request after a lost connection, and after the statuses for which S3 asks for that. */
    S3Response send(S3Request unsigned) throws IOException {
        Map<String, String> entries = secret.entries();
        S3Request request = signed(unsigned, entries);
        Pool connections = pool(entries.getOrDefault("ca.crt", ""));
        for (int attempt = 1; ; attempt++) {
            try {
                S3Response response = exchange(connections, request);
                if (!response.isTemporary() || attempt == ATTEMPTS) {
                    return response;
                }
            } catch (IOException e) {
                connections.clear(); // a server that restarts closes them all
                if (Thread.currentThread().isInterrupted()) {
                    throw new IOException("the request to %s was interrupted".formatted(settings.endpoint()), e);
                }
                if (attempt == ATTEMPTS || e instanceof SocketTimeoutException) {
                    throw e;
                }
            }
            LockSupport.parkNanos(
                    BACK_OFF.multipliedBy((long) attempt * attempt).toNanos());
        }
    }

    private S3Response exchange(Pool connections, S3Request request) throws IOException {
        Optional<S3Connection> idle = connections.take();
        S3Connection connection = idle.isPresent() ? idle.get() : connect(request.uri(), connections.tls());
        try {
            S3Response response = connection.exchange(request, timeout);
            connections.idle().push(connection);
            return response;
        } catch (SocketTimeoutException e) {
            throw new SocketTimeoutException("%s did not answer within %d s; check the server's load and the network"
                    .formatted(settings.endpoint(), timeout.toSeconds()));
        } catch (IOException e) {
            throw new IOException(
                    "the connection to %s was lost during a request; check the server and the network"
                            .formatted(settings.endpoint()),
                    e);
        }
    }

    private S3Connection connect(URI uri, Optional<SSLContext> tls) throws IOException {
        try {
            return new S3Connection(uri, tls);
        } catch (IOException e) {
            String sentence =
                    switch (e) {
                        case SSLException _ ->
                            "TLS with %s failed (%s); check the endpoint's name, and ca.crt in the Secret of backup.s3.existingSecret"
                                    .formatted(settings.endpoint(), e.getMessage());
                        case UnknownHostException _ ->
                            "the name of %s does not resolve; check backup.s3.endpoint and DNS"
                                    .formatted(settings.endpoint());
                        default ->
                            "%s cannot be reached; check backup.s3.endpoint, the server and the network policies"
                                    .formatted(settings.endpoint());
                    };
            throw new IOException(sentence, e);
        }
    }

    private S3Request signed(S3Request request, Map<String, String> secret) throws IOException {
        S3Request withToken = secret.getOrDefault("AWS_SESSION_TOKEN", "").isEmpty()
                ? request
                : request.with("x-amz-security-token", entry(secret, "AWS_SESSION_TOKEN"));
        return new S3Signature(
                        entry(secret, "AWS_ACCESS_KEY_ID"), entry(secret, "AWS_SECRET_ACCESS_KEY"), settings.region())
                .signed(withToken, Instant.now());
    }

    private static String entry(Map<String, String> secret, String key) throws IOException {
        String value = secret.getOrDefault(key, "");
        if (!value.matches("\\p{Print}+")) {
            throw new IOException("the Secret of backup.s3.existingSecret has no %s with one line of ASCII text; add it"
                    .formatted(key));
        }
        return value;
    }

    private synchronized Pool pool(String authorities) throws IOException {
        if (pool.filter(present -> present.authorities().equals(authorities)).isEmpty()) {
            Optional<SSLContext> tls = usesTls() ? Optional.of(trusting(authorities)) : Optional.empty();
            pool.ifPresent(Pool::clear);
            pool = Optional.of(new Pool(authorities, tls, new ConcurrentLinkedDeque<>()));
        }
        return pool.orElseThrow();
    }

    /** The image has no public CAs. */
    private SSLContext trusting(String authorities) throws IOException {
        try {
            KeyStore trusted = KeyStore.getInstance("PKCS12");
            trusted.load(null, null);
            for (var authority : CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(authorities.getBytes(UTF_8)))) {
                trusted.setCertificateEntry("ca-" + trusted.size(), authority);
            }
            if (trusted.size() == 0) {
                throw new CertificateException("no certificate");
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(trusted);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException(
                    "the Secret of backup.s3.existingSecret has no usable ca.crt (%s); add the CA of %s as PEM"
                            .formatted(e.getMessage(), settings.endpoint()),
                    e);
        }
    }
}
