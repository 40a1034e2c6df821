package io.arkeeper.member.backup.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.arkeeper.core.backup.BackupTarget;
import io.arkeeper.member.config.S3Settings;
import io.arkeeper.testing.MountedSecret;
import io.arkeeper.testing.TestAuthority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Servers that fail, and what the operator reads then. */
final class S3FaultsTest {
    private static final InetSocketAddress LOOPBACK = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    private static final ByteBuffer CONTENT = ByteBuffer.wrap(new byte[] {1});
    private static final String CONTENT_MD5 = "VaVACK0bpYmqIQ0mKcHfQQ==";

    @TempDir
    private Path root;

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private Duration timeout = Duration.ofMinutes(1);
    private MountedSecret secret;
    private HttpServer server;

    @BeforeEach
    void prepare() throws IOException {
        secret = new MountedSecret(root);
        trust("");
        server = HttpServer.create();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void trust(String authority) throws IOException {
        secret.put(Map.of("AWS_ACCESS_KEY_ID", "id", "AWS_SECRET_ACCESS_KEY", "key", "ca.crt", authority));
    }

    private ObjectStore store(HttpHandler handler) throws IOException {
        server.bind(LOOPBACK, 0);
        server.createContext("/", exchange -> {
            requests.add(exchange.getRequestMethod());
            handler.handle(exchange);
        });
        server.start();
        URI endpoint = URI.create((server instanceof HttpsServer ? "https" : "http") + "://localhost:"
                + server.getAddress().getPort());
        return new S3Store(
                new BackupTarget.Bucket("backups", ""), new S3Settings(endpoint, "us-east-1", true, root), timeout);
    }

    private static void answer(HttpExchange exchange, int status, String code) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().set("Location", "/elsewhere");
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody()
                    .write("<Error><Code>%s</Code></Error>".formatted(code).getBytes(UTF_8));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            403 | AccessDenied         | 1 | allow s3:PutObject for these credentials
            403 | QuotaExceeded        | 1 | it is full
            507 | XMinioStorageFull    | 1 | it is full
            403 | RequestTimeTooSkewed | 1 | set the clocks
            307 | TemporaryRedirect    | 1 | set backup.s3.region
            400 | InvalidRequest       | 2 | check backup.s3.endpoint and the server
            500 | InternalError        | 3 | check backup.s3.endpoint and the server
            """)
    void anErrorHasItsAdvice(int status, String code, int attempts, String advice) throws IOException {
        ObjectStore store = store(exchange -> answer(exchange, status, code));
        assertThatThrownBy(() -> store.create("a", CONTENT))
                .hasMessageStartingWith("s3://backups/ answers s3:PutObject with HTTP %d %s; %s", status, code, advice);
        assertThat(requests).hasSize(attempts);
    }

    @Test
    void aSlowServerIsGivenUp_alsoAfterItsHeaders() throws IOException {
        timeout = Duration.ofSeconds(1);
        ObjectStore store = store(exchange -> {
            exchange.sendResponseHeaders(200, 10);
            exchange.getResponseBody().flush();
        });
        assertThatThrownBy(() -> store.read("a")).hasMessageContaining("did not answer within 1 s");
    }

    @Test
    void halfAResponseIsNoFile() throws IOException {
        ObjectStore store = store(exchange -> {
            exchange.sendResponseHeaders(200, 10);
            exchange.getResponseBody().write(1);
            exchange.getResponseBody().flush();
            throw new IOException("closes the connection");
        });
        assertThatThrownBy(() -> store.read("a")).hasMessageContaining("was lost during a request");
    }

    @Test
    void aWriteWhoseResponseWasLost_isRepeated() throws IOException {
        byte[] large = new byte[1_000_001];
        new Random(1).nextBytes(large);
        List<byte[]> bodies = new CopyOnWriteArrayList<>();
        store(exchange -> {
                    bodies.add(exchange.getRequestBody().readAllBytes());
                    if (requests.size() == 1) {
                        throw new IOException("closes the connection");
                    }
                    answer(exchange, 412, "PreconditionFailed");
                })
                .create("a", ByteBuffer.wrap(large));
        assertThat(requests).containsExactly("PUT", "PUT");
        assertThat(bodies).allMatch(body -> Arrays.equals(body, large));
    }

    @Test
    void aBucketWithObjectLock_getsTheMd5FromItsFirstRefusalOn() throws IOException {
        ObjectStore store = store(exchange -> answer(exchange, hasMd5(exchange) ? 200 : 400, "InvalidRequest"));
        store.create("a", CONTENT);
        store.create("b", CONTENT);
        assertThat(requests).containsExactly("PUT", "PUT", "PUT");
    }

    @Test
    void aBucketWithObjectLock_getsTheMd5EvenIfItsRefusalWasLost() throws IOException {
        ObjectStore store = store(exchange -> {
            if (!hasMd5(exchange)) {
                throw new IOException("closes the connection");
            }
            answer(exchange, 200, "");
        });
        assertThatThrownBy(() -> store.create("a", CONTENT)).hasMessageContaining("was lost during a request");
        requests.clear();
        store.create("a", CONTENT);
        assertThat(requests).containsExactly("PUT");
    }

    private static boolean hasMd5(HttpExchange exchange) {
        return CONTENT_MD5.equals(exchange.getRequestHeaders().getFirst("Content-MD5"));
    }

    @Test
    void withoutConditionalWrites_aFileIsStillNotOverwritten() throws IOException {
        store(exchange -> answer(exchange, exchange.getRequestHeaders().containsKey("If-None-Match") ? 501 : 200, ""))
                .create("a", CONTENT);
        assertThat(requests).containsExactly("PUT", "GET");
    }

    @Test
    void anotherProgramIsNoEmptyBucket() throws IOException {
        ObjectStore store = store(exchange -> answer(exchange, 200, ""));
        assertThatThrownBy(() -> store.list(""))
                .hasMessageContaining("does not answer ListObjectsV2 like an S3 server");
    }

    @Test
    void credentialsAndTheCaComeOnlyFromTheSecret_asItIsNow() throws IOException {
        TestAuthority authority = new TestAuthority("House");
        HttpsServer secure = HttpsServer.create();
        secure.setHttpsConfigurator(new HttpsConfigurator(authority.context(authority.issue("localhost"))));
        server.stop(0);
        server = secure;
        ObjectStore store = store(exchange -> answer(exchange, 404, "NoSuchKey"));

        assertThatThrownBy(() -> store.read("a")).hasMessageContaining("has no usable ca.crt");
        trust(new TestAuthority("Other").certificate());
        assertThatThrownBy(() -> store.read("a")).hasMessageStartingWith("TLS with https://localhost");
        secret.put(Map.of("ca.crt", authority.certificate()));
        assertThatThrownBy(() -> store.read("a")).hasMessageContaining("has no AWS_ACCESS_KEY_ID");
        assertThat(requests).isEmpty();
        trust(authority.certificate());
        assertThat(store.read("a")).isEmpty();
    }
}
