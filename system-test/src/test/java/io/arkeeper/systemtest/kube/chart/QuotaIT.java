package io.arkeeper.systemtest.kube.chart;

import static io.arkeeper.systemtest.kube.Namespace.SMALL_SET;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.systemtest.harness.Program;
import io.arkeeper.systemtest.kube.Arkeeper;
import io.arkeeper.systemtest.kube.Cluster;
import io.arkeeper.systemtest.kube.Namespace;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Releases in namespaces with a ResourceQuota and a LimitRange. */
@Tag("cluster")
final class QuotaIT {

    private static final int TOO_LATE = 10;
    private static final int CLUSTER_UNFIT = 16;

    private static Cluster cluster;

    @BeforeAll
    static void requireCluster() {
        cluster = Cluster.require();
    }

    @Test
    void aNamespaceWithAQuotaAndLimits_isEnough() {
        try (Namespace namespace = cluster.namespace("quota")) {
            cluster.apply("""
                    apiVersion: v1
                    kind: ResourceQuota
                    metadata: {name: tight, namespace: %1$s}
                    spec:
                      hard:
                        requests.cpu: 300m
                        limits.cpu: "4"
                        requests.memory: 1200Mi
                        limits.memory: 1800Mi
                        requests.ephemeral-storage: 300Mi
                        limits.ephemeral-storage: 600Mi
                        requests.storage: 3Gi
                        persistentvolumeclaims: "3"
                        services.nodeports: "0"
                        services.loadbalancers: "0"
                    ---
                    apiVersion: v1
                    kind: LimitRange
                    metadata: {name: bounds, namespace: %1$s}
                    spec:
                      limits:
                        - type: Container
                          min: {cpu: 10m, memory: 64Mi}
                          max: {cpu: "2", memory: 512Mi}
                          default: {ephemeral-storage: 100Mi}
                          defaultRequest: {ephemeral-storage: 50Mi}
                        - {type: PersistentVolumeClaim, max: {storage: 2Gi}}
                    """.formatted(namespace.name()));
            namespace.install("myzk", """
                    heap: 192m
                    storage: 1Gi
                    resources:
                      requests: {cpu: 50m, memory: 320Mi, ephemeral-storage: 50Mi}
                      limits: {cpu: "1", memory: 512Mi, ephemeral-storage: 100Mi}
                    test: {resources: {limits: {cpu: 500m, memory: 192Mi}}}
                    """);

            namespace.test("myzk");
            assertThat(namespace.pods("myzk")).hasSize(3);
        }
    }

    @Test
    void aQuotaForTwoMembersSaysWhatIsMissing_andTheSameCommandGoesOnOnceItIsRaised() {
        try (Namespace namespace = cluster.namespace("quota")) {
            quota(namespace, "832Mi"); // 1.3 times what two members need, and less than three do
            Arkeeper arkeeper = new Arkeeper(namespace, "myzk");
            String[] preflight = {"preflight", "--set", SMALL_SET};
            String[] install = {"install", "--skip-preflight", "--timeout", "30", "--set", SMALL_SET};

            Program.Ended refused = arkeeper.run(preflight);
            assertThat(refused.exitCode()).as(refused.output()).isEqualTo(CLUSTER_UNFIT);
            assertThat(refused.output())
                    .containsPattern("fail +quota +tight leaves 832.0 MiB of requests.memory, 960.0 MiB are needed");

            Program.Ended stuck = arkeeper.run(install);
            assertThat(stuck.exitCode()).as(stuck.output()).isEqualTo(TOO_LATE);
            assertThat(stuck.output())
                    .containsPattern("myzk-zookeeper-[012]  no pod: .*exceeded quota: tight")
                    .contains("run the same command again to continue");
            assertThat(arkeeper.run("doctor").output())
                    .contains("exceeded quota: tight", "raise the quota of the namespace");

            quota(namespace, "1200Mi");
            install[3] = "480"; // Kubernetes waits longer after each failed attempt
            Program.Ended installed = arkeeper.run(install);
            assertThat(installed.exitCode()).as(installed.output()).isZero();
            assertThat(installed.output()).contains("3 of 3 voters serve");
        }
    }

    private static void quota(Namespace namespace, String memory) {
        cluster.apply("""
                apiVersion: v1
                kind: ResourceQuota
                metadata: {name: tight, namespace: %s}
                spec: {hard: {requests.memory: %s}}
                """.formatted(namespace.name(), memory));
    }
}
