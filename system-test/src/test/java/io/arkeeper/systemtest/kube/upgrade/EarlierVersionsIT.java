package io.arkeeper.systemtest.kube.upgrade;

import static io.arkeeper.systemtest.kube.Namespace.SMALL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.arkeeper.systemtest.harness.Program;
import io.arkeeper.systemtest.harness.RunningProgram;
import io.arkeeper.systemtest.kube.Arkeeper;
import io.arkeeper.systemtest.kube.Cluster;
import io.arkeeper.systemtest.kube.ImageName;
import io.arkeeper.systemtest.kube.Namespace;
import io.arkeeper.systemtest.kube.Writer;
import io.arkeeper.testing.Checkout;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The command of this version with the members of an earlier one, and the other way round.
 *
 * <p>{@code ARKEEPER_TEST_EARLIER_CHART} is the chart in the folder that {@code scripts/released COMMIT image} prints.
 * The nodes need that folder's image.
 */
@Tag("cluster")
final class EarlierVersionsIT {

    private static final String RELEASE = "mixed";
    private static final String TEXT = "two words, 'quotes' and \\ $HOME #1 密码\nsecond line " + "x".repeat(100_000);

    private final Cluster cluster = Cluster.require();
    private final Path chart = Path.of(Cluster.variable("ARKEEPER_TEST_EARLIER_CHART")
            .orElseThrow(() -> Cluster.skip("ARKEEPER_TEST_EARLIER_CHART is not set")));
    private final String earlier = chart.resolve("../../arkeeper").normalize().toString();
    private final String current = Arkeeper.folder().resolve("arkeeper").toString();

    @Test
    void eachCommandWorksWithTheOtherMembers() {
        try (Namespace namespace = cluster.namespace("mixed")) {
            namespace.installChart(chart.toString(), RELEASE, SMALL, "antiAffinity: soft", "tls: {enabled: true}");
            assertInspects(current, namespace);
            succeed(current, namespace, "zk", "--", "create", "/typed", TEXT);
            assertThat(succeed(earlier, namespace, "zk", "--", "get", "/typed")).isEqualTo(TEXT + "\n");
            assertThat(run(current, namespace, "zk", "--", "delete", "/none").exitCode())
                    .isEqualTo(2);

            List<String> upgrade = new ArrayList<>(List.of("upgrade", "--yes"));
            ImageName.ofTests().ifPresent(image -> upgrade.addAll(image.asOptions()));
            succeed(current, namespace, upgrade.toArray(String[]::new));
            assertInspects(earlier, namespace);
            succeed(earlier, namespace, "member", "resync", "0");

            succeed(current, namespace, "upgrade", "--yes", "--set", "auth.controlToken=true");
            assertInspects(current, namespace);
            assertThat(succeed(earlier, namespace, "status")).contains("3 of 3 voters serve");
            assertThat(succeed(earlier, namespace, "zk", "--", "get", "/typed")).isEqualTo(TEXT + "\n");
            if (earlierCommandSendsControlToken()) {
                assertInspects(earlier, namespace);
            } else {
                Program.Ended refused = run(earlier, namespace, "top");
                assertThat(refused.exitCode()).isNotZero();
                assertThat(refused.output()).contains("use arkeeper 0.4.0 or newer");
            }
        }
    }

    /** Commands before 0.4.0 do not. */
    private boolean earlierCommandSendsControlToken() {
        return cluster.helm("", "show", "chart", chart.toString())
                .lines()
                .noneMatch(line -> line.matches("version: 0\\.[123]\\..*"));
    }

