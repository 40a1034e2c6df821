package io.arkeeper.systemtest.kube.install;

import static io.arkeeper.systemtest.kube.Namespace.SMALL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.kube.Cluster;
import io.arkeeper.systemtest.kube.ImageName;
import io.arkeeper.systemtest.kube.Namespace;
import io.arkeeper.testing.Checkout;
import io.arkeeper.testing.ManualPage;
import io.arkeeper.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/gitops.md with the real Argo CD, whose log is {@code target/argocd.log}. */
@Tag("long")
@Tag("cluster")
final class ArgoCdIT {

    private static final Path CHECKOUT = Path.of("..").toAbsolutePath().normalize();
    private static final ManualPage PAGE = ManualPage.of("gitops.md");
    private static final Duration DEADLINE = Duration.ofMinutes(8);
    private static final String APPLICATION = "applications.argoproj.io/prod";

    @TempDir
    private Path home;

    private Cluster cluster;
    private Namespace namespace;
    private Path git;

    @Test
    void theEnsembleFollowsGit() throws IOException {
        cluster = Cluster.require();
        ArgoCd.path(); // skips before anything is created
        git = Files.createDirectory(home.resolve("git"));
        Files.writeString(git.resolve("kustomization.yaml"), PAGE.blocks("yaml").getFirst());
        Files.createFile(git.resolve("myzk-values.yaml"));
        Files.writeString(
                git.resolve("arkeeper-values.yaml"),
                SMALL + ImageName.ofTests().map(ImageName::asValues).orElse("") + "\nservers: 3\nantiAffinity: soft\n");
        try (Namespace own = cluster.namespace("argocd");
                ArgoCd argo = new ArgoCd(cluster)) {
            namespace = own;
            run("git init -q -b main");
            commit();
            cluster.apply(namespace.name(), """
                    apiVersion: v1
                    kind: PersistentVolumeClaim
                    metadata: {name: data-myzk-zookeeper-0}
                    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                    """);
            argo.start(namespace, home);
            membersWaitBesideBitnamisClaim_untilItIsDeleted();
            run("arkeeper zk -n zk -- create /first hello");

            aSecondRenderingIsTheSame();
            changesByHandAreUndone();
            scalingKeepsTheOtherPods();
            aChangedValueReachesTheMembers();
            theCertificatesOfThePageStay();
            aLargerStorageFailsTheSync_andHarmsNoMember();

            assertThat(run("arkeeper zk -n zk -- get /first")).contains("hello");
        }
    }

    private void membersWaitBesideBitnamisClaim_untilItIsDeleted() {
        awaitText("has left PVCs (data-myzk-zookeeper-0)", () -> run("arkeeper status -n zk || true"));

        namespace.kubectl("delete", "pvc/data-myzk-zookeeper-0");
        awaitHealthy(3);
    }

    private void aSecondRenderingIsTheSame() {
        render();
        assertThat(run("git status --porcelain")).isEmpty();
    }

    private void changesByHandAreUndone() {
        String record = "configmap/myzk-zookeeper-record";
        namespace.kubectl("patch", record, "--type=merge", "-p", "{\"data\":{\"other\":\"kept\"}}");
        namespace.kubectl("label", record, "team=other", "--overwrite");
        awaitText("search", () -> namespace.field(record, ".metadata.labels.team"));
        assertThat(namespace.field(record, ".data.other")).isEqualTo("kept");

        namespace.kubectl("delete", "service/myzk-zookeeper");
        namespace.kubectl("label", "statefulset/myzk-zookeeper", "team=other", "--overwrite");

        awaitText("search", () -> namespace.field("statefulset/myzk-zookeeper", ".metadata.labels.team"));
        awaitText(
                "service/myzk-zookeeper",
                () -> namespace.kubectl("get", "service/myzk-zookeeper", "--ignore-not-found", "-o", "name"));
        awaitHealthy(3);
    }

