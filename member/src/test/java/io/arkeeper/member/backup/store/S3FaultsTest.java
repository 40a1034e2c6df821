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
import io.arkeeper.member.config.BackupSettings;
import io.arkeeper.testing.MountedSecret;
import io.arkeeper.testing.TestAuthority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers that fail, and what the operator reads then. */
@Tag("integration")
final class S3FaultsTest {
    private static final InetSocketAddress LOOPBACK = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    private static final ByteBuffer CONTENT = ByteBuffer.wrap(new byte[] {1});
    private static final ByteBuffer MORE_THAN_SOCKETS_HOLD = ByteBuffer.allocate(32 << 20);
    private static final String CONTENT_MD5 = "VaVACK0bpYmqIQ0mKcHfQQ==";

    @TempDir
    private Path root;

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private Duration timeout = Duration.ofMinutes(1);
    private Map<String, String> moreVariables = Map.of();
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
        return store(endpoint.toString());
    }

    private ObjectStore store(String endpoint) {
        Map<String, String> variables = new TreeMap<>(moreVariables);
        variables.put("ARKEEPER_BACKUP_S3_ENDPOINT", endpoint);
        variables.put("ARKEEPER_BACKUP_S3_SECRET", root.toString());
        return new S3Store(
                new BackupTarget.Bucket("backups", ""),
                BackupSettings.read(variables).s3().orElseThrow(),
                timeout);
    }

    private static void answerWith(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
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

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            403 | SecondLevelDomainForbidden | Please use virtual hosted style to access.    | set backup.s3.virtualHosted to true
            403 | AccessDenied               | not authorized to perform: kms:GenerateDataKey | allow kms:GenerateDataKey and kms:Decrypt
            400 | KMS.DisabledException      | The key is disabled.                          | check backup.s3.serverSideEncryption
            501 | NotImplemented             | KMS is not configured                         | check backup.s3.serverSideEncryption
            403 | AccessDenied               | an explicit deny in a resource-based policy   | set backup.s3.serverSideEncryption
            403 | AccessDenied               | must be addressed using the specified endpoint | set backup.s3.region
            403 | InvalidObjectState         | not valid for the storage class               | archive storage class
            403 | UserDisable                | Overdue payment                               | ask the provider
            403 | OfAnotherVendor            | 拒绝                                          | the server's log
            400 | InvalidArgument            | S3 API Requests must be made to API port.     | not of its console
            """)
    void theServersOwnMessageIsShown_andChoosesTheAdvice(int status, String code, String message, String advice)
            throws IOException {
        ObjectStore store = store(exchange -> answerWith(
                exchange, status, "<Error><Code>%s</Code><Message>\n%s</Message></Error>".formatted(code, message)));
        assertThatThrownBy(() -> store.create("a", CONTENT))
                .hasMessageContaining(advice)
                .hasMessageEndingWith("(the server says: \"%s\")", message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            400 | Client sent an HTTP request to an HTTPS server.                          | write https://
            400 | <html><title>The plain HTTP request was sent to HTTPS port</title><hr>   | write https://
            308 | <html>Permanent Redirect</html>                                          | members follow no redirect
            403 | <html>Forbidden</html>                                                   | the rules of a proxy
            404 | 404 page not found                                                       | host and port of the server's API
            """)
    void anErrorOfAnotherProgramPointsToTheEndpoint(int status, String page, String advice) throws IOException {
        ObjectStore store = store(exchange -> answerWith(exchange, status, page));
        assertThatThrownBy(() -> store.read("a")).hasMessageContaining(advice);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            https | HTTP/1.1 400 Bad Request | answers without TLS; write http://
            https | ''                       | If that port has no TLS, write http://
            http  | ''                       | If that port needs TLS, write https://
            http  | SSH-2.0-OpenSSH_9.2      | does not answer with HTTP; check the port
            """)
    void aWrongSchemeOrPortIsNamed(String scheme, String greeting, String advice) throws IOException {
        trust(new TestAuthority("House").certificate());
        try (ServerSocket other = new ServerSocket(0, 10, LOOPBACK.getAddress())) {
            Thread.ofVirtual().start(() -> greet(other, greeting));
            assertThatThrownBy(() -> store(scheme + "://localhost:" + other.getLocalPort())
                            .read("a"))
                    .hasMessageContaining(advice);
        }
    }

    private static void greet(ServerSocket port, String greeting) {
        while (!port.isClosed()) {
            try (Socket client = port.accept()) {
                client.getOutputStream().write((greeting.isEmpty() ? "" : greeting + "\r\n\r\n").getBytes(UTF_8));
                client.shutdownOutput();
                client.getInputStream().readAllBytes();
            } catch (IOException e) {
                // the client has given up, or the test has ended
            }
        }
    }

    @Test
    void aClosedPortAndAMissingSchemeAreNamed() throws IOException {
        try (Socket notListening = new Socket()) {
            notListening.bind(LOOPBACK);
            assertThatThrownBy(() -> store("http://localhost:" + notListening.getLocalPort())
                            .read("a"))
                    .hasMessageContaining("refuses connections; check the port");
        }
        assertThatThrownBy(() -> store("localhost:9000")).hasMessageContaining("begin it with https://");
    }

    @Test
    void theServerIsAskedToEncryptFiles_butReadsCarryNoSuchHeader() throws IOException {
        moreVariables = Map.of("ARKEEPER_BACKUP_S3_ENCRYPTION", "aws:kms", "ARKEEPER_BACKUP_S3_KMS_KEY", "alias/zk");
        List<String> sent = new CopyOnWriteArrayList<>();
        ObjectStore store = store(exchange -> {
            var headers = exchange.getRequestHeaders();
            sent.add("%s %s, signed: %s"
                    .formatted(
                            headers.getFirst("x-amz-server-side-encryption"),
                            headers.getFirst("x-amz-server-side-encryption-aws-kms-key-id"),
                            headers.getFirst("Authorization").contains("x-amz-server-side-encryption;")));
            answer(exchange, 200, "");
        });
        store.create("a", CONTENT);
        store.read("a");
        assertThat(sent).containsExactly("aws:kms alias/zk, signed: true", "null null, signed: false");
    }

    @Test
    void aListingAsksForFullPages_onlyAsFarAsItIsRead() throws IOException {
        List<String> queries = new CopyOnWriteArrayList<>();
        List<String> pages = List.of("<Key>f/a</Key><Key>f/c</Key>", "", "<Prefix>f/d/</Prefix>");
        Listing listing = store(exchange -> {
                    queries.add(exchange.getRequestURI().getQuery());
                    answerWith(
                            exchange,
                            200,
                            "<ListBucketResult>%s<NextContinuationToken>t%d</NextContinuationToken></ListBucketResult>"
                                    .formatted(pages.get(queries.size() - 1), queries.size()));
                })
                .list("f/", "b");

        assertThat(queries).isEmpty();
        assertThat(listing.next()).as("from a server that ignores start-after").contains("c");
        assertThat(queries).containsExactly("delimiter=/&list-type=2&max-keys=1000&prefix=f/&start-after=f/b");
        assertThat(listing.next()).as("after an empty page").contains("d");
        assertThat(queries)
                .hasSize(3)
                .endsWith("continuation-token=t2&delimiter=/&list-type=2&max-keys=1000&prefix=f/");
    }

    @Test
    void aReplayRepeatsReadsAndListings_afterNoAnswerErrorsAndLostConnections() throws IOException {
        timeout = Duration.ofSeconds(8);
        List<String> said = new CopyOnWriteArrayList<>();
        ObjectStore store = store(exchange -> {
                    switch (requests.size()) {
                        case 1 -> {}
                        case 2, 3, 6, 7, 8 -> answer(exchange, 503, "SlowDown");
                        case 4 -> throw new IOException("closes the connection");
                        default -> answerWith(exchange, 200, "<ListBucketResult><Key>a</Key></ListBucketResult>");
                    }
                })
                .withRepeatedReads(said::add);

        assertThat(store.read("a")).isPresent();
        assertThat(store.list("")).containsExactly("a");
        assertThat(said)
                .satisfiesExactly(
                        first -> assertThat(first).contains("trying again for 8 s", "did not answer within 2 s"),
                        second -> assertThat(second).endsWith("answers HTTP 503 SlowDown"));
    }

    @Test
    @Timeout(30)
    void aReplayGivesUpInTheEnd_andAtOnceIfItIsDenied() throws IOException {
        timeout = Duration.ofSeconds(1);
        ObjectStore store = store(exchange -> answer(exchange, requests.size() == 1 ? 403 : 503, "AccessDenied"))
                .withRepeatedReads(_ -> {});
        assertThatThrownBy(() -> store.read("a")).hasMessageContaining("HTTP 403");
        assertThat(requests).hasSize(1);
        assertThatThrownBy(() -> store.read("a")).isInstanceOf(IOException.class);
    }

    @ParameterizedTest
    @CsvSource({"413, ''", "400, EntityTooLarge"})
    void aRefusedSizeIsHalved_forSomeTime(int status, String code) throws IOException {
        ObjectStore store = store(exchange -> {
            if (exchange.getRequestBody().readAllBytes().length > 1) {
                answer(exchange, status, code);
            } else {
                exchange.sendResponseHeaders(200, -1);
                exchange.close();
            }
        });
        assertThatThrownBy(() -> store.create("a", ByteBuffer.allocate(100_000)))
                .isInstanceOf(FileTooLarge.class)
                .hasMessageContainingAll("a file of 100000 bytes is too large", "client_max_body_size");
        assertThat(requests).hasSize(1);
        for (int file = 0; file < 1000; file++) {
            assertThat(store.largestFile()).isEqualTo(50_000);
            store.create("a", CONTENT);
        }
        assertThat(store.largestFile()).isEqualTo(Integer.MAX_VALUE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "https"})
    void aRefusalIsRead_althoughTheServerClosesDuringTheUpload(String scheme) throws IOException {
        TestAuthority authority = useTls("localhost");
        SSLSocketFactory tls = authority.context(authority.issue("localhost")).getSocketFactory();
        try (ServerSocket listening = new ServerSocket(0, 50, LOOPBACK.getAddress())) {
            Thread.ofPlatform().daemon().start(() -> {
                while (!listening.isClosed()) {
                    try (Socket plain = listening.accept()) {
                        plain.setTcpNoDelay(true);
                        Socket socket = scheme.equals("https") ? tls.createSocket(plain, null, false) : plain;
                        socket.getInputStream().readNBytes(100);
                        socket.getOutputStream()
                                .write("HTTP/1.1 413 Too large\r\nContent-Length: 0\r\n\r\n".getBytes(UTF_8));
                    } catch (IOException _) {
                        // The test has ended, or the client has given up.
                    }
                }
            });
            ObjectStore store = store(scheme + "://localhost:" + listening.getLocalPort());

            assertThatThrownBy(() -> store.create("a", MORE_THAN_SOCKETS_HOLD)).isInstanceOf(FileTooLarge.class);
        }
    }

    @Test
    void withoutCaCrt_publicCasAreTrusted_andWithItNoOther() throws Exception {
        TestAuthority authority = useTls("localhost");
        store(exchange -> answer(exchange, 200, ""));
        S3Trust trust = new S3Trust(Files.writeString(root.resolve("public.pem"), authority.certificate()));
        URI uri = URI.create("https://localhost:" + server.getAddress().getPort());

        new S3Connection(uri, uri, Optional.of(trust.context(""))).close();
        Optional<SSLContext> own = Optional.of(trust.context(new TestAuthority("Other").certificate()));
        assertThatThrownBy(() -> new S3Connection(uri, uri, own)).hasMessageStartingWith("TLS with https://localhost");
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

    /** Two keys a page and no token. Like Huawei OBS, it ignores the parameters of ListObjectsV2. */
    private ObjectStore withoutTokens(String truncated, boolean knowsMarker) throws IOException {
        return store(exchange -> {
            String marker = Stream.of(exchange.getRequestURI().getQuery().split("&"))
                    .filter(parameter -> knowsMarker && parameter.startsWith("marker="))
                    .map(parameter -> parameter.substring("marker=".length()))
                    .findFirst()
                    .orElse("");
            List<String> rest = Stream.of("f/a", "f/b/", "f/c", "f/d", "f/e")
                    .filter(key -> key.compareTo(marker) > 0)
                    .toList();
            String page = rest.stream()
                    .limit(2)
                    .map(key -> key.endsWith("/")
                            ? "<CommonPrefixes><Prefix>" + key + "</Prefix></CommonPrefixes>"
                            : "<Contents><Key>" + key + "</Key></Contents>")
                    .collect(Collectors.joining());
            answerWith(
                    exchange,
                    200,
                    "<ListBucketResult><Prefix>f/</Prefix><IsTruncated>%s</IsTruncated>%s</ListBucketResult>"
                            .formatted(rest.size() > 2 ? truncated : "false", page));
        });
    }

    @ParameterizedTest
    @CsvSource({"true", "' True '"})
    void aTruncatedListingWithoutATokenContinuesAfterItsLastKey(String truncated) throws IOException {
        ObjectStore store = withoutTokens(truncated, true);

        assertThat(store.list("f/")).containsExactly("a", "b", "c", "d", "e");
        assertThat(store.list("f/", "c").next()).contains("d");
    }

    @Test
    void aTruncatedListingThatDoesNotContinueFails() throws IOException {
        ObjectStore store = withoutTokens("true", false);

        assertThatThrownBy(() -> store.list("f/")).hasMessageContaining("lists only a part of s3://backups/");
        assertThat(requests).hasSize(2);
    }

    @Test
    void anotherProgramIsNoEmptyBucket() throws IOException {
        ObjectStore store = store(exchange -> answer(exchange, 200, ""));
        assertThatThrownBy(() -> store.list(""))
                .hasMessageContaining("does not answer ListObjectsV2 like an S3 server");
    }

    @Test
    void credentialsAndAnOwnCaComeOnlyFromTheSecret_asItIsNow() throws IOException {
        TestAuthority authority = useTls("localhost");
        trust("");
        ObjectStore store = store(exchange -> answer(exchange, 404, "NoSuchKey"));

        assertThatThrownBy(() -> store.read("a")).hasMessageEndingWith("without ca.crt, only public CAs are trusted");
        trust("no PEM");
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
