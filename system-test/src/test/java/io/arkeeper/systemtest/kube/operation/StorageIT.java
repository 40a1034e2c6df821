package io.arkeeper.systemtest.kube.operation;

import static io.arkeeper.systemtest.kube.Namespace.SMALL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.harness.Program;
import io.arkeeper.systemtest.harness.RunningProgram;
import io.arkeeper.systemtest.kube.Arkeeper;
import io.arkeeper.systemtest.kube.Cluster;
import io.arkeeper.systemtest.kube.Namespace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An ensemble on the volumes that {@code volumes} prints, and their enlargement. The test plays the storage driver.
 *
 * <p>It creates cluster-wide objects, and pods that run as root with a folder of the node.
 */
@Tag("cluster")
final class StorageIT {

    private static final String RELEASE = "myzk";
    private static final String VOTERS = "statefulset/myzk-zookeeper";
    private static final String OBSERVERS = VOTERS + "-observer";
    private static final String SELECTOR = "claimSelector: {matchLabels: {use: myzk}}\n";
    private static final String VALUES = SMALL + SELECTOR + "observers: 1\ntxnLog: {storage: 500Mi}\n";
    private static final String[] GROW = {"upgrade", "--yes", "--set", "storage=2Gi"};

    @TempDir
    private Path directory;

    private Cluster cluster;
    private Namespace namespace;
    private Arkeeper arkeeper;

    @Test
    void anEnsembleFormsOnLocalVolumes_whichGrowWithoutARestart() throws IOException {
        cluster = Cluster.require();
        if (Cluster.variable("ARKEEPER_TEST_CHANGES_CLUSTER").isEmpty()) {
            throw Cluster.skip("ARKEEPER_TEST_CHANGES_CLUSTER is not set, and this test creates folders on the nodes");
        }
        List<String> nodes = words(cluster.kubectl("get", "nodes", "-o", "jsonpath={.items[*].metadata.name}"));
        try (Namespace created = cluster.namespace("storage")) {
            namespace = created;
            arkeeper = new Arkeeper(namespace, RELEASE);
            try {
                String classes = installOnLocalVolumes(nodes);
                Map<String, String> pods = pods();
                refusals(classes);
                interruption();
                growth();
                assertThat(pods()).hasSize(4).isEqualTo(pods);
                assertThat(namespace.zkCli("myzk-zookeeper-observer-0", "get", "/kept"))
                        .contains("before");
                namespace.upgrade(RELEASE, SMALL.replace("1Gi", "2048Mi"), "observers: 1", classes);
            } finally {
                namespace.kubectl("delete", "statefulsets,pods", "--all");
                onNodes(nodes, "clean", "rm -rf " + folder() + "/*");
                if (Files.exists(objects())) {
                    cluster.kubectl(
                            "delete",
                            "--ignore-not-found",
                            "--wait=false",
                            "-f",
                            objects().toString());
                }
            }
        }
    }

    /** Returns the values that the command names. */
    private String installOnLocalVolumes(List<String> nodes) throws IOException {
        Path values = Files.writeString(directory.resolve("values.yaml"), VALUES);
        String command =
                String.join(" ", arkeeper.line("volumes", "-f", values.toString(), "--nodes", String.join(",", nodes)));
        Program.Ended printed = Program.run(
                List.of("env", "LC_ALL=C.UTF-8", "bash", "-o", "pipefail"),
                "%s --folder \"%s/it's 数据: #1\" | tee %s | kubectl apply -f -".formatted(command, folder(), objects()));
        System.out.println(printed.output());
        assertThat(printed.exitCode()).as(printed.output()).isZero();
        List<String> lines = printed.output().lines().map(String::strip).toList();
        onNodes(
                nodes,
                "folders",
                lines.stream().filter(line -> line.startsWith("mkdir")).collect(Collectors.joining(" && ")));
        String classes = lines.stream()
                .filter(line -> line.startsWith("--set "))
                .findFirst()
                .orElseThrow()
                .replaceFirst(
                        "--set storageClass=(.*),txnLog.storageClass=(.*)",
                        SELECTOR + "storageClass: $1\ntxnLog: {storage: 500Mi, storageClass: $2}");
        namespace.install(RELEASE, SMALL, "observers: 1", classes);
        namespace.zkCli("myzk-zookeeper-0", "create", "/kept", "before");
        assertThat(words(namespace.field("pvc", ".items[*].spec.volumeName")))
                .hasSize(8)
                .allMatch(volume -> volume.startsWith(namespace.name() + ".myzk."));
        return classes;
    }

    private void refusals(String classes) {
        assertThatThrownBy(() -> namespace.upgrade(RELEASE, SMALL.replace("1Gi", "2Gi"), "observers: 1", classes))
                .hasMessageContaining("run 'arkeeper upgrade myzk -n %s --set storage=2Gi'", namespace.name());
        assertEnds(2, arkeeper.run(GROW), "does not have allowVolumeExpansion: true");
        cluster.kubectl(
                "patch", "storageclass", namespace.name() + ".myzk.datadir", "-p", "{\"allowVolumeExpansion\": true}");
        assertEnds(
                0,
                arkeeper.run("upgrade", "--dry-run", "--set", "storage=2Gi"),
                "no pod restarts",
                "enlarge claim datadir-myzk-zookeeper-observer-0: 1Gi");
        assertThat(requests()).containsOnly("1Gi", "500Mi");
    }

