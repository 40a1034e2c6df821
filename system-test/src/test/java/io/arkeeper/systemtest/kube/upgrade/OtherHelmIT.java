package io.arkeeper.systemtest.kube.upgrade;

import static io.arkeeper.systemtest.kube.Namespace.SMALL;
import static io.arkeeper.systemtest.kube.Namespace.SMALL_SET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.harness.Program;
import io.arkeeper.systemtest.harness.RunningProgram;
import io.arkeeper.systemtest.kube.Arkeeper;
import io.arkeeper.systemtest.kube.Cluster;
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
 * The command used together with Helm's own program: a running ensemble is neither stopped nor taken over, whatever
 * status Helm's release has.
 */
@Tag("cluster")
final class OtherHelmIT {

    private static final String RELEASE = "alive";
    private static final String SET = "statefulset/" + RELEASE + "-zookeeper";
    private static final String SERVICE = "service/" + RELEASE + "-zookeeper";
    private static final String CHART = Checkout.chart().toString();
    private static final String OLD_CHART = "src/test/resources/old-zookeeper";
    private static final Duration DEADLINE = Duration.ofMinutes(8);
    private static final int BAD_INPUT = 2;
    private static final int ALREADY_RUNNING = 6;

    static List<Cluster> eachHelm() {
        return Cluster.requireEachHelm();
    }

    @ParameterizedTest
    @MethodSource("eachHelm")
    void anEnsembleThatComesUpAfterHelmGaveUpStays(Cluster cluster) {
        try (Namespace namespace = cluster.namespace("alive")) {
            Arkeeper arkeeper = new Arkeeper(namespace, RELEASE);
            assertThat(helm(namespace, "install", "--wait", "--timeout", "1s").exitCode())
                    .isNotZero();
            awaitMembers(namespace, 3);
            Map<String, String> pods = namespace.pods(RELEASE);

            Program.Ended other = arkeeper.run("install", "--set", SMALL_SET + ",logLevel=DEBUG");
            assertThat(other.exitCode()).isEqualTo(ALREADY_RUNNING);
            assertThat(other.output()).contains("arkeeper upgrade ");
            assertSucceeds(arkeeper, "install", "--set", SMALL_SET);
            assertThat(namespace.pods(RELEASE)).isEqualTo(pods);
            assertThat(arkeeper.run("status").output()).doesNotContain("failed");

            kubectlScale(namespace, 1);
            assertSucceeds(arkeeper, "scale", "1");
            assertThat(helm(namespace, "upgrade", "--set", "servers=1").exitCode())
                    .as("Helm 4 refuses fields that another program owns")
                    .isZero();
        }
    }

    @ParameterizedTest
    @MethodSource("eachHelm")
    void aHelmThatWaitsForPodsIsNotDisturbed(Cluster cluster) {
        try (Namespace namespace = cluster.namespace("waits")) {
            Arkeeper arkeeper = new Arkeeper(namespace, RELEASE);
            namespace.install(RELEASE, SMALL, "servers: 1");
            String[] tooMuch = {"--set", "servers=1,resources.requests.cpu=99", "--wait", "--timeout", "1h"};
            try (RunningProgram waiting = RunningProgram.of(line(namespace, "upgrade", tooMuch))) {
                waiting.awaitMoment(
                        "it had changed the pods",
                        () -> namespace
                                .field(SET, ".spec.template.spec.containers[0].resources.requests.cpu")
                                .equals("99"));

                Program.Ended refused = arkeeper.run("upgrade", "--yes");
                assertThat(refused.exitCode()).isEqualTo(ALREADY_RUNNING);
                assertThat(refused.output()).contains("--take-over");
                assertThat(helmStatus(namespace)).isEqualTo("pending-upgrade");
                waiting.kill();
            }
            assertSucceeds(arkeeper, "upgrade", "--yes", "--take-over");
            assertThat(helmStatus(namespace)).isEqualTo("deployed");
        }
    }

    @ParameterizedTest
    @MethodSource("eachHelm")
    void thePodsOfAnotherChartKeepTheirService(Cluster cluster) {
        try (Namespace namespace = cluster.namespace("old")) {
            Arkeeper arkeeper = new Arkeeper(namespace, RELEASE);
            String image = cluster.helm("", "template", RELEASE, CHART, "--show-only", "templates/statefulset.yaml")
                    .lines()
                    .filter(line -> line.contains("image: "))
                    .findFirst()
                    .orElseThrow()
                    .replaceFirst(".*image: ", "")
                    .replace("\"", "");
            cluster.helm(
                    "", "install", RELEASE, OLD_CHART, "-n", namespace.name(), "--set", "image=" + image, "--wait");
            String selector = namespace.field(SERVICE, ".spec.selector");

            for (String[] command : List.of(
                    new String[] {"upgrade", "--yes"},
                    new String[] {"upgrade", "--yes", "--reset-values"},
                    new String[] {"install"},
                    new String[] {"uninstall", "--yes"})) {
                Program.Ended refused = arkeeper.run(command);
                assertThat(refused.exitCode()).as(refused.output()).isEqualTo(BAD_INPUT);
                assertThat(refused.output()).contains("zookeeper-2.1.6");
            }
            assertThat(namespace.field(SERVICE, ".spec.selector")).isEqualTo(selector);
            assertThat(helmStatus(namespace)).isEqualTo("deployed");
        }
    }

    private static List<String> line(Namespace namespace, String command, String... options) {
        List<String> line = new ArrayList<>(List.of(
                namespace.cluster().helm(), command, RELEASE, CHART, "-n", namespace.name(), "--set", SMALL_SET));
        line.addAll(List.of(options));
        return line;
    }

    private static Program.Ended helm(Namespace namespace, String command, String... options) {
        return Program.run(line(namespace, command, options), "");
    }

    private static String helmStatus(Namespace namespace) {
        return namespace.kubectl(
                "get",
                "secrets",
                "-l",
                "owner=helm,name=" + RELEASE,
                "--sort-by=.metadata.creationTimestamp",
                "-o",
                "jsonpath={.items[-1:].metadata.labels.status}");
    }

    private static void kubectlScale(Namespace namespace, int replicas) {
        namespace.kubectl("scale", SET, "--replicas=" + replicas);
        awaitMembers(namespace, replicas);
    }

    private static void awaitMembers(Namespace namespace, int number) {
        await().atMost(DEADLINE)
                .until(
                        () -> namespace.field(SET, ".status.readyReplicas") + namespace.field(SET, ".status.replicas"),
                        ("" + number + number)::equals);
    }

    private static void assertSucceeds(Arkeeper arkeeper, String... words) {
        Program.Ended ended = arkeeper.run(words);
        assertThat(ended.exitCode()).as(ended.output()).isZero();
    }
}