    private void scalingKeepsTheOtherPods() {
        Map<String, String> pods = namespace.pods("myzk");
        for (int servers : new int[] {5, 3}) {
            change("sed -i 's/^servers: .*/servers: %d/' arkeeper-values.yaml".formatted(servers));
            awaitHealthy(servers);
        }
        assertThat(namespace.pods("myzk")).containsAllEntriesOf(pods);
    }

    private void aChangedValueReachesTheMembers() {
        change("echo 'clientCnxns: 77' >> arkeeper-values.yaml");
        awaitHealthy(3);

        for (int ordinal = 0; ordinal < 3; ordinal++) {
            assertThat(namespace.kubectl(
                            "exec", "myzk-zookeeper-" + ordinal, "--", "cat", "/var/lib/zookeeper/conf/zoo.cfg"))
                    .contains("maxClientCnxns=77");
        }
    }

    private void theCertificatesOfThePageStay() {
        run(PAGE.section("## Certificates").blocks("sh").getFirst());
        String authority = namespace.field("secret/myzk-zookeeper-tls", ".data.ca\\.crt");
        commit();
        refresh();
        awaitHealthy(3);
        aSecondRenderingIsTheSame();

        assertThat(authority).isNotEmpty().isEqualTo(namespace.field("secret/myzk-zookeeper-tls", ".data.ca\\.crt"));
        assertThat(namespace.field("pods", ".items[*].spec.containers[*].ports[*].name"))
                .containsPattern("(secure-client.*){3}");
    }

    private void aLargerStorageFailsTheSync_andHarmsNoMember() {
        Map<String, String> pods = namespace.pods("myzk");
        change("sed -i 's/^storage: .*/storage: 2Gi/' arkeeper-values.yaml");

        awaitText(
                revision() + " Failed OutOfSync",
                () -> status("operationState.syncResult.revision", "operationState.phase", "sync.status"));
        assertThat(status("operationState.message")).contains("StatefulSet", "Forbidden");

        change("sed -i 's/^storage: .*/storage: 1Gi/' arkeeper-values.yaml");
        awaitHealthy(3);
        assertThat(namespace.pods("myzk")).isEqualTo(pods);
    }

    private void render() {
        run(PAGE.section("## Render and apply")
                .blocks("sh")
                .getFirst()
                .lines()
                .findFirst()
                .orElseThrow());
    }

    private void commit() {
        render();
        run("git add . && git -c user.name=test -c user.email=test@example.com commit -qm change");
    }

    /** As a webhook does; otherwise Argo CD looks at Git every few minutes. */
    private void refresh() {
        namespace.kubectl("annotate", APPLICATION, "argocd.argoproj.io/refresh=hard", "--overwrite");
    }

    private void change(String command) {
        run(command);
        commit();
        refresh();
    }

    private String revision() {
        return run("git rev-parse HEAD").strip();
    }

    private void awaitHealthy(int voters) {
        awaitText(revision() + " Synced Healthy", () -> status("sync.revision", "sync.status", "health.status"));
        namespace.kubectl("rollout", "status", "statefulset/myzk-zookeeper", "--timeout=8m");
        awaitText("%1$d of %1$d voters serve".formatted(voters), () -> run("arkeeper status -n zk || true"));
    }

    private String status(String... fields) {
        return namespace.kubectl(
                "get", APPLICATION, "-o", "jsonpath={.status." + String.join("} {.status.", fields) + "}");
    }

    private static void awaitText(String expected, Supplier<String> actual) {
        await().atMost(DEADLINE)
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> assertThat(actual.get()).contains(expected));
    }

    private String run(String script) {
        String adapted = script.replace("-n zk", "-n " + namespace.name())
                .replace("helm ", cluster.helm() + " ")
                .replace("arkeeper-" + Checkout.version(), CHECKOUT.toString());
        System.out.println("$ " + script);
        return Tool.of("bash", "-eo", "pipefail", "-c", adapted)
                .in(git)
                .with(Map.of("PATH", CHECKOUT + ":" + System.getenv("PATH")))
                .within(DEADLINE)
                .ok();
    }
}
