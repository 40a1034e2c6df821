package io.arkeeper.member.backup.store;

import io.arkeeper.member.config.S3Settings;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;

/** Signed requests to one endpoint. It follows no redirect, uses no proxy, and has no credentials but the Secret's. */
final class S3Client {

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
    private final Retries retries;
    private Optional<Pool> pool = Optional.empty();
    private volatile boolean hasAnswered;

    /** @param timeout for a request with its whole response */
    S3Client(S3Settings settings, Duration timeout) {
        this(settings, timeout, new Retries.Few());
    }

    private S3Client(S3Settings settings, Duration timeout, Retries retries) {
        this.settings = settings;
        this.secret = new SecretText(settings.secret());
        this.timeout = timeout;
        this.retries = retries;
    }

    /** Another client, which repeats a request for as long as one may take. */
    S3Client retrying(Consumer<String> say) {
        return new S3Client(settings, timeout, new Retries.During(timeout, say));
    }

    boolean usesTls() {
        return settings.endpoint().getScheme().equals("https");
    }

    /** Repeats a request after a lost connection, and after the statuses for which S3 asks for that. */
    S3Response send(S3Request unsigned) throws IOException {
        Map<String, String> entries = secret.entries();
        S3Request request = signed(unsigned, entries); // S3 accepts a signature for 15 minutes
        Pool connections = pool(entries.getOrDefault("ca.crt", ""));
        Attempts attempts = new Attempts();
        while (true) {
            try {
                S3Response response = exchange(connections, request, retries.silence(attempts.number, timeout));
                if (!response.isTemporary()
                        || !attempts.awaitNext(settings.endpoint() + " answers HTTP " + response.summary(), false)) {
                    return response;
                }
            } catch (ConnectionFailure e) {
                connections.clear(); // a server that restarts closes them all
                requireNoInterrupt();
                if (e.kind() == ConnectionFailure.Kind.LASTING
                        || !attempts.awaitNext(e.getMessage(), e.kind() == ConnectionFailure.Kind.TIMEOUT)) {
                    throw e;
                }
            }
        }
    }

    /** The attempts of one request. */
    private final class Attempts {

        private int number = 1;
        private long failedAt;

        /** Whether another attempt follows. */
        boolean awaitNext(String failure, boolean timedOut) throws IOException {
            if (number == 1) {
                failedAt = System.nanoTime();
                if (retries instanceof Retries.During(Duration period, Consumer<String> say)) {
                    say.accept("trying again for %d s: %s".formatted(period.toSeconds(), failure));
                }
            }
            Optional<Duration> pause =
                    retries.pauseAfter(number++, Duration.ofNanos(System.nanoTime() - failedAt), timedOut);
            pause.ifPresent(time -> LockSupport.parkNanos(time.toNanos()));
            requireNoInterrupt();
            return pause.isPresent();
        }
    }

    private void requireNoInterrupt() throws IOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new IOException("the request to %s was interrupted".formatted(settings.endpoint()));
        }
    }

    private S3Response exchange(Pool connections, S3Request request, Duration silence) throws IOException {
        Optional<S3Connection> idle = connections.take();
        S3Connection connection =
                idle.isPresent() ? idle.get() : new S3Connection(settings.endpoint(), request.uri(), connections.tls());
        try {
            S3Response response = connection.exchange(request, timeout, silence);
            connections.idle().push(connection);
            hasAnswered = true;
            return response;
        } catch (IOException e) {
            throw ConnectionFailure.inRequest(settings.endpoint(), e, silence, !usesTls() && !hasAnswered);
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

    private SSLContext trusting(String authorities) throws IOException {
        try {
            return S3Trust.OF_THIS_MACHINE.context(authorities);
        } catch (GeneralSecurityException e) {
            throw new IOException(
                    "the Secret of backup.s3.existingSecret has no usable ca.crt (%s); add the CA of %s as PEM"
                            .formatted(e.getMessage(), settings.endpoint()),
                    e);
        }
    }
}
