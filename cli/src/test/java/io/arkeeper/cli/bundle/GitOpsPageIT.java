package io.arkeeper.cli.bundle;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.Run;
import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.kube.release.RenderedManifest;
import io.arkeeper.cli.testing.AppliedObjects;
import io.arkeeper.cli.testing.FakeCluster;
import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.ApplicationsReport;
import io.arkeeper.testing.Checkout;
import io.arkeeper.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.jr.ob.JSON;

/** The steps of docs/gitops.md with the real chart, Helm and kustomize. A fake cluster takes what they would apply. */
final class GitOpsPageIT {

    private static final Path CHECKOUT = Path.of("..").toAbsolutePath().normalize();
    private static final Path CHART = CHECKOUT.resolve("charts/zookeeper");
    private static final String VALUES = "arkeeper-values.yaml";
    private static final Map<String, String> ARGO = Map.of("app.kubernetes.io/instance", "prod-myzk");

    @TempDir
    private Path directory;

    @BeforeEach
    void writeWhatIsInGit() throws IOException {
        Files.writeString(directory.resolve(VALUES), "heap: 1G\n");
        Files.createFile(directory.resolve("myzk-values.yaml"));
        Files.writeString(directory.resolve("kustomization.yaml"), block("kustomization"));
    }

    private static String block(String mark) {
        return Walkthrough.of("gitops.md", "backup.md").blocks().stream()
                .filter(block -> block.mark().equals(mark))
                .findFirst()
                .orElseThrow()
                .text();
    }

    private void append(String file, String line) throws IOException {
        Files.writeString(directory.resolve(file), line + "\n", StandardOpenOption.APPEND);
    }

    /** Returns what the block pipes into kubectl. The fake cluster's namespace is prod. */
    private String follow(String mark) throws IOException, InterruptedException {
        String piped = "";
        for (String line : block(mark)
                .replace("-n zk", "-n prod")
                .replace("arkeeper-" + Checkout.version(), CHECKOUT.toString())
                .lines()
                .toList()) {
            String[] parts = line.split(" (\\||>>?) ", 2);
            String[] arguments = parts[0].substring(parts[0].indexOf(' ') + 1).split(" ", -1);
            switch (parts[0].substring(0, parts[0].indexOf(' '))) {
                case "arkeeper" -> {
                    Run run = arkeeper(new FakeCluster(), String.join(" ", arguments));
                    assertThat(run.exitCode()).as(run.err()).isZero();
                    Files.writeString(directory.resolve(parts[1]), run.out());
                }
                case "kubectl" -> piped = Tool.require("kubectl").ok(directory, arguments);
                case "helm" -> piped = Tool.require("helm3").ok(directory, arguments);
                default -> Tool.require("sh").ok(directory, "-c", line);
            }
        }
        return piped;
    }

    private Run arkeeper(FakeCluster cluster, String arguments) {
        return Run.of(
                Run.withCluster(directory, CHART, cluster, ""),
                arguments.replace("-f ", "-f " + directory + "/").split(" "));
    }

    private FakeCluster applied(Map<String, String> tracking) throws IOException, InterruptedException {
        return AppliedObjects.in(FakeCluster.selecting().withNodes(3), follow("render"), tracking);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "namePrefix: blue-", "commonLabels: {app: shop}", "commonLabels: {tier: data}"})
    void commandsFindWhatKustomizeAndArgoCdHaveRewritten(String change) throws Exception {
        append("kustomization.yaml", change);
        FakeCluster cluster = applied(ARGO);
        String set = change.startsWith("namePrefix") ? "blue-myzk-zookeeper" : "myzk-zookeeper";
        cluster.put(
                "/api/v1/namespaces/prod/persistentvolumeclaims/datadir-%s-1".formatted(set),
                "{metadata: {name: datadir-%s-1}, status: {phase: Lost}}".formatted(set));

        assertThat(arkeeper(cluster, "status").out()).contains("3 of 3 voters serve", set + "-2");
        assertThat(Tree.of(
                                "doctor",
                                JSON.std.mapFrom(
                                        arkeeper(cluster, "doctor -o json").out()))
                        .trees("findings"))
                .map(finding -> finding.requiredText("code"))
                .containsExactly("volume-lost");
        assertThat(arkeeper(cluster, "scale 5").err()).contains("set servers=5 in the values in Git");
    }

    /** The Secret for passwords is not in Git, so kustomize does not rename it. */
    @Test
    void withANamePrefix_anApplicationGetsTheNamesThatThePodsHave() throws Exception {
        append("kustomization.yaml", "namePrefix: myzk-"); // gives the pods the names that the fake members report
        append(VALUES, "fullnameOverride: zookeeper\napplications: {solr: {path: /solr}}");
        FakeCluster cluster = applied(Map.of());
        String report = """
                {"applications": [{"name": "solr", "path": "/solr", "readers": [], "reportOnly": false,
                  "znodes": 0, "bytes": 10, "connections": 0}], "logins": [%s]}
                """;
        for (int ordinal = 0; ordinal < 3; ordinal++) {
            cluster.saying(
                    "myzk-zookeeper-" + ordinal,
                    ApplicationsReport.PATH,
                    new HttpGet.Answer(200, report.formatted("")));
        }
        cluster.whenAPodChanges(pod -> cluster.saying(
                pod,
                ApplicationsReport.PATH,
                new HttpGet.Answer(200, report.formatted("{\"name\": \"solr\", \"connections\": 0}"))));

        Run run = arkeeper(cluster, "application secret solr --timeout 10");

        assertThat(cluster.done()).contains("CREATE zookeeper-applications");
        assertThat(run.out()).as(run.err()).contains("myzk-zookeeper-0.myzk-zookeeper-headless.prod.svc");
    }

    @Test
    void commonLabelsThatComeLaterAreReported() throws Exception {
        FakeCluster cluster = applied(Map.of());
        append("kustomization.yaml", "commonLabels: {tier: data}");
        for (Tree service : RenderedManifest.of(follow("render")).ofKind("Service")) {
            cluster.put(
                    "/api/v1/namespaces/prod/services/"
                            + service.tree("metadata").requiredText("name"),
                    JsonText.of(service.asMap()));
        }

        assertThat(arkeeper(cluster, "doctor").out())
                .contains("The Service myzk-zookeeper-headless selects", "tier=data", "and so no member");
    }

    @Test
    void theCertificatesAreMadeOnce_andAreNotPruned() throws Exception {
        String secrets = follow("certificates");
        Files.writeString(directory.resolve(VALUES), ""); // as the next push does
        String rendered = follow("render");

        assertThat(block("certificates")).contains("| kubectl create -f -");
        assertThat(secrets).contains("# A rendering without access to the cluster makes a new CA each time");
        assertThat(RenderedManifest.of(secrets).ofKind("Secret"))
                .hasSize(3)
                .allSatisfy(secret -> assertThat(secret.tree("metadata").textsByKey("annotations"))
                        .containsEntry("argocd.argoproj.io/sync-options", "Prune=false,Delete=false")
                        .containsEntry("kustomize.toolkit.fluxcd.io/prune", "disabled"));
        assertThat(rendered).contains("ARKEEPER_TLS_ENABLED").doesNotContain("kind: Secret");
        assertThat(follow("render")).isEqualTo(rendered);
    }

    @Test
    void onlyACopyTellsItsMembersWhereItsVolumesAreFrom() throws Exception {
        follow("restored");

        assertThat(directory.resolve("copy.yaml")).content().contains("\n    restoredFrom=zk/myzk-zookeeper\n");
        assertThat(follow("render")).doesNotContain("restoredFrom");
    }
}
