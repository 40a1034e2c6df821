package io.arkeeper.cli.command.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.arkeeper.cli.Run;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.helm.ChartRenderer;
import io.arkeeper.cli.helm.ChartValues;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.kube.release.RenderedManifest;
import io.arkeeper.cli.local.release.ReleaseReader;
import io.arkeeper.cli.local.release.RenderedRelease;
import io.arkeeper.cli.testing.FakeCluster;
import io.arkeeper.cli.testing.HelmSecret;
import io.arkeeper.core.json.Tree;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** The commands and the value {@code extraObjects}, with the real chart, Helm's own rendering and a fake cluster. */
final class ExtraObjectsIT {

    private static final Path CHART = Path.of("..", "charts", "zookeeper").toAbsolutePath();
    private static final String CORE = "/api/v1/namespaces/prod/";
    private static final String PASSWORD = "correct-horse-battery";
    private static final String SET = """
            {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: aaa, labels: {app: zookeeper, app.kubernetes.io/instance: myzk}},
              spec: {replicas: 1, selector: {matchLabels: {role: aaa}}, template: {spec: {containers: [{name: a, image: a}]}}}}""";
    private static final String VALUES = """
            auth: {users: {existingSecret: people}}
            extraObjects:
            - %s
            - {apiVersion: v1, kind: ConfigMap, metadata: {name: aaa}, data: {member.properties: clusterDomain=other}}
            - {apiVersion: v1, kind: ConfigMap, metadata: {name: myzk-zookeeper, namespace: other}}
            - {apiVersion: v1, kind: Secret, metadata: {name: people, namespace: prod}, stringData: {jane: %s}}
            - {apiVersion: example.com/v1, kind: Gateway, metadata: {name: wide}, spec: {ports: 7}}
            """.formatted(SET, PASSWORD);
    private static final List<String> PATHS = List.of(
            CORE + "configmaps/aaa",
            "/api/v1/namespaces/other/configmaps/myzk-zookeeper",
            CORE + "secrets/people",
            "/apis/example.com/v1/gateways/wide");

    @TempDir
    private Path state;

    private FakeCluster cluster;
    private HttpServer forHelm;

    /** It answers each request with 404, so a command ends where Helm would begin to change the release. */
    @BeforeEach
    void listen() throws IOException {
        forHelm = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        forHelm.start();
    }

    @AfterEach
    void stop() {
        forHelm.stop(0);
    }

    private static String rendered(String values) {
        return new ChartRenderer(CHART, Optional.empty()).render("myzk", "prod", new ChartValues(List.of(values)));
    }

    private void install(String values, String status) {
        Map<String, Object> recorded = Tree.of(
                        "values", new Load(LoadSettings.builder().build()).loadFromString(values))
                .asMap();
        cluster = FakeCluster.installed(new HelmSecret(1, status, FakeCluster.NOW, recorded, rendered(values)));
        cluster.put("/api/v1", """
                resources:
                - {name: configmaps, kind: ConfigMap, namespaced: true}
                - {name: secrets, kind: Secret, namespaced: true}
                """);
        cluster.put("/apis/apps/v1", "resources: [{name: statefulsets, kind: StatefulSet, namespaced: true}]");
        cluster.put(
                "/apis/example.com/v1",
                "resources: [{name: gateways/status, kind: Gateway}, {name: gateways, kind: Gateway}]");
        if (values.equals(VALUES)) {
            cluster.put("/apis/apps/v1/namespaces/prod/statefulsets/aaa", SET);
            PATHS.forEach(path -> cluster.put(path, "metadata: {name: %s}".formatted(path.replaceAll(".*/", ""))));
        }
    }

    private Run run(String line) {
        String server = "http://localhost:" + forHelm.getAddress().getPort();
        return Run.of(Run.withCluster(state, CHART, cluster, "", server), line.split(" "));
    }

    private Run run(String line, String values) throws IOException {
        return run(line + " -f " + Files.writeString(state.resolve("values.yaml"), values));
    }

    @Test
    void noneIsTakenForAnObjectOfTheChart() {
        RenderedManifest manifest = RenderedManifest.of(rendered(VALUES));

        assertThat(manifest.objects().toString())
                .isEqualTo(RenderedManifest.of(rendered("auth: {users: {existingSecret: people}}"))
                        .objects()
                        .toString());
        assertThat(manifest.extras().objects())
                .containsOnlyKeys(
                        "StatefulSet/aaa",
                        "ConfigMap/aaa",
                        "ConfigMap/myzk-zookeeper in namespace other",
                        "Secret/people",
                        "Gateway.example.com/wide");
    }

