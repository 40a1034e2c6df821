package io.arkeeper.systemtest.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.cli.local.release.ReleaseReader;
import io.arkeeper.core.json.Tree;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The chart's rules and the queries of its dashboard in a real Prometheus, which scrapes members with TLS and a backup. */
@Tag("long")
final class PrometheusST {

    private static final String FIRING = "ALERTS{alertstate=\"firing\"}";
    private static final String EVER_FIRED = "max_over_time(" + FIRING + "[1h])";
    private static final String NO_LEADER = "ZooKeeperHasNoLeader";
    private static final String CANNOT_LOSE = "ZooKeeperCannotLoseAMember ";
    private static final String DOWN = "ZooKeeperMemberIsDown ";
    private static final Duration DEADLINE = Duration.ofMinutes(2);

    @TempDir
    private Path root;

    /** The volumes are folders of this machine, which may be fuller than the default threshold allows. */
    private static String values(Path backup) {
        return """
            tickTimeMs: 2000
            tls: {enabled: true, plaintextClients: true}
            backup: {target: 'file://%s', existingClaim: %s}
            applications: {solr: {path: /solr, quota: {znodes: 1000, bytes: 1Mi}}}
            dashboard: {enabled: true}
            prometheusRule:
              enabled: true
              for: {ZooKeeperHasNoLeader: 20s, ZooKeeperCannotLoseAMember: 40s, ZooKeeperMemberIsDown: 40s}
              thresholds: {volumeFreePercent: 1}
            """.formatted(backup, ReleaseReader.THIS_MACHINE);
    }

