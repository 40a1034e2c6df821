package io.arkeeper.bundle.registry;

import io.arkeeper.bundle.BundleFailure;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import javax.net.ssl.SSLException;

/**
 * Sends requests with timeouts and retries.
 *
 * <p>A request fails if no byte is transferred for {@link RetryPolicy#stall}. Uploads have no total timeout, because
 * they may be slow.
 */
final class RetryingHttp implements AutoCloseable {

    private static final int LARGEST_ANSWER = 8 << 20;

    private final Connections connections;
    private final ExecutorService executor = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("wire-", 0).factory());
    private final RetryPolicy policy;
    private final Pause pause;
    private final InstantSource clock;

    RetryingHttp(TrustedCertificates authorities, RetryPolicy policy, Pause pause, InstantSource clock) {
        this.connections = new Connections(policy, authorities);
        this.policy = policy;
        this.pause = pause;
        this.clock = clock;
    }

    RetryPolicy policy() {
        return policy;
    }

    /**
     * Sends a request, and repeats it if the registry is busy or the connection breaks. Only for requests that may
     * arrive twice.
     */
    RegistryAnswer withRetries(Call call) throws IOException, InterruptedException {
        for (int failures = 1; ; failures++) {
            try {
                RegistryAnswer answer = once(call, sent -> {});
                if (!answer.isWorthRepeating() || failures >= policy.attempts()) {
                    return answer;
                }
                pause(failures, Optional.of(answer));
            } catch (IOException e) {
                if (failures >= policy.attempts() || isPermanent(e) || !call.canBeRepeated()) {
                    throw e;
                }
                pause(failures, Optional.empty());
            }
        }
    }

    /** Waits before the next attempt: as long as the registry asks for, up to a limit, or longer each time. */
    void pause(int failures, Optional<RegistryAnswer> answer) throws InterruptedException {
        pause.of(answer.flatMap(each -> each.header("Retry-After"))
                .flatMap(this::retryAfter)
                .map(policy::atMost)
                .orElseGet(() -> policy.pauseAfter(failures)));
    }

    private Optional<Duration> retryAfter(String text) {
        try {
            if (text.matches("[0-9]{1,9}")) {
                return Optional.of(Duration.ofSeconds(Long.parseLong(text)));
            }
            Instant until = Instant.from(DateTimeFormatter.RFC_1123_DATE_TIME.parse(text));
            Duration left = Duration.between(clock.instant(), until);
            return Optional.of(left.isNegative() ? Duration.ZERO : left);
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /** @param sent receives the size of each part of the body as it is sent */
    RegistryAnswer once(Call call, LongConsumer sent) throws IOException, InterruptedException {
        boolean mayTakeLong =
                call.content().isPresent() || call.body().map(Call.Body::length).orElse(0L) > LARGEST_ANSWER;
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        Bounded memory = new Bounded(body, LARGEST_ANSWER);
        AtomicLong activity = new AtomicLong();
        try (Exchange exchange = new Exchange(connections, call, activity::addAndGet, sent, memory)) {
            return await(executor.submit(exchange), activity, mayTakeLong).withBody(body.toByteArray());
        }
    }

    private RegistryAnswer await(Future<RegistryAnswer> exchange, AtomicLong activity, boolean mayTakeLong)
            throws IOException, InterruptedException {
        long start = System.nanoTime();
        long seen = -1;
        try {
            while (true) {
                try {
                    return exchange.get(policy.stall().toMillis(), TimeUnit.MILLISECONDS);
                } catch (TimeoutException e) {
                    long now = activity.get();
                    boolean tooLong = !mayTakeLong
                            && System.nanoTime() - start > policy.overall().toNanos();
                    if (tooLong) {
                        throw new SocketTimeoutException("the response was not complete after %d s"
                                .formatted(Math.max(1, policy.overall().toSeconds())));
                    }
                    if (now == seen || now == 0) {
                        throw new SocketTimeoutException("no data for %d s"
                                .formatted(Math.max(1, policy.stall().toSeconds())));
                    }
                    seen = now;
                }
            }
        } catch (ExecutionException e) {
            throw unwrapped(e);
        }
    }

    private static IOException unwrapped(ExecutionException e) {
        return switch (e.getCause()) {
            case IOException io -> io;
            case RuntimeException unchecked -> throw unchecked;
            case null, default -> new IOException(e.getCause());
        };
    }

    /** Whether the next attempt would fail too. */
    static boolean isPermanent(IOException e) {
        return e instanceof SSLException || e instanceof TooLong || e instanceof LocalReadFailed;
    }

    /** The error for a failed request, with the cause and what to do. */
    static BundleFailure cannotReach(String host, IOException e) {
        if (e instanceof LocalReadFailed) {
            return BundleFailure.storage("the file cannot be read (%s)".formatted(e.getMessage()), e);
        }
        return BundleFailure.registry("registry %s cannot be used: %s".formatted(host, reason(e)), e);
    }

    private static String reason(IOException e) {
        Optional<CertificateExpiredException> expired = within(e, CertificateExpiredException.class);
        if (expired.isPresent()) {
            return "its certificate has expired (%s); renew it".formatted(oneLine(expired.get()));
        }
        if (within(e, CertPathBuilderException.class).isPresent()) {
            return "its certificate is not signed by a trusted CA; give the CA with --ca-file";
        }
        Optional<CertificateException> wrong = within(e, CertificateException.class);
        if (wrong.isPresent()) {
            return "its certificate is not valid (%s); use a name that the certificate has"
                    .formatted(oneLine(wrong.get()));
        }
        if (e instanceof UnknownHostException) {
            return "its host name cannot be resolved; check the name and DNS";
        }
        if (e instanceof SocketTimeoutException) {
            return oneLine(e) + "; check the address, the network and its log";
        }
        if (e instanceof ConnectException) {
            return "it accepts no connection; check host, port and network";
        }
        return e instanceof SSLException
                ? "TLS failed (%s); if the registry has no TLS, give --plain-http".formatted(oneLine(e))
                : "the connection broke (%s); try again, finished blobs are kept".formatted(oneLine(e));
    }

    private static <T extends Throwable> Optional<T> within(Throwable e, Class<T> type) {
        for (Throwable cause = e; cause != null; cause = cause.getCause()) {
            if (type.isInstance(cause)) {
                return Optional.of(type.cast(cause));
            }
        }
        return Optional.empty();
    }

    private static String oneLine(Throwable e) {
        String message = e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
        return message.lines().findFirst().orElse("").strip();
    }

    @Override
    public void close() {
        executor.shutdownNow(); // no request is running
        connections.close();
    }

    /** A registry's documents are small: a large one is an attack or an error. */
    static final class TooLong extends IOException {
        private static final long serialVersionUID = 1;

        TooLong(int limit) {
            super("its response has more than %d MiB".formatted(limit >> 20));
        }
    }

    /** The local file failed, not the connection. */
    static final class LocalReadFailed extends IOException {
        private static final long serialVersionUID = 1;

        LocalReadFailed(IOException cause) {
            super(cause.getMessage(), cause);
        }
    }

    private static final class Bounded extends OutputStream {
        private final ByteArrayOutputStream into;
        private final int limit;

        Bounded(ByteArrayOutputStream into, int limit) {
            this.into = into;
            this.limit = limit;
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            if (into.size() + length > limit) {
                throw new TooLong(limit);
            }
            into.write(bytes, offset, length);
        }
    }
}
