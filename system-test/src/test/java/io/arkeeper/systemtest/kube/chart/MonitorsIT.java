package io.arkeeper.systemtest.kube.chart;

import static io.arkeeper.systemtest.kube.Namespace.SMALL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.kube.Cluster;
import io.arkeeper.systemtest.kube.Namespace;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The monitors, the rules and the dashboard of the chart. */
@Tag("cluster")
final class MonitorsIT {

    private static final Duration DEADLINE = Duration.ofMinutes(8);
    private static final Duration POLL = Duration.ofSeconds(1);

    private static Cluster cluster;

    @BeforeAll
    static void requireCluster() {
        cluster = Cluster.require();
    }

    private static final String ALERTS = """
            prometheusRule:
              enabled: true
              labels: {team: search}
              alertLabels: {team: search}
              disabled: [ZooKeeperDataGrow]
              for: {ZooKeeperMemberIsDown: 15m}
              severity: {ZooKeeperBackupFails: critical}
              runbookUrl: https://wiki.example.com/runbooks
              extraRules: [{alert: Own, expr: up == 0}]
            dashboard: {enabled: true, labels: {team: search}, annotations: {grafana_folder: ZooKeeper}}
            """;

    /** Uses the operator's definitions if it is installed, otherwise definitions that accept everything. */
    @Test
    @Tag("alone") // it creates and deletes CRDs
    void monitorsAreWhatThePrometheusOperatorKnows() {
        boolean isThere = cluster.tryKubectl("get", "crd", "podmonitors.monitoring.coreos.com")
                        .exitCode()
                == 0;
        if (!isThere && Cluster.variable("ARKEEPER_TEST_CHANGES_CLUSTER").isEmpty()) {
            throw Cluster.skip("there is no Prometheus operator, and ARKEEPER_TEST_CHANGES_CLUSTER is not set");
        }
        if (!isThere) {
            define("PodMonitor");
            define("ServiceMonitor");
            define("PrometheusRule");
        }
        try (Namespace namespace = cluster.namespace("monitors")) {
            String enabled = "{enabled: true, interval: 15s, scrapeTimeout: 10s, labels: {team: search}}";
            String merge = "merge: {podMonitor: %1$s, serviceMonitor: %1$s, prometheusRule: %2$s, dashboard: %2$s}"
                    .formatted("{spec: {sampleLimit: 9000}}", "{metadata: {labels: {merged: here}}}");
            await().atMost(DEADLINE)
                    .pollInterval(POLL)
                    .untilAsserted(() -> assertThat(cluster.kubectl("api-resources"))
                            .contains("servicemonitors", "prometheusrules"));
            namespace.install("pods", SMALL, "servers: 1", "podMonitor: " + enabled, ALERTS, merge);
            namespace.install("services", SMALL, "servers: 1", "serviceMonitor: " + enabled, merge);

            assertThat(namespace.field("podmonitor/pods-zookeeper", ".spec.podMetricsEndpoints[*]"))
                    .contains(
                            "\"port\":\"http\"",
                            "\"path\":\"/metrics\"",
                            "\"interval\":\"15s\"",
                            "\"scrapeTimeout\":\"10s\"");
            for (String monitor : List.of("podmonitor/pods-zookeeper", "servicemonitor/services-zookeeper")) {
                assertThat(namespace.field(monitor, ".spec.sampleLimit")).isEqualTo("9000");
                assertThat(namespace.field(monitor, ".metadata.labels.team")).isEqualTo("search");
            }
            for (String object : List.of("prometheusrule/pods-zookeeper", "configmap/pods-zookeeper-dashboard")) {
                assertThat(namespace.field(object, ".metadata.labels"))
                        .contains("\"team\":\"search\"", "\"merged\":\"here\"");
            }
            assertThat(namespace.field("prometheusrule/pods-zookeeper", ".spec.groups[0].rules[*].alert"))
                    .contains("ZooKeeperHasNoLeader", "Own")
                    .doesNotContain("ZooKeeperDataGrow");
            String labels = namespace.field("servicemonitor/services-zookeeper", ".spec.selector.matchLabels");
            String selector = labels.replaceAll("[{}\"]", "").replace(':', '=');
            String services = namespace.kubectl(
                    "get",
                    "services",
                    "-l",
                    selector,
                    "-o",
                    "jsonpath={range .items[*]}{.metadata.name} {.spec.ports[*].name}{\"\\n\"}{end}");
            assertThat(services.lines().filter(line -> line.contains(" http") || line.contains("http ")))
                    .singleElement()
                    .asString()
                    .startsWith("services-zookeeper-headless ");
        } finally {
            if (!isThere) {
                cluster.kubectl(
                        "delete",
                        "crd",
                        "podmonitors.monitoring.coreos.com",
                        "servicemonitors.monitoring.coreos.com",
                        "prometheusrules.monitoring.coreos.com");
            }
        }
    }

    private static void define(String kind) {
        String plural = kind.toLowerCase(Locale.ROOT) + "s";
        cluster.apply("""
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: %2$s.monitoring.coreos.com}
                spec:
                  group: monitoring.coreos.com
                  names: {kind: %1$s, plural: %2$s, singular: %3$s}
                  scope: Namespaced
                  versions:
                    - name: v1
                      served: true
                      storage: true
                      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
                """.formatted(kind, plural, plural.substring(0, plural.length() - 1)));
    }
}