    @Test
    void aStatefulSetWithTheLabelsOfTheReleaseIsNotTheEnsemble() {
        install(VALUES, "deployed");

        assertThat(run("status").out()).contains("3 of 3 voters serve").doesNotContain("aaa", "differ");
        assertThat(run("upgrade --dry-run")).isEqualTo(new Run(ExitCode.OK, "nothing changes\n", ""));
    }

    @Test
    void anUpgradeNamesWhatChanges_andShowsNoValue() throws IOException {
        install(VALUES, "deployed");
        cluster.withoutObject(CORE + "configmaps/aaa");

        Run run = run(
                "upgrade --dry-run",
                VALUES.replace(PASSWORD, "another-long-password").replaceAll("- .*Gateway.*", ""));

        assertThat(run.out().lines())
                .as(run.err())
                .containsExactlyInAnyOrder(
                        "+ ConfigMap/aaa",
                        "~ Secret/people: stringData.jane",
                        "- Gateway.example.com/wide",
                        "no pod restarts");
    }

    @Test
    void anUnknownKindAndAMissingPermissionAreRefused() throws IOException {
        install("{}", "deployed");
        cluster.failing("/gateways", ClusterFailure.ofMissingPermission("no right to get gateways"));

        Run run = run("upgrade --yes", VALUES + "- {apiVersion: example.com/v1, kind: Gatway, metadata: {name: a}}");

        assertThat(run.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(run.err())
                .contains(
                        "Gatway.example.com/a of extraObjects: the cluster has no such kind in example.com/v1",
                        "Gateway.example.com/wide of extraObjects: no right to get gateways");
    }

    @Test
    void aSecretThatMembersMountIsCheckedBeforeItExists() throws IOException {
        install("{}", "deployed");

        Run good = run("upgrade --dry-run", VALUES);
        Run weak = run("upgrade --dry-run", VALUES.replace(PASSWORD, "pony"));
        Run number = run("upgrade --dry-run", VALUES.replace(PASSWORD, "1234567890123"));
        Run fromOperator = run(
                "upgrade --dry-run", VALUES.replace("name: people", "name: b").replace("wide", "people"));

        assertThat(good.exitCode()).as(good.err()).isEqualTo(ExitCode.OK);
        assertThat(weak.err()).contains("auth: Secret people: ").doesNotContain("pony");
        assertThat(number.err())
                .contains("Secret/people of extraObjects: stringData.jane")
                .doesNotContain("12345");
        assertThat(fromOperator.out()).contains("members wait until Gateway.example.com/people of extraObjects");
    }

    @Test
    void otherExtraObjectsAreOtherValuesForInstall() throws IOException {
        install(VALUES, "deployed");

        assertThat(run("install", VALUES).out()).contains("with these values; nothing to change");
        assertThat(run("install", VALUES.replace(PASSWORD, "another-long-password"))
                        .err())
                .contains("with other values");
    }

    @Test
    void aFailedInstallationThatLacksOneIsNotComplete() throws IOException {
        install(VALUES, "failed");
        cluster.withoutObject(CORE + "configmaps/aaa");

        assertThat(run("install", VALUES).out())
                .contains("creating the objects that an earlier attempt left out")
                .doesNotContain("nothing to change");
    }

    @Test
    void uninstallAsksBeforeItDeletesAClaim() {
        install("""
                extraObjects:
                - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: backup}}
                - {apiVersion: v1, kind: PersistentVolume, metadata: {name: disk}}
                - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: kept, annotations: {helm.sh/resource-policy: keep}}}
                """, "deployed");

        Run run = run("uninstall");

        assertThat(run.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(run.out())
                .contains(
                        "permanently: PersistentVolumeClaim/backup of extraObjects, with all that it holds; PersistentVolume/disk of extraObjects, with all that it holds.");
    }

    @Test
    void uninstallKeepsTheClaimsOfAnExtraStatefulSet() {
        install(VALUES, "deployed");
        cluster.put(
                CORE + "persistentvolumeclaims/datadir-aaa-0",
                "metadata: {name: datadir-aaa-0, labels: {app: zookeeper, app.kubernetes.io/instance: myzk}}");

        assertThat(run("uninstall --delete-data").out())
                .contains("permanently: datadir-myzk-zookeeper-0")
                .doesNotContain("datadir-aaa-0");
    }

    @Test
    void aLocalRunTakesOnlyWhatMembersMount() {
        RenderedRelease release = ReleaseReader.read("myzk", "prod", rendered(VALUES));

        assertThat(release.statefulSet()).isEqualTo("myzk-zookeeper");
        assertThat(release.configMaps())
                .containsOnlyKeys("myzk-zookeeper", "myzk-zookeeper-record", "Secret people")
                .containsEntry("Secret people", Map.of("jane", PASSWORD));
        assertThat(release.configMaps().get("myzk-zookeeper")).containsKey("member.properties");
    }
}
