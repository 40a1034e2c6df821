package io.arkeeper.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.core.application.Applications;
import io.arkeeper.member.server.admin.LocalAdminSession;
import io.arkeeper.member.server.credentials.TlsSettings;
import io.arkeeper.member.server.credentials.TlsSettings.ClientAuth;
import io.arkeeper.member.server.requests.CounterAdvance;
import io.arkeeper.member.testing.TestMember;
import io.arkeeper.testing.ClientFiles;
import io.arkeeper.testing.MountedSecret;
import io.arkeeper.testing.TestAuthority;
import io.arkeeper.testing.TestAuthority.Issued;
import io.arkeeper.testing.TestNames;
import io.arkeeper.testing.TlsProbe;
import io.arkeeper.testing.UserClients;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The chart's alerts ask for metrics that there are, and those with a label begin at 0:
 * Prometheus sees no increase where a series begins with its first event. The table of docs/monitoring.md lists every metric that Arkeeper
 * adds.
 */
final class MonitoringPageIT {

    private static final Path PAGE = Path.of("..", "docs", "monitoring.md");
    private static final Path RULES = Path.of("..", "charts", "zookeeper", "files", "prometheus-rules.yaml");
    private static final Pattern METRIC = Pattern.compile("([a-z_]+)\\{");
    private static final Pattern EXPOSED = Pattern.compile("(?m)^([a-z_]+)[{ ]");
    private static final Pattern OWN_COUNTER = Pattern.compile("(?m)^# TYPE (arkeeper_[a-z_]+) counter$");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `(arkeeper_[a-z_]+)` \\| ([^|]*)\\|");
    private static final Pattern SAMPLE = Pattern.compile("(?m)^(arkeeper_[a-z_]+)(\\{.*})? ");
    private static final Pattern LABEL_OF_ROW = Pattern.compile("`([a-z]+)`");
    private static final Pattern LABEL_OF_SAMPLE = Pattern.compile("([a-z]+)=\"");

    @TempDir
    private Path root;

    @Test
    void thePageKnowsTheMetricsOfAMember() throws Exception {
        TestNames.lead("127.0.77.1", "127.0.77.2", "127.0.77.3");
        TestAuthority authority = new TestAuthority("House");
        MountedSecret secret = new MountedSecret(root.resolve("secret"))
                .put(authority.issue("*.zk-headless.test.svc.cluster.local", "localhost"), authority);
        String text = Files.readString(PAGE);
        Set<String> wanted = names(METRIC, Files.readString(RULES));

        var settings = TestMember.withTls(
                TestMember.withBackup(TestMember.settings(root, 0, 1), root.resolve("backup")),
                new TlsSettings(secret.directory(), true, false, ClientAuth.NEED, 2281, 8443));
        Files.writeString(settings.config().resolve(Applications.FILE), """
                {"applications": [{"name": "solr", "path": "/solr", "maxZnodes": 9, "maxBytes": 999}]}
                """);

        try (TestMember member = TestMember.start(settings)) {
            member.awaitReady(Duration.ofSeconds(60));
            useUpCounter(member);
            String page = withOldCertificates(member, authority);

            assertThat(page).contains("arkeeper_sequence_counter_used_ratio{parent=\"/locks\",} 1.0");
            assertThat(wanted).hasSizeGreaterThan(8);
            assertThat(names(EXPOSED, page)).containsAll(wanted).containsAll(names(OWN_COUNTER, page));
            assertThat(labels(ROW, LABEL_OF_ROW, text)).isEqualTo(labels(SAMPLE, LABEL_OF_SAMPLE, page));
        }
    }

    private static void useUpCounter(TestMember member) throws Exception {
        member.create("/locks", "");
        String last = "/locks/" + CounterAdvance.CHILD + (Integer.MAX_VALUE - 1);
        try (ZooKeeper superuser = new LocalAdminSession(new InetSocketAddress("127.0.77.1", 2181)).open()) {
            superuser.multi(List.of(Op.create(last, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT)));
        }
        member.create("/locks/not-refused", "");
    }

    /** The metrics while one client's certificate is late, and that of another one has expired. */
    private String withOldCertificates(TestMember member, TestAuthority authority) throws Exception {
        Instant issued = Instant.now().minus(Duration.ofDays(360));
        Issued expired = authority.issue(issued, Duration.ofDays(1), "expired");
        assertThat(new TlsProbe(TestNames.host(0), 2281, Optional.of(expired), authority).talks())
                .isFalse();
        ZKClientConfig config = new ZKClientConfig();
        ClientFiles.write(root.resolve("late"), authority.issue(issued, Duration.ofDays(365), "late"), authority)
                .properties()
                .forEach(config::setProperty);
        try (ZooKeeper late = new ZooKeeper(TestNames.host(0) + ":2281", 40_000, _ -> {}, config)) {
            assertThat(UserClients.outcome(late)).isEqualTo(KeeperException.Code.OK);
            return await().atMost(Duration.ofSeconds(60))
                    .until(() -> member.get("/metrics").body(), page -> page.contains("certificate_refused{"));
        }
    }

    private static Set<String> names(Pattern pattern, String page) {
        return pattern.matcher(page).results().map(found -> found.group(1)).collect(Collectors.toSet());
    }

    /** The labels of each metric, by its name. */
    private static Map<String, Set<String>> labels(Pattern metric, Pattern label, String page) {
        Map<String, Set<String>> labels = new TreeMap<>();
        metric.matcher(page)
                .results()
                .forEach(found -> labels.computeIfAbsent(found.group(1), missing -> new TreeSet<>())
                        .addAll(names(label, Objects.requireNonNullElse(found.group(2), ""))));
        return labels;
    }
}
