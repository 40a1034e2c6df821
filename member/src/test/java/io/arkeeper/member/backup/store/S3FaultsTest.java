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
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers that fail, and what the operator reads then. */
final class S3FaultsTest {
    private static final InetSocketAddress LOOPBACK = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    private static final ByteBuffer CONTENT = ByteBuffer.wrap(new byte[] {1});
    private static final ByteBuffer MORE_THAN_SOCKETS_HOLD = ByteBuffer.allocate(32 << 20);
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

    private TestAuthority useTls(String name) throws IOException {
        TestAuthority authority = new TestAuthority("House");
        HttpsServer secure = HttpsServer.create();
        secure.setHttpsConfigurator(new HttpsConfigurator(authority.context(authority.issue(name))));
        server.stop(0);
        server = secure;
        trust(authority.certificate());
        return authority;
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
            408 | RequestTimeout       | 3 | check backup.s3.endpoint and the server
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
    @Timeout(30)
    void aServerThatStopsReadingIsGivenUp() throws IOException {
        timeout = Duration.ofSeconds(1);
        useTls("localhost");
        ObjectStore store = store(_ -> {});
        assertThatThrownBy(() -> store.create("a", MORE_THAN_SOCKETS_HOLD))
                .hasMessageContaining("did not answer within 1 s");
        assertThat(requests).containsExactly("PUT");
    }

    @Test
    @Timeout(30)
    void anInterruptEndsARequest() throws IOException {
        Thread caller = Thread.currentThread();
        ObjectStore store = store(_ -> caller.interrupt());
        assertThatThrownBy(() -> store.read("a")).hasMessageEndingWith("was interrupted");
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void aConnectionIsUsedAgain_untilTheServerClosesIt() throws IOException {
        List<InetSocketAddress> clients = new CopyOnWriteArrayList<>();
        ObjectStore store = store(exchange -> {
            clients.add(exchange.getRemoteAddress());
            if (clients.size() == 2) {
                exchange.getResponseHeaders().set("Connection", "close");
            }
            answer(exchange, 404, "NoSuchKey");
        });
        for (String name : List.of("a", "b", "c")) {
            assertThat(store.read(name)).isEmpty();
        }
        assertThat(clients.get(1)).isEqualTo(clients.get(0)).isNotEqualTo(clients.get(2));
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
    void aSuccessBeforeTheEndOfAFileIsNone() throws IOException {
        ObjectStore store = store(exchange -> answer(exchange, 200, ""));
        assertThatThrownBy(() -> store.create("a", MORE_THAN_SOCKETS_HOLD))
                .hasMessageContaining("was lost during a request");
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

    @Test
    void theMd5EndsSomeTimeAfterAFailure() throws IOException {
        List<Boolean> withMd5 = new CopyOnWriteArrayList<>();
        ObjectStore store = store(exchange -> {
            try (exchange) {
                exchange.getRequestBody().readAllBytes();
                withMd5.add(hasMd5(exchange));
                exchange.sendResponseHeaders(requests.size() == 1 ? 507 : 200, -1);
            }
        });
        assertThatThrownBy(() -> store.create("a", CONTENT)).hasMessageContaining("it is full");
        for (int file = 0; file <= 1000; file++) {
            store.create("a", CONTENT);
        }
        assertThat(withMd5).startsWith(false, true).endsWith(true, false);
    }

    /** A bucket policy answers 403, and a server without the CRC 400 or 501. */
    @ParameterizedTest
    @ValueSource(ints = {400, 403, 501})
    void withTls_aFileHasACrc_untilTheServerRefusesIt(int status) throws IOException {
        useTls("localhost");
        List<String> sent = new CopyOnWriteArrayList<>();
        ObjectStore store = store(exchange -> {
            sent.add(Stream.of("If-None-Match", "x-amz-content-sha256", "x-amz-checksum-crc32c", "Content-MD5")
                    .map(exchange.getRequestHeaders()::getFirst)
                    .filter(Objects::nonNull)
                    .collect(Collectors.joining(" ")));
            answer(exchange, sent.size() == 2 ? status : 200, "");
        });
        for (String name : List.of("a", "b", "c")) {
            store.create(name, UTF_8.encode("123456789"));
        }
        String crc = "* UNSIGNED-PAYLOAD 4waSgw=="; // e3069283, the check value of CRC-32C
        String digests = "* 15e2b0d3c33891ebb0f1ef609ec419420c20e320ce94c65fbc8c3312448eb225 JfnnlDI7RTiF9RgfG2JNCw==";
        assertThat(sent).containsExactly(crc, crc, digests, digests);
    }

    @Test
    void withoutTls_theSignatureCoversTheFile() throws IOException {
        List<String> sent = new CopyOnWriteArrayList<>();
        store(exchange -> {
                    sent.add(exchange.getRequestHeaders().getFirst("x-amz-content-sha256"));
                    answer(exchange, 200, "");
                })
                .create("a", CONTENT);
        assertThat(sent).containsExactly("4bf5122f344554c53bde2ebb8cd2b7e3d1600ad631c385a5d7cce23c7785459a");
    }

    @Test
    void aCertificateForAnotherNameIsRefused() throws IOException {
        useTls("s3.example.com");
        ObjectStore store = store(exchange -> answer(exchange, 200, ""));
        assertThatThrownBy(() -> store.read("a")).hasMessageStartingWith("TLS with https://localhost");
        assertThat(requests).isEmpty();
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
        TestAuthority authority = useTls("localhost");
        trust("");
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
