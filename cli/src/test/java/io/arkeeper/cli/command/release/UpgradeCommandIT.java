package io.arkeeper.cli.command.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.Run;
import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.helm.ChartRenderer;
import io.arkeeper.cli.helm.ChartValues;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.kube.api.ClusterFailure.Kind;
import io.arkeeper.cli.kube.release.RenderedManifest;
import io.arkeeper.cli.testing.FakeCluster;
import io.arkeeper.cli.testing.HelmSecret;
import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.TreeSize;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.jr.ob.JSON;

/** What {@code upgrade} shows and refuses, with the real chart, Helm's own rendering and a fake cluster. */
final class UpgradeCommandIT {

    private static final Path CHART = Path.of("..", "charts", "zookeeper").toAbsolutePath();
    private static final Instant LONG_AGO = Instant.parse("2026-11-23T11:00:00Z");
    private static final Map<String, Object> VALUES = Map.of("tls", Map.of("enabled", true));

    private static String manifest;

    @TempDir
    private Path state;

    private FakeCluster cluster;

    @BeforeAll
    static void render() throws IOException {
        manifest = rendered(VALUES);
    }

    private static String rendered(Map<String, Object> values) throws IOException {
        return new ChartRenderer(CHART, Optional.empty())
                .render("myzk", "prod", new ChartValues(List.of(JSON.std.asString(values))));
    }

    @BeforeEach
    void install() {
        cluster = FakeCluster.installed(new HelmSecret(1, "deployed", LONG_AGO, VALUES, manifest))
                .withSecretsOf(RenderedManifest.of(manifest));
    }

    private Run run(String line) {
        return Run.of(Run.withCluster(state, CHART, cluster, ""), line.split(" "));
    }

    private static Run shown(String... lines) {
        return new Run(ExitCode.OK, String.join("\n", lines) + "\n", "");
    }

    @Test
    void whatTheChartMadeIsNoChange() {
        assertThat(run("upgrade --dry-run")).isEqualTo(shown("nothing changes"));
    }

    @Test
    void whatTheLeaderRecordsIsNoChange_evenDuringPlanning() {
        String path = "/api/v1/namespaces/prod/configmaps/myzk-zookeeper-record";
        Map<String, Object> record = cluster.get(path).orElseThrow().asMap();
        Consumer<String> write = text -> {
            record.put("data", Map.of("record", text));
            cluster.put(path, JsonText.withNulls(record));
        };
        write.accept("first");
        cluster.meanwhile("/configmaps/myzk-zookeeper-record", 1, () -> write.accept("second"));

        assertThat(run("upgrade --dry-run")).isEqualTo(shown("nothing changes"));
        assertThat(run("upgrade --dry-run --set commonLabels.team=a").out())
                .contains("ConfigMap/myzk-zookeeper-record")
                .doesNotContain("edited by hand", "data.record");
        assertThat(run("doctor").out()).doesNotContain("myzk-zookeeper-record");
        assertThat(cluster.get(path).orElseThrow().textsByKey("data")).isEqualTo(Map.of("record", "second"));
    }

    @Test
    void valuesThatAnotherUpgradeSetsDuringPlanningAreResetToo() throws IOException {
        Map<String, Object> others = Map.of("tls", VALUES.get("tls"), "logLevel", "DEBUG");
        HelmSecret second = new HelmSecret(2, "deployed", LONG_AGO, others, rendered(others));
        cluster.meanwhile("/pods?labelSelector", 1, () -> cluster.keeping(second));

        assertThat(run("upgrade --dry-run --reset-values --set tls.enabled=true")
                        .out())
                .containsSubsequence("planning again", "DEBUG", "INFO")
                .doesNotContain("nothing changes");
    }

    @Test
    void turningTlsOnWarnsBeforeTheQuestion_unlessClientPortStaysOpen() throws IOException {
        cluster = FakeCluster.installed(new HelmSecret(1, "deployed", LONG_AGO, Map.of(), rendered(Map.of())));

        assertThat(run("upgrade --set tls.enabled=true").out())
                .containsSubsequence(
                        "warning: this closes clientPort and cuts off every client that connects without TLS",
                        "--set tls.plaintextClients=true",
                        "Continue?");
        assertThat(run("upgrade --set tls.enabled=true,tls.plaintextClients=true")
                        .out())
                .contains("Continue?")
                .doesNotContain("warning");
    }

