package io.arkeeper.systemtest.kube.faults;

import static io.arkeeper.systemtest.kube.Namespace.SMALL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.harness.Program;
import io.arkeeper.systemtest.kube.Arkeeper;
import io.arkeeper.systemtest.kube.Cluster;
import io.arkeeper.systemtest.kube.Namespace;
import io.arkeeper.systemtest.kube.Writer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node that is cut off while a client writes. Needs the same variables as {@link FaultsIT}, and three nodes. */
@Tag("cluster")
@Tag("alone") // it stops nodes
final class DeadNodeIT {
    private static final String RELEASE = "dead";
    private static final String SET = RELEASE + "-zookeeper";
    private static final String MARK = "rbac: {markUnreachable: true}";
    private static final Duration DEADLINE = Duration.ofMinutes(4);

    private static Cluster cluster;

    @BeforeAll
    static void requireCluster() {
        cluster = FaultsIT.requireNodes();
    }

    /** The node returns before Kubernetes notices anything. */
    @Test
    void anUnreachableMemberLeavesTheService_andReturnsByItself() {
        try (Namespace namespace = cluster.namespace("mark")) {
            namespace.install(RELEASE, SMALL, MARK);
            Map<String, String> before = namespace.pods(RELEASE);
            for (String role : List.of("follower", "leader")) {
                String pod = before.keySet().stream()
                        .filter(name -> report(namespace, name).contains("\"role\":\"%s\"".formatted(role)))
                        .findFirst()
                        .orElseThrow();
                String node = node(namespace, pod);
                long start = System.nanoTime();
                FaultsIT.power("DOWN", node);
                try {
                    until(() -> !served(namespace).contains(pod));
                    System.out.printf(
                            "the %s left the Service after %d ms%n", role, (System.nanoTime() - start) / 1_000_000);
                    assertThat(namespace.field("pod/" + pod, ".status.conditions[?(@.type==\"Ready\")].reason"))
                            .isEqualTo("MemberUnreachable");
                    assertThat(FaultsIT.isNodeReady(cluster, node)).isTrue();
                } finally {
                    FaultsIT.power("UP", node);
                }
                start = System.nanoTime();
                until(() -> served(namespace).size() == 3);
                System.out.printf("it was back %d ms after its node%n", (System.nanoTime() - start) / 1_000_000);
            }
            assertThat(namespace.pods(RELEASE)).isEqualTo(before);
        }
    }

    /** The voter's volumes are local to the node. The observer's is one that all nodes share, so its old pod locks it. */
    @Test
    void replacedMembersServeOnOtherNodes_andTheirOldPodsAreRefused() {
        try (Namespace namespace = cluster.namespace("replace")) {
            namespace.install(RELEASE, SMALL, "antiAffinity: soft", "observers: 1", "txnLog: {storage: 300Mi}");
            Arkeeper arkeeper = new Arkeeper(namespace, RELEASE);
            String observer = SET + "-observer-0";
            String node = node(namespace, observer);
            Map<Boolean, List<String>> voters = namespace.pods(RELEASE).keySet().stream()
                    .collect(Collectors.partitioningBy(
                            pod -> node(namespace, pod).equals(node)));
            assertThat(voters.get(true)).as("voters on the observer's node").hasSize(1);
            String voter = voters.get(true).getFirst();
            String address = namespace.field("pod/" + voter, ".status.podIP");
            String volume = volume(namespace, voter);
            cluster.kubectl("patch", "pv", volume, "-p", """
                {"spec": {"nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions":
                  [{"key": "kubernetes.io/hostname", "operator": "In", "values": ["%s"]}]}]}}}}
                """.formatted(node));
            assertThat(arkeeper.run("member", "replace", "--yes", voter).exitCode())
                    .isEqualTo(6);

            try (Writer writer = Writer.start(
                    namespace, RELEASE, node(namespace, voters.get(false).getFirst()))) {
                FaultsIT.power("DOWN", node);
                try {
                    until(() -> !served(namespace).contains(voter));
                    assertThat(arkeeper.run("doctor").output())
                            .contains("its node %s is not ready since".formatted(node), "member replace " + voter);
                    assertThat(arkeeper.run("member", "replace", "--yes", "--timeout=0", voter)
                                    .exitCode())
                            .isEqualTo(10);
                    assertThat(arkeeper.run("member", "replace", "--yes", voter).output())
                            .contains("continuing", voter + " votes again");
                    assertThat(arkeeper.run("member", "replace", "--yes", observer)
                                    .output())
                            .contains(observer + " serves again");
                } finally {
                    FaultsIT.power("UP", node);
                }
                until(() -> FaultsIT.isNodeReady(cluster, node));
                String logs = voters.get(false).stream()
                        .map(pod -> namespace.kubectl("logs", pod))
                        .collect(Collectors.joining());
                assertThat(logs.lines().filter(line -> line.contains("a pod that was replaced")))
                        .anyMatch(line -> line.contains(address + ":"));
                assertThat(volume(namespace, voter)).isNotEqualTo(volume);
                assertThat(arkeeper.run("status").output()).contains("3 of 3 voters serve", "The only observer serves");
                writer.assertNothingLost("a replaced member", voter);
            }
        }
    }

    /** With three nodes and the default anti-affinity, only the node's return helps. */
    @Test
    void withoutASpareNodeNothingIsDeleted_andTheMarkedPodReturnsWithItsNode() {
        try (Namespace namespace = cluster.namespace("spare")) {
            namespace.install(RELEASE, SMALL, MARK);
            Map<String, String> before = namespace.pods(RELEASE);
            String node = node(namespace, SET + "-1");
            FaultsIT.power("DOWN", node);
            try {
                until(() -> !served(namespace).contains(SET + "-1"));
                String leader = served(namespace).stream()
                        .filter(pod -> report(namespace, pod).contains("\"role\":\"leader\""))
                        .findFirst()
                        .orElseThrow();
                namespace.deletePods(leader); // the mark must not depend on the process that made it
                until(() -> !FaultsIT.isNodeReady(cluster, node)
                        && served(namespace).size() == 2);
                Arkeeper arkeeper = new Arkeeper(namespace, RELEASE);
                assertThat(arkeeper.run("status").output()).contains("its node %s is not ready since".formatted(node));
                Program.Ended refused = arkeeper.run("member", "replace", "--yes", "1");
                assertThat(refused.output()).contains("no other node can run", "anti-affinity");
                assertThat(refused.exitCode()).isEqualTo(16);
            } finally {
                FaultsIT.power("UP", node);
            }
            until(() -> served(namespace).size() == 3);
            assertThat(namespace.pods(RELEASE)).containsEntry(SET + "-1", before.get(SET + "-1"));
        }
    }

    private static String volume(Namespace namespace, String pod) {
        return namespace.field("pvc/datadir-" + pod, ".spec.volumeName");
    }

    /** The pods that get new connections of the client Service. */
    private static List<String> served(Namespace namespace) {
        return namespace
                .kubectl(
                        "get",
                        "endpointslices",
                        "-l",
                        "kubernetes.io/service-name=" + SET,
                        "-o",
                        "jsonpath={range .items[*].endpoints[?(@.conditions.ready==true)]}{.targetRef.name}{\"\\n\"}{end}")
                .lines()
                .toList();
    }

    private static String report(Namespace namespace, String pod) {
        return namespace.http(pod, 8080, "/api/v1/member");
    }

    private static String node(Namespace namespace, String pod) {
        return namespace.field("pod/" + pod, ".spec.nodeName");
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(DEADLINE).pollInterval(Duration.ofMillis(300)).until(condition);
    }
}
