package io.arkeeper.systemtest.kube.upgrade;

import static io.arkeeper.systemtest.kube.Namespace.SMALL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.harness.Program;
import io.arkeeper.systemtest.kube.Arkeeper;
import io.arkeeper.systemtest.kube.Cluster;
import io.arkeeper.systemtest.kube.Namespace;
import io.arkeeper.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** After an edit with kubectl or a rollback with Helm, the command's messages are true, and the commands in them work. */
@Tag("cluster")
final class EditsAndRollbacksIT {

    private static final String RELEASE = "myzk";
    private static final String SET = "statefulset/myzk-zookeeper";
    private static final String ONE = "servers: 1";
    private static final String VARIABLES = ".spec.template.spec.containers[0].env[*].name";

    @TempDir
    private Path directory;

    static List<Cluster> eachHelm() {
        return Cluster.requireEachHelm();
    }

    @ParameterizedTest
    @MethodSource("eachHelm")
    void addedFieldsStay_andTheValuesOfARefusedRevisionCanBeDropped(Cluster cluster) throws IOException {
        try (Namespace namespace = cluster.namespace("edits")) {
            Arkeeper arkeeper = new Arkeeper(namespace, RELEASE);
            namespace.install(RELEASE, SMALL, ONE);
            namespace.kubectl("set", "env", SET, "TZ=UTC");
            namespace.kubectl("set", "resources", SET, "--limits=memory=600Mi");
            String larger = "resources.requests.memory=1Gi";

            Program.Ended refused = arkeeper.run("upgrade", "--dry-run", "--set", larger);
            assertThat(refused.exitCode()).isEqualTo(2);
            assertThat(refused.output()).contains("containers[zookeeper].resources.limits.memory");

            String chart = Checkout.chart().toString();
            assertThat(cluster.tryHelm(
                                    "",
                                    "upgrade",
                                    RELEASE,
                                    chart,
                                    "-n",
                                    namespace.name(),
                                    "--reuse-values",
                                    "--set",
                                    larger)
                            .exitCode())
                    .isNotZero();
            String next =
                    arkeeper.run("upgrade", "--yes", "--set", "logLevel=DEBUG").output();
            assertThat(next).contains("keeps its values of resources.requests.memory. ");

            assertThat(follow(cluster, "'(helm get values [^']+)'", next))
                    .contains("stays until you remove it with kubectl: template.spec.containers[zookeeper].env[TZ]")
                    .doesNotContain("edited by hand");
            assertThat(namespace.field(SET, VARIABLES)).contains("TZ");
        }
    }

    @Test
    void aRollbackOfHelm4ThatConflictsWithTheCommandIsRepaired() throws IOException {
        Cluster cluster = eachHelm().stream()
                .filter(each -> each.helm("", "version", "--short").startsWith("v4"))
                .findFirst()
                .orElseThrow(() -> Cluster.skip("there is no Helm 4"));
        try (Namespace namespace = cluster.namespace("conflict")) {
            Arkeeper arkeeper = new Arkeeper(namespace, RELEASE);
            namespace.install(RELEASE, SMALL, ONE);
            String first = namespace.field(SET, ".spec.template");
            namespace.upgrade(RELEASE, SMALL, ONE, "logLevel: WARN");
            assertThat(arkeeper.run("upgrade", "--yes", "--set", "logLevel=DEBUG,podAnnotations.team=search")
                            .exitCode())
                    .isZero();
            assertThat(cluster.tryHelm("", "rollback", RELEASE, "1", "-n", namespace.name())
                            .output())
                    .contains("conflict with \"java\"");

            follow(cluster, "`(helm rollback [^`]+)`", arkeeper.run("doctor").output());

            assertThat(namespace.field(SET, ".spec.template")).isEqualTo(first);
            assertThat(arkeeper.run("doctor").output()).doesNotContain("release-failed");
        }
    }

    @Test
    void aRollbackThatTakesAwayTheMembersCertificateIsRepaired() throws IOException {
        Cluster cluster = Cluster.require();
        try (Namespace namespace = cluster.namespace("rollback")) {
            Arkeeper arkeeper = new Arkeeper(namespace, RELEASE);
            namespace.install(RELEASE, SMALL);
            String secrets = cluster.helm(
                    "tls: {enabled: true}",
                    "template",
                    RELEASE,
                    Checkout.chart().toString(),
                    "--namespace=" + namespace.name(),
                    "--values=-",
                    "--show-only=templates/secret-tls.yaml");
            cluster.apply(secrets.replace("myzk-zookeeper-tls", "corp"));
            namespace.upgrade(RELEASE, SMALL, "tls: {enabled: true, existingSecret: corp}");
            cluster.helm("", "rollback", RELEASE, "1", "-n", namespace.name());

            String advice = await().atMost(Duration.ofMinutes(3))
                    .until(() -> arkeeper.run("doctor").output(), said -> said.contains("tls.existingSecret=corp"));

            assertThat(follow(cluster, "`(arkeeper upgrade [^`]+)`", advice)).contains("3 of 3 voters serve");
        }
    }

    /** Runs the command in a message with this cluster's Helm, and agrees to its question. */
    private String follow(Cluster cluster, String pattern, String message) throws IOException {
        Matcher command = Pattern.compile(pattern).matcher(message);
        assertThat(command.find()).as(message).isTrue();
        Path helm = Path.of(cluster.helm());
        Files.createSymbolicLink(directory.resolve("helm"), helm.toAbsolutePath());
        String script = "cd '%s' && PATH='%1$s:%s':$PATH && %s"
                .formatted(directory, Arkeeper.folder(), command.group(1).replace("../arkeeper ", "arkeeper "));
        Program.Ended ended = Program.run(List.of("sh", "-c", script), "y\n");
        assertThat(ended.exitCode()).as(ended.output()).isZero();
        return ended.output();
    }
}
