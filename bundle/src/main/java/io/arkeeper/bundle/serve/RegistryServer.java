package io.arkeeper.bundle.serve;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.arkeeper.bundle.BundleFailure;
import io.arkeeper.bundle.oci.BlobSource;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;

/**
 * Serves a catalog over HTTP.
 *
 * <p>Clients are not trusted, so these have limits: connections, parallel requests, and the time to receive a request
 * and to send a response.
 */
public final class RegistryServer implements AutoCloseable {

    private static final int PIECE = 1 << 17;

    private final HttpServer server;
    private final ExecutorService executor;

    private RegistryServer(HttpServer server, ExecutorService executor) {
        this.server = server;
        this.executor = executor;
    }

    /**
     * Limits for parallel requests.
     *
     * @param requests handled at the same time
     * @param maxWait how long a request waits before it is rejected with status 503
     */
    public record Limits(int requests, Duration maxWait) {

        public static final Limits DEFAULT = new Limits(64, Duration.ofSeconds(20));
    }

    /** The JDK's server reads these system properties once. Values set by the user are kept. */
    private static void bound() {
        setIfAbsent("jdk.httpserver.maxConnections", "1024");
        setIfAbsent("sun.net.httpserver.maxReqTime", "30");
        setIfAbsent("sun.net.httpserver.maxRspTime", "3600"); // 50 MB at 15 kB/s
        setIfAbsent("sun.net.httpserver.nodelay", "true"); // headers and body are two writes
    }

    private static void setIfAbsent(String property, String value) {
        if (System.getProperty(property) == null) {
            System.setProperty(property, value);
        }
    }

    /** @param tls empty for plain HTTP */
    public static RegistryServer start(
            InetSocketAddress address,
            Optional<SSLContext> tls,
            RegistryCatalog catalog,
            BlobSource blobs,
            TokenCheck tokenCheck,
            Limits limits,
            ServeListener listener) {
        bound();
        HttpServer server = listening(address, tls);
        ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
        server.setExecutor(executor);
        server.createContext(
                "/", new Handler(new DistributionApi(catalog, tokenCheck), blobs, limits, listener)::handle);
        server.start();
        return new RegistryServer(server, executor);
    }

    private static HttpServer listening(InetSocketAddress address, Optional<SSLContext> tls) {
        if (address.isUnresolved()) {
            throw cannotListen(address, "the host name cannot be resolved");
        }
        try {
            if (tls.isEmpty()) {
                return HttpServer.create(address, 0);
            }
            HttpsServer https = HttpsServer.create(address, 0);
            https.setHttpsConfigurator(new HttpsConfigurator(tls.get()));
            return https;
        } catch (IOException e) {
            throw cannotListen(address, e.getMessage());
        }
    }

    private static BundleFailure cannotListen(InetSocketAddress address, String reason) {
        return BundleFailure.environment("cannot listen on %s:%d (%s); give another address with --listen"
                .formatted(address.getHostString(), address.getPort(), reason));
    }

    public InetSocketAddress address() {
        return server.getAddress();
    }

    /** Stops at once: an interrupted client repeats its request. */
    @Override
    public void close() {
        server.stop(0);
        executor.shutdownNow();
    }

    private static final class Handler {
        private final DistributionApi api;
        private final BlobSource blobs;
        private final Semaphore permits;
        private final Duration maxWait;
        private final ServeListener listener;

        Handler(DistributionApi api, BlobSource blobs, Limits limits, ServeListener listener) {
            this.api = api;
            this.blobs = blobs;
            this.permits = new Semaphore(limits.requests(), true);
            this.maxWait = limits.maxWait();
            this.listener = listener;
        }

        void handle(HttpExchange exchange) throws IOException {
            try (exchange) {
                if (!isAdmitted()) {
                    write(
                            exchange,
                            RegistryReply.error(503, "TOOMANYREQUESTS", "too many requests at the same time; try again")
                                    .with("Retry-After", "5"));
                    return;
                }
                try {
                    write(exchange, api.answer(request(exchange)));
                } finally {
                    permits.release();
                }
            }
        }

        private boolean isAdmitted() {
            try {
                return permits.tryAcquire(maxWait.toMillis(), TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        }

        private static DistributionApi.Request request(HttpExchange exchange) {
            return new DistributionApi.Request(
                    exchange.getRequestMethod(),
                    exchange.getRequestURI().getPath(),
                    Optional.ofNullable(exchange.getRequestURI().getRawQuery()),
                    Optional.ofNullable(exchange.getRequestHeaders().getFirst("Range")),
                    Optional.ofNullable(exchange.getRequestHeaders().getFirst("Authorization")));
        }

        private void write(HttpExchange exchange, RegistryReply reply) throws IOException {
            boolean isHead = exchange.getRequestMethod().equals("HEAD");
            reply.headers().forEach(exchange.getResponseHeaders()::set);
            boolean bodiless = isHead || reply.length() == 0;
            if (isHead) {
                exchange.getResponseHeaders().set("Content-Length", String.valueOf(reply.length()));
            }
            long written = 0;
            try {
                exchange.sendResponseHeaders(reply.status(), bodiless ? -1 : reply.length());
                if (!bodiless) {
                    OutputStream out = exchange.getResponseBody();
                    switch (reply) {
                        case RegistryReply.Document document -> {
                            out.write(document.bytes());
                            written = document.bytes().length;
                        }
                        case RegistryReply.Blob blob -> {
                            try (InputStream in = blobs.open(blob.digest(), blob.first())) {
                                byte[] piece = new byte[PIECE];
                                while (written < blob.length()) {
                                    int count = in.readNBytes(
                                            piece, 0, (int) Math.min(piece.length, blob.length() - written));
                                    if (count == 0) {
                                        break; // the file was truncated; the client detects it by length and digest
                                    }
                                    out.write(piece, 0, count);
                                    written += count;
                                }
                            }
                        }
                    }
                }
            } finally {
                listener.answered(
                        exchange.getRemoteAddress().getAddress().getHostAddress(),
                        exchange.getRequestMethod(),
                        exchange.getRequestURI().getPath(),
                        reply.status(),
                        written,
                        bodiless || written == reply.length());
            }
        }
    }
}
