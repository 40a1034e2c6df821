package io.arkeeper.systemtest.kube.faults;

import static io.arkeeper.systemtest.kube.Namespace.SMALL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.harness.Program;
import io.arkeeper.systemtest.harness.Program.Ended;
import io.arkeeper.systemtest.kube.Cluster;
import io.arkeeper.systemtest.kube.Namespace;
import io.arkeeper.systemtest.kube.Writer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Failures of nodes while a client writes. At the end, every acknowledged znode must exist.
 *
 * <ul>
 *   <li>{@code ARKEEPER_TEST_CHANGES_CLUSTER}: nodes may be cordoned and drained
 *   <li>{@code ARKEEPER_TEST_NODE_DOWN}, {@code ARKEEPER_TEST_NODE_UP}: programs that power a given node off and on
 *   <li>{@code ARKEEPER_TEST_NAMES_DOWN}, {@code ARKEEPER_TEST_NAMES_UP}: programs that make the name server
 *       silent, and let it respond again
 * </ul>
 */
@Tag("cluster")
@Tag("alone") // it stops and drains nodes
final class FaultsIT {

    /** A unique name, because a drain selects pods by labels in all namespaces. */
    private static final String RELEASE = "faults";

    private static final Duration DEADLINE = Duration.ofMinutes(8);
    private static final Duration FAILOVER = Duration.ofMinutes(2);
    private static final Duration AT_ONCE = Duration.ofSeconds(3); // including kubectl's own time
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Pattern CONFIG_VERSION = Pattern.compile("\"configVersion\":\"(0x[0-9a-f]+)\"");

    private static Cluster cluster;

    @BeforeAll
    static void requireCluster() {
        cluster = requireNodes();
    }

    static Cluster requireNodes() {
        Cluster found = Cluster.require();
        if (Cluster.variable("ARKEEPER_TEST_CHANGES_CLUSTER").isEmpty()) {
            throw Cluster.skip("ARKEEPER_TEST_CHANGES_CLUSTER is not set, and these tests drain and stop nodes");
        }
        return found;
    }

    @Test
    void aDrainedNodeCostsOneMember_andTheBudgetHoldsTheOthers() {
        try (Namespace namespace = cluster.namespace("drain")) {
            namespace.install(RELEASE, SMALL);
            String first = node(namespace, RELEASE + "-zookeeper-0");
            String second = node(namespace, RELEASE + "-zookeeper-1");
            Map<String, String> before = namespace.pods(RELEASE);
            String config = configVersion(namespace);
            try (Writer writer = Writer.start(namespace, RELEASE, node(namespace, RELEASE + "-zookeeper-2"))) {
                Ended drained = drain(first, "5m");
                Ended refused = drain(second, "15s");

                assertThat(drained.exitCode()).as(drained.output()).isZero();
                assertThat(refused.exitCode()).as(refused.output()).isNotZero();
                assertThat(refused.output()).contains("violate the pod's disruption budget");
                cluster.kubectl("uncordon", first);
                awaitMembers(namespace);
                assertThat(namespace.pods(RELEASE))
                        .containsEntry(RELEASE + "-zookeeper-1", before.get(RELEASE + "-zookeeper-1"))
                        .containsEntry(RELEASE + "-zookeeper-2", before.get(RELEASE + "-zookeeper-2"));
                assertThat(configVersion(namespace))
                        .as("a member that is only moved to another node keeps its vote")
                        .isEqualTo(config);
                writer.assertNothingLost("a drained node");
            } finally {
                cluster.kubectl("uncordon", first, second);
            }
        }
    }

    @Test
    void aNodeWithoutPower_costsItsMember_whichIsBackWithTheNode() {
        try (Namespace namespace = cluster.namespace("power")) {
            namespace.install(RELEASE, SMALL);
            String leader = leader(namespace);
            String node = node(namespace, leader);
            String other = node(namespace, others(namespace, leader).getFirst());
            try (Writer writer = Writer.start(namespace, RELEASE, other)) {
                power("DOWN", node);
                try {
                    await().atMost(DEADLINE)
                            .pollInterval(POLL)
                            .until(() -> isNodeReady(cluster, node), ready -> !ready);
                } finally {
                    power("UP", node);
                }
                awaitMembers(namespace);
                writer.assertNothingLost("a node without power");
            }
        }
    }

    /** The node returns before Kubernetes notices, which keeps this test short enough for CI. */
    @Test
    void theLeadersNodeWithoutPower_writesGoOnWithAnotherLeader_andNoneIsLost() {
        try (Namespace namespace = cluster.namespace("failover")) {
            namespace.install(RELEASE, SMALL);
            String leader = leader(namespace);
            String node = node(namespace, leader);
            List<String> others = others(namespace, leader);
            try (Writer writer = Writer.start(namespace, RELEASE, node(namespace, others.getFirst()))) {
                writer.awaitProgress(FAILOVER);
                power("DOWN", node);
                try {
                    await("another leader")
                            .atMost(FAILOVER)
                            .pollInterval(POLL)
                            .until(() -> leads(namespace, others).isPresent());
                    writer.awaitProgress(FAILOVER);
                } finally {
                    power("UP", node);
                }
                await("the old leader follows")
                        .atMost(FAILOVER)
                        .pollInterval(POLL)
                        .ignoreExceptionsInstanceOf(AssertionError.class)
                        .untilAsserted(
                                () -> assertThat(namespace.kubectl("exec", leader, "--", "zkServer.sh", "status"))
                                        .contains("Mode: follower"));
                writer.assertNothingLost("the leader's node without power");
            }
        }
    }

