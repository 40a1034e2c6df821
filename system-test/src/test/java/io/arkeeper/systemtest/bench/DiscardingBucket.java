package io.arkeeper.systemtest.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.arkeeper.testing.MountedSecret;
import io.arkeeper.testing.TestAuthority;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;

/**
 * An S3 endpoint with TLS that keeps only the names of files. A real server has processors of its own, so this one has
 * the lowest priority.
 */
final class DiscardingBucket implements AutoCloseable {
    private static final String BUCKET = "/backups/";

    private final Path secret;
    private final HttpsServer server;
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private final Set<String> names = new TreeSet<>();

    DiscardingBucket(Path secret) throws IOException, InterruptedException, ExecutionException {
        this.secret = Files.createDirectories(secret);
        TestAuthority authority = new TestAuthority("Bench");
        new MountedSecret(secret)
                .put(Map.of(
                        "AWS_ACCESS_KEY_ID", "id", "AWS_SECRET_ACCESS_KEY", "key", "ca.crt", authority.certificate()));
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(authority.context(authority.issue("localhost"))));
        server.createContext(BUCKET, this::answer);
        thread.submit(DiscardingBucket::runOnlyWhenIdle).get();
        server.setExecutor(thread);
        server.start();
    }

    private static Void runOnlyWhenIdle() throws IOException, InterruptedException {
        String id = Path.of("/proc/thread-self").toRealPath().getFileName().toString();
        if (new ProcessBuilder("chrt", "--idle", "--pid", "0", id)
                        .inheritIO()
                        .start()
                        .waitFor()
                != 0) {
            throw new IOException("chrt cannot lower the priority of the bucket's thread");
        }
        return null;
    }

    /** Of a member that writes its backup here. */
    Map<String, String> environment() {
        return Map.of(
                "ARKEEPER_BACKUP_TARGET", "s3:/" + BUCKET,
                "ARKEEPER_BACKUP_S3_ENDPOINT",
                        "https://localhost:" + server.getAddress().getPort(),
                "ARKEEPER_BACKUP_S3_SECRET", secret.toString());
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            if (exchange.getRequestMethod().equals("PUT")) {
                exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
                names.add(exchange.getRequestURI().getPath().substring(BUCKET.length()));
                exchange.sendResponseHeaders(200, -1);
            } else {
                byte[] list = list(exchange.getRequestURI().getQuery().replaceFirst(".*prefix=", ""));
                exchange.sendResponseHeaders(200, list.length);
                exchange.getResponseBody().write(list);
            }
        }
    }

    private byte[] list(String prefix) {
        return names.stream()
                .filter(name -> name.startsWith(prefix))
                .map(name -> "<Key>" + prefix + name.substring(prefix.length()).split("/")[0] + "</Key>")
                .distinct()
                .collect(Collectors.joining("", "<ListBucketResult>", "</ListBucketResult>"))
                .getBytes(UTF_8);
    }

    @Override
    public void close() {
        server.stop(0);
        thread.close();
    }
}
