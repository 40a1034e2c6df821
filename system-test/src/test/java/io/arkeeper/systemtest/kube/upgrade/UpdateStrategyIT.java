package io.arkeeper.systemtest.kube.upgrade;

import static io.arkeeper.systemtest.kube.Namespace.SMALL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.harness.Program;
import io.arkeeper.systemtest.kube.Arkeeper;
import io.arkeeper.systemtest.kube.Cluster;
import io.arkeeper.systemtest.kube.ImageName;
import io.arkeeper.systemtest.kube.Namespace;
import io.arkeeper.testing.Checkout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The update strategy under Helm 3's patches and Helm 4's server-side apply.
 *
 * <p>{@code ARKEEPER_TEST_EARLIER_CHART} is the last release's chart, from {@code scripts/released COMMIT image}.
 */
@Tag("cluster")
final class UpdateStrategyIT {

    private static final String RELEASE = "strategy";
    private static final String POD = "pod/" + RELEASE + "-zookeeper-";
    private static final String SET = "statefulset/" + RELEASE + "-zookeeper";
    private static final String OBSERVERS = SET + "-observer";
    private static final String STRATEGY = ".spec.updateStrategy";
    private static final String PARTITION = STRATEGY + ".rollingUpdate.partition";
    private static final String ON_DELETE = "--set=merge.statefulSet" + STRATEGY + ".type=OnDelete";
    private static final String UNSCHEDULABLE = "--set=nodeSelector.disk=none";
    private static final Duration DEADLINE = Duration.ofMinutes(5);

    static List<Cluster> eachHelm() {
        return Cluster.requireEachHelm();
    }

    @ParameterizedTest
    @MethodSource("eachHelm")
    void theStrategyFollowsTheValues_andKeepsKubectlsPartition(Cluster cluster) {
        try (Namespace namespace = cluster.namespace("strategy")) {
            namespace.install(RELEASE, SMALL);
            assertThat(namespace.field(SET, PARTITION)).isEqualTo("0");
            Map<String, String> installed = namespace.pods(RELEASE);

            aPartitionFromKubectlStays(namespace);
            aPartitionFromTheValuesGoesWithThem(namespace);
            switchToOnDeleteAndBack(namespace);
            assertThat(namespace.pods(RELEASE)).isEqualTo(installed);

            onDeleteFollowsAFailedUpgrade(namespace);
            aDeletedPodReturnsWithTheNewRevision(namespace);
            aHeldRolloutEndsWithRollingUpdate(namespace);
            switchToOnDeleteAndBack(namespace);
        }
    }

    private static void aPartitionFromKubectlStays(Namespace namespace) {
        patchRollingUpdate(namespace, "{\"partition\":3}");
        upgrade(namespace, "--set=logLevel=WARN");
        assertThat(namespace.field(SET, PARTITION)).isEqualTo("3");
        upgrade(namespace);

        String history = history(namespace);
        assertThat(tryUpgrade(namespace, ON_DELETE).output()).contains("has the partition 3 from kubectl");
        assertThat(history(namespace)).isEqualTo(history);
        patchRollingUpdate(namespace, "null");
    }

    private static void aPartitionFromTheValuesGoesWithThem(Namespace namespace) {
        upgrade(namespace, "--set=merge.statefulSet" + PARTITION + "=2");
        assertThat(namespace.field(SET, PARTITION)).isEqualTo("2");
        upgrade(namespace);
        assertThat(namespace.field(SET, PARTITION)).isIn("0", ""); // server-side apply of 1.21 leaves none
    }

    private static void switchToOnDeleteAndBack(Namespace namespace) {
        upgrade(namespace, ON_DELETE);
        assertThat(namespace.field(SET, STRATEGY)).isEqualTo("{\"type\":\"OnDelete\"}");
        upgrade(namespace);
        assertThat(namespace.field(SET, PARTITION)).isEqualTo("0");
    }

    /** Helm 3 compares with the last revision that succeeded, which has no rollingUpdate to remove. */
    private static void onDeleteFollowsAFailedUpgrade(Namespace namespace) {
        upgrade(namespace, ON_DELETE);
        assertThat(tryUpgrade(namespace, UNSCHEDULABLE, "--wait", "--timeout=10s")
                        .exitCode())
                .isNotZero();
        assertThat(namespace.field(SET, PARTITION)).isEqualTo("0");
        awaitNewRevision(namespace, 2);

        upgrade(namespace, UNSCHEDULABLE, ON_DELETE);
        assertThat(namespace.field(SET, STRATEGY)).isEqualTo("{\"type\":\"OnDelete\"}");
    }

