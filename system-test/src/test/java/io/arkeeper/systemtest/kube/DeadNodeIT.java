package io.arkeeper.systemtest.kube;

import static io.arkeeper.systemtest.kube.Namespace.SMALL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A node that is cut off while a client writes. Needs the same variables as {@link FaultsIT}, and three nodes. */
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

    /** The node stays ready, and the second pod is the new leader's, so the first mark outlives its leader. */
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
