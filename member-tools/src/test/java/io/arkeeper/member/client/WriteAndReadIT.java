package io.arkeeper.member.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.arkeeper.member.config.MemberSettings;
import io.arkeeper.member.server.credentials.AuthSettings;
import io.arkeeper.member.server.credentials.TlsSettings;
import io.arkeeper.member.server.credentials.TlsSettings.ClientAuth;
import io.arkeeper.member.testing.TestMember;
import io.arkeeper.testing.MountedSecret;
import io.arkeeper.testing.TestAuthority;
import io.arkeeper.testing.TestNames;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code helm test} runs, against a member. */
final class WriteAndReadIT {

    private static final Duration DEADLINE = Duration.ofSeconds(30);

    @TempDir
    private Path root;

    @Test
    void whatIsWrittenIsReadAndDeleted() throws Exception {
        TestNames.lead("127.0.77.1");
        try (TestMember member = TestMember.start(TestMember.settings(root, 0, 1))) {
            await().atMost(DEADLINE).until(() -> member.get("/readyz").statusCode() == 200);

            String told = new WriteAndRead(member.clients(), "/a", "value", new ZKClientConfig()).once();

            assertThat(told)
                    .startsWith(member.clients() + ": wrote /a through ")
                    .endsWith(", and deleted it");
            try (ZooKeeper client = new ZooKeeper(member.clients(), 10_000, event -> {})) {
                assertThat(client.getChildren("/", false)).isEqualTo(List.of("zookeeper"));
            }
        }
    }

    @Test
    void whereLoginIsRequired_logsInAsAUserOfTheMountedSecret() throws Exception {
        TestNames.lead("127.0.77.1");
        Path users = new MountedSecret(root.resolve("users"))
                .put(Map.of("app", "correct horse 1", "admin", "battery staple 2\n"))
                .directory();
        AuthSettings auth =
                new AuthSettings(Optional.of(users), Optional.empty(), true, Optional.empty(), Optional.empty());
        try (TestMember member = TestMember.start(TestMember.withAuth(TestMember.settings(root, 0, 1), auth))) {
            member.awaitReady(DEADLINE);
            ZKClientConfig config = new ZKClientConfig();
            ClientUser.addTo(config, Map.of("ARKEEPER_AUTH_USERS", users.toString()));

            assertThat(new WriteAndRead(member.clients(), "/a", "value", config).tryFor(DEADLINE))
                    .isTrue();
        }
    }

    @Test
    void anApplicationIsTheLastChoice_andThenWritesBelowItsPath() throws Exception {
        TestNames.lead("127.0.77.1");
        Path users = new MountedSecret(root.resolve("users"))
                .put(Map.of("kafka", "correct horse 1", "probe", "battery staple 2"))
                .directory();
        Path passwords = new MountedSecret(root.resolve("passwords"))
                .put(Map.of(
                        "a-stranger", "correct horse 3", "a-reader", "correct horse 5", "solr.2", "correct horse 4"))
                .directory();
        MemberSettings settings = TestMember.withAuth(
                TestMember.settings(root, 0, 1),
                new AuthSettings(Optional.of(users), Optional.empty(), true, Optional.empty(), Optional.of(passwords)));
        Files.writeString(Files.createDirectories(settings.config()).resolve("applications.json"), """
                {"applications": [{"name": "kafka", "path": "/kafka", "readers": ["a-reader"]}, {"name": "solr", "path": "/apps/solr"}]}
                """);
        Map<String, String> pod =
                Map.of("ARKEEPER_CONFIG", settings.config().toString(), "APPLICATION_PASSWORDS", passwords.toString());
        try (TestMember member = TestMember.start(settings)) {
            member.awaitReady(DEADLINE);

            assertWritesBelow("", member, pod, Map.of("ARKEEPER_AUTH_USERS", users.toString()));
            assertWritesBelow("/apps/solr", member, pod, Map.of("ARKEEPER_AUTH_REQUIRED", "true"));
            assertWritesBelow("/apps/solr", member, pod, Map.of("ARKEEPER_AUTH_USER", "solr"));
        }
        assertThat(ClientUser.addTo(new ZKClientConfig(), pod)).isEmpty();
    }

    @Test
    void aLoginThatCannotWriteIsUsedOnlyIfAPasswordIsNeeded() throws Exception {
        Path users = new MountedSecret(root.resolve("users"))
                .put(Map.of("dubbo", "correct horse 1", "monitor", "battery staple 2"))
                .directory();
        Files.writeString(root.resolve("applications.json"), """
                {"applications": [{"name": "dubbo", "path": "/dubbo", "paths": ["/dubbo"], "readers": ["monitor"]}]}
                """);
        Map<String, String> pod = new HashMap<>(Map.of(
                "ARKEEPER_CONFIG", root.toString(),
                "ARKEEPER_AUTH_USERS", users.toString(),
                "APPLICATION_PASSWORDS", users.toString()));
        ZKClientConfig config = new ZKClientConfig();

        assertThat(ClientUser.addTo(config, pod)).isEmpty();
        assertThat(config.getProperty(ZKClientConfig.LOGIN_CONTEXT_NAME_KEY)).isNull();

        pod.put("ARKEEPER_AUTH_REQUIRED", "true");
        assertThat(ClientUser.addTo(config, pod)).isEqualTo("/dubbo");
    }

    private static void assertWritesBelow(
            String chroot, TestMember member, Map<String, String> pod, Map<String, String> further) throws Exception {
        Map<String, String> environment = new HashMap<>(pod);
        environment.putAll(further);
        ZKClientConfig config = new ZKClientConfig();

        assertThat(ClientUser.addTo(config, environment)).isEqualTo(chroot);
        assertThat(new WriteAndRead(member.clients() + chroot, "/a", "value", config).tryFor(DEADLINE))
                .isTrue();
    }

    @Test
    void whereTlsIsOn_showsTheCertificateOfTheMountedSecret() throws Exception {
        TestNames.lead("127.0.77.1");
        TestAuthority authority = new TestAuthority("House");
        Path secret = new MountedSecret(root.resolve("secret"))
                .put(authority.issue("*.zk-headless.test.svc.cluster.local", "localhost"), authority)
                .directory();
        TlsSettings tls = new TlsSettings(secret, true, false, ClientAuth.NEED, 2281, 8443);
        try (TestMember member = TestMember.start(TestMember.withTls(TestMember.settings(root, 0, 1), tls))) {
            member.awaitReady(DEADLINE);
            ZKClientConfig config = ClientTls.config(Map.of("ARKEEPER_TLS", secret.toString()));

            assertThat(new WriteAndRead(TestNames.host(0) + ":2281", "/a", "value", config).tryFor(DEADLINE))
                    .isTrue();
        }
    }

    @Test
    void timesOutWithoutAServer() throws Exception {
        assertThat(new WriteAndRead("127.0.77.2:1", "/a", "value", new ZKClientConfig()).tryFor(Duration.ofSeconds(1)))
                .isFalse();
    }

    @Test
    void anotherValueThanTheWrittenOneIsNoSuccess() throws Exception {
        TestNames.lead("127.0.77.1");
        try (TestMember member = TestMember.start(TestMember.settings(root, 0, 1))) {
            await().atMost(DEADLINE).until(() -> member.get("/readyz").statusCode() == 200);
            try (ZooKeeper client = new ZooKeeper(member.clients(), 10_000, event -> {})) {
                client.create("/a", "other".getBytes(UTF_8), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }

            assertThatThrownBy(() -> new WriteAndRead(member.clients(), "/a", "value", new ZKClientConfig()).once())
                    .hasMessage("/a is other, expected value");
        }
    }
}
