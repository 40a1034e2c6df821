package io.arkeeper.member;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.json.Tree;
import io.arkeeper.member.config.MemberSettings;
import io.arkeeper.member.server.credentials.TlsSettings;
import io.arkeeper.member.server.credentials.TlsSettings.ClientAuth;
import io.arkeeper.member.server.watch.CompactWatchManager;
import io.arkeeper.member.testing.TestMember;
import io.arkeeper.testing.ClientFiles;
import io.arkeeper.testing.MountedSecret;
import io.arkeeper.testing.SessionSocket;
import io.arkeeper.testing.TestAuthority;
import io.arkeeper.testing.TestNames;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.proto.RequestHeader;
import org.apache.zookeeper.server.watch.WatchManager;
import org.apache.zookeeper.server.watch.WatchManagerFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a real member counts of real clients. */
final class ActivityIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    @TempDir
    private Path root;

    @BeforeEach
    void names() throws IOException {
        TestNames.lead("127.0.77.1", "127.0.77.2", "127.0.77.3");
    }

    @Test
    void requestsWatchesAndEndedSessions_areCounted() throws Exception {
        try (TestMember member = TestMember.start(TestMember.settings(root, 0, 1))) {
            member.awaitReady(DEADLINE);
            String closed;
            try (ZooKeeper client = new ZooKeeper(member.clients(), 30_000, _ -> {})) {
                client.addAuthInfo("digest", "alice:secret".getBytes(UTF_8));
                assertIsCounted(member, client, "alice");
                closed = session(client);
            }
            ZooKeeper lost = new ZooKeeper(member.clients(), 3000, _ -> {});
            lost.create("/lock", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            lost.getTestable().injectSessionExpiration(); // the client ends without telling the server
            await().atMost(DEADLINE)
                    .until(() -> find(read(member).trees("ended"), "session", session(lost))
                            .isPresent());

            List<Tree> ended = read(member).trees("ended");
            assertThat(find(ended, "session", closed).orElseThrow().asMap())
                    .containsAllEntriesOf(Map.of("expired", false, "user", "alice", "ephemerals", 1));
            assertThat(find(ended, "session", session(lost)).orElseThrow().asMap())
                    .containsAllEntriesOf(Map.of("expired", true, "ephemeralPaths", List.of("/lock")))
                    .containsKey("address");

            try (SessionSocket raw = new SessionSocket(member.clients())) {
                raw.send(OpCode.getData, new RequestHeader(1000, 0)); // a path that is cut short
                assertThat(raw.next().code()).isEqualTo(Code.MARSHALLINGERROR);
                assertThat(raw.exists()).contains(Code.OK);
            }
            assertThat(member.get("/activity?last=1000").statusCode()).isEqualTo(404);
            assertThat(member.control(HttpRequest.newBuilder(), "/activity?last=-1")
                            .statusCode())
                    .isEqualTo(400);
        }
    }

    @Test
    void clientsWithTls_areCountedAlike() throws Exception {
        TestAuthority authority = new TestAuthority("House");
        MountedSecret secret = new MountedSecret(root.resolve("secret"))
                .put(authority.issue("*.zk-headless.test.svc.cluster.local", "localhost"), authority);
        ZKClientConfig config = new ZKClientConfig();
        ClientFiles.write(root.resolve("client"), authority.issue("app.example"), authority)
                .properties()
                .forEach(config::setProperty);
        try (TestMember member = TestMember.start(TestMember.withTls(
                TestMember.settings(root, 0, 1),
                new TlsSettings(secret.directory(), true, false, ClientAuth.NEED, 2281, 8443)))) {
            member.awaitReady(DEADLINE);
            try (ZooKeeper client = new ZooKeeper(TestNames.host(0) + ":2281", 30_000, _ -> {}, config)) {
                assertIsCounted(member, client, "CN=app.example");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theWatchManagerIsTheCompactOne_unlessZooCfgNamesAnother(boolean named) throws Exception {
        String property = WatchManagerFactory.ZOOKEEPER_WATCH_MANAGER_NAME;
        String expected = (named ? WatchManager.class : CompactWatchManager.class).getName();
        MemberSettings settings =
                TestMember.settings(root, 0, 1, named ? Map.of("zooCfg.watchManagerName", expected) : Map.of());
        try (TestMember member = TestMember.start(settings)) {
            member.awaitReady(DEADLINE);
            assertThat(System.getProperty(property)).isEqualTo(expected);
            try (ZooKeeper client = new ZooKeeper(member.clients(), 30_000, _ -> {})) {
                client.addAuthInfo("digest", "alice:secret".getBytes(UTF_8));
                assertIsCounted(member, client, "alice");
            }
        } finally {
            System.clearProperty(property);
        }
    }

    private static void assertIsCounted(TestMember member, ZooKeeper client, String user) throws Exception {
        client.create("/hot", new byte[1000], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        client.multi(List.of(Op.check("/", -1), Op.setData("/hot", new byte[1000], -1)));
        client.create("/hot/e-", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
        client.multi(List.of(Op.create("/hot/once", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT)));
        client.delete("/hot/once", -1);
        for (int i = 0; i < 20; i++) {
            client.getData("/hot", true, null);
        }
        client.getChildren("/", true);
        client.exists("/missing", true);

        Tree counts = read(member);
        Tree hot = find(counts.tree("paths").trees("counts"), "path", "/hot").orElseThrow();
        assertThat(hot.asMap()).containsAllEntriesOf(Map.of("reads", 20, "writes", 4, "missed", 0));
        assertThat(hot.requiredNumber("bytes")).isBetween(21 * 1000L, 21 * 1150L);
        assertThat(counts.tree("paths").trees("counts"))
                .noneMatch(count -> count.requiredText("path").startsWith("/hot/"));
        assertThat(find(counts.tree("clients").trees("counts"), "user", user)
                        .orElseThrow()
                        .asMap())
                .containsAllEntriesOf(Map.of("reads", 22, "sessions", 1, "topPath", "/hot"))
                .hasEntrySatisfying(
                        "address", address -> assertThat(address).asString().startsWith("127."));
        assertThat(find(counts.tree("holders").trees("watchers"), "session", session(client))
                        .orElseThrow()
                        .asMap())
                .containsAllEntriesOf(Map.of("count", 3, "user", user));
        assertThat(find(counts.tree("holders").trees("ephemerals"), "session", session(client))
                        .orElseThrow()
                        .asMap())
                .containsEntry("count", 1);
    }

    private static String session(ZooKeeper client) {
        return "0x" + Long.toHexString(client.getSessionId());
    }

    private static Optional<Tree> find(List<Tree> all, String field, String value) {
        return all.stream()
                .filter(each -> each.text(field).equals(Optional.of(value)))
                .findFirst();
    }

    private static Tree read(TestMember member) throws Exception {
        return Tree.strict(JSON.std.mapFrom(member.control(HttpRequest.newBuilder(), "/activity?last=3600000")
                .body()));
    }
}