    @Test
    void aChangeThatDefeatsAProtectionIsAWarning() {
        assertThat(run("upgrade --dry-run --set merge.pod.spec.hostNetwork=true")
                        .out())
                .contains("access: With hostNetwork", "set auth.controlToken=true");
    }

    @Test
    void aHeapThatIsTooSmallForTheZnodes_isAWarningBeforeTheQuestion() {
        cluster.withTree(
                "myzk-zookeeper-1", new TreeSize(2L << 30, 300 << 20, Optional.of(1L << 30), 0, Optional.empty()));

        assertThat(run("upgrade --set heap=512m").out())
                .containsSubsequence("heap: the znodes take about 300.0 MiB", "will refuse", "heap=659m", "Continue?");
        assertThat(run("upgrade --dry-run --set limits.treePercent=10").out()).contains("will refuse");
        assertThat(List.of(
                        run("upgrade --dry-run --set heap=659m"),
                        run("upgrade --dry-run --set heap=512m,limits.treePercent=0")))
                .allSatisfy(run -> assertThat(run.out()).contains("restart").doesNotContain("heap: the znodes"));
    }

    @Test
    void anOldMemberIsRefused_whateverItsImageIsCalled() {
        cluster.reporting("myzk-zookeeper-1", Map.of("version", "0.5.0"));

        Run run = run("upgrade --dry-run --set heap=1G");

        assertThat(run.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(run.err()).contains("older than 0.6.0: myzk-zookeeper-1 (0.5.0)");
    }

    @Test
    void aStatefulSetWithLargerVolumesThanTheRelease_namesTheValueThatContinues() throws IOException {
        Tree grown = RenderedManifest.of(rendered(Map.of("storage", "80Gi")))
                .statefulSet()
                .orElseThrow()
                .object();
        cluster.edited(
                "/apis/apps/v1/namespaces/prod/statefulsets/myzk-zookeeper",
                "spec",
                "volumeClaimTemplates",
                grown.tree("spec").asMap().get("volumeClaimTemplates"));

        String advice = "run `arkeeper upgrade myzk -n prod --set storage=80Gi`";
        assertThat(run("status -k").out()).contains(advice);
        assertThat(run("doctor").out()).contains(advice).doesNotContain("edited by hand");
        assertThat(run("upgrade --yes").err()).contains("keep it with --set storage=80Gi");
    }

    @Test
    void podsWithoutTheirStatefulSet_stopOtherChanges() {
        cluster.withoutObject("/apis/apps/v1/namespaces/prod/statefulsets/myzk-zookeeper")
                .put(
                        "/api/v1/namespaces/prod/configmaps/myzk-saved-statefulsets",
                        "data: {revision: '1', statefulsets.json: '{\"items\": [{\"metadata\": {\"name\": \"myzk-zookeeper\"}}]}'}");

        assertThat(List.of(run("status -k").out(), run("doctor").out()))
                .allSatisfy(out -> assertThat(out)
                        .contains("run `arkeeper upgrade myzk -n prod` again")
                        .doesNotContain("install`"));
        assertThat(List.of(run("scale 5").err(), run("uninstall --yes").err()))
                .allSatisfy(err -> assertThat(err).contains("run 'arkeeper upgrade myzk -n prod' first"));
        assertThat(run("upgrade --dry-run").out()).contains("has deleted StatefulSet myzk-zookeeper");
        assertThat(run("upgrade").err()).contains("not confirmed");
        assertThat(cluster.done()).isEmpty();
    }

    /** As with {@code -f <(program)}: a pipe is empty at the second read. */
    @Test
    void aFileOfValuesIsReadOnlyOnce() throws IOException {
        File values = Files.writeString(state.resolve("values.yaml"), "test: {enabled: false}")
                .toFile();
        CliContext cli = Run.withCluster(state, CHART, cluster, "");
        CliContext deleting =
                new CliContext(cli.installation(), cli.state(), cli.input(), false, cli.kubeconfigs(), _ -> {
                    assertThat(values.delete()).isTrue();
                    return cluster;
                });

        assertThat(Run.of(deleting, "upgrade", "--dry-run", "-f", values.toString()))
                .isEqualTo(shown("no pod restarts", "the values are recorded; they change no object"));
    }

    @Test
    void turningTlsOffWarns() {
        assertThat(run("upgrade --dry-run --set tls.enabled=false").out())
                .contains("warning: this closes secureClientPort and cuts off every client that connects with TLS");
    }

    @Test
    void certificatesThatAreDueAreRenewed() {
        cluster.annotating("myzk-zookeeper-tls", "arkeeper.io/renew-after", "1790000000");

        assertThat(run("upgrade --dry-run"))
                .isEqualTo(shown(
                        "~ Secret/myzk-zookeeper-tls: renewed, because two thirds of its lifetime were over at"
                                + " 2026-09-21T14:13:20Z",
                        "no pod restarts"));
        assertThat(run("upgrade").out())
                .endsWith("This changes myzk in namespace prod of context admin.\nContinue? [y/N] ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"tls.selfSignedDays=30", "tls.extraNames[0]=zk.example.com"})
    void valuesThatOnlyCertificatesShowAreTaken(String assignment) {
        assertThat(run("upgrade --dry-run --set " + assignment))
                .isEqualTo(shown(
                        "~ Secret/myzk-zookeeper-tls: renewed, because its names or its number of days change",
                        "~ Secret/myzk-zookeeper-tls-client: renewed, because its names or its number of days change",
                        "no pod restarts"));
    }

    @Test
    void valuesThatNoObjectShowsAreTaken() {
        assertThat(run("upgrade --dry-run --set test.enabled=false"))
                .isEqualTo(shown("no pod restarts", "the values are recorded; they change no object"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"upgrade --yes", "upgrade --dry-run"})
    void aSecretThatMembersWouldRefuseIsRefusedBefore(String command) {
        cluster.put("/api/v1/namespaces/prod/secrets/users", "metadata: {name: users}\ndata: {jane: c2hvcnQ=}");

        Run run = run(command + " --set tls.existingSecret=corp,auth.users.existingSecret=users");

        assertThat(run.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(run.out()).isEmpty();
        assertThat(run.err())
                .startsWith("error: tls: there is no Secret corp, members wait for it; create it with the keys tls.crt,"
                        + " tls.key and"
                        + " ca.crt; nothing was changed\nerror: auth: Secret users: ")
                .contains("jane");
        assertThat(cluster.done()).isEmpty();
    }

    @Test
    void scaleRefusesSuchASecretToo() throws IOException {
        Map<String, Object> values = Map.of("auth", Map.of("users", Map.of("existingSecret", "users")));
        cluster = FakeCluster.installed(new HelmSecret(1, "deployed", LONG_AGO, values, rendered(values)));

        Run run = run("scale 5");

        assertThat(run)
                .isEqualTo(new Run(
                        ExitCode.BAD_INPUT,
                        "",
                        "error: auth: there is no Secret users, members wait for it; create it with a key for each"
                                + " user, whose"
                                + " value is the password; nothing was changed\n"));
    }

    @Test
    void aRequestThatEqualsTheHeap_getsAWarning() {
        Run equal = run("upgrade --dry-run --set heap=2G,resources.requests.memory=2Gi");
        Run larger = run("upgrade --dry-run --set heap=2G,resources.requests.memory=2049Mi");

        assertThat(equal.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(equal.out() + equal.err()).contains("the request of 2.0 GiB only covers the heap");
        assertThat(larger.out() + larger.err()).doesNotContain("only covers the heap");
    }

    @Test
    void addressesByWhichMembersKnowEachOtherStay_untilTheyKnowEachOther() {
        String command = "upgrade --dry-run --set clusterDomain=dc.example";

        assertThat(run(command).err())
                .startsWith("error: clusterDomain is cluster.local and would become dc.example, but ");

        for (int ordinal = 0; ordinal < 3; ordinal++) {
            cluster.saying(
                    "myzk-zookeeper-" + ordinal,
                    "/api/v1/member",
                    new HttpGet.Answer(
                            200,
                            "{\"name\":\"myzk-zookeeper-%d\",\"id\":%d,\"state\":\"ASKING_PEERS\",\"ready\":false}"
                                    .formatted(ordinal, ordinal + 1)));
        }
        assertThat(run(command).exitCode()).isEqualTo(ExitCode.OK);
    }

    @Test
    void noPodIsStoppedOrAdded_ifAPolicyDeniesTheNewOnes() {
        cluster.withNodes(5)
                .failing("pods?dryRun", new ClusterFailure(Kind.REFUSED, 400, "admission webhook denied the request"));

        assertThat(List.of("upgrade --yes --set logLevel=DEBUG", "scale 5", "roll", "drill --yes -n prod"))
                .map(this::run)
                .allSatisfy(refused -> {
                    assertThat(refused.exitCode()).as(refused.err()).isEqualTo(ExitCode.CLUSTER_UNFIT);
                    assertThat(refused.err()).contains("denied the request", "--skip-preflight");
                });
        assertThat(cluster.done()).isEmpty();

        assertThat(List.of(
                        "upgrade --dry-run --set service.type=NodePort",
                        "upgrade --dry-run --skip-preflight --set logLevel=DEBUG",
                        "roll --skip-preflight"))
                .map(line -> run(line).exitCode())
                .containsOnly(ExitCode.OK);
    }

    @Test
    void podsThatOutgrowAQuota_areRefusedBeforeOneStops() {
        cluster.put("/api/v1/namespaces/prod/resourcequotas/team", """
                metadata: {name: team}
                spec: {hard: {requests.memory: 12Gi, requests.cpu: "1", pods: "3"}}
                status: {used: {requests.memory: 9Gi, requests.cpu: 1500m, pods: "3"}}
                """);

        Run refused = run("upgrade --yes --set resources.requests.memory=5Gi");

        assertThat(refused.exitCode()).isEqualTo(ExitCode.CLUSTER_UNFIT);
        assertThat(refused.err()).contains("team leaves 3.0 GiB of requests.memory, 6.0 GiB are needed in addition");
        assertThat(run("upgrade --dry-run --set resources.requests.memory=4Gi").exitCode())
                .isEqualTo(ExitCode.OK);
    }

    @Test
    void aPolicyForClaims_concernsOnlyNewMembers() {
        cluster.withNodes(5)
                .failing(
                        "claims?dryRun", new ClusterFailure(Kind.REFUSED, 400, "admission webhook denied the request"));

        assertThat(run("scale 5 --dry-run").err()).contains("PersistentVolumeClaim/", "create the member's claims");
        assertThat(run("upgrade --dry-run --set logLevel=DEBUG").exitCode()).isEqualTo(ExitCode.OK);
    }

    @Test
    void scaleReturnsFromParkingByBitnamisValue() throws IOException {
        Map<String, Object> values = Map.of("replicaCount", 0);
        cluster = FakeCluster.installed(new HelmSecret(1, "deployed", LONG_AGO, values, rendered(values)))
                .withNodes(3);

        assertThat(run("scale 3 --dry-run").out()).contains("0 members become 3");
    }

    /** Helm applies one object after another, so what is refused at the end leaves those before it changed. */
    @Test
    void whatTheApiServerWouldRefuseIsRefusedBeforeAnythingIsChanged() {
        cluster.failing(
                "configmaps/myzk-zookeeper?dryRun",
                new ClusterFailure(
                        Kind.REFUSED,
                        422,
                        "the API server refused the request (HTTP 422): data: Forbidden: field is immutable"));

        assertThat(run("upgrade --yes --set logLevel=DEBUG"))
                .isEqualTo(new Run(
                        ExitCode.BAD_INPUT,
                        "",
                        "error: ConfigMap/myzk-zookeeper: the API server refused the request (HTTP 422): data:"
                                + " Forbidden: field is immutable;"
                                + " nothing was changed\n"));
        assertThat(run("upgrade --dry-run").exitCode())
                .as("nothing is asked where nothing changes")
                .isZero();
    }

    @Test
    void theStatefulSetInTheClusterCounts_notTheOneThatAFailedUpgradeWanted() throws IOException {
        Map<String, Object> wanted = Map.of("tls", Map.of("enabled", true), "storage", "99Gi");
        cluster.keeping(new HelmSecret(2, "failed", LONG_AGO, wanted, rendered(wanted)));

        Run run = run("upgrade --yes");

        assertThat(run.exitCode()).isEqualTo(ExitCode.CLUSTER_DENIED);
        assertThat(run.err()).contains("to enlarge volumes you need", "delete statefulsets.apps");
        cluster.allowingAlso("patch persistentvolumeclaims");
        for (String verb : List.of("get", "patch", "create", "delete")) {
            cluster.allowingAlso(verb + " statefulsets.apps").allowingAlso(verb + " configmaps");
        }
        assertThat(run("upgrade --yes").err()).contains("datadir-myzk-zookeeper-2 cannot be enlarged");
        IntStream.range(0, 3)
                .forEach(ordinal -> cluster.edited(
                        "/api/v1/namespaces/prod/persistentvolumeclaims/datadir-myzk-zookeeper-" + ordinal,
                        "status",
                        "capacity",
                        Map.of("storage", "99Gi")));
        assertThat(run("scale 3").err()).contains("would also be enlarged");
        assertThat(cluster.done()).isEmpty();
    }

    @Test
    void podsThatAFailedUpgradeHasNotReachedRestart() throws IOException {
        Map<String, Object> wanted = Map.of("tls", Map.of("enabled", true), "podAnnotations", Map.of("owner", "jane"));
        cluster.keeping(new HelmSecret(2, "failed", LONG_AGO, wanted, rendered(wanted)));

        assertThat(run("upgrade --dry-run").out())
                .endsWith("restart one after another: myzk-zookeeper-2, myzk-zookeeper-1, myzk-zookeeper-0\n");
    }

    /** The state after a {@code helm upgrade} from another chart that failed at the StatefulSet. */
    @Test
    void theStatefulSetOfAnotherChartIsNotUpgraded() {
        cluster.put("/apis/apps/v1/namespaces/prod/statefulsets/myzk-zookeeper", """
                metadata: {name: myzk-zookeeper, labels: {app: zookeeper, chart: zookeeper-2.1.6, release: myzk}}
                spec:
                  serviceName: myzk-zookeeper-headless
                  selector: {matchLabels: {app: zookeeper, release: myzk, component: server}}
                  template: {spec: {containers: [{name: zookeeper}]}}
                """);

        Run run = run("upgrade --yes --reset-values");

        assertThat(run)
                .isEqualTo(new Run(
                        ExitCode.BAD_INPUT,
                        "",
                        "error: the StatefulSet myzk-zookeeper in namespace prod of context admin was created by the"
                                + " chart zookeeper-2.1.6, and Kubernetes does not allow this chart to change it;"
                                + " leave it as"
                                + " it is, install this chart as another release, and move the data over as"
                                + " docs/migrate.md says. Nothing was changed.\n"));
        assertThat(cluster.done()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"upgrade --yes", "scale 5", "install", "uninstall --yes", "uninstall --delete-data --yes"})
    void aParentChartIsChangedByItsOwnMeans(String command) {
        cluster.keeping(new HelmSecret(1, "deployed", LONG_AGO, VALUES, manifest).of("platform"));

        Run run = run(command);

        assertThat(run.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(run.err())
                .startsWith(
                        "error: myzk in namespace prod of context admin is a release of the chart platform-0.1.0, and"
                                + " ZooKeeper is only a part of it; run 'helm ");
        assertThat(cluster.done()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"upgrade --yes", "scale 5"})
    void aChangeOfAnotherHelmIsNotReplacedWithoutTakeOver(String command) {
        cluster.keeping(new HelmSecret(2, "pending-upgrade", LONG_AGO, VALUES, manifest).byHelm());

        Run run = run(command);

        assertThat(run.exitCode()).isEqualTo(ExitCode.ALREADY_RUNNING);
        assertThat(run.err())
                .startsWith("error: Another Helm is changing myzk in namespace prod of context admin: it started at")
                .endsWith("continue with 'arkeeper %s myzk -n prod --take-over'. Nothing was changed.%n"
                        .formatted(command.replace(" --yes", "")));
        assertThat(cluster.done()).isEmpty();

        assertThat(run("upgrade --yes --take-over").err()).startsWith("error: Helm says: "); // no API server for Helm
        assertThat(cluster.done()).containsExactly("DELETE sh.helm.release.v1.myzk.v2");
    }

    @Test
    void anInstallationThatWasKilledAndServesCanBeUpgraded() {
        cluster.keeping(new HelmSecret(1, "pending-install", LONG_AGO, VALUES, manifest).byHelm());

        assertThat(run("upgrade --yes --set logLevel=DEBUG").exitCode()).isEqualTo(ExitCode.ALREADY_RUNNING);
        assertThat(run("upgrade --yes --set logLevel=DEBUG --take-over").out())
                .contains("+ data.member.properties: logLevel=DEBUG");
        assertThat(cluster.done())
                .as("Helm upgrades what has failed, and refuses what is pending")
                .containsExactly("PATCH sh.helm.release.v1.myzk.v1");
        assertThat(run("upgrade --dry-run").out()).doesNotContain("a change started");
    }
}
