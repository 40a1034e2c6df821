package io.arkeeper.member.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.member.config.MemberSettings;
import io.arkeeper.member.server.credentials.AuthSettings;
import io.arkeeper.member.server.credentials.TlsSettings;
import io.arkeeper.member.server.credentials.TlsSettings.ClientAuth;
import io.arkeeper.member.testing.MemberProcess;
import io.arkeeper.member.testing.TestMember;
import io.arkeeper.testing.TestNames;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which clients get the AdminServer's commands. {@code AgentsST} compares the answers with plain ZooKeeper's. */
final class CommandRoutesIT {

    private static final String ADDRESS = "127.0.77.1";

    @TempDir
    private Path root;

    @BeforeEach
    void resolveNames() throws Exception {
        TestNames.lead(ADDRESS, "127.0.77.2", "127.0.77.3");
    }

    @Test
    void aCommandThatNamesClientsNeedsItsWord() throws Exception {
        try (TestMember member = TestMember.start(withWords("cons"))) {
            member.awaitReady(Duration.ofSeconds(60));

            assertThat(get("ruok")).isEqualTo("200 {\n  \"command\" : \"ruok\",\n  \"error\" : null\n}");
            assertThat(get("monitor")).containsPattern("\"znode_count\" : \\d+,");
            assertThat(get("srvr")).contains("\"server_state\" : \"leader\"");
            assertThat(get("connections")).startsWith("200").contains("secure_connections");
            assertThat(get("stat"))
                    .startsWith("403")
                    .contains("add stat to limits.words")
                    .doesNotContain("connections");
            assertThat(get("")).startsWith("200").contains("/commands/monitor");
            assertThat(get("snapshot")).startsWith("404");
        }
    }

    @Test
    void whereClientsNeedTlsOrALoginNoWordOpensMoreThanMetrics() throws Exception {
        TlsSettings tls = new TlsSettings(root, true, false, ClientAuth.NEED, 2281, 8443);
        AuthSettings auth =
                new AuthSettings(Optional.of(root), Optional.empty(), true, Optional.empty(), Optional.empty());
        MemberSettings all = withWords("*");
        for (MemberSettings settings : List.of(TestMember.withTls(all, tls), TestMember.withAuth(all, auth))) {
            try (Routes routes =
                    new Routes("httpPort", new InetSocketAddress(ADDRESS, 8080), Optional.empty(), _ -> {}, () -> {})) {
                new CommandRoutes(settings, Optional::empty).addTo(routes);
                routes.start();

                for (String name : List.of("connections", "cons", "stats", "stat", "server_stats", "srvr")) {
                    assertThat(get(name)).startsWith("403").contains("clients need TLS or a login");
                }
                assertThat(get("ruok")).startsWith("200").contains("not currently serving requests");
            }
        }
    }

    @Test
    void oneValueGivesTheLabelsBack() throws Exception {
        try (MemberProcess member = MemberProcess.start(root, Map.of(), Map.of(), "mntrLabels=true\n")) {
            member.awaitReady();

            assertThat(get("mntr")).contains("fsynctime{quantile=").doesNotContain("avg_fsynctime");
        }
    }

    private MemberSettings withWords(String words) throws Exception {
        return TestMember.settings(root, 0, 1, Map.of("limits.words", words));
    }

    /** The status and the body. */
    private static String get(String command) throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            URI uri = URI.create("http://%s:8080/commands/%s".formatted(ADDRESS, command));
            HttpResponse<String> answer =
                    client.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
            return answer.statusCode() + " " + answer.body();
        }
    }
}
