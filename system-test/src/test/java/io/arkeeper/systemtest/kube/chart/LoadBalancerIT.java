package io.arkeeper.systemtest.kube.chart;

import static io.arkeeper.systemtest.kube.Namespace.SMALL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.kube.Cluster;
import io.arkeeper.systemtest.kube.Namespace;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Members behind Services of the type LoadBalancer. */
@Tag("cluster")
final class LoadBalancerIT {

    private static final Duration DEADLINE = Duration.ofMinutes(8);
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final String BALANCER =
            "{type: LoadBalancer, loadBalancerClass: arkeeper.io/test, loadBalancerSourceRanges: [0.0.0.0/0]}";

    private static Cluster cluster;

    @BeforeAll
    static void requireCluster() {
        cluster = Cluster.require();
    }

    /** Sets the address of each Service of the class, as a cloud provider does; kube-proxy does the rest. */
    @Test
    void behindALoadBalancerEachMemberAnswers() {
        try (Namespace namespace = cluster.namespace("balancers")) {
            namespace.begin( // waiting would include the addresses
                    "myzk", SMALL, "externalAccess: " + BALANCER, "service: " + BALANCER, "antiAffinity: soft");
            for (int ordinal = 0; ordinal < 3; ordinal++) {
                balance(namespace, "service/myzk-zookeeper-external-" + ordinal, address(ordinal));
            }
            balance(namespace, "service/myzk-zookeeper", address(3));
            namespace.kubectl("rollout", "status", "statefulset/myzk-zookeeper", "--timeout=8m");
            for (int ordinal = 0; ordinal <= 3; ordinal++) {
                String server = address(ordinal) + ":2181";
                await().atMost(DEADLINE)
                        .pollInterval(POLL)
                        .ignoreExceptionsInstanceOf(AssertionError.class)
                        .until(() -> namespace
                                .zkCli("myzk-zookeeper-0", "-server", server, "get", "/zookeeper/config")
                                .contains("server.3="));
            }
        }
    }

    private static void balance(Namespace namespace, String service, String address) {
        assertThat(namespace.field(service, ".spec.loadBalancerSourceRanges[*]"))
                .isEqualTo("0.0.0.0/0");
        namespace.kubectl(
                "patch",
                service,
                "--subresource=status",
                "--type=merge",
                "-p",
                "{\"status\":{\"loadBalancer\":{\"ingress\":[{\"ip\":\"%s\"}]}}}".formatted(address));
    }

    /** An address that is reserved for examples. */
    private static String address(int ordinal) {
        return "203.0.113.%d".formatted(10 + ordinal);
    }
}
