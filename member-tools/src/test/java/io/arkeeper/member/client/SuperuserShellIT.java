package io.arkeeper.member.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.arkeeper.member.testing.MemberProcess;
import io.arkeeper.testing.MountedSecret;
import io.arkeeper.testing.TestAuthority;
import io.arkeeper.testing.TestNames;
import io.arkeeper.testing.Tool;
import io.arkeeper.testing.UserClients;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code arkeeper zk} runs, as a process beside a real member that requires authentication. */
final class SuperuserShellIT {

    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final String ADDRESS = "127.0.77.1";
    private static final String CLIENTS = ADDRESS + ":2181";
    private static final String CONTROL = ADDRESS + ":8081";
    private static final String PASSWORD = "correct horse 1";

    @TempDir
    private Path root;

    @BeforeEach
    void names() throws IOException {
        TestNames.lead("127.0.77.1", "127.0.77.2", "127.0.77.3");
    }

    private MemberProcess member(String properties) throws IOException {
        return member(Map.of(), properties);
    }

    private MemberProcess member(Map<String, String> more, String properties) throws IOException {
        MountedSecret users = new MountedSecret(root.resolve("users")).put(Map.of("app", PASSWORD));
        Map<String, String> environment = new HashMap<>(more);
        environment.put("ARKEEPER_AUTH_USERS", users.directory().toString());
        environment.put("ARKEEPER_AUTH_REQUIRED", "true");
        return MemberProcess.start(root, environment, Map.of(), properties).awaitReady();
    }

    private static HttpResponse<String> send(HttpRequest.Builder request, String url)
            throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(request.uri(URI.create(url)).build(), HttpResponse.BodyHandlers.ofString());
        }
    }

    private static void ofApp(String path) throws Exception {
        try (ZooKeeper app = UserClients.open(CLIENTS, "app", PASSWORD)) {
            app.create(path, new byte[0], Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        }
    }

    @Test
    @Tag("long")
    void theShellIsZkCliWithATicket() throws Exception {
        try (MemberProcess member = member("logLevel=ERROR\n")) {
            ofApp("/app");

            assertThat(shell("", "set", "/app", "two arguments")).isEqualTo(new Tool.Result(0, "", ""));
            assertThat(shell("", "get", "/app").output()).isEqualTo("two arguments\n");
            Tool.Result missing = shell("", "get", "/none");
            assertThat(missing.exitCode()).isEqualTo(2);
            assertThat(missing.errors()).isEqualTo("Node does not exist: /none\n");
            Tool.Result unknown = shell("", "got", "/none");
            assertThat(unknown.exitCode()).isEqualTo(2);
            assertThat(unknown.errors()).endsWith("Command not found: Command not found got\n");
            Tool.Result several =
                    shell("get /app\n\n  \nset /app 'three more arguments'\nconnect\nget /app\nconnect other\nquit\n");
            assertThat(several.exitCode()).isZero();
            assertThat(several.output()).isEqualTo("two arguments\nthree more arguments\n");
            assertThat(several.errors())
                    .isEqualTo("this command line stays with zk-0; end it, and name another member to reach that\n");
            assertThat(member.log()).contains("of the superuser, for jane doe: setData /app: OK");
        }
        Tool.Result failed = shell("", "ls", "/");
        assertThat(failed.exitCode()).isEqualTo(4);
        assertThat(failed.errors())
                .isEqualTo("error: zk-0 opens no session within 15 s; it does not serve as part of a quorum\n");
    }

    /** The list has 2 MB, and 1,000 of its deletions exceed the smallest limit for requests. */
    @Test
    void aListAboveAllLimitsIsShownAndDeleted_andAFailedDeletionIsRefused() throws Exception {
        List<String> names =
                IntStream.range(0, 20_000).mapToObj("%0100d"::formatted).toList();
        try (MemberProcess member = member("limits.requestBytes=65536\n");
                ZooKeeper app = UserClients.open(member.clients(), "app", PASSWORD)) {
            ofApp("/big");
            for (int from = 0; from < names.size(); from += 400) {
                app.multi(names.subList(from, from + 400).stream()
                        .map(name -> Op.create("/big/" + name, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT))
                        .toList());
            }

            Tool.Result result = shell("ls /big\ndeleteall /big\nls /\n");

            assertThat(result.errors()).isEmpty();
            assertThat(result).isEqualTo(new Tool.Result(0, names + "\n[zookeeper]\n", ""));
            Tool.Result refused = shell("", "deleteall", "-b", "10", "/zookeeper");
            assertThat(refused.exitCode()).isEqualTo(2);
            assertThat(refused.errors()).startsWith("/zookeeper was not deleted completely");
            Tool.Result ofRoot = shell("", "deleteall", "/");
            assertThat(ofRoot.exitCode()).isEqualTo(2);
            assertThat(ofRoot.errors()).startsWith("the root cannot be deleted");
        }
    }

    /** The plaintext port is then for the pod alone, beside one that speaks TLS. */
    @Test
    void whereTlsIsOn_theTicketIsForThePlaintextPortOfThePod() throws Exception {
        TestAuthority authority = new TestAuthority("House");
        MountedSecret secret = new MountedSecret(root.resolve("tls"))
                .put(authority.issue("*.zk-headless.test.svc.cluster.local", "localhost"), authority);
        Map<String, String> environment =
                Map.of("ARKEEPER_TLS", secret.directory().toString(), "ARKEEPER_TLS_ENABLED", "true");
        try (MemberProcess member = member(environment, "")) {
            assertThat(shell("", "create", "/made", "x").exitCode())
                    .as(member.log())
                    .isZero();
            assertThat(member.log()).contains("of the superuser, for jane doe: create /made: OK");
        }
    }

    @Test
    void aSessionThatEndsBeforeItsTicketArrivesIsOpenedAgain() throws Exception {
        HttpServer slow = HttpServer.create(new InetSocketAddress(ADDRESS, 0), 0);
        try (MemberProcess member = member("")) {
            slow.createContext("/superuser", exchange -> {
                try (exchange) {
                    byte[] body = exchange.getRequestBody().readAllBytes();
                    HttpResponse<String> ticket = send(
                            HttpRequest.newBuilder().POST(BodyPublishers.ofByteArray(body)),
                            "http://%s/superuser".formatted(CONTROL));
                    await().atMost(DEADLINE).until(() -> member.log().contains("closing session"));
                    exchange.sendResponseHeaders(ticket.statusCode(), 0);
                    exchange.getResponseBody().write(ticket.body().getBytes(UTF_8));
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            });
            slow.start();

            assertThat(shellAt(ADDRESS + ":" + slow.getAddress().getPort(), "", "ls", "/"))
                    .isEqualTo(new Tool.Result(0, "[zookeeper]\n", ""));
        } finally {
            slow.stop(0);
        }
    }

    private Tool.Result shell(String typed, String... command) throws IOException, InterruptedException {
        return shellAt(CONTROL, typed, command);
    }

    private Tool.Result shellAt(String control, String typed, String... command)
            throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                SuperuserShell.class.getName(),
                "jane doe",
                "zk-0",
                CLIENTS,
                control));
        arguments.addAll(List.of(command));
        return Tool.of(arguments)
                .input(typed)
                .errorsApart()
                .within(DEADLINE.multipliedBy(2))
                .run();
    }
}
