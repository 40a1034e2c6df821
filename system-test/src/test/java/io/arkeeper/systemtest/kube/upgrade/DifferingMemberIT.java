package io.arkeeper.systemtest.kube.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.member.storage.Layout;
import io.arkeeper.member.testing.VolumeFaults;
import io.arkeeper.systemtest.harness.Program;
import io.arkeeper.systemtest.kube.Arkeeper;
import io.arkeeper.systemtest.kube.Cluster;
import io.arkeeper.systemtest.kube.Namespace;
import io.arkeeper.testing.Tool;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member that refuses clients because its data differ: its pod is not ready, but it votes. */
@Tag("cluster")
final class DifferingMemberIT {

    private static final Duration DEADLINE = Duration.ofMinutes(4);
    private static final String RELEASE = "myzk";
    private static final String SOUND = "myzk-zookeeper-0";
    private static final String DIFFERING = "myzk-zookeeper-1";

    @TempDir
    private Path copy;

    @Test
    void anUpgradeReplacesAllPods_andAResyncRepairsTheMember() throws Exception {
        try (Namespace namespace = Cluster.require().namespace("differing")) {
            Arkeeper arkeeper = new Arkeeper(namespace, RELEASE);
            namespace.install(RELEASE, Namespace.SMALL, "healing: {enabled: false}");
            namespace.zkCli(DIFFERING, "create", "/value", "right");
            namespace.zkCli(DIFFERING, "create", "/later");
            restartWithWrongValue(namespace);
            awaitRefusal(arkeeper);
            Map<String, String> before = namespace.pods(RELEASE);

            Program.Ended upgrade = arkeeper.run("upgrade", "--yes", "--set", "logLevel=WARN");

            assertThat(upgrade.exitCode()).isZero();
            assertThat(upgrade.output())
                    .as("a voter that counts for the quorum")
                    .contains("restarting %s, a follower".formatted(DIFFERING));
            assertThat(namespace.pods(RELEASE).values()).hasSize(3).doesNotContainAnyElementsOf(before.values());
            assertThat(namespace.zkCli(SOUND, "get", "/value")).contains("right");

            if (namespace.leads(DIFFERING)) {
                namespace.deletePods(DIFFERING); // a resync copies the leader's data
            }
            awaitRefusal(arkeeper);
            assertThat(arkeeper.run("member", "resync", DIFFERING).exitCode()).isZero();
            namespace.kubectl("wait", "--for=condition=Ready", "pod/" + DIFFERING, "--timeout=4m");
            assertThat(namespace.zkCli(DIFFERING, "get", "/value")).contains("right");
        }
    }

    private static void awaitRefusal(Arkeeper arkeeper) {
        await().atMost(DEADLINE)
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(
                        () -> assertThat(arkeeper.run("doctor").output()).contains(DIFFERING + ": refuses clients"));
    }

    /** The snapshot lies one transaction before the log's end, so that the member needs no full copy when it returns. */
    private void restartWithWrongValue(Namespace namespace) throws Exception {
        String tar =
                "kubectl -n %s exec -i %s -- busybox tar -C /var/lib/zookeeper".formatted(namespace.name(), DIFFERING);
        shell(tar + " -c data/version-2 log/version-2 | tar -x");
        VolumeFaults.changeValue(Layout.MEMBER.below(copy).files(), "/value", "wrong", 1);
        shell("tar -c data/version-2/snapshot.* | " + tar + " -x");
        namespace.deletePods(DIFFERING);
    }

    private void shell(String command) {
        Tool.of("bash", "-euo", "pipefail", "-c", command).in(copy).ok();
    }
}
