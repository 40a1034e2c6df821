package io.arkeeper.systemtest.kube.install;

import static io.arkeeper.systemtest.kube.Namespace.SMALL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.harness.Program;
import io.arkeeper.systemtest.kube.Arkeeper;
import io.arkeeper.systemtest.kube.Cluster;
import io.arkeeper.systemtest.kube.ImageName;
import io.arkeeper.systemtest.kube.Namespace;
import io.arkeeper.testing.Checkout;
import io.arkeeper.testing.TestAuthority;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What docs/platforms.md promises of a running release. */
@Tag("cluster")
final class PlatformsIT {

    private static final String SET = "statefulset/zk-zookeeper";
    private static final String SOFT = "antiAffinity: soft\n";
    private static final String ON_DELETE = "merge: {statefulSet: {spec: {updateStrategy: {type: OnDelete}}}}\n";

    private static void until(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofSeconds(1))
                .until(condition);
    }

    private static void awaitReady(Namespace namespace, int pods) {
        until(() -> namespace.field(SET, ".status.readyReplicas").equals(String.valueOf(pods)));
    }

    private static void awaitVoters(Namespace namespace, int voters) {
        awaitReady(namespace, voters);
        until(() -> namespace.zkCli("zk-zookeeper-0", "config").split(":participant", -1).length == voters + 1);
    }

    private static void awaitNoPods(Namespace namespace) {
        until(() -> namespace.kubectl("get", "pods", "-o", "name").isBlank());
    }

    /** Does not wait for the pods. */
    private static Program.Ended upgrade(Namespace namespace, String values) {
        List<String> arguments = new ArrayList<>(
                List.of("upgrade", "zk", Checkout.chart().toString(), "-n", namespace.name(), "-f", "-"));
        ImageName.ofTests().ifPresent(image -> arguments.addAll(image.asOptions()));
        return namespace.cluster().tryHelm(SMALL + "\n" + values, arguments.toArray(String[]::new));
    }

    private static String succeed(Program.Ended ended) {
        assertThat(ended.exitCode()).as(ended.output()).isZero();
        return ended.output();
    }

    /** Without rbac.create, the members know only the ConfigMap. */
    @Test
    void aParkedEnsemble_returnsWithItsData_alsoWithAnotherNumber() {
        try (Namespace namespace = Cluster.require().namespace("parked")) {
            String values = SOFT + "rbac: {create: false}\n";
            namespace.install("zk", SMALL, values);
            namespace.zkCli("zk-zookeeper-0", "create", "/kept", "before-parking");

            succeed(upgrade(namespace, values + "replicaCount: 0"));
            awaitNoPods(namespace);
            assertThat(upgrade(namespace, values + "replicaCount: 1").output())
                    .contains("the ensemble was stopped with 3 voters");
            succeed(upgrade(namespace, SOFT + "replicaCount: 5"));
            awaitVoters(namespace, 5);
            assertThat(namespace.zkCli("zk-zookeeper-4", "get", "/kept")).contains("before-parking");

            namespace.kubectl("scale", SET, "--replicas=0");
            awaitNoPods(namespace);
            namespace.kubectl("scale", SET, "--replicas=3");
            awaitVoters(namespace, 3);
            assertThat(namespace.zkCli("zk-zookeeper-2", "get", "/kept")).contains("before-parking");
        }
    }

    /** A rendering without a cluster does not know the former number, so members stop and start with servers=7. */
    @Test
    void anEnsembleThatGitOpsHasParked_returnsWithKubectlScale() {
        Cluster cluster = Cluster.require();
        try (Namespace namespace = cluster.namespace("parked")) {
            cluster.apply(namespace.name(), namespace.template("zk", SMALL, SOFT, "observers: 1"));
            awaitReady(namespace, 3);
            namespace.zkCli("zk-zookeeper-0", "create", "/kept", "before-parking");

            cluster.apply(namespace.name(), namespace.template("zk", SMALL, SOFT, "observers: 1", "servers: 0"));
            awaitNoPods(namespace);
            namespace.kubectl("scale", SET, "--replicas=3");

            awaitVoters(namespace, 3);
            assertThat(namespace.zkCli("zk-zookeeper-1", "get", "/kept")).contains("before-parking");
        }
    }

    @Test
    void withTheFirstPodPending_helmRefusesARestart_andTheRepairKeepsTheOtherPods() {
        Cluster cluster = Cluster.require();
        try (Namespace namespace = cluster.namespace("bare")) {
            String stuck = SOFT + "nodeSelector: {example.com/pool: none}\n";
            namespace.install("zk", SMALL, SOFT);
            succeed(upgrade(namespace, stuck + ON_DELETE));
            namespace.deletePods("zk-zookeeper-0");
            succeed(upgrade(namespace, SOFT + ON_DELETE));
            until(() -> namespace.field(SET, ".status.readyReplicas").equals("2")
                    && namespace
                            .field(SET, ".status.updateRevision")
                            .equals(namespace.field(SET, ".status.currentRevision")));
            String last = namespace.pods("zk").get("zk-zookeeper-2");

            for (Cluster each : Cluster.requireEachHelm()) {
                Namespace same = new Namespace(each, namespace.name());
                assertThat(upgrade(same, SOFT + "logLevel: WARN").output())
                        .contains("has 2 of 3 pods ready", "config-checksum changes", "set checkQuorum to false");
                succeed(each.tryHelm(
                        SMALL + "\n" + SOFT
                                + ImageName.ofTests().map(ImageName::asValues).orElse(""),
                        "upgrade",
                        "zk",
                        Checkout.chart().toString(),
                        "-n",
                        namespace.name(),
                        "-f",
                        "-",
                        "--dry-run=server"));
            }

            succeed(upgrade(namespace, SOFT + "logLevel: WARN\n" + ON_DELETE));
            namespace.deletePods("zk-zookeeper-0");
            awaitReady(namespace, 3);
            assertThat(namespace.pods("zk")).containsEntry("zk-zookeeper-2", last);
            succeed(upgrade(namespace, SOFT + "logLevel: WARN"));
            namespace.kubectl("rollout", "status", SET, "--timeout=5m");
            assertThat(namespace.pods("zk").get("zk-zookeeper-2")).isNotEqualTo(last);
        }
    }

    /** Chart 0.6.0 wrote this record for a release of 0.3.0. No pod needs to start. */
    @Test
    void aReleaseWithIgnoredValues_keepsItsUserGroupRegistryAndClaims() {
        String chart = Checkout.chart().toString();
        String ignored = "containerSecurityContext.runAsUser=fe675fe7,global.cattle.systemDefaultRegistry=58fb1d75,"
                + "podSecurityContext.fsGroup=fe675fe7,volumePermissions.enabled=b5bea41b";
        String pending = "servers: 1\nnodeSelector: {example.com/pool: none}\n";
        String values = pending + """
                commonLabels: {team: a}
                podSecurityContext: {fsGroup: 1001}
                containerSecurityContext: {runAsUser: 1001}
                volumePermissions: {enabled: true}
                global: {cattle: {systemDefaultRegistry: rancher.invalid}}
                """;
        String kept = ".spec.template.spec['securityContext','initContainers']}{.spec.volumeClaimTemplates";
        for (Cluster cluster : Cluster.requireEachHelm()) {
            try (Namespace namespace = cluster.namespace("kept")) {
                cluster.helm(SMALL + "\n" + pending, "install", "zk", chart, "-n", namespace.name(), "-f", "-");
                namespace.kubectl("annotate", SET, "arkeeper.io/ignored-values=" + ignored);
                String before = namespace.field(SET, kept);
                assertThat(before).contains("\"fsGroup\":1000", "datadir");

                for (int upgrade = 1; upgrade <= 3; upgrade++) {
                    assertThat(succeed(upgrade(namespace, values))).contains("The chart that created this release");
                    assertThat(namespace.field(SET, kept)).isEqualTo(before);
                    assertThat(namespace.image("zk")).doesNotContain("rancher");
                }
                assertThat(succeed(new Arkeeper(namespace, "zk").run("upgrade", "--dry-run")))
                        .contains("nothing changes");

                namespace.kubectl("annotate", SET, "arkeeper.io/ignored-values-");
                succeed(upgrade(namespace, values));
                assertThat(namespace.field(SET, kept)).contains("\"fsGroup\":1001", "volume-permissions");
            }
        }
    }

    @Test
    void aMemberRunsAsTheGivenUser_withLabelledClaims_andReloadsItsBundleOfCas() {
        Cluster cluster = Cluster.require();
        try (Namespace namespace = cluster.namespace("bundle")) {
            TestAuthority old = new TestAuthority("House");
            TestAuthority renewed = new TestAuthority("House");
            mount(namespace, old, old.certificate());
            namespace.install("zk", SMALL, """
                    servers: 1
                    commonLabels: {team: a}
                    podSecurityContext: {fsGroup: 1002}
                    containerSecurityContext: {runAsUser: 1001, runAsGroup: 1003}
                    volumePermissions: {enabled: true}
                    # The init container gets this mount too, and cannot change it.
                    extraVolumeMounts: [{name: datadir, subPath: .snapshot, mountPath: /snapshot, readOnly: true}]
                    tls: {enabled: true, existingSecret: issued, caBundle: {existingConfigMap: cas, key: all.pem}}
                    """);
            assertThat(namespace.kubectl(
                            "exec", "zk-zookeeper-0", "--", "busybox", "stat", "-c", "%u:%g", "/var/lib/zookeeper"))
                    .contains("1001:1003");
            assertThat(namespace.kubectl("logs", "zk-zookeeper-0", "-c", "volume-permissions"))
                    .contains("/snapshot: Read-only file system");
            assertThat(namespace.field("pvc/datadir-zk-zookeeper-0", ".metadata.labels.team"))
                    .isEqualTo("a");
            assertThat(succeed(new Arkeeper(namespace, "zk").run("upgrade", "--dry-run")))
                    .contains("nothing changes");

            mount(namespace, renewed, old.certificate() + renewed.certificate());
            until(() ->
                    namespace.kubectl("logs", "zk-zookeeper-0").matches("(?s).*uses the new certificate.*, 2 CAs.*"));
            namespace.test("zk");
        }
    }

    /** The Secret has no ca.crt, so only the bundle can have the CAs. */
    private static void mount(Namespace namespace, TestAuthority issuer, String bundle) {
        String domain = ".%s.svc.cluster.local".formatted(namespace.name());
        TestAuthority.Issued issued =
                issuer.issue("zk-zookeeper", "*.zk-zookeeper-headless" + domain, "zk-zookeeper" + domain);
        namespace.cluster().apply(namespace.name(), """
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: cas}
                data:
                  all.pem: |
                %s---
                apiVersion: v1
                kind: Secret
                metadata: {name: issued}
                stringData:
                  tls.crt: |
                %s  tls.key: |
                %s""".formatted(
                bundle.indent(4), issued.certificate().indent(4), issued.key().indent(4)));
    }
}
