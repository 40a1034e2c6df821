package io.arkeeper.cli.kube.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.arkeeper.cli.ensemble.Streams;
import io.arkeeper.cli.kube.api.Cluster;
import io.arkeeper.cli.kube.api.Cluster.PodName;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.kube.api.ClusterFailure.Kind;
import io.arkeeper.cli.kube.api.Fields;
import io.arkeeper.core.json.Tree;
import io.arkeeper.testing.TestProxy;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.net.ServerSocketFactory;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real client against a small HTTP server: what it sends, and how it handles the answers. */
final class Fabric8ClusterIT {

    private static final String POD = "/pods/myzk-zookeeper-0";
    private static final String RUNNING_POD = """
            {"apiVersion":"v1","kind":"Pod","metadata":{"name":"myzk-zookeeper-0","namespace":"zk"},
             "spec":{"containers":[{"name":"zookeeper"}]},
             "status":{"phase":"Running","conditions":[{"type":"Ready","status":"True"}],
                       "containerStatuses":[{"name":"zookeeper","ready":true,"state":{"running":{}}}]}}
            """;

    @TempDir
    private Path directory;

    private final List<String> requests = new ArrayList<>();
    private HttpServer server;
    private Runnable afterAnAnswer = () -> {};
    private int status = 200;
    private String revoked = "";
    private String body = "{\"items\":[{\"metadata\":{\"name\":\"a\"}}]}";

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String sent = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            requests.add("%s %s %s %s %s"
                    .formatted(
                            exchange.getRequestMethod(),
                            exchange.getRequestURI(),
                            exchange.getRequestHeaders().getFirst("Authorization"),
                            exchange.getRequestHeaders().getFirst("Content-Type"),
                            sent));
            boolean readsThePod = exchange.getRequestURI().getPath().endsWith(POD);
            byte[] bytes = (readsThePod ? RUNNING_POD : body).getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            boolean isRevoked = revoked.equals(exchange.getRequestHeaders().getFirst("Authorization"));
            int code = readsThePod ? 200 : isRevoked ? 401 : status;
            afterAnAnswer.run();
            exchange.sendResponseHeaders(code, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    private Cluster cluster(int port, String user) throws IOException {
        return cluster("{server: \"http://127.0.0.1:%d\"}".formatted(port), user);
    }

    private Cluster cluster(String server, String user) throws IOException {
        return new Fabric8Cluster(kubeconfig(server, user));
    }

    private Kubeconfig kubeconfig(String server, String user) throws IOException {
        Path file = Files.writeString(directory.resolve("kubeconfig"), """
                clusters: [{name: c, cluster: %s}]
                users: [{name: u, user: %s}]
                contexts: [{name: lab, context: {cluster: c, user: u}}]
                current-context: lab
                """.formatted(server, user));
        return new KubeconfigFiles(Map.of(), directory).read(Optional.of(file), Optional.empty());
    }

    /** Java's HTTP server would replace the header. */
    @Test
    void theServersClockIsThatOfItsAnswers() throws Exception {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Cluster cluster = cluster("{server: 'http://127.0.0.1:%d'}".formatted(socket.getLocalPort()), "{}")) {
            CompletableFuture<?> asked = CompletableFuture.runAsync(() -> cluster.get("/version"));
            try (Socket connection = socket.accept()) {
                connection
                        .getOutputStream()
                        .write("HTTP/1.1 200 OK\r\nDate: Thu, 01 Jan 2026 08:00:00 GMT\r\nContent-Length: 2\r\n\r\n{}"
                                .getBytes(StandardCharsets.US_ASCII));
                asked.get();
            }

            assertThat(cluster.now()).isBetween("2026-01-01T07:59:00Z", "2026-01-01T08:10:00Z");
        }
    }

    private Cluster cluster() throws IOException {
        return cluster(server.getAddress().getPort(), "{token: secret}");
    }

    @Test
    void readsListsWithTheTokenOfTheKubeconfig() throws IOException {
        try (Cluster cluster = cluster()) {
            assertThat(cluster.list("/api/v1/nodes?labelSelector=a%3Db")).hasSize(1);
            assertThat(requests.getFirst()).startsWith("GET /api/v1/nodes?labelSelector=a%3Db&limit=500 Bearer secret");
        }
    }

    @Test
    void aListContinuesAfterItsTokenHasExpired_andKeepsOnlyTheWantedFields() throws IOException {
        body = "{\"items\":[{\"a.b\":[{\"x\":1,\"y\":{\"x\":2}}],\"z\":3}],\"metadata\":{\"continue\":\"a+b\"}}";
        afterAnAnswer = () -> {
            status = requests.size() == 1 ? 410 : 200;
            body = requests.size() == 1 ? "{\"metadata\":{\"continue\":\"new\"}}" : "{\"items\":[{\"a.b\":true}]}";
        };
        try (Cluster cluster = cluster()) {
            assertThat(cluster.list("/pods", Fields.of("a\\.b.x"), _ -> true))
                    .map(Tree::asMap)
                    .containsExactly(Map.of("a.b", List.of(Map.of("x", 1))), Map.of("a.b", true));
            assertThat(requests)
                    .map(request -> request.split(" ", -1)[1])
                    .containsExactly(
                            "/pods?limit=500", "/pods?limit=500&continue=a%2Bb", "/pods?limit=500&continue=new");
        }
    }

