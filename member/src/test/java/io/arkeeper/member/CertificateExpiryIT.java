package io.arkeeper.member;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.application.Applications;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.membership.Scale;
import io.arkeeper.core.report.ClientCertificate;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.core.report.TlsReport;
import io.arkeeper.member.config.MemberSettings;
import io.arkeeper.member.log.Notice;
import io.arkeeper.member.server.credentials.AuthSettings;
import io.arkeeper.member.server.credentials.TlsSettings;
import io.arkeeper.member.server.credentials.TlsSettings.ClientAuth;
import io.arkeeper.member.testing.TestMember;
import io.arkeeper.member.tls.TlsStore;
import io.arkeeper.testing.ClientFiles;
import io.arkeeper.testing.MountedSecret;
import io.arkeeper.testing.TestAuthority;
import io.arkeeper.testing.TestAuthority.Issued;
import io.arkeeper.testing.TestNames;
import io.arkeeper.testing.UserClients;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What real members report of certificates that end, or have not begun. */
final class CertificateExpiryIT {

    private static final Duration DEADLINE = Duration.ofSeconds(90);
    private static final Duration YEAR = Duration.ofDays(365);
    private static final Duration SHORT = Duration.ofSeconds(4);
    private static final String NAMES = "*.zk-headless.test.svc.cluster.local";
    private static final String PASSWORD = "a-password-that-is-long-enough";

    @TempDir
    private Path root;

    private final TestAuthority authority = new TestAuthority("House");
    private final List<Notice> events = new CopyOnWriteArrayList<>();
    private MountedSecret secret;

    @BeforeEach
    void issue() throws IOException {
        TestNames.lead("127.0.77.1", "127.0.77.2", "127.0.77.3");
        secret = new MountedSecret(root.resolve("secret")).put(authority.issue(NAMES), authority);
    }

    @Test
    @Tag("long")
    void anApplicationIsNamedUntilItConnectsWithANewCertificate() throws Exception {
        try (TestMember member = start(withApplication(settings(0, 1)))) {
            member.awaitReady(DEADLINE);
            try (ZooKeeper _ = connect(issuedDaysAgo(authority, 360))) {
                await().atMost(DEADLINE).until(() -> report(member).connections(), Optional.of(1L)::equals);
                assertThat(tls(member).clients()).singleElement().satisfies(seen -> {
                    assertThat(seen.client().user()).hasValue("solr.2");
                    assertThat(seen.subject()).isEqualTo("CN=app");
                    assertThat(seen.late()).isTrue();
                });
                assertThat(member.get("/metrics").body())
                        .contains("client_certificate_lifetime_seconds{client=\"solr\",} 3.1536E7");
            }
            try (ZooKeeper _ = connect(issuedDaysAgo(authority, 1))) {
                await().atMost(DEADLINE)
                        .untilAsserted(() -> assertThat(tls(member).clients())
                                .extracting(ClientCertificate::late)
                                .containsExactly(false));
                assertThat(member.get("/metrics").body()).doesNotContain("{client=");
            }
            assertThat(events).isEmpty();
        }
    }

    @Test
    @Tag("long")
    void aClientIsNamedIfItsIntermediateCertificateEndsFirst() throws Exception {
        TestAuthority team = new TestAuthority("Team", authority, Instant.now().minus(Duration.ofDays(360)), YEAR);
        Issued own = team.issue("app");
        try (TestMember member = start(withApplication(settings(0, 1)))) {
            member.awaitReady(DEADLINE);
            try (ZooKeeper _ = connect(new Issued(own.certificate() + team.certificate(), own.key()))) {
                assertThat(tls(member).clients())
                        .extracting(ClientCertificate::late)
                        .containsExactly(true);
            }
        }
    }

    @Test
    @Tag("long")
    void aRefusedClientIsNamedUntilItIsRepaired_butNotWithASelfMadeCertificate() throws Exception {
        try (TestMember member = start(settings(0, 1))) {
            member.awaitReady(DEADLINE);
            assertThat(talks(authority.context(issuedDaysAgo(new TestAuthority("House"), 366))))
                    .isFalse();
            assertThat(talks(authority.context(authority.issue("other")))).isTrue();
            assertThat(tls(member).refusedClients()).isEmpty();

            assertThat(talks(authority.context(issuedDaysAgo(authority, 366)))).isFalse();
            awaitRefusal(member);

            assertThat(talks(authority.context(issuedDaysAgo(authority, 1)))).isTrue();
            assertThat(tls(member).refusedClients()).isEmpty();

            SSLContext resuming = await().atMost(DEADLINE)
                    .until(() -> authority.context(authority.issue(Instant.now(), SHORT, "app")), this::talks);
            await().atMost(DEADLINE).until(() -> !talks(resuming));
            awaitRefusal(member);
        }
    }

