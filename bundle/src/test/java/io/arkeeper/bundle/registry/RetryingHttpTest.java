package io.arkeeper.bundle.registry;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.channels.WritableByteChannel;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The bytes on the connection, with a server that sends given responses. */
final class RetryingHttpTest {

    private static final RetryPolicy POLICY = new RetryPolicy(
            Duration.ofSeconds(20),
            Duration.ofSeconds(20),
            Duration.ofMinutes(1),
            3,
            Duration.ofMillis(1),
            Duration.ofMillis(1));

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private ServerSocket listening;
    private RetryingHttp http;

    @BeforeEach
    void open() throws IOException {
        listening = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        http = new RetryingHttp(
                TrustedCertificates.of(Optional.empty(), new SystemCertificates(Map.of(), List.of())),
                POLICY,
                pause -> {},
                InstantSource.system());
    }

    @AfterEach
    void close() throws IOException {
        http.close();
        listening.close();
    }

    @Test
    void aRequestHasTheRequiredHeaders() throws Exception {
        answering("HTTP/1.1 204 No Content\r\n\r\n");

        http.withRetries(Call.of("GET", uri("/v2/a%20b?x=%2Fy")).with("Accept", "text/plain"));
        // the connection is used again
        answer(http.withRetries(Call.of("POST", uri("/v2/"))), 204, "");

        String host = "127.0.0.1:" + listening.getLocalPort();
        assertThat(requests)
                .containsExactly(
                        "GET /v2/a%20b?x=%2Fy HTTP/1.1\r\nHost: " + host
                                + "\r\nUser-Agent: arkeeper\r\nAccept: text/plain\r\n\r\n",
                        "POST /v2/ HTTP/1.1\r\nHost: " + host
                                + "\r\nUser-Agent: arkeeper\r\nContent-Length: 0\r\n\r\n");
    }

    @Test
    void aBodyOfAKnownLength() throws Exception {
        answering("HTTP/1.1 200 OK\r\ncontent-LENGTH: 5\r\nX-One: 1\r\nX-One: 2\r\n\r\nhello");

        RegistryAnswer answer = http.withRetries(Call.of("GET", uri("/")));

        answer(answer, 200, "hello");
        assertThat(answer.headers("x-one")).containsExactly("1", "2");
    }

