package io.arkeeper.systemtest.kube.adopt;

import static io.arkeeper.systemtest.kube.MigratePage.block;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.systemtest.harness.RunningProgram;
import io.arkeeper.systemtest.kube.MigratePage;
import io.arkeeper.systemtest.kube.Namespace;
import io.arkeeper.systemtest.kube.OldChart;
import io.arkeeper.systemtest.kube.Writer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A running ensemble moves in with the commands of docs/migrate.md. */
@Tag("cluster")
final class AdoptIT {

    private static final String NO_WAIT = " --dns-ttl 0";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @EnumSource(names = {"BITNAMI", "PRAVEGA"})
    void writesAndSessionsSurvive_andTheOldEnsembleReturnsOnlyWhenAsked(OldChart chart) throws IOException {
        try (MigratePage page = MigratePage.open(directory)) {
            Namespace namespace = page.namespace();
            chart.install(namespace, 3);
            Map<String, String> oldVolumes = page.volumes();
            try (Writer writer = Writer.start(namespace, "old", "")) {
                SessionClient ofService = SessionClient.connect(namespace, "service", "old-zookeeper:2181");
                SessionClient ofPods = SessionClient.connect(
                        namespace,
                        "pods",
                        "old-zookeeper-0.old-zookeeper-headless,old-zookeeper-1.old-zookeeper-headless");

                assertThat(page.run(block("live"))).contains("tickTimeMs: 3000", "requestBytes: 2000000");

                writer.assertNothingLost("adopt, " + chart);
                ofService.assertHasItsSession();
                ofPods.assertHasItsSession();
            }
            assertThat(page.volumes()).containsAllEntriesOf(oldVolumes);
            assertThat(page.run(6, block("abort"))).contains("may have acknowledged writes of its own");

            chart.apply(namespace, 3);
            String blocked = namespace.cluster().isAtLeast(27) ? "SchedulingGated" : "Pending";
            eventually(
                    () -> assertThat(namespace.kubectl("get", "pods")).containsPattern("old-zookeeper-0 .*" + blocked));
            Awaitility.await()
                    .during(Duration.ofSeconds(3))
                    .until(() -> namespace
                            .field("pod/old-zookeeper-0", ".spec.nodeName")
                            .isEmpty());

            page.run(block("back"));
            OldChart.awaitServing(namespace, 3);
            assertThat(namespace.zkCli("writer", "-server", "old-zookeeper", "get", "/before"))
                    .contains("old-data");
        }
    }

    @Test
    void anAbortLeavesNothing_andAnInterruptedAdoptionContinues() throws IOException {
        try (MigratePage page = MigratePage.open(directory)) {
            Namespace namespace = page.namespace();
            OldChart.INCUBATOR_2.install(namespace, 3);
            try (Writer writer = Writer.start(namespace, "old", "")) {
                String before = objects(namespace);
                page.run(block("follow"));
                assertThat(namespace.kubectl("get", "networkpolicies")).contains("myzk-adoption-ingress");
                page.interrupt(block("live"), "for DNS caches");
                page.run(block("abort"));
                assertThat(objects(namespace)).isEqualTo(before);

                page.interrupt(
                        block("live") + NO_WAIT,
                        "installing myzk",
                        "follows old server",
                        "waiting 0 s for DNS",
                        "can start no more pods",
                        "stopped old-zookeeper",
                        "has acknowledged a write");
                page.run(block("live"));

                writer.assertNothingLost("adopt, killed at each step, which cuts this client off");
            }
            String address = namespace.field("service/old-zookeeper", ".spec.clusterIP");
            String withoutHelm = "kubectl -n zk delete %s service/old-zookeeper service/old-zookeeper-headless"
                    .formatted(OldChart.SET);
            page.run(block("clean").replace("helm uninstall old -n zk --wait", withoutHelm));
            assertThat(page.volumes().keySet()).hasSize(3).allMatch(claim -> claim.startsWith("datadir-myzk"));
            for (String server : List.of(address, "old-zookeeper-2.old-zookeeper-headless")) {
                eventually(() -> assertThat(namespace.zkCli("writer", "-server", server, "get", "/before"))
                        .contains("old-data"));
            }
        }
    }

    @Test
    void anEnsembleThatHasLostAServerMovesIn_andCtrlCCompletesTheSwitch() throws IOException {
        try (MigratePage page = MigratePage.open(directory)) {
            Namespace namespace = page.namespace();
            OldChart.BITNAMI.install(namespace, 3);
            namespace.kubectl("patch", OldChart.SET, "--type=merge", "-p", """
                    {"spec": {"updateStrategy": {"type": "OnDelete", "rollingUpdate": null},
                              "template": {"spec": {"nodeSelector": {"no": "node"}}}}}""");
            namespace.deletePods("old-zookeeper-2", "--grace-period=1");
            OldChart.awaitServing(namespace, 2);
            try (Writer writer = Writer.start(namespace, "old", "")) {
                try (RunningProgram adopt = page.begin(block("live") + NO_WAIT).awaitTold("stopped old-zookeeper")) {
                    assertThat(adopt.signal("INT").output())
                            .contains("runs 2 of 3 servers", "has acknowledged a write");
                }
                page.run(block("live"));

                writer.assertNothingLost("adopt, one old server down");
            }
        }
    }

    @Test
    void serversThatTheUserStopsMoveIn() throws IOException {
        try (MigratePage page = MigratePage.open(directory)) {
            Namespace namespace = page.namespace();
            OldChart.INCUBATOR_2.install(namespace, 3);
            namespace.kubectl("delete", "networkpolicy", "old-zookeeper");
            page.run("kubectl -n zk exec old-zookeeper-0 -c zookeeper -- cat /tmp/zoo.cfg >zoo.cfg");
            String command = block("servers");
            for (int ordinal = 0; ordinal < 3; ordinal++) {
                command = command.replace(
                        "zk%d.example.com:2888:3888".formatted(ordinal + 1),
                        "old-zookeeper-%d.old-zookeeper-headless:2999:3999".formatted(ordinal));
            }
            try (RunningProgram adopt = page.begin(command).awaitTold("Waiting until all have stopped")) {
                namespace.zkCli("old-zookeeper-0", "set", "/before", "last-write");
                namespace.kubectl("delete", OldChart.SET, "--cascade=orphan");
                namespace.deletePods("-l", "release=old", "--grace-period=1");

                assertThat(adopt.awaitEnd().exitCode()).as(adopt.told()).isZero();
            }
            assertThat(namespace.zkCli("myzk-zookeeper-2", "get", "/before")).contains("last-write");
        }
    }

    private static String objects(Namespace namespace) {
        return namespace.kubectl(
                "get",
                "statefulsets,pods,services,pvc,configmaps,secrets,networkpolicies",
                "-o",
                "jsonpath={range .items[*]}{.metadata.name} {.metadata.uid} {.spec}{\"\\n\"}{end}");
    }

    private static void eventually(Runnable assertion) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(assertion::run);
    }
}