    @Test
    void allNodesWithoutPower_comeBackWithEverything() {
        try (Namespace namespace = cluster.namespace("blackout")) {
            namespace.install(RELEASE, SMALL);
            namespace.zkCli(RELEASE + "-zookeeper-0", "create", "/foo", "bar");
            List<String> nodes = new ArrayList<>(namespace.pods(RELEASE).keySet());
            nodes.replaceAll(pod -> node(namespace, pod));

            nodes.forEach(node -> power("DOWN", node));
            nodes.forEach(node -> power("UP", node));

            await().atMost(DEADLINE)
                    .pollInterval(POLL)
                    .ignoreExceptionsInstanceOf(AssertionError.class)
                    .until(() -> namespace
                            .zkCli(RELEASE + "-zookeeper-1", "get", "/foo")
                            .contains("bar"));
            awaitMembers(namespace);
            namespace.test(RELEASE);
        }
    }

    /** The name server does not respond, so each lookup waits; that is worse than no name server at all. */
    @Test
    void aSilentNameServer_membersHearEachOtherAndElectALeaderAllTheSame() {
        try (Namespace namespace = cluster.namespace("names")) {
            namespace.install(RELEASE, SMALL, "antiAffinity: soft", "tls: {enabled: true, plaintextClients: true}");
            try (Writer writer = Writer.start(namespace, RELEASE, "")) {
                int restartsBefore = restarts(namespace);
                names("DOWN");
                try {
                    for (String pod : namespace.pods(RELEASE).keySet()) {
                        assertThat(timeUntilAMalformedConnectionIsClosed(namespace, pod))
                                .isLessThan(AT_ONCE);
                    }
                    assertThat(restarts(namespace)).isEqualTo(restartsBefore);
                    String leader = leader(namespace);
                    namespace.kubectl("delete", "pod", leader, "--grace-period=0", "--force");
                    await().atMost(DEADLINE)
                            .pollInterval(POLL)
                            .until(() ->
                                    leads(namespace, others(namespace, leader)).isPresent());
                } finally {
                    names("UP");
                }
                awaitMembers(namespace);
                writer.assertNothingLost("a silent name server");
            }
        }
    }

    private static List<String> others(Namespace namespace, String pod) {
        return namespace.pods(RELEASE).keySet().stream()
                .filter(other -> !other.equals(pod))
                .toList();
    }

    private static int restarts(Namespace namespace) {
        return namespace.pods(RELEASE).values().stream()
                .mapToInt(pod -> Integer.parseInt(pod.substring(pod.indexOf(' ') + 1)))
                .sum();
    }

    /** Uses the HTTPS port, which is for other members. */
    private static Duration timeUntilAMalformedConnectionIsClosed(Namespace namespace, String pod) {
        String asked = "echo nonsense | nc -w 20 %s 8443".formatted(namespace.field("pod/" + pod, ".status.podIP"));
        long start = System.nanoTime();
        cluster.tryKubectl("-n", namespace.name(), "exec", "writer", "--", "/bin/busybox", "sh", "-c", asked);
        return Duration.ofNanos(System.nanoTime() - start);
    }

    private static void names(String way) {
        String program = Cluster.variable("ARKEEPER_TEST_NAMES_" + way)
                .orElseThrow(() -> Cluster.skip("ARKEEPER_TEST_NAMES_" + way + " is not set"));
        Ended ended = Program.run(List.of(program), "");
        assertThat(ended.exitCode()).as(ended.output()).isZero();
    }

    private static Ended drain(String node, String timeout) {
        return cluster.tryKubectl(
                "drain",
                node,
                "--pod-selector=app.kubernetes.io/component=server,app.kubernetes.io/instance=" + RELEASE,
                "--timeout=" + timeout,
                "--delete-emptydir-data",
                "--ignore-daemonsets");
    }

    static void power(String way, String node) {
        String program = Cluster.variable("ARKEEPER_TEST_NODE_" + way)
                .orElseThrow(() -> Cluster.skip("ARKEEPER_TEST_NODE_" + way + " is not set"));
        Ended ended = Program.run(List.of(program, node), "");
        assertThat(ended.exitCode()).as(ended.output()).isZero();
    }

    static boolean isNodeReady(Cluster cluster, String node) {
        return cluster.kubectl("get", "node", node, "-o", "jsonpath={.status.conditions[?(@.type==\"Ready\")].status}")
                .equals("True");
    }

    private static String node(Namespace namespace, String pod) {
        return namespace.field("pod/" + pod, ".spec.nodeName");
    }

    private static String leader(Namespace namespace) {
        return leads(namespace, namespace.pods(RELEASE).keySet())
                .orElseThrow(() -> new AssertionError("no member leads"));
    }

    /** The one of these pods that leads. */
    private static Optional<String> leads(Namespace namespace, Collection<String> pods) {
        return pods.stream().filter(namespace::leads).findFirst();
    }

    /** The version of the membership, which changes when a voter is added or removed. */
    private static String configVersion(Namespace namespace) {
        String ensemble = namespace.http(RELEASE + "-zookeeper-2", 8080, "/api/v1/ensemble");
        Matcher version = CONFIG_VERSION.matcher(ensemble);
        assertThat(version.find()).as(ensemble).isTrue();
        return version.group(1);
    }

    private static void awaitMembers(Namespace namespace) {
        await().atMost(DEADLINE)
                .pollInterval(POLL)
                .until(
                        () -> namespace.field("statefulset/" + RELEASE + "-zookeeper", ".status.readyReplicas"),
                        ready -> ready.equals("3"));
    }
}
