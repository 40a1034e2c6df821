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
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plain Helm and {@code arkeeper upgrade} refuse the same changes: those that lose data or split the ensemble. */
@Tag("cluster")
final class RefusedChangesIT {

    private static final String RELEASE = "myzk";
    private static final String SET = "statefulset/myzk-zookeeper";
    private static final String ACCEPTED = "accepted";

    /** The ensemble's state, the change, and a pattern that both refusals contain. */
    private static final String CASES = """
            formed          | serverPort=2999                | serverPort is 2888 and would become 2999
            formed          | leaderElectionPort=3999        | leaderElectionPort is 3888 and would become 3999
            formed          | clusterDomain=wrong.test       | clusterDomain is cluster.local and would become wrong.test
            formed          | nameOverride=zk                | would be called myzk instead of myzk-zookeeper
            formed          | fullnameOverride=other         | would be called other instead of myzk-zookeeper
            formed          | storage=500Mi                  | volumes cannot shrink
            formed          | storageClass=other             | storage.?[cC]lass
            formed          | txnLog.storage=1Gi             | txnlog
            formed          | ephemeral=true                 | datadir
            formed          | claimSelector.matchLabels.a=b  | claimSelector of datadir would change|datadir would have other selector
            formed          | appLabel=zookeeper             | Services would select none
            formed          | image.tag=3.10.0-0.5.0,image.digest= | has members of 0.5.0, expected 0.6.0
            formed          | fullnameOverride=myzk-zookeeper,clientPort=2182 | accepted
            formed          | servers=1                      | accepted
            first pod down  | servers=1                      | 1 voter now|may have the only copies
            no quorum       | serverPort=2999                | serverPort is 2888 and would become 2999
            pods deleted    | serverPort=2999                | serverPort is 2888 and would become 2999
            pods deleted    | servers=1                      | 1 voter now|may have the only copies
            old image       | checkQuorum=false,checkSelectors=false | myzk-zookeeper has members of 0.5.0, expected 0.6.0
            without token   | servers=1                      | without rbac.create
            domain changed  | clusterDomain=cluster.local    | accepted
            domain changed  | clusterDomain=third.test       | clusterDomain is wrong.test and would become third.test
            never formed    | clusterDomain=cluster.local,serverPort=2999 | accepted
            never formed    | fullnameOverride=other         | would be called other instead of myzk-zookeeper
            formed later    | clusterDomain=wrong.test       | clusterDomain is cluster.local and would become wrong.test
            port changed    | serverPort=2888                | accepted
            port changed    | serverPort=2777                | serverPort is 2999 and would become 2777
            parked          | leaderElectionPort=3999        | leaderElectionPort is 3888 and would become 3999
            """;

    private static List<Cluster> helms;

    @TempDir
    private Path directory;

    @BeforeAll
    static void requireCluster() {
        helms = Cluster.requireEachHelm();
    }

    @Test
    void anEnsembleThatHasFormed_alsoWithMembersDown() {
        try (Namespace namespace = Cluster.require().namespace("refused")) {
            namespace.install(RELEASE, SMALL, "appLabel: arkeeper", "claimRetention: {whenScaled: Delete}");
            check("formed", namespace);

            stop(namespace, 0);
            awaitReady(namespace, "2");
            check("first pod down", namespace);

            stop(namespace, 1);
            awaitReady(namespace, "");
            check("no quorum", namespace);

            namespace.kubectl("create", "quota", "none", "--hard=pods=0");
            namespace.kubectl("wait", "--for=jsonpath={.status.hard.pods}=0", "quota/none");
            namespace.deletePods("--all", "--now");
            check("pods deleted", namespace);

            namespace.kubectl(
                    "set", "image", SET, "zookeeper=arkeeper/zookeeper:3.10.0-0.5.0"); // the quota allows no pod
            check("old image", namespace);
        }
    }

    @Test
    void aDomainThatWasChangedWithoutTheCheck() throws IOException {
        try (Namespace namespace = Cluster.require().namespace("refused")) {
            namespace.install(RELEASE, SMALL, "rbac: {create: false}");
            check("without token", namespace);

            upgrade(namespace, uncheckedChart(), "clusterDomain=wrong.test");
            await().atMost(Duration.ofMinutes(3))
                    .until(() -> namespace.field(SET, ".status.updatedReplicas").equals("1"));
            check("domain changed", namespace);
        }
    }

