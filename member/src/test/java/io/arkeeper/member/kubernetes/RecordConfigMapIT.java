package io.arkeeper.member.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.fasterxml.jackson.jr.ob.JSON;
import com.sun.net.httpserver.HttpServer;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.member.record.RecordStore.Stored;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With a server that answers as Kubernetes' API does, except for its encryption. */
final class RecordConfigMapIT {

    private static final String PATH = "/api/v1/namespaces/ns/configmaps/zk-record";

    @TempDir
    private Path serviceAccount;

    private HttpServer api;
    private RecordConfigMap store;
    private volatile int status = 200;
    private volatile String asked = "";
    private volatile String sent = "";

    @BeforeEach
    void start() throws IOException {
        api = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        api.createContext("/", exchange -> {
            asked = exchange.getRequestMethod() + " " + exchange.getRequestURI();
            sent = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            byte[] body = "{\"metadata\": {\"resourceVersion\": \"7\"}}".getBytes(UTF_8);
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        api.start();
        Files.writeString(serviceAccount.resolve("token"), "secret");
        URI uri = URI.create("http://127.0.0.1:" + api.getAddress().getPort());
        store = new RecordConfigMap(new ApiServer(Optional.of(uri), serviceAccount), new MemberIdentity("ns", "zk", 1));
    }

    @AfterEach
    void stop() {
        api.stop(0);
    }

    @Test
    void itReplacesOnlyTheVersionThatItHasRead() throws IOException {
        Stored empty = store.read();
        assertThat(asked).isEqualTo("GET " + PATH);
        assertThat(empty).isEqualTo(new Stored("", "7"));

        store.replace(empty, "new");

        assertThat(asked).isEqualTo("PATCH " + PATH);
        assertThat(JSON.std.mapFrom(sent))
                .isEqualTo(Map.of("metadata", Map.of("resourceVersion", "7"), "data", Map.of("record", "new")));
    }

    /** The kernel accepts the connections of an API server that is stopped. */
    @Test
    void aSilentApiServerHasNoRecord() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            URI uri = URI.create("http://127.0.0.1:" + silent.getLocalPort());
            RecordConfigMap unanswered =
                    new RecordConfigMap(new ApiServer(Optional.of(uri), serviceAccount), store.self());

            assertThatIOException().isThrownBy(unanswered::read).withMessageContaining("timed out");
        }
    }

    @ParameterizedTest
    @CsvSource({"403, may not patch ConfigMap zk-record", "404, ConfigMap zk-record is missing", "409, answers 409"})
    void aRefusalNamesItsCause(int answered, String cause) {
        status = answered;

        assertThatIOException()
                .isThrownBy(() -> store.replace(new Stored("", "6"), "new"))
                .withMessageContaining(cause);
    }
}