    @Test
    void aListThatEndsAfterItsFirstPageIsAFailure() throws IOException {
        body = "{\"items\":[{}],\"metadata\":{\"continue\":\"a\"}}";
        afterAnAnswer = () -> {
            status = 410;
            body = "{\"message\":\"too old\"}";
        };
        try (Cluster cluster = cluster()) {
            assertThatThrownBy(() -> cluster.list("/pods")).hasMessageEndingWith("too old");
        }
    }

    @Test
    void readsALogAsText_andNoErrorAsALog() throws IOException {
        try (Cluster cluster = cluster()) {
            body = "one é\ntwo\n";
            assertThat(cluster.text("/log")).isEqualTo(body);

            status = 400;
            body = "{\"message\":\"previous terminated container not found\"}";
            assertThatThrownBy(() -> cluster.text("/log"))
                    .isInstanceOf(ClusterFailure.class)
                    .hasMessageEndingWith("container not found");
        }
    }

    @Test
    void changesObjects() throws IOException {
        try (Cluster cluster = cluster()) {
            cluster.patch("/x", Map.of("a", 1));
            cluster.post("/y", Map.of("b", 2));
            cluster.delete("/z");

            assertThat(requests)
                    .containsExactly(
                            "PATCH /x Bearer secret application/merge-patch+json {\"a\":1}",
                            "POST /y Bearer secret application/json {\"b\":2}",
                            requests.get(2),
                            requests.getLast());
            assertThat(requests.getLast()).startsWith("DELETE /z Bearer secret");
        }
    }

    @Test
    void whatIsNotThere() throws IOException {
        status = 404;
        body = "{\"message\":\"not found\"}";
        try (Cluster cluster = cluster()) {
            assertThat(cluster.get("/x")).isEmpty();
            assertThat(cluster.list("/x")).isEmpty();
            assertThat(cluster.delete("/x")).isFalse();
        }
    }

    @Test
    void credentialsThatAreNotAccepted() throws IOException {
        status = 401;
        body = "{\"message\":\"Unauthorized\"}";
        try (Cluster cluster = cluster()) {
            assertThat(catchThrowableOfType(ClusterFailure.class, () -> cluster.get("/x"))
                            .kind())
                    .isEqualTo(Kind.UNAUTHENTICATED);
        }
    }

    @Test
    void anApiServerThatCannotBeReached() throws IOException {
        int free;
        try (ServerSocket socket = new ServerSocket(0)) {
            free = socket.getLocalPort();
        }
        try (Cluster cluster = cluster(free, "{token: secret}")) {
            assertThat(catchThrowableOfType(ClusterFailure.class, () -> cluster.get("/x")))
                    .hasMessage(
                            "the API server http://127.0.0.1:%d of context 'lab' cannot be reached: the connection is"
                                    + " refused; check the network, or choose another --context",
                            free);
        }
    }

    @Test
    void aChangeThatTheProxyDoesNotPassOnIsNotCalledUncertain() throws IOException {
        TestProxy proxy = TestProxy.http(ServerSocketFactory.getDefault(), server.getAddress());
        proxy.close();
        Kubeconfig kubeconfig = kubeconfig(
                "{server: \"https://api.example\", proxy-url: \"http://%s\"}".formatted(proxy.address()),
                "{token: secret}");

        try (Cluster cluster = new Fabric8Cluster(kubeconfig)) {
            ClusterFailure failure = catchThrowableOfType(ClusterFailure.class, () -> cluster.post("/x", Map.of()));

            assertThat(failure.kind()).isEqualTo(Kind.UNREACHABLE);
            assertThat(ApiErrors.changedNothing(failure)).isTrue();
        }
    }

    @Test
    void anExecPluginGivesTheToken() throws IOException {
        Path plugin = Files.writeString(directory.resolve("login"), """
                #!/bin/sh
                echo '{"apiVersion":"client.authentication.k8s.io/v1","kind":"ExecCredential","status":{"token":"fresh"}}'
                """);
        Files.setPosixFilePermissions(plugin, PosixFilePermissions.fromString("rwxr-xr-x"));
        String user = "{exec: {apiVersion: client.authentication.k8s.io/v1, command: ./login, interactiveMode: Never}}";

        try (Cluster cluster = cluster(server.getAddress().getPort(), user)) {
            cluster.get("/x");
            assertThat(requests.getFirst()).startsWith("GET /x Bearer fresh");
        }
    }