    @Test
    void anEnsembleThatFormsLater_andAPortThatWasChangedWithoutTheCheck() throws IOException {
        try (Namespace namespace = Cluster.require().namespace("refused")) {
            namespace.begin(RELEASE, SMALL, "servers: 1", "clusterDomain: wrong.test");
            await().atMost(Duration.ofMinutes(3))
                    .ignoreExceptionsInstanceOf(AssertionError.class)
                    .until(() -> namespace.kubectl("logs", "myzk-zookeeper-0").contains("WAITING_FOR_NAME"));
            check("never formed", namespace);
            acceptsWithoutFurtherPermissions(namespace, "clusterDomain=cluster.local");

            upgrade(namespace, Checkout.chart(), "clusterDomain=cluster.local");
            namespace.kubectl("rollout", "status", SET, "--timeout=5m");
            check("formed later", namespace);
            acceptsWithoutFurtherPermissions(namespace, "logLevel=DEBUG");

            upgrade(namespace, uncheckedChart(), "serverPort=2999");
            namespace.kubectl("rollout", "status", SET, "--timeout=5m");
            check("port changed", namespace);

            upgrade(namespace, Checkout.chart(), "servers=0");
            namespace.kubectl("wait", "--for=delete", "pod/myzk-zookeeper-0", "--timeout=3m");
            check("parked", namespace);
        }
    }

    private static void check(String state, Namespace namespace) {
        List<String[]> cases = CASES.lines()
                .map(line -> line.split(" +[|] ", -1))
                .filter(row -> row[0].equals(state))
                .toList();
        assertThat(cases).isNotEmpty();
        SoftAssertions.assertSoftly(softly -> {
            for (String[] row : cases) {
                expect(
                        softly,
                        "arkeeper",
                        row,
                        new Arkeeper(namespace, RELEASE).run("upgrade", "--dry-run", "--set", row[1]));
                for (Cluster helm : helms) {
                    expect(
                            softly,
                            helm.helm(),
                            row,
                            helm.tryHelm("", upgradeLine(namespace, Checkout.chart(), row[1], "--dry-run=server")));
                }
            }
        });
    }

    /** As a user that may read only the kinds of the release's objects, and list only Helm's records. */
    private static void acceptsWithoutFurtherPermissions(Namespace namespace, String change) {
        namespace.cluster().apply(namespace.name(), """
                apiVersion: rbac.authorization.k8s.io/v1
                kind: Role
                metadata: {name: deployer}
                rules:
                  - {apiGroups: [""], resources: [secrets], verbs: [get, list]}
                  - apiGroups: ["", apps, policy, rbac.authorization.k8s.io]
                    resources: [configmaps, services, serviceaccounts, statefulsets, poddisruptionbudgets, roles, rolebindings]
                    verbs: [get]
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: RoleBinding
                metadata: {name: deployer}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: deployer}
                subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: deployer}]
                """);
        String[] line = upgradeLine(namespace, Checkout.chart(), change, "--dry-run=server", "--kube-as-user=deployer");
        // the API server learns of the binding a moment later
        await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> helms.forEach(helm -> helm.helm("", line)));
    }

    private static void expect(SoftAssertions softly, String tool, String[] row, Program.Ended ended) {
        String what = "%s, %s, with %s: %s".formatted(row[0], row[1], tool, ended.output());
        if (row[2].equals(ACCEPTED)) {
            softly.assertThat(ended.exitCode()).as("%s", what).isZero();
        } else {
            softly.assertThat(ended.exitCode()).as("%s", what).isNotZero();
            softly.assertThat(ended.output())
                    .as("%s, %s, with %s", row[0], row[1], tool)
                    .containsPattern(row[2]);
        }
    }

    private static void upgrade(Namespace namespace, Path chart, String change) {
        namespace.cluster().helm("", upgradeLine(namespace, chart, change));
    }

    private static String[] upgradeLine(Namespace namespace, Path chart, String change, String... options) {
        List<String> line = new ArrayList<>(List.of("upgrade", RELEASE, chart.toString(), "-n", namespace.name()));
        line.addAll(List.of("--reset-then-reuse-values", "--set", change));
        line.addAll(List.of(options));
        return line.toArray(String[]::new);
    }

    /** A chart that applies another address without asking, as GitOps tools do. */
    private Path uncheckedChart() throws IOException {
        Path copy = directory.resolve("zookeeper");
        try (Stream<Path> files = Files.walk(Checkout.chart())) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(Checkout.chart().relativize(file)));
            }
        }
        Files.writeString(copy.resolve("files/quorum-checked"), "true");
        return copy;
    }

    /** The pod stays, and its member cannot start again. */
    private static void stop(Namespace namespace, int ordinal) {
        String pod = "pod/myzk-zookeeper-" + ordinal;
        namespace.kubectl("set", "image", pod, "zookeeper=localhost:1/missing:1");
        await().atMost(Duration.ofMinutes(3))
                .until(() -> namespace
                        .field(pod, ".status.containerStatuses[0].state.running")
                        .isEmpty());
    }

    private static void awaitReady(Namespace namespace, String pods) {
        await().atMost(Duration.ofMinutes(3))
                .until(() -> namespace.field(SET, ".status.readyReplicas").equals(pods));
    }
}