    @Test
    void aBodyInChunks() throws Exception {
        answering(
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n3\r\nhel\r\nA;name=value\r\nlo, world!\r\n0\r\nTrailer: x\r\n\r\n");

        answer(http.withRetries(Call.of("GET", uri("/"))), 200, "hello, world!");
        answer(http.withRetries(Call.of("GET", uri("/"))), 200, "hello, world!");
    }

    @Test
    void aBodyThatEndsWithTheConnection() throws Exception {
        answering("HTTP/1.0 200 OK\r\n\r\nhello", true);

        answer(http.withRetries(Call.of("GET", uri("/"))), 200, "hello");
    }

    @Test
    void aProvisionalResponseIsSkipped() throws Exception {
        answering(
                "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 103 Early Hints\r\nLink: x\r\n\r\nHTTP/1.1 404 No\r\nContent-Length: 0\r\n\r\n");

        answer(http.withRetries(Call.of("GET", uri("/"))), 404, "");
    }

    @Test
    void aHeadResponseHasNoBody() throws Exception {
        answering("HTTP/1.1 200 OK\r\nContent-Length: 1000000\r\n\r\n");

        RegistryAnswer answer = http.withRetries(Call.of("HEAD", uri("/")));

        answer(answer, 200, "");
        assertThat(answer.length("Content-Length")).isEqualTo(1_000_000);
    }

    @Test
    void aTruncatedResponseIsAnError() throws Exception {
        answering("HTTP/1.1 200 OK\r\nContent-Length: 6\r\n\r\nhello", true);

        assertThatThrownBy(() -> http.withRetries(Call.of("GET", uri("/"))))
                .isInstanceOf(IOException.class)
                .hasMessage("it closed the connection during a response");
        assertThat(requests).hasSize(POLICY.attempts());
    }

    @Test
    void aTruncatedHeadIsAnError() throws Exception {
        answering("HTTP/1.1 200 OK\r\nContent-Length: 12", true);

        assertThatThrownBy(() -> http.withRetries(Call.of("HEAD", uri("/"))))
                .hasMessage("it closed the connection without a complete response");
    }

    @Test
    void aChunkWithoutALengthIsAnError() throws Exception {
        answering("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n-5\r\nhello\r\n0\r\n\r\n", true);

        assertThatThrownBy(() -> http.withRetries(Call.of("GET", uri("/"))))
                .hasMessage("its response is not valid HTTP/1.1");
    }

    @Test
    void headersWithoutEndAreRefused() throws Exception {
        answering("HTTP/1.1 200 OK\r\n" + "X: y\r\n".repeat(100_000), true);

        assertThatThrownBy(() -> http.withRetries(Call.of("GET", uri("/"))))
                .hasMessage("its response is not valid HTTP/1.1");
    }

    @Test
    void invalidHttpIsReported() throws Exception {
        answering("SSH-2.0-OpenSSH_9.2p1\r\n", true);

        assertThatThrownBy(() -> http.withRetries(Call.of("GET", uri("/"))))
                .hasMessage("its response is not valid HTTP/1.1");
    }

    @Test
    void anUntrustedValueCannotAddAHeader() throws Exception {
        answering("HTTP/1.1 204 No Content\r\n\r\n");

        assertThatThrownBy(() ->
                        http.withRetries(Call.of("GET", uri("/")).with("Authorization", "Bearer x\r\nX-Smuggled: y")))
                .hasMessage("a request header has control characters");
        assertThat(requests).isEmpty();
    }

    /** As many registries reject a piece: the response is more useful than the broken connection. */
    @Test
    void anEarlyResponseToABodyIsRead() throws Exception {
        Thread.ofVirtual().start(() -> {
            try (Socket client = listening.accept()) {
                head(client.getInputStream());
                client.getOutputStream()
                        .write("HTTP/1.1 413 Too Large\r\nContent-Length: 9\r\nConnection: close\r\n\r\ntoo large"
                                .getBytes(ISO_8859_1));
                client.shutdownOutput();
                client.getInputStream().readNBytes(1 << 20);
            } catch (IOException e) {
                // the client closed the connection
            }
        });

        RegistryAnswer answer = http.once(Call.of("PUT", uri("/")).carrying(endless(1L << 30)), sent -> {});

        assertThat(answer.status()).isEqualTo(413);
    }

    /** The body is larger than the sockets' buffers, so the provisional response arrives while it is sent. */
    @Test
    void aBodyIsSentOnAfterAProvisionalResponse() throws Exception {
        int length = 64 << 20;
        Thread.ofVirtual().start(() -> {
            try (Socket client = listening.accept()) {
                head(client.getInputStream());
                client.getOutputStream().write("HTTP/1.1 100 Continue\r\n\r\n".getBytes(ISO_8859_1));
                client.getInputStream().skipNBytes(length);
                client.getOutputStream()
                        .write("HTTP/1.1 201 Created\r\nContent-Length: 0\r\n\r\n".getBytes(ISO_8859_1));
            } catch (IOException e) {
                // the client closed the connection
            }
        });

        answer(http.once(Call.of("PUT", uri("/")).carrying(endless(length)), sent -> {}), 201, "");
    }

    @Test
    void anEarlyResponseRightAfterAProvisionalOneEndsTheBody() throws Exception {
        AtomicLong sent = new AtomicLong();
        Thread.ofVirtual().start(() -> {
            try (Socket client = listening.accept()) {
                head(client.getInputStream());
                client.getOutputStream()
                        .write("HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 413 No\r\nContent-Length: 2\r\n\r\nno"
                                .getBytes(ISO_8859_1));
                client.getInputStream().transferTo(OutputStream.nullOutputStream());
            } catch (IOException e) {
                // the client closed the connection
            }
        });

        answer(http.once(Call.of("PUT", uri("/")).carrying(endless(1L << 30)), sent::addAndGet), 413, "no");
        assertThat(sent).hasValueLessThan(1L << 30);
    }

    /** Sends data for ever. */
    @Test
    void anEndlessSlowResponseIsAnError() throws Exception {
        Thread.ofVirtual().start(() -> {
            try (Socket client = listening.accept()) {
                head(client.getInputStream());
                client.getOutputStream().write("HTTP/1.1 200 OK\r\nX-Long: ".getBytes(ISO_8859_1));
                while (true) {
                    client.getOutputStream().write('x');
                    LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
                }
            } catch (IOException e) {
                // the client closed the connection
            }
        });
        RetryPolicy shortTimeouts = new RetryPolicy(
                Duration.ofSeconds(20),
                Duration.ofMillis(500),
                Duration.ofSeconds(1),
                1,
                Duration.ofMillis(1),
                Duration.ofMillis(1));

        try (RetryingHttp client = new RetryingHttp(
                TrustedCertificates.of(Optional.empty(), new SystemCertificates(Map.of(), List.of())),
                shortTimeouts,
                pause -> {},
                InstantSource.system())) {
            assertThatThrownBy(() -> client.withRetries(Call.of("GET", uri("/"))))
                    .hasMessageStartingWith("the response was not complete after ");
        }
    }

    @Test
    void aClosedIdleConnectionIsReplaced() throws Exception {
        answering("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok", true);

        answer(http.withRetries(Call.of("GET", uri("/1"))), 200, "ok");
        answer(http.withRetries(Call.of("GET", uri("/2"))), 200, "ok");
    }

    private static Call.Body endless(long length) {
        return new Call.Body() {
            @Override
            public long length() {
                return length;
            }

            @Override
            public long transferTo(WritableByteChannel out, long offset, long count) throws IOException {
                return out.write(java.nio.ByteBuffer.allocate((int) count));
            }
        };
    }

    private static void answer(RegistryAnswer answer, int status, String body) {
        assertThat(answer.status()).isEqualTo(status);
        assertThat(new String(answer.body(), ISO_8859_1)).isEqualTo(body);
    }

    private URI uri(String rest) {
        return URI.create("http://127.0.0.1:" + listening.getLocalPort() + rest);
    }

    private void answering(String bytes) {
        answering(bytes, false);
    }

    /** Gives every request the same answer. */
    private void answering(String bytes, boolean closesConnection) {
        Thread.ofVirtual().start(() -> {
            while (!listening.isClosed()) {
                try (Socket client = listening.accept()) {
                    do {
                        String head = head(client.getInputStream());
                        if (head.isEmpty()) {
                            break;
                        }
                        requests.add(head);
                        client.getOutputStream().write(bytes.getBytes(ISO_8859_1));
                    } while (!closesConnection);
                } catch (IOException e) {
                    // the client closed the connection
                }
            }
        });
    }

    private static String head(InputStream in) throws IOException {
        ByteArrayOutputStream head = new ByteArrayOutputStream();
        while (!head.toString(ISO_8859_1).endsWith("\r\n\r\n")) {
            int next = in.read();
            if (next < 0) {
                return "";
            }
            head.write(next);
        }
        return head.toString(ISO_8859_1);
    }
}