    /** No member of 0.3.0 may win an election, even if the command is killed. */
    @Test
    void anEnsembleWithABackupUpgradesItsLeaderLast() {
        assumeTrue(
                cluster.helm("", "show", "chart", chart.toString()).lines().anyMatch("version: 0.3.0"::equals),
                "ARKEEPER_TEST_EARLIER_CHART is not the chart of 0.3.0");
        try (Namespace namespace = cluster.namespace("leader-last")) {
            installWithBackup(namespace);
            try (Writer writer = Writer.start(namespace, RELEASE, "")) {
                succeed(current, namespace, "backup", "now");
                succeed(current, namespace, "backup", "verify");
                Map<String, String> before = namespace.pods(RELEASE);
                String leader = before.keySet().stream()
                        .filter(namespace::leads)
                        .findFirst()
                        .orElseThrow();

                assertThat(helmUpgrade(namespace).output()).contains("runs members of 0.3.0 with a backup");

                List<String> words = new ArrayList<>(List.of("upgrade", "--yes"));
                ImageName.ofTests().ifPresent(image -> words.addAll(image.asOptions()));
                String[] upgrade = words.toArray(String[]::new);
                try (RunningProgram killed = new Arkeeper(namespace, RELEASE).begin(upgrade)) {
                    killed.awaitTold("restarting .*, a follower").kill();
                }
                assertThat(run(current, namespace, "doctor").output())
                        .containsPattern("still to be restarted: .*" + leader);
                assertThat(helmUpgrade(namespace).output()).contains("runs members of 0.3.0 with a backup");
                assertThat(namespace.pods(RELEASE)).containsEntry(leader, before.get(leader));

                assertThat(succeed(current, namespace, upgrade))
                        .containsSubsequence(", a follower", "restarting " + leader + ", the leader, last of all");
                Map<String, String> upgraded = namespace.pods(RELEASE);
                assertThat(upgraded.values()).doesNotContainAnyElementsOf(before.values());
                String set = "statefulset/" + RELEASE + "-zookeeper";
                assertThat(namespace.field(set, ".spec.updateStrategy.type")).isEqualTo("RollingUpdate");

                assertThat(helmUpgrade(namespace).exitCode()).isZero();
                namespace.kubectl("rollout", "status", set, "--timeout=5m");
                assertThat(namespace.pods(RELEASE)).isEqualTo(upgraded);
                writer.assertNothingLost("an upgrade with the leader last");
            }
            assertThat(succeed(current, namespace, "backup", "verify")).contains("is verified");
        }
    }

    /** All members run on one node, so that any storage class has a claim that they can share. */
    private void installWithBackup(Namespace namespace) {
        cluster.apply(namespace.name(), """
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: backup}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                """);
        namespace.installChart(
                chart.toString(),
                RELEASE,
                SMALL,
                "antiAffinity: soft",
                "nodeSelector: {kubernetes.io/hostname: %s}"
                        .formatted(namespace.field("nodes", ".items[-1].metadata.name")),
                "backup: {target: 'file:///backup', existingClaim: backup}");
    }

    private Program.Ended helmUpgrade(Namespace namespace) {
        List<String> words =
                new ArrayList<>(List.of("upgrade", RELEASE, Checkout.chart().toString()));
        words.addAll(List.of("-n", namespace.name(), "--reset-then-reuse-values"));
        ImageName.ofTests().ifPresent(image -> words.addAll(image.asOptions()));
        return cluster.tryHelm("", words.toArray(String[]::new));
    }

    private static void assertInspects(String command, Namespace namespace) {
        assertThat(succeed(command, namespace, "status")).contains("3 of 3 voters serve");
        assertThat(succeed(command, namespace, "doctor")).doesNotContain("clients-not-checked");
        assertThat(succeed(command, namespace, "top")).doesNotContain("did not answer");
        assertThat(succeed(command, namespace, "zk", "--", "ls", "/")).contains("zookeeper");
    }

    private static String succeed(String command, Namespace namespace, String... words) {
        Program.Ended ended = run(command, namespace, words);
        assertThat(ended.exitCode())
                .as("%s %s: %s", command, words[0], ended.output())
                .isZero();
        return ended.output();
    }

    private static Program.Ended run(String command, Namespace namespace, String... words) {
        List<String> line = new ArrayList<>(List.of(words));
        line.addAll(line.contains("--") ? line.indexOf("--") : line.size(), List.of("-n", namespace.name(), RELEASE));
        line.addFirst(command);
        return Program.run(line, "");
    }
}
