package io.arkeeper.systemtest.kube.chart;

import static io.arkeeper.systemtest.kube.Namespace.SMALL;
import static io.arkeeper.systemtest.kube.Namespace.SMALL_SET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.systemtest.harness.Program;
import io.arkeeper.systemtest.kube.AgedCertificates;
import io.arkeeper.systemtest.kube.Arkeeper;
import io.arkeeper.systemtest.kube.Cluster;
import io.arkeeper.systemtest.kube.Namespace;
import io.arkeeper.testing.Checkout;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A value that keeps an ensemble from serving is named, and the way out that is printed works. */
@Tag("cluster")
final class WrongValuesIT {

    private Namespace namespace;
    private Arkeeper arkeeper;

    @BeforeEach
    void createNamespace() {
        namespace = Cluster.require().namespace("wrong");
        arkeeper = new Arkeeper(namespace, "myzk");
    }

    @AfterEach
    void removeNamespace() {
        if (namespace != null) {
            namespace.close();
        }
    }

    private String ends(int exitCode, String... words) {
        Program.Ended ended = arkeeper.run(words);
        assertThat(ended.exitCode()).as(ended.output()).isEqualTo(exitCode);
        return ended.output();
    }

    private void awaitDiagnosis(String text) {
        await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(3))
                .untilAsserted(() -> assertThat(arkeeper.run("doctor").output()).contains(text));
    }

    @Test
    void aWrongClusterDomain_isCorrectedByAnUpgrade_alsoAfterTheEnsembleHasFormed() {
        assertThat(ends(0, "preflight", "--set", SMALL_SET + ",clusterDomain=corp.local"))
                .contains("clusterDomain is corp.local");
        namespace.begin("myzk", SMALL, "clusterDomain: corp.local");
        awaitDiagnosis("set clusterDomain=cluster.local");

        ends(0, "upgrade", "--yes", "--set", "clusterDomain=cluster.local");
        namespace.zkCli("myzk-zookeeper-0", "create", "/kept", "yes");

        namespace.cluster().helm("", "uninstall", "myzk", "-n", namespace.name(), "--wait");
        namespace.begin("myzk", SMALL, "clusterDomain: corp.local");
        awaitDiagnosis("set clusterDomain=cluster.local");

        ends(0, "upgrade", "--yes", "--set", "clusterDomain=cluster.local");
        assertThat(namespace.zkCli("myzk-zookeeper-1", "get", "/kept").lines()).contains("yes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"cluster.local", "old.example"})
    void volumesFromAnotherClusterDomain_startAfterTheUpgradeThatTheMembersName(String clusterDomain) {
        namespace.install("myzk", SMALL);
        namespace.zkCli("myzk-zookeeper-0", "create", "/kept", "yes");
        String rename = "busybox sed -i s/cluster.local/old.example/ /var/lib/zookeeper/conf/zoo.cfg.dynamic.*";
        namespace.pods("myzk").keySet().forEach(pod -> namespace.kubectl("exec", pod, "--", "sh", "-c", rename));
        namespace.cluster().helm("", "uninstall", "myzk", "-n", namespace.name(), "--wait", "--cascade=foreground");

        String origin = "restoredFrom=%s/myzk-zookeeper".formatted(namespace.name());
        namespace.begin("myzk", SMALL, "clusterDomain: " + clusterDomain);
        awaitDiagnosis(origin);

        ends(0, "upgrade", "--yes", "--set", "clusterDomain=cluster.local," + origin);
        assertThat(namespace.zkCli("myzk-zookeeper-1", "get", "/kept").lines()).contains("yes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"upgrade", "install", "helm"})
    void certificatesFromAClockThatWasAhead_areIssuedAgainByTheSameCa(String way) throws Exception {
        String values = SMALL_SET + ",servers=1,tls.enabled=true";
        ends(0, "install", "--set", values);
        String authority = namespace.field("secret/myzk-zookeeper-tls-ca", ".data");
        AgedCertificates.endAt(
                namespace, Instant.now().plus(Duration.ofDays(365).plusHours(8)));
        namespace.deletePods("myzk-zookeeper-0");
        awaitDiagnosis("its log's last line names the setting");
        await().atMost(Duration.ofMinutes(1))
                .until(() ->
                        namespace.kubectl("logs", "myzk-zookeeper-0").contains("tls.selfSignedDays changed by one"));

        switch (way) {
            case "upgrade" -> assertThat(ends(0, "upgrade", "--yes")).contains("it is valid only from");
            case "install" -> {
                ends(0, "uninstall", "--yes");
                assertThat(ends(0, "install", "--set", values)).contains("it is valid only from");
            }
            default -> {
                // With --wait, Helm 4 would fail at once for the pod that still crashes.
                String chart = Checkout.chart().toString();
                namespace
                        .cluster()
                        .helm(
                                "",
                                "upgrade",
                                "myzk",
                                chart,
                                "-n",
                                namespace.name(),
                                "--reuse-values",
                                "--set",
                                "tls.selfSignedDays=366");
                namespace.kubectl("rollout", "status", "statefulset/myzk-zookeeper", "--timeout=5m");
            }
        }

        assertThat(ends(ExitCode.NO_SPARE, "status")).contains("the only voter serves");
        assertThat(namespace.field("secret/myzk-zookeeper-tls-ca", ".data")).isEqualTo(authority);
    }

    @Test
    void aParkedEnsemble_isNoFault_andReturnsWithItsData() {
        ends(0, "install", "--set", SMALL_SET + ",servers=1");
        namespace.zkCli("myzk-zookeeper-0", "create", "/kept", "yes");

        assertThat(ends(2, "scale", "0")).contains("not confirmed");
        assertThat(ends(0, "scale", "0", "--yes")).contains("is parked");
        assertThat(arkeeper.run("doctor").output()).contains("parked").doesNotContain("no-quorum", "unused-claims");

        ends(0, "scale", "1");
        assertThat(namespace.zkCli("myzk-zookeeper-0", "get", "/kept").lines()).contains("yes");
    }

    @Test
    void aStorageClassThatDoesNotExist_needsANewInstallation() {
        namespace.begin("myzk", SMALL, "servers: 1", "storageClass: misspelled");
        awaitDiagnosis("no upgrade can change storageClass");

        assertThat(ends(2, "upgrade", "--yes", "--set", "storageClass=")).contains("--delete-data', and then");

        ends(0, "uninstall", "--delete-data", "--yes");
        ends(0, "install", "--set", SMALL_SET + ",servers=1");
    }

    @Test
    void aJvmThatDoesNotStart_showsItsLastLines_andTheWayBack() {
        ends(0, "install", "--set", SMALL_SET + ",servers=1");
        String options = "extraEnv[0].name=JAVA_TOOL_OPTIONS,extraEnv[0].value=";

        assertThat(ends(8, "upgrade", "--yes", "--set", options + "-Dpassword=hidden -XX:+NoSuchOption"))
                .containsSubsequence("the JVM did not start", "Unrecognized VM option", "helm rollback myzk 1");
        assertThat(arkeeper.run("doctor").output())
                .contains("Unrecognized VM option")
                .doesNotContain("hidden", "stack trace");

        ends(0, "upgrade", "--yes", "--set", options + "-Duser.language=en");
    }
}