    @Test
    void anExecPluginRunsAgainAfterA401_butNotForEachRejectedRequest() throws IOException {
        Path plugin = Files.writeString(directory.resolve("login"), """
                #!/bin/sh
                echo run >>"$0.runs"
                echo '{"kind":"ExecCredential","status":{"token":"token-'$(wc -l <"$0.runs")'"}}'
                """);
        Files.setPosixFilePermissions(plugin, PosixFilePermissions.fromString("rwxr-xr-x"));
        String user = "{exec: {apiVersion: client.authentication.k8s.io/v1, command: ./login, interactiveMode: Never}}";

        try (Cluster cluster = cluster(server.getAddress().getPort(), user)) {
            revoked = "Bearer token-1";
            assertThat(cluster.get("/x")).isPresent();
            assertThat(requests.getLast()).startsWith("GET /x Bearer token-2");

            status = 401;
            for (int request = 0; request < 3; request++) {
                assertThatThrownBy(() -> cluster.get("/x")).hasMessageContaining("rejected the credentials");
            }
            assertThat(directory.resolve("login.runs")).content().hasLineCount(3);
        }
    }

    @Test
    void anExecPluginThatGivesNothing() {
        String user =
                "{exec: {apiVersion: client.authentication.k8s.io/v1, command: no-such-login, interactiveMode: Never}}";

        assertThat(catchThrowableOfType(
                        ClusterFailure.class, () -> cluster(server.getAddress().getPort(), user)))
                .hasMessage(
                        "context 'lab' gets its credentials from the program no-such-login, which cannot be started; run"
                                + " it by hand to see why");
    }

    private ClusterFailure refusedProgram(int code) throws IOException {
        status = code;
        Streams streams =
                new Streams(Optional.empty(), OutputStream.nullOutputStream(), OutputStream.nullOutputStream());
        try (Cluster cluster = cluster()) {
            return catchThrowableOfType(
                    ClusterFailure.class,
                    () -> cluster.run(new PodName("zk", "myzk-zookeeper-0"), List.of("zkCli"), streams));
        }
    }

    @Test
    void aProgramThatMayNotBeStarted() throws IOException {
        ClusterFailure failure = refusedProgram(403);

        assertThat(failure.kind()).isEqualTo(Kind.FORBIDDEN);
        assertThat(failure)
                .hasMessage(
                        "the user of context 'lab' has no right to get and create pods/exec in namespace zk; ask for a Role"
                                + " that allows it");
        assertThat(requests.getLast()).startsWith("GET /api/v1/namespaces/zk/pods/myzk-zookeeper-0/exec?command=zkCli");
    }

    @Test
    void aProxyInFrontOfAServerWithoutTls() throws IOException {
        try (TestProxy proxy = TestProxy.http(ServerSocketFactory.getDefault(), server.getAddress());
                Cluster cluster = cluster(
                        "{server: \"http://api.example\", proxy-url: \"http://jane:pw@%s\"}".formatted(proxy.address()),
                        "{token: secret}")) {
            cluster.list("/a");
            cluster.list("/b");
            status = 403;
            assertThat(catchThrowableOfType(
                            ClusterFailure.class,
                            () -> cluster.exec(new PodName("zk", "myzk-zookeeper-0"), List.of("zkCli.sh"))))
                    .hasMessageContaining("pods/exec");

            assertThat(proxy.requests())
                    .allMatch(request -> request.endsWith(" Basic amFuZTpwdw=="))
                    .anyMatch(request -> request.startsWith("GET http://api.example/a?"))
                    .anyMatch(request -> request.startsWith("GET http://api.example/b?"))
                    .last(InstanceOfAssertFactories.STRING)
                    .startsWith("api.example:80 "); // a WebSocket needs a tunnel
        }
    }

    @Test
    void aPortThatMayNotBeForwarded() throws IOException {
        status = 403;
        try (Cluster cluster = cluster()) {
            assertThat(catchThrowableOfType(
                            ClusterFailure.class,
                            () -> cluster.ask(
                                    new PodName("zk", "myzk-zookeeper-0"), 8080, "/readyz", Duration.ofSeconds(30))))
                    .hasMessageContaining("no right to get and create pods/portforward");
        }
    }

    @Test
    void aProgramInAPodThatIsNotThere() throws IOException {
        assertThat(refusedProgram(404).kind()).isEqualTo(Kind.REFUSED);
    }

    @Test
    void somethingElseThanAnApiServer() throws IOException {
        body = "<html>welcome</html>";
        try (Cluster cluster = cluster()) {
            String sentence =
                    "the server at http://127.0.0.1:%d of context 'lab' is not a Kubernetes API server; check the"
                            + " address, and proxies on the way";
            int port = server.getAddress().getPort();
            assertThat(catchThrowableOfType(ClusterFailure.class, () -> cluster.get("/x")))
                    .hasMessage(sentence, port);
            assertThatThrownBy(() -> cluster.list("/x")).hasMessage(sentence, port);
            status = 404;
            assertThat(catchThrowableOfType(ClusterFailure.class, () -> cluster.get("/x")))
                    .hasMessage(sentence, port);
        }
    }
}
