package io.arkeeper.member;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.LoadReport;
import io.arkeeper.core.report.LoadReport.Connections;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.member.server.credentials.TlsSettings;
import io.arkeeper.member.server.credentials.TlsSettings.ClientAuth;
import io.arkeeper.member.testing.TestMember;
import io.arkeeper.testing.ClientFiles;
import io.arkeeper.testing.MountedSecret;
import io.arkeeper.testing.SessionSocket;
import io.arkeeper.testing.TestAuthority;
import io.arkeeper.testing.TestNames;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.ConnectionLossException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.StatsTrack;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.cli.SetQuotaCommand;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a real member reports of clients that come near its limits. */
final class LoadReportIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    @TempDir
    private Path root;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theControlPortNamesClientsAndPaths_andTheHttpPortOnlyCounts(boolean tls) throws Exception {
        TestNames.lead("127.0.77.1", "127.0.77.2", "127.0.77.3");
        TestAuthority authority = new TestAuthority("House");
        MountedSecret secret = new MountedSecret(root.resolve("secret"))
                .put(authority.issue("*.zk-headless.test.svc.cluster.local", "localhost"), authority);
        ZKClientConfig config = new ZKClientConfig();
        if (tls) {
            ClientFiles.write(root.resolve("client"), authority.issue("app.example"), authority)
                    .properties()
                    .forEach(config::setProperty);
        }
        String path = "/private-" + tls; // the members of one process share their overloads
        var settings = TestMember.settings(root, 0, 1);
        try (TestMember member = TestMember.start(
                tls
                        ? TestMember.withTls(
                                settings, new TlsSettings(secret.directory(), true, false, ClientAuth.NEED, 2281, 8443))
                        : settings)) {
            member.awaitReady(DEADLINE);
            String address = tls ? TestNames.host(0) + ":2281" : member.clients();
            try (ZooKeeper client = new ZooKeeper(address, 30_000, _ -> {}, config)) {
                client.addAuthInfo("digest", "Alice:secret".getBytes(UTF_8));
                client.create(path, new byte[900_000], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                client.create("/soft", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                StatsTrack hard = new StatsTrack();
                hard.setCountHardLimit(5);
                SetQuotaCommand.createQuota(client, path, hard);
                StatsTrack soft = new StatsTrack();
                soft.setCount(5);
                SetQuotaCommand.createQuota(client, "/soft", soft);
                assertThat(load(member).crowded()).isEmpty();

                assertThatThrownBy(() -> client.multi(List.of(Op.setData(path, new byte[1_100_000], -1))))
                        .isInstanceOf(ConnectionLossException.class);
            }

            LoadReport load = load(member);
            assertThat(load.largeZnodes()).containsExactly(new LoadReport.LargeZnode(path, 900_000, 0, 0));
            assertThat(load.unenforcedQuotas()).containsExactly(path);
            assertThat(load.overloads())
                    .filteredOn(overload -> overload.path().equals(Optional.of(path)))
                    .singleElement()
                    .satisfies(overload -> {
                        assertThat(overload.kind()).isEqualTo("request_size");
                        assertThat(overload.client().user()).contains("Alice");
                        assertThat(overload.bytes()).isGreaterThan(1_100_000);
                    });
            assertThat(member.get("/metrics").body())
                    .contains("\narkeeper_large_znodes 1", "\narkeeper_unenforced_quotas 1")
                    .containsPattern("\narkeeper_overloads_total\\{kind=\"request_size\",?} [1-9]");
            assertThat(member.control(HttpRequest.newBuilder(), MemberReport.PATH)
                            .body())
                    .contains("\"treeBytes\":" + load.size().treeBytes())
                    .doesNotContain(path, "Alice");
            assertThat(member.get(LoadReport.PATH).statusCode()).isEqualTo(404);
        }
    }

    @Test
    void anAddressNearItsLimitOfConnections_isNamedUntilItClosesThem() throws Exception {
        TestNames.lead("127.0.77.1", "127.0.77.2", "127.0.77.3");
        try (TestMember member = TestMember.start(TestMember.settings(root, 0, 1))) {
            member.awaitReady(DEADLINE);
            List<SessionSocket> sessions = new ArrayList<>();
            try {
                while (sessions.size() < 50) {
                    sessions.add(new SessionSocket(member.clients()));
                }
                assertThat(load(member).crowded())
                        .extracting(Connections::count, Connections::limit)
                        .containsExactly(tuple(50, 60));
            } finally {
                for (SessionSocket session : sessions) {
                    session.close();
                }
            }
            await().atMost(DEADLINE).until(() -> load(member).crowded().isEmpty());
        }
    }

    private static LoadReport load(TestMember member) throws Exception {
        return Tree.strict(JSON.std.mapFrom(member.control(HttpRequest.newBuilder(), LoadReport.PATH)
                        .body()))
                .as(LoadReport.class);
    }
}