    /** A finalizer holds the command after it has deleted the StatefulSet of the voters. */
    private void interruption() {

        namespace.kubectl(
                "patch",
                "pvc/datadir-myzk-zookeeper-0",
                "--type=merge",
                "-p",
                "metadata: {ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: myzk-zookeeper, uid: %s}]}"
                        .formatted(namespace.field(VOTERS, ".metadata.uid")));
        namespace.kubectl("patch", OBSERVERS, "--type=merge", "-p", "metadata: {finalizers: [arkeeper.io/test]}");
        try (RunningProgram upgrade = arkeeper.begin(GROW)) {
            upgrade.awaitTold("its pods keep running")
                    .awaitMoment(
                            "both are deleted",
                            () -> !namespace
                                    .field(OBSERVERS, ".metadata.deletionTimestamp")
                                    .isEmpty())
                    .kill();
        } finally {
            namespace.kubectl("patch", OBSERVERS, "--type=json", "-p", "- {op: remove, path: /metadata/finalizers/0}");
        }
        String advice = "run `arkeeper upgrade myzk -n %s` again".formatted(namespace.name());
        assertEnds(5, arkeeper.run("status"), advice);
        assertEnds(5, arkeeper.run("doctor"), advice);
        assertThat(namespace.zkCli("myzk-zookeeper-1", "config")).contains(":observer");
    }

    private void growth() throws IOException {
        assertEnds(
                10,
                arkeeper.run("upgrade", "--yes", "--set", "storage=2Gi", "--timeout", "15"),
                "it is created again as it was",
                "claim datadir-myzk-zookeeper-0 has 1Gi, expected 2Gi",
                "4 volumes have not grown yet");
        assertThat(requests()).containsOnly("2Gi", "500Mi");
        assertThat(words(namespace.field(
                        "statefulsets", ".items[*].spec.volumeClaimTemplates[*].spec.resources.requests.storage")))
                .containsExactly("2Gi", "500Mi", "2Gi", "500Mi");
        try (RunningProgram again = arkeeper.begin(GROW)) {
            again.awaitTold("waiting for the storage driver to enlarge 4 volumes");
            for (String pod : pods().keySet()) {
                resize("datadir-" + pod);
            }
            assertEnds(0, again.awaitEnd(), "nothing changes", "was acknowledged");
        }
        assertThat(namespace.field("pvc", ".items[*].metadata.deletionTimestamp"))
                .isBlank();
        assertThat(words(namespace.field("pods", ".items[*].metadata.ownerReferences[*].uid")))
                .containsOnly(namespace.field(VOTERS, ".metadata.uid"), namespace.field(OBSERVERS, ".metadata.uid"));
        assertThat(namespace.kubectl("get", "configmaps")).doesNotContain("saved-statefulsets");
    }

    private void resize(String claim) throws IOException {
        String path = "/api/v1/namespaces/%s/persistentvolumeclaims/%s".formatted(namespace.name(), claim);
        String grown = cluster.kubectl("get", "--raw", path)
                .replace("\"capacity\":{\"storage\":\"1Gi\"}", "\"capacity\":{\"storage\":\"2Gi\"}");
        cluster.kubectl(
                "replace",
                "--validate=false",
                "--raw",
                path + "/status",
                "-f",
                Files.writeString(directory.resolve("claim.json"), grown).toString());
    }

    /** Runs a shell line as root on each node, with the test's folder. */
    private void onNodes(List<String> nodes, String job, String line) {
        String image = namespace
                .template(RELEASE, SMALL)
                .lines()
                .filter(text -> text.strip().startsWith("image:"))
                .findFirst()
                .orElseThrow();
        for (int i = 0; i < nodes.size(); i++) {
            cluster.apply(namespace.name(), """
                    apiVersion: v1
                    kind: Pod
                    metadata: {name: %s-%d, labels: {job: %s}}
                    spec:
                      nodeName: %s
                      restartPolicy: Never
                      securityContext: {runAsUser: 0}
                      volumes: [{name: node, hostPath: {path: %s, type: DirectoryOrCreate}}]
                      containers:
                        - name: shell
                          %s
                          command: [sh, -c, '%s']
                          volumeMounts: [{name: node, mountPath: %s}]
                    """.formatted(
                            job, i, job, nodes.get(i), folder(), image.strip(), line.replace("'", "''"), folder()));
        }
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> words(namespace.field("pods", ".items[*].status.phase")).stream()
                        .allMatch(Set.of("Succeeded", "Failed")::contains));
        assertThat(words(namespace.field("pods", ".items[*].status.phase")))
                .as(namespace.kubectl("logs", "-l", "job=" + job))
                .containsOnly("Succeeded");
        namespace.kubectl("delete", "pods", "-l", "job=" + job);
    }

    /** The id of each pod, and how often its container was restarted. */
    private Map<String, String> pods() {
        return namespace
                .kubectl(
                        "get",
                        "pods",
                        "--no-headers",
                        "-o",
                        "custom-columns=N:.metadata.name,U:.metadata.uid,R:.status.containerStatuses[0].restartCount")
                .lines()
                .map(line -> line.split(" +", 2))
                .collect(Collectors.toMap(pod -> pod[0], pod -> pod[1]));
    }

    private List<String> requests() {
        return words(namespace.field("pvc", ".items[*].spec.resources.requests.storage"));
    }

    private String folder() {
        return "/var/tmp/" + namespace.name();
    }

    private Path objects() {
        return directory.resolve("volumes.yaml");
    }

    private static List<String> words(String text) {
        return List.of(text.strip().split("\\s+"));
    }

    private static void assertEnds(int exitCode, Program.Ended ended, String... said) {
        assertThat(ended.output()).contains(said);
        assertThat(ended.exitCode()).as(ended.output()).isEqualTo(exitCode);
    }
}
