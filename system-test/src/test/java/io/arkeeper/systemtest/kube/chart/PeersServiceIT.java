package io.arkeeper.systemtest.kube.chart;

import static io.arkeeper.systemtest.kube.Namespace.SMALL;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.systemtest.kube.Cluster;
import io.arkeeper.systemtest.kube.Namespace;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Members find each other through the Service {@code -peers}. Here the headless Service gives names only to ready pods,
 * so DNS cannot help a starting member, whatever the cluster's DNS caches.
 */
@Tag("cluster")
final class PeersServiceIT {

    private static final String RELEASE = "peers";
    private static final String SET = RELEASE + "-zookeeper";
    private static final String NO_NAMES = "merge: {headlessService: {spec: {publishNotReadyAddresses: false}}}";

    private static Cluster cluster;

    @BeforeAll
    static void requireCluster() {
        cluster = Cluster.require();
    }

    @Test
    void membersFormAndReturnWithoutNames_withTls_behindAPolicy_andWithoutAToken() {
        try (Namespace namespace = cluster.namespace("peers")) {
            namespace.install(
                    RELEASE,
                    SMALL,
                    NO_NAMES,
                    "antiAffinity: soft",
                    "tls: {enabled: true}",
                    "rbac: {create: false}",
                    "networkPolicy: {enabled: true, egress: true, metrics: [{podSelector: {matchLabels: {app: none}}}]}");
            assertFound(namespace);

            namespace.deletePods("-l", "app.kubernetes.io/instance=" + RELEASE);
            namespace.kubectl("rollout", "status", "statefulset/" + SET, "--timeout=3m");
            assertFound(namespace);
        }
    }

    /** As after a reinstall, the Service's name leads to an address at which no member answers. */
    @Test
    void aFormerClusterIpIsCorrectedByTheApiServer() {
        try (Namespace namespace = cluster.namespace("peers-again")) {
            namespace.kubectl("create", "service", "clusterip", "former", "--tcp=8080");
            String name = "%s-peers.%s.svc.cluster.local".formatted(SET, namespace.name());
            namespace.install(
                    RELEASE,
                    SMALL,
                    NO_NAMES,
                    "antiAffinity: soft",
                    "hostAliases: [{ip: '%s', hostnames: [%s]}]"
                            .formatted(namespace.field("service/former", ".spec.clusterIP"), name));
            assertFound(namespace);
        }
    }

    @Test
    void withoutTheService_membersUseDns() {
        try (Namespace namespace = cluster.namespace("peers-off")) {
            namespace.install(RELEASE, SMALL, "antiAffinity: soft", "peersService: {enabled: false}");

            assertThat(namespace.kubectl("get", "services", "-o", "name"))
                    .contains(SET)
                    .doesNotContain(SET + "-peers");
            assertThat(namespace.kubectl("logs", SET + "-0")).doesNotContain("through the Service");
        }
    }

    private static void assertFound(Namespace namespace) {
        String address = namespace.field("pod/" + SET + "-0", ".status.podIP");
        assertThat(namespace.kubectl("logs", SET + "-1") + namespace.kubectl("logs", SET + "-2"))
                .contains("found %s-0 at %s through the Service %s-peers".formatted(SET, address, SET));
    }
}
