package io.arkeeper.member.backup.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.member.config.S3Settings;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.UnresolvedAddressException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.SubmissionPublisher;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;

/** Signed requests to one endpoint. It follows no redirect, uses no proxy, and has no credentials but the Secret's. */
final class S3Client {

    private static final int ATTEMPTS = 3;
    private static final int SLICE_BYTES = 256 << 10;
    private static final Duration BACK_OFF = Duration.ofMillis(100);
    private static final Duration TO_CONNECT = Duration.ofSeconds(5);

    private final S3Settings settings;
    private final Duration timeout;
    private final Map<String, HttpClient> byAuthorities = new ConcurrentHashMap<>();

    /** @param timeout for a request with its whole response */
    S3Client(S3Settings settings, Duration timeout) {
        this.settings = settings;
        this.timeout = timeout;
    }

    /** Repeats a request after a lost connection, and after the statuses for which S3 asks for that. */
    S3Response send(String method, URI uri, Map<String, String> headers, byte[] body) throws IOException {
        Map<String, String> secret = SecretText.entries(settings.secret());
        HttpRequest request = signed(method, uri, headers, body, secret);
        HttpClient client = client(secret.getOrDefault("ca.crt", ""));
        for (int attempt = 1; ; attempt++) {
            try {
                S3Response response = exchange(client, request);
                if (!response.isTemporary() || attempt == ATTEMPTS) {
                    return response;
                }
            } catch (ExecutionException e) {
                if (attempt == ATTEMPTS) {
                    throw unanswered(e.getCause());
                }
            }
            LockSupport.parkNanos(
                    BACK_OFF.multipliedBy((long) attempt * attempt).toNanos());
        }
    }

    private S3Response exchange(HttpClient client, HttpRequest request) throws IOException, ExecutionException {
        Future<HttpResponse<byte[]>> pending = client.sendAsync(request, HttpResponse.BodyHandlers.ofByteArray());
        try {
            HttpResponse<byte[]> response = pending.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            return new S3Response(response.statusCode(), response.body());
        } catch (TimeoutException e) {
            pending.cancel(true);
            throw new IOException(
                    "%s did not answer within %d s; check the server's load and the network"
                            .formatted(settings.endpoint(), timeout.toSeconds()),
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the request to %s was interrupted".formatted(settings.endpoint()), e);
        }
    }

    private IOException unanswered(Throwable cause) {
        String sentence =
                switch (cause) {
                    case SSLException _ ->
                        "TLS with %s failed (%s); check the endpoint's name, and ca.crt in the Secret of backup.s3.existingSecret"
                                .formatted(settings.endpoint(), cause.getMessage());
                    case ConnectException _
                    when cause.getCause() instanceof UnresolvedAddressException ->
                        "the name of %s does not resolve; check backup.s3.endpoint and DNS"
                                .formatted(settings.endpoint());
                    case ConnectException _, HttpTimeoutException _ ->
                        "%s cannot be reached; check backup.s3.endpoint, the server and the network policies"
                                .formatted(settings.endpoint());
                    default ->
                        "the connection to %s was lost during a request; check the server and the network"
                                .formatted(settings.endpoint());
                };
        return new IOException(sentence, cause);
    }

    private HttpRequest signed(
            String method, URI uri, Map<String, String> given, byte[] body, Map<String, String> secret)
            throws IOException {
        Map<String, String> headers = new TreeMap<>(given);
        if (!secret.getOrDefault("AWS_SESSION_TOKEN", "").isEmpty()) {
            headers.put("x-amz-security-token", entry(secret, "AWS_SESSION_TOKEN"));
        }
        HttpRequest.Builder request = HttpRequest.newBuilder(uri).method(method, publisher(body));
        new S3Signature(entry(secret, "AWS_ACCESS_KEY_ID"), entry(secret, "AWS_SECRET_ACCESS_KEY"), settings.region())
                .headers(method, uri, headers, body, Instant.now())
                .forEach(request::header);
        return request.build();
    }

    /** {@code ofByteArray} copies the body into buffers of 16 KiB, and sends each with a system call of its own. */
    private static BodyPublisher publisher(byte[] body) {
        if (body.length <= SLICE_BYTES) {
            return BodyPublishers.ofByteArray(body);
        }
        return BodyPublishers.fromPublisher(
                subscriber -> {
                    try (var slices = new SubmissionPublisher<ByteBuffer>(Runnable::run, Integer.MAX_VALUE)) {
                        slices.subscribe(subscriber);
                        for (int at = 0; at < body.length; at += SLICE_BYTES) {
                            slices.submit(ByteBuffer.wrap(body, at, Math.min(SLICE_BYTES, body.length - at)));
                        }
                    }
                },
                body.length);
    }

    private static String entry(Map<String, String> secret, String key) throws IOException {
        String value = secret.getOrDefault(key, "");
        if (!value.matches("\\p{Print}+")) {
            throw new IOException("the Secret of backup.s3.existingSecret has no %s with one line of ASCII text; add it"
                    .formatted(key));
        }
        return value;
    }

    private synchronized HttpClient client(String authorities) throws IOException {
        if (!byAuthorities.containsKey(authorities)) {
            HttpClient.Builder client = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .proxy(HttpClient.Builder.NO_PROXY)
                    .connectTimeout(TO_CONNECT);
            if (settings.endpoint().getScheme().equals("https")) {
                client.sslContext(trusting(authorities));
            }
            byAuthorities.values().forEach(HttpClient::shutdown);
            byAuthorities.clear();
            byAuthorities.put(authorities, client.build());
        }
        return byAuthorities.get(authorities);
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