    /** The rollout waits for the last pod, so Kubernetes does not replace the first one a second time. */
    private static void aDeletedPodReturnsWithTheNewRevision(Namespace namespace) {
        upgrade(namespace, UNSCHEDULABLE);
        namespace.kubectl("delete", POD + 0);
        awaitNewRevision(namespace, 0);
    }

    private static void aHeldRolloutEndsWithRollingUpdate(Namespace namespace) {
        List<String> words =
                new ArrayList<>(List.of("upgrade", "--yes", "--reset-values", "--set", Namespace.SMALL_SET));
        ImageName.ofTests().ifPresent(image -> words.addAll(image.asOptions()));
        Arkeeper arkeeper = new Arkeeper(namespace, RELEASE);

        Program.Ended repair = arkeeper.run(words.toArray(String[]::new));

        assertThat(repair.output()).contains("voters that are down restart first");
        assertThat(repair.exitCode()).isZero();
        assertThat(namespace.field(SET, PARTITION)).isEqualTo("0");
        assertThat(arkeeper.run("doctor").output()).doesNotContain("edited", "roll-unfinished");
    }

    @ParameterizedTest
    @MethodSource("eachHelm")
    void theEarlierChartIsUpgraded_andARollbackRestoresItsStrategy(Cluster cluster) {
        String earlier = Cluster.variable("ARKEEPER_TEST_EARLIER_CHART")
                .orElseThrow(() -> Cluster.skip("ARKEEPER_TEST_EARLIER_CHART is not set"));
        String members = "servers: 1\nobservers: 1";
        try (Namespace namespace = cluster.namespace("strategy")) {
            namespace.installChart(earlier, RELEASE, SMALL, members);
            String strategy = namespace.field(SET, STRATEGY);
            String revision = revision(namespace, 0);

            namespace.upgrade(RELEASE, SMALL, members);
            assertThat(List.of(namespace.field(SET, PARTITION), namespace.field(OBSERVERS, PARTITION)))
                    .containsOnly("0");
            assertThat(revision(namespace, 0)).isNotEqualTo(revision);

            cluster.helm("", "rollback", RELEASE, "1", "-n", namespace.name(), "--wait", "--timeout=5m");
            assertThat(List.of(namespace.field(SET, STRATEGY), namespace.field(OBSERVERS, STRATEGY)))
                    .containsOnly(strategy);
            assertThat(revision(namespace, 0)).isEqualTo(revision);
        }
    }

    private static void awaitNewRevision(Namespace namespace, int ordinal) {
        String wanted = namespace.field(SET, ".status.updateRevision");
        await().atMost(DEADLINE)
                .untilAsserted(() -> assertThat(revision(namespace, ordinal)).isEqualTo(wanted));
    }

    private static String revision(Namespace namespace, int ordinal) {
        return namespace.field(POD + ordinal, ".metadata.labels.controller-revision-hash");
    }

    private static void patchRollingUpdate(Namespace namespace, String json) {
        namespace.kubectl("patch", SET, "-p", "{\"spec\":{\"updateStrategy\":{\"rollingUpdate\":%s}}}".formatted(json));
    }

    private static String history(Namespace namespace) {
        return namespace.cluster().helm("", "history", RELEASE, "-n", namespace.name());
    }

    /** Returns when the controller has seen the change. */
    private static void upgrade(Namespace namespace, String... options) {
        Program.Ended ended = tryUpgrade(namespace, options);
        assertThat(ended.exitCode()).as(ended.output()).isZero();
        String generation = namespace.field(SET, ".metadata.generation");
        await().atMost(DEADLINE)
                .until(() -> namespace.field(SET, ".status.observedGeneration").equals(generation));
    }

    private static Program.Ended tryUpgrade(Namespace namespace, String... options) {
        List<String> words =
                new ArrayList<>(List.of("upgrade", RELEASE, Checkout.chart().toString()));
        words.addAll(List.of("-n", namespace.name(), "-f", "-"));
        words.addAll(List.of(options));
        ImageName.ofTests().ifPresent(image -> words.addAll(image.asOptions()));
        return namespace.cluster().tryHelm(SMALL, words.toArray(String[]::new));
    }
}