    @Test
    void theEndOfTheMembersCertificateLeavesAnEvent() throws Exception {
        try (TestMember member = start(settings(0, 1))) {
            member.awaitReady(DEADLINE);
            TlsStore store = member.member().tls().orElseThrow().store();
            await().atMost(DEADLINE).until(() -> {
                secret.put(authority.issue(Instant.now(), SHORT, NAMES), authority);
                store.look();
                return store.adopted() > 0;
            });

            await().atMost(DEADLINE)
                    .untilAsserted(
                            () -> assertThat(events).extracting(Notice::reason).contains("CertificateExpired"));
            assertThat(report(member).hasExpiredCertificate()).isTrue();
        }
    }

    @Test
    @Tag("long")
    void membersFormAnEnsembleOnceTheirCertificateBegins() throws Exception {
        secret.put(authority.issue(Instant.now().plusSeconds(6), YEAR, NAMES), authority);

        try (TestMember first = start(settings(0, 3));
                TestMember second = start(settings(1, 3));
                TestMember third = start(settings(2, 3))) {
            for (TestMember member : List.of(first, second, third)) {
                member.awaitReady(DEADLINE);
                await().atMost(DEADLINE).until(() -> tls(member).required());
            }
            await().atMost(DEADLINE).until(() -> talks(authority.context(authority.issue("app"))));
        }
    }

    private MemberSettings settings(int ordinal, int servers) throws IOException {
        return TestMember.withTls(
                TestMember.settings(root, ordinal, servers),
                new TlsSettings(secret.directory(), true, false, ClientAuth.NEED, 2281, 8443));
    }

    private MemberSettings withApplication(MemberSettings settings) throws IOException {
        MountedSecret passwords = new MountedSecret(root.resolve("passwords"));
        passwords.put(Map.of("solr.2", PASSWORD));
        Files.writeString(settings.config().resolve(Applications.FILE), """
                {"applications": [{"name": "solr", "path": "/solr"}]}
                """);
        return TestMember.withAuth(
                settings,
                new AuthSettings(
                        Optional.empty(),
                        Optional.empty(),
                        false,
                        Optional.empty(),
                        Optional.of(passwords.directory())));
    }

    private TestMember start(MemberSettings settings) {
        return TestMember.start(settings, _ -> new Scale.Unknown("a test"), events::add);
    }

    private static Issued issuedDaysAgo(TestAuthority issuer, int days) {
        return issuer.issue(Instant.now().minus(Duration.ofDays(days)), YEAR, "app");
    }

    private ZooKeeper connect(Issued shown) throws Exception {
        ZKClientConfig config = new ZKClientConfig();
        ClientFiles.write(root.resolve("client"), shown, authority).properties().forEach(config::setProperty);
        ZooKeeper client = UserClients.open(TestNames.host(0) + ":2281", config, "solr.2", PASSWORD);
        await().atMost(DEADLINE).ignoreExceptions().until(() -> client.exists("/solr", false) != null);
        return client;
    }

    private boolean talks(SSLContext client) {
        try (Socket socket = client.getSocketFactory().createSocket(TestNames.host(0), 2281)) {
            socket.setSoTimeout((int) DEADLINE.toMillis());
            socket.getOutputStream().write("ruok".getBytes(UTF_8));
            return new String(socket.getInputStream().readNBytes(4), UTF_8).equals("imok");
        } catch (IOException e) {
            return false;
        }
    }

    private static void awaitRefusal(TestMember member) {
        await().atMost(DEADLINE)
                .untilAsserted(() -> assertThat(tls(member).refusedClients())
                        .extracting(refused -> refused.name() + " " + refused.subject())
                        .containsExactly("127.0.0.1 CN=app"));
    }

    private static TlsReport tls(TestMember member) throws Exception {
        return report(member).tls().orElseThrow();
    }

    private static MemberReport report(TestMember member) throws Exception {
        String json = member.control(HttpRequest.newBuilder(), "/api/v1/member").body();
        return Tree.strict(JSON.std.mapFrom(json)).as(MemberReport.class);
    }
}
