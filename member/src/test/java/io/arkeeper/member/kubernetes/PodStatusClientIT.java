package io.arkeeper.member.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.jr.ob.JSON;
import com.sun.net.httpserver.HttpServer;
import io.arkeeper.member.membership.PodReadiness.Pod;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With a server that answers as Kubernetes' API does, except for its encryption. */
final class PodStatusClientIT {
    private static final Pod POD = new Pod(
            "zk-1", "7", Set.of(InetAddress.ofLiteral("192.0.2.1"), InetAddress.ofLiteral("2001:db8::1")), true);

    @TempDir
    private Path serviceAccount;

    private HttpServer api;
    private PodStatusClient client;
    private volatile int status = 200;
    private volatile String asked = "";
    private volatile String patch = "";

    @BeforeEach
    void start() throws IOException {
        api = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        api.createContext("/", exchange -> {
            asked = String.join(
                    " ",
                    exchange.getRequestMethod(),
                    exchange.getRequestURI().toString(),
                    exchange.getRequestHeaders().getFirst("Authorization"),
                    exchange.getRequestHeaders().getFirst("Content-Type"));
            patch = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            exchange.sendResponseHeaders(status, 0); // in chunks
            exchange.getResponseBody().write("""
                    {"metadata": {"resourceVersion": "7"},
                     "status": {"podIPs": [{"ip": "192.0.2.1"}, {"ip": "2001:db8::1"}],
                                "conditions": [{"type": "Other", "status": "False"}, {"type": "Ready", "status": "True"}]}}
                    """.getBytes(UTF_8));
            exchange.close();
        });
        api.start();
        Files.writeString(serviceAccount.resolve("token"), "secret\n");
        URI uri = URI.create("http://127.0.0.1:" + api.getAddress().getPort());
        client = new PodStatusClient(
                new ApiServer(Optional.of(uri), serviceAccount), "ns", InstantSource.fixed(Instant.EPOCH));
    }

    @AfterEach
    void stop() {
        api.stop(0);
    }

    @Test
    void aPodIsReadWithAnEmptyPatch() throws Exception {
        assertThat(client.read("zk-1")).contains(POD);
        assertThat(asked)
                .isEqualTo(
                        "PATCH /api/v1/namespaces/ns/pods/zk-1/status Bearer secret application/strategic-merge-patch+json");
        assertThat(patch).isEqualTo("{}");
    }

    @Test
    void theMarkIsForTheVersionThatWasRead() throws Exception {
        assertThat(client.markNotReady(POD, "why")).isTrue();
        assertThat(JSON.std.mapFrom(patch)).isEqualTo(JSON.std.mapFrom("""
                {"metadata": {"resourceVersion": "7"},
                 "status": {"conditions": [{"type": "Ready", "status": "False", "reason": "MemberUnreachable",
                                            "message": "why", "lastTransitionTime": "1970-01-01T00:00:00Z"}]}}
                """));
        status = 409;
        assertThat(client.markNotReady(POD, "why")).isFalse();
    }

    @Test
    void aMissingPodIsNoFailure_andAMissingPermissionIsNamed() throws Exception {
        status = 404;
        assertThat(client.read("zk-1")).isEmpty();
        status = 403;
        assertThatThrownBy(() -> client.read("zk-1")).hasMessageContaining("may not patch pods/status");
    }
}
