package io.arkeeper.systemtest.kube.chart;

import static io.arkeeper.systemtest.kube.Namespace.SMALL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.kube.Arkeeper;
import io.arkeeper.systemtest.kube.Cluster;
import io.arkeeper.systemtest.kube.Namespace;
import io.arkeeper.systemtest.kube.Writer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Behaviour of the chart that only a real cluster can show. */
@Tag("cluster")
final class ChartIT {

    private static final Duration DEADLINE = Duration.ofMinutes(8);
    private static final Duration POLL = Duration.ofSeconds(1);

    private static Cluster cluster;

    @BeforeAll
    static void requireCluster() {
        cluster = Cluster.require();
    }

    static Stream<Cluster> helms() {
        return Cluster.requireEachHelm().stream();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("helms")
    void defaultsServeInARestrictedNamespace_andAnUpgradeWithoutAChangeRestartsNoPod(Cluster byHelm) {
        try (Namespace namespace = byHelm.namespace("defaults", "pod-security.kubernetes.io/enforce=restricted")) {
            namespace.install("myzk");
            namespace.test("myzk");

            Map<String, String> pods = namespace.pods("myzk");
            String budget = namespace.field("pdb/myzk-zookeeper", ".metadata.uid");
            String statefulSet = namespace.field("statefulset/myzk-zookeeper", ".metadata.generation");
            namespace.upgrade("myzk");

            assertThat(pods).hasSize(3);
            assertThat(namespace.pods("myzk")).isEqualTo(pods);
            assertThat(namespace.field("pdb/myzk-zookeeper", ".metadata.uid")).isEqualTo(budget);
            assertThat(namespace.field("statefulset/myzk-zookeeper", ".metadata.generation"))
                    .isEqualTo(statefulSet);
            System.out.println("defaults, an upgrade without a change and `helm test`: " + byHelm);
        }
    }

    @Test
    void aChangeOfASettingRestartsOneAfterAnother_andChrootsRestartNoPod() {
        try (Namespace namespace = cluster.namespace("changes")) {
            namespace.install("myzk", SMALL);
            namespace.zkCli("myzk-zookeeper-0", "create", "/foo", "bar");
            Map<String, String> first = namespace.pods("myzk");

            namespace.upgrade("myzk", SMALL, "chroots: [{path: /teams/search}]");
            await().atMost(DEADLINE)
                    .pollInterval(POLL)
                    .untilAsserted(() -> assertThat(namespace.zkCli("myzk-zookeeper-1", "ls", "/teams"))
                            .contains("[search]"));
            assertThat(namespace.pods("myzk")).isEqualTo(first);

            try (Writer writer = Writer.start(namespace, "myzk", "");
                    Readiness readiness = Readiness.of(namespace, "myzk", 3)) {
                namespace.upgrade("myzk", SMALL, "extraConfig: {maxSessionTimeout: 90000}");
                assertThat(readiness.fewest()).as("ready at any moment, of 3").isEqualTo(2);
                writer.assertNothingLost("a change of a setting");
            }
            Map<String, String> second = namespace.pods("myzk");
            assertThat(second).hasSize(3);
            assertThat(second.values()).doesNotContainAnyElementsOf(first.values());
            assertThat(namespace.zkCli("myzk-zookeeper-2", "get", "/foo")).contains("bar");
            namespace.test("myzk");
        }
    }

    @Test
    @Tag("alone") // it takes fixed node ports, and its priority can preempt other pods
    void everyValueChanged_serves() {
        try (Namespace namespace = cluster.namespace("everything")) {
            String priority = namespace.name();
            cluster.apply("""
                    apiVersion: scheduling.k8s.io/v1
                    kind: PriorityClass
                    metadata: {name: %s}
                    value: 1
                    """.formatted(priority));
            try {
                boolean deletesClaims = cluster.isAtLeast(27);
                String values =
                        (deletesClaims ? Everything.VALUES : Everything.BEFORE_1_27).replace("PRIORITY", priority);
                namespace.install("myzk", values);

                namespace.test("myzk");
                assertThat(namespace.zkCli("coordination-0", "-server", "127.0.0.1:12181", "ls", "/"))
                        .contains("solr");
                assertThat(namespace.kubectl(
                                "exec",
                                "coordination-0",
                                "--",
                                "/opt/zookeeper/bin/zkCli.sh",
                                "-server",
                                "coordination-external-1:12181",
                                "get",
                                "/zookeeper/config"))
                        .contains("server.3=");
                assertThat(namespace.http("coordination-0", 18080, "/metrics")).contains("znode_count");
                assertThat(namespace.field("pod/coordination-0", ".spec.containers[0].tty"))
                        .isEqualTo("true");
                assertThat(claims(namespace))
                        .hasSize(8)
                        .contains("datadir-coordination-0", "txnlog-coordination-2", "txnlog-coordination-observer-0");
                assertThat(namespace.field("networkpolicy/coordination", ".spec.policyTypes[*]"))
                        .isEqualTo("Ingress Egress");
                assertThat(namespace.field("service/coordination", ".spec.ports[?(@.name==\"client\")].nodePort"))
                        .isEqualTo("31718");
                for (String object :
                        List.of("role/coordination", "rolebinding/coordination", "statefulset/coordination-observer")) {
                    assertThat(namespace.field(object, ".metadata.annotations.merged"))
                            .as(object)
                            .isEqualTo("yes");
                }
                namespace.zkCli("coordination-0", "-server", "127.0.0.1:12181", "create", "/audited", "1");
                assertThat(namespace.kubectl("logs", "coordination-0"))
                        .containsPattern("\\{\"audit\":true,.*\"/audited\"");

                namespace.deletePods("coordination-0", "coordination-1", "coordination-2");
                namespace.kubectl("rollout", "status", "statefulset/coordination", "--timeout=8m");
                namespace.test("myzk");

                namespace.upgrade(
                        "myzk", values.replace("servers: 3", "servers: 1").replace("Available: 2", "Available: 0"));
                if (!deletesClaims) {
                    namespace.test("myzk");
                    assertThat(claims(namespace)).hasSize(8);
                    return;
                }
                await().atMost(DEADLINE)
                        .pollInterval(POLL)
                        .untilAsserted(() -> assertThat(claims(namespace))
                                .containsExactlyInAnyOrder( // claimRetention.whenScaled
                                        "datadir-coordination-0",
                                        "txnlog-coordination-0",
                                        "datadir-coordination-observer-0",
                                        "txnlog-coordination-observer-0"));
                namespace.test("myzk");

                cluster.helm("", "uninstall", "myzk", "-n", namespace.name(), "--wait", "--timeout", "8m");
                await().atMost(DEADLINE)
                        .pollInterval(POLL)
                        .untilAsserted(() -> assertThat(claims(namespace)).isEmpty()); // claimRetention.whenDeleted
            } finally {
                cluster.kubectl("delete", "priorityclass", priority);
            }
        }
    }

    private static List<String> claims(Namespace namespace) {
        return namespace
                .kubectl("get", "pvc", "-o", "jsonpath={range .items[*]}{.metadata.name}{\"\\n\"}{end}")
                .lines()
                .toList();
    }

    @Test
    void withoutVolumesAMemberThatIsDeletedIsFilledAgain() {
        try (Namespace namespace = cluster.namespace("ephemeral")) {
            namespace.kubectl("create", "serviceaccount", Everything.ACCOUNT);
            namespace.install("myzk", Everything.EPHEMERAL);
            namespace.zkCli("myzk-zookeeper-0", "create", "/foo", "bar");
            assertThat(claims(namespace)).isEmpty();
            assertThat(namespace.field("pods", ".items[*].spec.serviceAccountName"))
                    .isEqualTo("somebody somebody somebody");
            assertThat(namespace.kubectl("get", "role,rolebinding,serviceaccount", "-o", "name"))
                    .doesNotContain("myzk");

            namespace.deletePods("myzk-zookeeper-0");
            namespace.kubectl("rollout", "status", "statefulset/myzk-zookeeper", "--timeout=8m");
            assertThat(namespace.zkCli("myzk-zookeeper-0", "get", "/foo")).contains("bar");
        }
    }

    @Test
    void withoutVolumesRewritesStayWithinStorage_andDoctorsCommandStartsEmptyAfterAllDataAreLost() {
        try (Namespace namespace = cluster.namespace("lost")) {
            namespace.install("myzk", SMALL, "ephemeral: true", "storage: 48Mi");
            List<String> pods = List.copyOf(namespace.pods("myzk").keySet());
            namespace.zkCli(pods.getFirst(), "create", "/large");
            for (int part = 0; part < 6; part++) { // zkCli keeps each line in its history
                Arkeeper.runTyping(
                        ("set /large " + "x".repeat(200_000) + "\n").repeat(100), "zk", "-n", namespace.name(), "myzk");
            }
            assertThat(namespace.zkCli(pods.getFirst(), "stat", "/large")).contains("dataVersion = 600");
            for (String pod : pods) {
                String used = namespace.kubectl("exec", pod, "--", "busybox", "du", "-sm", "/var/lib/zookeeper");
                assertThat(Integer.parseInt(used.replaceFirst("(?s)\\s.*", ""))).isLessThan(48);
            }

            Arkeeper arkeeper = new Arkeeper(namespace, "myzk");
            namespace.deletePods("--now", pods.get(0), pods.get(1));
            String partly = await().atMost(DEADLINE)
                    .pollInterval(POLL)
                    .until(() -> arkeeper.run("doctor").output(), said -> said.split("too many disks", -1).length > 3);
            assertThat(partly).doesNotContain("start empty", "safe");
            namespace.deletePods("--now", pods.get(2));
            String lost = await().atMost(DEADLINE)
                    .pollInterval(POLL)
                    .until(() -> arkeeper.run("doctor").output(), said -> said.contains("all data are lost"));

            namespace.deletePods(lost.replaceFirst(
                            "(?s).*at once with `kubectl -n %s delete pod ([^`]*)`.*".formatted(namespace.name()), "$1")
                    .split("\\s+"));
            namespace.kubectl("rollout", "status", "statefulset/myzk-zookeeper", "--timeout=8m");
            assertThat(namespace.zkCli(pods.getFirst(), "ls", "/")).contains("[zookeeper]");
        }
    }

    @Test
    void twoReleasesInANamespace_andTheSameNameInAnother_shareNoData() {
        try (Namespace one = cluster.namespace("two");
                Namespace other = cluster.namespace("other")) {
            one.install("myzk", SMALL, "servers: 1");
            one.install("yourzk", SMALL, "servers: 1");
            other.install("myzk", SMALL, "servers: 1");

            one.zkCli("myzk-zookeeper-0", "create", "/mine", "1");
            for (Map.Entry<Namespace, String> neighbour : List.of(Map.entry(one, "yourzk"), Map.entry(other, "myzk"))) {
                assertThat(neighbour.getKey().zkCli(neighbour.getValue() + "-zookeeper-0", "ls", "/"))
                        .doesNotContain("mine");
                neighbour.getKey().test(neighbour.getValue());
            }
            cluster.helm("", "uninstall", "yourzk", "-n", one.name(), "--wait", "--timeout", "8m");
            assertThat(one.zkCli("myzk-zookeeper-0", "get", "/mine")).contains("1");
        }
    }

    @Test
    void aRenderedManifestThatIsAppliedTwice_changesNothingTheSecondTime() {
        try (Namespace namespace = cluster.namespace("gitops")) {
            String manifest = namespace.template("myzk", SMALL, "servers: 1");
            assertThat(namespace.template("myzk", SMALL, "servers: 1")).isEqualTo(manifest);
            cluster.apply(manifest);
            namespace.kubectl("rollout", "status", "statefulset/myzk-zookeeper", "--timeout=8m");

            List<String> kinds = List.of(
                    "statefulset/myzk-zookeeper", "service/myzk-zookeeper", "pdb/myzk-zookeeper", "cm/myzk-zookeeper");
            List<String> before = kinds.stream()
                    .map(object -> namespace.field(object, ".metadata.resourceVersion"))
                    .toList();
            cluster.apply(manifest);
            List<String> after = kinds.stream()
                    .map(object -> namespace.field(object, ".metadata.resourceVersion"))
                    .toList();

            IntStream.range(1, kinds.size()) // a new status changes the StatefulSet's version too
                    .forEach(i -> assertThat(after.get(i)).as(kinds.get(i)).isEqualTo(before.get(i)));
            assertThat(namespace.field("statefulset/myzk-zookeeper", ".metadata.generation"))
                    .isEqualTo("1");
            assertThat(namespace.field("pods", ".items[*].metadata.name")).isEqualTo("myzk-zookeeper-0");
        }
    }

    /** Needs a name server that knows the cluster under another domain as well. */
    @Test
    void anotherClusterDomain_isTheOneMembersKnowEachOtherBy() {
        String domain = Cluster.variable("ARKEEPER_TEST_CLUSTER_DOMAIN")
                .orElseThrow(
                        () -> Cluster.skip("ARKEEPER_TEST_CLUSTER_DOMAIN and ARKEEPER_TEST_NAMESERVER are not set"));
        String nameServer = Cluster.variable("ARKEEPER_TEST_NAMESERVER")
                .orElseThrow(() -> Cluster.skip("ARKEEPER_TEST_NAMESERVER is not set"));
        try (Namespace namespace = cluster.namespace("domain")) {
            String dns = "dnsPolicy: None, dnsConfig: {nameservers: [%s]}".formatted(nameServer);
            namespace.install(
                    "myzk",
                    SMALL,
                    "clusterDomain: " + domain,
                    "merge: {pod: {spec: {%1$s}}, test: {spec: {%1$s}}}".formatted(dns));

            namespace.test("myzk");
            assertThat(namespace.zkCli("myzk-zookeeper-0", "get", "/zookeeper/config"))
                    .contains("svc." + domain + ":2888")
                    .doesNotContain("cluster.local");
        }
    }

    /** Removes the default from the StorageClasses for a moment, so it needs a cluster without other users. */
    @Test
    @Tag("alone") // it removes the default StorageClass
    void withoutADefaultStorageClass_aClassByNameWorks_andOthersWaitForOne() {
        if (Cluster.variable("ARKEEPER_TEST_CHANGES_CLUSTER").isEmpty()) {
            throw Cluster.skip("ARKEEPER_TEST_CHANGES_CLUSTER is not set, and this test changes a StorageClass");
        }
        String annotation = "storageclass.kubernetes.io/is-default-class";
        String standard = cluster.kubectl(
                        "get",
                        "storageclass",
                        "-o",
                        "jsonpath={.items[?(@.metadata.annotations.storageclass\\.kubernetes\\.io/is-default-class==\"true\")].metadata.name}")
                .strip();
        assertThat(standard).as("the default StorageClass").isNotEmpty().doesNotContain(" ");
        try (Namespace namespace = cluster.namespace("class")) {
            cluster.kubectl("annotate", "--overwrite", "storageclass", standard, annotation + "=false");
            try {
                namespace.install("named", SMALL, "servers: 1", "storageClass: " + standard);
                namespace.begin("unnamed", SMALL, "servers: 1");
                await().atMost(DEADLINE)
                        .pollInterval(POLL)
                        .untilAsserted(() ->
                                assertThat(namespace.kubectl("get", "events")).contains("no storage class is set"));
            } finally {
                cluster.kubectl("annotate", "--overwrite", "storageclass", standard, annotation + "=true");
            }
            namespace.test("named");
            if (cluster.isAtLeast(26)) { // before, a claim gets the default class only when it is created
                namespace.kubectl("rollout", "status", "statefulset/unnamed-zookeeper", "--timeout=8m");
                namespace.test("unnamed");
            }
        }
    }

    /** Needs the chart of the last release, and its image on the nodes; {@code scripts/released COMMIT image} makes both. */
    @Test
    void anUpgradeFromAnEarlierChartAndARollback_keepTheDataAndTheBudget() {
        String earlier = Cluster.variable("ARKEEPER_TEST_EARLIER_CHART")
                .orElseThrow(() -> Cluster.skip("ARKEEPER_TEST_EARLIER_CHART is not set"));
        try (Namespace namespace = cluster.namespace("earlier")) {
            namespace.installChart(earlier, "myzk", SMALL);
            namespace.zkCli("myzk-zookeeper-0", "create", "/foo", "bar");
            String budget = namespace.field("pdb/myzk-zookeeper", ".metadata.uid");
            String released = namespace.image("myzk");

            try (Writer writer = Writer.start(namespace, "myzk", "")) {
                namespace.upgrade("myzk", SMALL);
                assertThat(images(namespace)).hasSize(3).doesNotContain(released);
                writer.assertNothingLost("an upgrade from chart " + version(earlier));
            }
            try (Writer writer = Writer.again(namespace, "myzk")) {
                cluster.helm("", "rollback", "myzk", "-n", namespace.name(), "--wait", "--timeout", "8m");
                assertThat(images(namespace)).containsExactly(released, released, released);
                writer.assertNothingLost("a rollback to chart " + version(earlier));
            }

            assertThat(namespace.zkCli("myzk-zookeeper-1", "get", "/foo")).contains("bar");
            assertThat(namespace.field("pdb/myzk-zookeeper", ".metadata.uid")).isEqualTo(budget);
            namespace.test("myzk");
        }
    }

    private static List<String> images(Namespace namespace) {
        return namespace.pods("myzk").keySet().stream()
                .map(pod -> namespace.field("pod/" + pod, ".spec.containers[0].image"))
                .toList();
    }

    private static String version(String chart) {
        return cluster.helm("", "show", "chart", chart)
                .lines()
                .filter(line -> line.startsWith("version: "))
                .map(line -> line.substring("version: ".length()))
                .findFirst()
                .orElseThrow();
    }
}
