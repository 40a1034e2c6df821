package io.arkeeper.systemtest.kube.upgrade;

import static io.arkeeper.systemtest.kube.Namespace.SMALL_SET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.harness.Program;
import io.arkeeper.systemtest.kube.Arkeeper;
import io.arkeeper.systemtest.kube.Cluster;
import io.arkeeper.systemtest.kube.Namespace;
import io.arkeeper.systemtest.kube.OldChart;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No command stops a pod whose successor a ValidatingAdmissionPolicy denies. */
@Tag("cluster")
final class AdmissionIT {

    private static final int CLUSTER_UNFIT = 16;
    private static final String HAS_TEAM = "has(object.metadata.labels) && 'team' in object.metadata.labels";

    private Cluster cluster;
    private Namespace namespace;
    private Arkeeper arkeeper;

    @BeforeEach
    void createNamespace() {
        cluster = Cluster.require();
        if (!cluster.isAtLeast(30)) {
            throw Cluster.skip("Kubernetes has admission policies from 1.30 on");
        }
        namespace = cluster.namespace("policy");
        arkeeper = new Arkeeper(namespace, "myzk");
    }

    @AfterEach
    void removePolicy() {
        if (namespace != null) {
            cluster.tryKubectl(
                    "delete", "validatingadmissionpolicies,validatingadmissionpolicybindings", namespace.name());
            namespace.closeWithoutGrace();
        }
    }

    private void require(String expression) {
        cluster.apply("""
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicy
            metadata: {name: %1$s}
            spec:
              matchConstraints:
                resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
              validations: [{expression: "%2$s", message: against the rules}]
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicyBinding
            metadata: {name: %1$s}
            spec:
              policyName: %1$s
              validationActions: [Deny]
              matchResources: {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %1$s}}}
            """.formatted(namespace.name(), expression));
        await().atMost(Duration.ofMinutes(1))
                .until(() -> cluster.tryKubectl(
                                "-n", namespace.name(), "run", "probe", "--image=none", "--dry-run=server")
                        .output()
                        .contains("against the rules"));
    }

    private String ends(int exitCode, String... words) {
        Program.Ended ended = arkeeper.run(words);
        assertThat(ended.exitCode()).as(ended.output()).isEqualTo(exitCode);
        return ended.output();
    }

    @Test
    void anInstallationIsRefused_andOneWithoutPreflightDoesNotWaitForItsTimeout() {
        require("has(object.metadata.ownerReferences) && object.spec.containers.all(c, has(c.resources.limits))");
        String values = SMALL_SET + ",servers=1";

        assertThat(ends(CLUSTER_UNFIT, "install", "--set", values))
                .contains("Pod/myzk-zookeeper-0", "against the rules");
        assertThat(namespace.kubectl("get", "statefulsets", "-o", "name")).isEmpty();

        assertThat(ends(CLUSTER_UNFIT, "install", "--skip-preflight", "--set", values))
                .contains("against the rules", "upgrade myzk");
        ends(0, "upgrade", "--yes", "--set", "resources.limits.memory=1Gi");
    }

    @Test
    void preflightFailsForClaimsAboveALimitRange() {
        cluster.apply(namespace.name(), """
                apiVersion: v1
                kind: LimitRange
                metadata: {name: claims}
                spec: {limits: [{type: PersistentVolumeClaim, max: {storage: 2Gi}}]}
                """);

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(ends(CLUSTER_UNFIT, "preflight", "--set", SMALL_SET + ",storage=3Gi"))
                        .contains("PersistentVolumeClaim/datadir-myzk-zookeeper-0", "maximum storage usage"));
        ends(0, "preflight", "--set", SMALL_SET + ",storage=2Gi");
    }

    @Test
    void aPolicyThatIsNewerThanThePods_stopsEachRestart_untilAnUpgradeMeetsIt() {
        ends(0, "install", "--set", SMALL_SET);
        Map<String, String> pods = namespace.pods("myzk");
        require(HAS_TEAM);

        for (String line :
                List.of("roll", "drill --yes", "upgrade --yes --set logLevel=DEBUG", "scale 3 --observers 1")) {
            assertThat(ends(CLUSTER_UNFIT, line.split(" "))).contains("against the rules", "Nothing was changed");
        }
        assertThat(namespace.pods("myzk")).isEqualTo(pods);

        // The successors fit into a quota that the present pods fill.
        namespace.kubectl("create", "quota", "full", "--hard=pods=3");
        await().until(() -> namespace.field("quota/full", ".status.used.pods").equals("3"));
        ends(0, "upgrade", "--yes", "--set", "podLabels.team=a");
    }

    @Test
    void anAdoptionOfVolumes_stopsTheOldServerOnlyIfAllItsPodsAreAdmitted() {
        OldChart.INCUBATOR_2.install(namespace, 1);
        String old = namespace.field("pod/old-zookeeper-0", ".metadata.uid");
        require(HAS_TEAM);

        assertThat(ends(CLUSTER_UNFIT, "adopt", "old-zookeeper", "--volumes", "--yes", "--set", SMALL_SET))
                .contains("Pod/myzk-volumes-0", "Pod/myzk-zookeeper-0", "--abort cannot start them again");
        assertThat(namespace.field("pod/old-zookeeper-0", ".metadata.uid")).isEqualTo(old);

        ends(0, "adopt", "old-zookeeper", "--volumes", "--yes", "--set", SMALL_SET + ",podLabels.team=a");
        assertThat(namespace.zkCli("myzk-zookeeper-0", "get", "/before")).contains("old-data");
    }

    @Test
    void aFailureAfterTheOldServerHasStopped_namesTheWayBack() {
        OldChart.INCUBATOR_2.install(namespace, 1);
        require("has(object.spec.containers[0].command) ? !('take-over' in object.spec.containers[0].command)"
                + " : object.metadata.name != 'probe'");

        Program.Ended failed = arkeeper.run("adopt", "old-zookeeper", "--volumes", "--yes", "--set", SMALL_SET);

        assertThat(failed.exitCode()).isNotZero();
        assertThat(failed.output()).containsSubsequence("against the rules", "--volumes --abort' to go back");
        ends(0, "adopt", "old-zookeeper", "--volumes", "--abort", "--yes");
        assertThat(namespace.zkCli("old-zookeeper-0", "get", "/before")).contains("old-data");
    }
}
