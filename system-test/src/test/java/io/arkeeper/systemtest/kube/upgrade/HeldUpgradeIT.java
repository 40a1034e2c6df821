package io.arkeeper.systemtest.kube.upgrade;

import static io.arkeeper.systemtest.kube.Namespace.SMALL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.harness.RunningProgram;
import io.arkeeper.systemtest.kube.Arkeeper;
import io.arkeeper.systemtest.kube.Cluster;
import io.arkeeper.systemtest.kube.Namespace;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An upgrade that waits for a Pending pod is killed. The quorum holds, and plain Helm can finish the work. */
@Tag("cluster")
final class HeldUpgradeIT {

    private static final String RELEASE = "held";
    private static final String POD = RELEASE + "-zookeeper-";
    private static final String SET = "statefulset/" + RELEASE + "-zookeeper";
    private static final String REVISION = ".metadata.labels.controller-revision-hash";
    private static final Duration DEADLINE = Duration.ofMinutes(5);

    static List<Cluster> eachHelm() {
        return Cluster.requireEachHelm();
    }

    @ParameterizedTest
    @MethodSource("eachHelm")
    void helmFinishesAKilledUpgradeOnceThatIsSafe(Cluster cluster) {
        try (Namespace namespace = cluster.namespace("held")) {
            Arkeeper arkeeper = new Arkeeper(namespace, RELEASE);
            namespace.install(RELEASE, SMALL);
            keepFirstPodPending(namespace);
            await().atMost(DEADLINE).until(() -> arkeeper.run("status").output().contains("2 of 3 voters serve"));
            Map<String, String> serving = namespace.pods(RELEASE);
            serving.remove(POD + 0);

            try (RunningProgram upgrade = arkeeper.begin("upgrade", "--yes", "--set", "logLevel=WARN")) {
                upgrade.awaitTold("is not restarted yet: without").kill();
            }
            await().atMost(DEADLINE)
                    .untilAsserted(() -> assertThat(namespace.field("pod/" + POD + 0, REVISION))
                            .isEqualTo(namespace.field(SET, ".status.updateRevision")));
            assertThat(arkeeper.run("doctor").output()).contains("still to be restarted: %s1, %s2".formatted(POD, POD));
            assertThatThrownBy(() -> namespace.upgrade(RELEASE, SMALL, "logLevel: WARN"))
                    .hasMessageContaining("would cost the quorum");
            assertThat(namespace.pods(RELEASE)).containsAllEntriesOf(serving);

            namespace.kubectl("delete", "pod", "repeller");
            namespace.deletePods(POD + 0); // the scheduler may take five minutes to try it again
            await().atMost(DEADLINE)
                    .until(() -> namespace.field(SET, ".status.readyReplicas").equals("3"));
            namespace.upgrade(RELEASE, SMALL, "logLevel: WARN");

            assertThat(namespace.pods(RELEASE).values()).doesNotContainAnyElementsOf(serving.values());
            assertThat(arkeeper.run("doctor").output()).doesNotContain("roll-unfinished");
        }
    }

    /** The scheduler respects the anti-affinity of a pod that has a node, even if that pod never starts. */
    private static void keepFirstPodPending(Namespace namespace) {
        namespace.cluster().apply(namespace.name(), """
                apiVersion: v1
                kind: Pod
                metadata: {name: repeller}
                spec:
                  nodeName: %s
                  securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
                  containers:
                    - name: none
                      image: none
                      imagePullPolicy: Never
                      securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
                  affinity:
                    podAntiAffinity:
                      requiredDuringSchedulingIgnoredDuringExecution:
                        - topologyKey: kubernetes.io/os
                          labelSelector: {matchLabels: {statefulset.kubernetes.io/pod-name: %s}}
                """.formatted(
                        namespace.field("pod/" + POD + 0, ".spec.nodeName"), POD + 0));
        namespace.deletePods(POD + 0);
    }
}