    @Test
    void aRollFiresNothing_aLostMemberAndALostQuorumFireTheirAlerts() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root.resolve("pods"), 3, values(root.resolve("backup")));
                Prometheus prometheus = new Prometheus(root.resolve("prometheus"), ensemble)) {
            prometheus.awaitReady();
            awaitNoAlerts(prometheus);
            everyQueryHasData(ensemble, prometheus);
            assertThat(prometheus.query("{pod=\"zk-zookeeper-0\"}").stream()
                            .flatMap(labels -> labels.keySet().stream()))
                    .as("no label of a metric clashes with one that the operator adds")
                    .contains("container")
                    .noneMatch(label -> label.startsWith("exported_") || label.equals("service"));
            assertThat(prometheus.query("arkeeper_lag_transactions")).hasSize(3);
            assertThat(prometheus.query("arkeeper_role{role=\"leader\"}"))
                    .singleElement()
                    .satisfies(labels ->
                            assertThat(labels).containsEntry("pod", ensemble.awaitLeaderByProbes(ensemble.names())));

            roll(ensemble, prometheus);
            assertThat(prometheus.alerts(EVER_FIRED)).isEmpty();
            assertThat(prometheus.query("changes(max(arkeeper_epoch)[1h:1s]) >= 1"))
                    .as("the roll's election")
                    .isNotEmpty();

            List<String> pods = leaderLast(ensemble);
            ensemble.stop(pods.get(0));
            awaitAlerts(prometheus, CANNOT_LOSE + pods.get(0), DOWN + pods.get(0));
            assertThat(prometheus.alerts(EVER_FIRED)).hasSize(2);

            ensemble.stop(pods.get(1));
            awaitAlerts(prometheus, NO_LEADER, DOWN + pods.get(0), DOWN + pods.get(1), DOWN + pods.get(2));
            assertThat(prometheus.query("arkeeper_ready == 0"))
                    .singleElement()
                    .satisfies(labels -> assertThat(labels).containsEntry("pod", pods.get(2)));
            assertThat(prometheus.loadedRules().stream().flatMap(rule -> rule.trees("alerts").stream()))
                    .extracting(alert -> alert.tree("annotations").requiredText("summary"))
                    .contains(pods.get(0) + " does not serve, or Prometheus cannot scrape it.");

            pods.subList(0, 2).forEach(ensemble.pods()::start);
            ensemble.awaitReady();
            awaitNoAlerts(prometheus);
            assertThat(prometheus.alerts(EVER_FIRED)).hasSize(5);
            assertThat(prometheus.loadedRules())
                    .allSatisfy(rule -> assertThat(rule.requiredText("health"))
                            .as(rule.requiredText("name"))
                            .isEqualTo("ok"));
        }
    }

    /** In the order of {@code arkeeper roll}, which needs a cluster. Prometheus sees each member down. */
    private static void roll(TestEnsemble ensemble, Prometheus prometheus) {
        for (String pod : leaderLast(ensemble)) {
            ensemble.stop(pod);
            await("Prometheus misses " + pod)
                    .atMost(DEADLINE)
                    .until(() -> prometheus.alerts("ALERTS").contains(DOWN + pod));
            ensemble.pods().start(pod);
            ensemble.awaitReady();
        }
        awaitNoAlerts(prometheus);
    }

    private static List<String> leaderLast(TestEnsemble ensemble) {
        String leader = ensemble.awaitLeaderByProbes(ensemble.names());
        return ensemble.names().stream()
                .sorted(Comparator.comparing(leader::equals))
                .toList();
    }

    /** Of the dashboard in the ConfigMap, of the plain one, and the metrics that the rules read. */
    private static void everyQueryHasData(TestEnsemble ensemble, Prometheus prometheus) throws Exception {
        Set<String> queries = new TreeSet<>();
        queries.addAll(queries(ensemble.pods()
                .release()
                .configMaps()
                .get("zk-zookeeper-dashboard")
                .get("test_zk-zookeeper.json")));
        queries.addAll(queries(Files.readString(Checkout.chart().resolve("files/dashboard.json"))));
        Pattern.compile("\\w+\\{namespace=[^}]*}")
                .matcher(Prometheus.rules(ensemble.manifest()))
                .results()
                .forEach(series -> queries.add(series.group()));
        // A healthy ensemble has none of these series. MonitoringPageIT causes them, and compares them with the rules.
        queries.removeIf(query -> query.matches("arkeeper_(tls_client_certificate|sequence_counter)_.*"));
        assertThat(queries).hasSizeGreaterThan(100);

        try (ZooKeeper client = TestEnsemble.connect(ensemble.clients())) {
            await("every query has data").atMost(DEADLINE).untilAsserted(() -> {
                client.exists(
                        client.create("/a", new byte[1], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL),
                        true);
                for (String query : List.copyOf(queries)) {
                    if (!prometheus.query(query).isEmpty()) {
                        queries.remove(query);
                    }
                }
                assertThat(queries).isEmpty();
            });
        }
    }

    /** With the variables replaced, and without the number that stands in for missing data. */
    private static List<String> queries(String dashboard) throws IOException {
        return Tree.of("dashboard", JSON.std.mapFrom(dashboard)).trees("panels").stream()
                .flatMap(panel -> panel.trees("targets").stream())
                .map(target -> target.requiredText("expr"))
                .map(expr -> expr.contains("ALERTS") ? expr : expr.replace(" or vector(0)", ""))
                .map(expr -> expr.replace("$namespace", "test")
                        .replaceAll("\\$\\{?ensemble}?", "zk-zookeeper")
                        .replace("$__rate_interval", "1m"))
                .toList();
    }

    /** Prometheus sees all members ready, and no alert about them is pending. */
    private static void awaitNoAlerts(Prometheus prometheus) {
        await().atMost(DEADLINE).untilAsserted(() -> {
            assertThat(prometheus.query("arkeeper_ready == 1")).hasSize(3);
            // The leader's first verification comes after ten minutes, and its alert waits for an hour.
            assertThat(prometheus.alerts("ALERTS")).isSubsetOf("ZooKeeperBackupIsNotVerified");
        });
    }

    private static void awaitAlerts(Prometheus prometheus, String... alerts) {
        await().atMost(DEADLINE)
                .untilAsserted(() -> assertThat(prometheus.alerts(FIRING)).containsExactlyInAnyOrder(alerts));
    }
}
