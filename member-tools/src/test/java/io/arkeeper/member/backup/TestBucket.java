package io.arkeeper.member.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.arkeeper.testing.MountedSecret;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An S3 server for a {@link FaultyStore}. It can list more files than a test could write, and its deletions wait. */
final class TestBucket implements AutoCloseable {
    final AtomicInteger listings = new AtomicInteger();
    final Semaphore deletions = new Semaphore(0);

    private final FaultyStore store;
    private final Function<String, Stream<String>> furtherNames;
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final MountedSecret secret;

    /** @param furtherNames in a folder */
    TestBucket(FaultyStore store, Function<String, Stream<String>> furtherNames, Path directory) throws IOException {
        this.store = store;
        this.furtherNames = furtherNames;
        this.secret =
                new MountedSecret(directory).put(Map.of("AWS_ACCESS_KEY_ID", "id", "AWS_SECRET_ACCESS_KEY", "key"));
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", this::answer);
        server.start();
    }

    /** As the chart sets them. */
    Map<String, String> variables() {
        return Map.of(
                "ARKEEPER_BACKUP_TARGET",
                "s3://backups",
                "ARKEEPER_BACKUP_S3_ENDPOINT",
                "http://127.0.0.1:" + server.getAddress().getPort(),
                "ARKEEPER_BACKUP_S3_SECRET",
                secret.directory().toString());
    }

    private void answer(HttpExchange exchange) throws IOException {
        String name = exchange.getRequestURI().getPath().replaceFirst("^/backups/?", "");
        Optional<byte[]> body = Optional.of(new byte[0]);
        switch (exchange.getRequestMethod()) {
            case "PUT" ->
                store.create(name, ByteBuffer.wrap(exchange.getRequestBody().readAllBytes()));
            case "DELETE" -> {
                deletions.acquireUninterruptibly();
                store.delete(name);
            }
            default ->
                body = name.isEmpty()
                        ? Optional.of(page(exchange.getRequestURI().getRawQuery()))
                        : store.read(name);
        }
        byte[] bytes = body.orElse("<Error><Code>NoSuchKey</Code></Error>".getBytes(UTF_8));
        try (exchange) {
            exchange.sendResponseHeaders(body.isPresent() ? 200 : 404, bytes.length == 0 ? -1 : bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    /** Names folders like files; the client treats both alike. */
    private byte[] page(String rawQuery) {
        listings.incrementAndGet();
        Map<String, String> query = Stream.of(rawQuery.split("&"))
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> URLDecoder.decode(pair[1], UTF_8)));
        String folder = query.get("prefix");
        String after = query.getOrDefault("continuation-token", query.getOrDefault("start-after", ""));
        int most = Integer.parseInt(query.getOrDefault("max-keys", "1000"));
        List<String> keys = Stream.concat(store.list(folder).stream(), furtherNames.apply(folder))
                .map(name -> folder + name)
                .filter(key -> key.compareTo(after) > 0)
                .sorted()
                .toList();
        String next = keys.size() > most
                ? "<IsTruncated>true</IsTruncated><NextContinuationToken>%s</NextContinuationToken>"
                        .formatted(keys.get(most - 1))
                : "";
        return keys.stream()
                .limit(most)
                .map(key -> "<Contents><Key>" + key + "</Key></Contents>")
                .collect(Collectors.joining("", "<ListBucketResult>" + next, "</ListBucketResult>"))
                .getBytes(UTF_8);
    }

    @Override
    public void close() {
        deletions.release(1_000_000);
        server.stop(0);
    }
}
