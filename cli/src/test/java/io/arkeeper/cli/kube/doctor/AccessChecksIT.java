package io.arkeeper.cli.kube.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.Run;
import io.arkeeper.cli.ensemble.doctor.Finding;
import io.arkeeper.cli.ensemble.doctor.FindingCode;
import io.arkeeper.cli.helm.ChartRenderer;
import io.arkeeper.cli.helm.ChartValues;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.kube.release.RenderedManifest;
import io.arkeeper.cli.testing.FakeCluster;
import io.arkeeper.cli.testing.HelmSecret;
import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.json.Tree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.jr.ob.JSON;

/** Settings that defeat a protection, in the real chart's notes, in {@code doctor} and in {@code preflight}. */
final class AccessChecksIT {

    private static final Path CHART = Path.of("..", "charts", "zookeeper").toAbsolutePath();
    private static final String HOST_NETWORK = "merge: {pod: {spec: {hostNetwork: true}}}";
    private static final String SOLR = "applications: {solr: {path: /solr}}";

    /** Warnings that only the notes have: a protection is missing, or is being turned on. */
    private static final String ONLY_IN_NOTES = "(applications|auth.users) without tls.enabled: .*|auth.quorum.mode=.*";

    @TempDir
    private Path state;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            servers: 3                                                                     | ""
            networkPolicy: {enabled: true}, auditLog: true                                 | ""
            chroots: [{path: /a}], limits: {words: ['*']}                                  | ""
            auth: {quorum: {existingSecret: m}}                                            | ""
            tls: {enabled: true, clientAuth: want}                                         | ""
            tls: {plaintextClients: true}                                                  | ""
            SOLR                                                                           | quorum-port-open loopback-open
            auth: {users: {existingSecret: u}}                                             | quorum-port-open loopback-open
            auth: {kerberos: {keytabSecret: k, principal: z/_HOST@B, krb5Conf: x}}         | quorum-port-open loopback-open
            auth: {rootAcl: ['world:anyone:r']}                                            | quorum-port-open loopback-open
            chroots: [{path: /a}, {path: /b, acl: ['ip:10.0.0.1:r']}]                      | quorum-port-open loopback-open
            auth: {controlToken: true}                                                     | quorum-port-open
            auth: {quorum: {existingSecret: m, mode: offer}}                               | quorum-port-open
            SOLR, auth: {quorum: {existingSecret: m}}                                      | loopback-open
            SOLR, auth: {controlToken: true, quorum: {existingSecret: m}}                  | ""
            tls: {enabled: true}                                                           | loopback-open loopback-open
            tls: {enabled: true}, auth: {controlToken: true}                               | loopback-open
            tls: {enabled: true, clientAuth: want}, auth: {required: true}                 | loopback-open
            tls: {enabled: true, plaintextClients: true}                                   | plaintext-clients
            LOCKED, SOLR                                                                   | ""
            LOCKED, SOLR, limits: {words: [srvr, dump, wchc, wchp]}                        | paths-shown paths-shown paths-shown
            LOCKED, SOLR, limits: {words: ['*']}                                           | paths-shown
            LOCKED, extraEnv: [{name: JDK_JAVA_OPTIONS, value: -Dzookeeper.skipACL=yes}]   | acls-skipped
            HOST                                                                           | host-network
            merge: {statefulSet: {spec: {template: {spec: {hostNetwork: true}}}}}          | host-network
            merge: {pod: {spec: {hostNetwork: false}}}                                     | ""
            OBSERVERS_ON_HOST                                                              | ""
            OBSERVERS_ON_HOST, observers: 1                                                | host-network
            HOST, tls: {enabled: true}, auth: {controlToken: true}                         | host-network
            HOST, LOCKED                                                                   | ""
            HOST, LOCKED, networkPolicy: {enabled: true}                                   | host-network
            """)
    void notesAndDoctorSayTheSame(String settings, String codes) throws IOException {
        String values = "{%s}"
                .formatted(settings.replace(
                                "OBSERVERS_ON_HOST",
                                "merge: {observerStatefulSet: {spec: {template: {spec: {hostNetwork: true}}}}}")
                        .replaceAll("\\bHOST\\b", HOST_NETWORK)
                        .replace("SOLR", SOLR)
                        .replace("LOCKED", "tls: {enabled: true}, auth: {required: true, controlToken: true}"));

        List<Tree> findings = findings(doctor(installed(values).failing("/secrets", forbidden())));

        assertThat(codes(findings)).isEqualTo(codes);
        assertThat(warningsInNotes(values))
                .isEqualTo(findings.stream().map(AccessChecksIT::asWarning).toList());
    }

    @Test
    void theValuesForProductionHaveNoFinding() throws IOException {
        Run run = doctor(installed(Files.readString(CHART.resolve("values-production.yaml"))));

        assertThat(findings(run)).isEmpty();
    }

    @Test
    void doctorKeepsItsExitCode_andSaysWhatItSeesWithoutTheConfigMap() throws IOException {
        Run run = doctor(installed("{%s, %s}".formatted(HOST_NETWORK, SOLR)).failing("/configmaps", forbidden()));

        assertThat(codes(findings(run))).isEqualTo("host-network");
        assertThat(run.exitCode()).isZero();
    }

    @Test
    void preflightUrgesTheToken_andKeepsItsExitCode() {
        Run plain = run(new FakeCluster().withNodes(3), "preflight");
        Run onHost = run(new FakeCluster().withNodes(3), "preflight --set merge.pod.spec.hostNetwork=true");

        assertThat(plain.out()).doesNotContain("access");
        assertThat(onHost.out()).containsPattern("warn +access +With hostNetwork, .*; set auth.controlToken=true\n");
        assertThat(onHost.exitCode()).isEqualTo(plain.exitCode());
    }

    @Test
    void onThisMachine_thePodsNetworkHasNoEffect() {
        RenderedManifest manifest = RenderedManifest.of(render("{%s, %s}".formatted(HOST_NETWORK, SOLR)));

        assertThat(AccessChecks.ofProcesses(manifest.statefulSets(), manifest.ofKind("ConfigMap")))
                .extracting(Finding::code)
                .containsExactly(FindingCode.QUORUM_PORT_OPEN, FindingCode.LOOPBACK_OPEN);
    }

    private static ClusterFailure forbidden() {
        return new ClusterFailure(ClusterFailure.Kind.FORBIDDEN, 403, "forbidden");
    }

    private static String render(String values) {
        return new ChartRenderer(CHART, Optional.empty()).render("myzk", "prod", new ChartValues(List.of(values)));
    }

    private static FakeCluster installed(String values) {
        String manifest = render(values);
        FakeCluster cluster = FakeCluster.installed(new HelmSecret(1, "deployed", Instant.EPOCH, Map.of(), manifest));
        RenderedManifest.of(manifest)
                .observers()
                .ifPresent(set -> cluster.put(
                        "/apis/apps/v1/namespaces/prod/statefulsets/myzk-zookeeper-observer",
                        JsonText.withNulls(set.object().asMap())));
        return cluster;
    }

    private Run doctor(FakeCluster cluster) {
        return run(cluster, "doctor -o json");
    }

    private Run run(FakeCluster cluster, String line) {
        return Run.of(Run.withCluster(state, CHART, cluster, ""), line.split(" "));
    }

    /** Without those about the observer, which has no pod in the fake cluster. */
    private static List<Tree> findings(Run doctor) throws IOException {
        return Tree.of("doctor", JSON.std.mapFrom(doctor.out())).trees("findings").stream()
                .filter(finding -> !finding.requiredText("code").matches("pod-absent|membership-changing"))
                .toList();
    }

    private static String codes(List<Tree> findings) {
        return findings.stream().map(finding -> finding.requiredText("code")).collect(Collectors.joining(" "));
    }

    private static String asWarning(Tree finding) {
        String advice = finding.requiredText("advice");
        return "%s %s%s."
                .formatted(
                        finding.requiredText("sentence"), Character.toUpperCase(advice.charAt(0)), advice.substring(1));
    }

    /** A rendering leaves the notes out, so a copy of the chart has them in a template. */
    private List<String> warningsInNotes(String values) throws IOException {
        Path copy = state.resolve("chart");
        try (Stream<Path> files = Files.walk(CHART)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(CHART.relativize(file)));
            }
        }
        Files.writeString(
                copy.resolve("templates/notes.yaml"),
                "kind: Notes\ntext: |-{{ include (print .Template.BasePath \"/NOTES.txt\") . | trim | nindent 1 }}");
        return new ChartRenderer(copy, Optional.empty())
                .render("myzk", "default", new ChartValues(List.of(values)))
                .lines()
                .filter(line -> line.startsWith("   WARNING: "))
                .map(line -> line.substring("   WARNING: ".length()))
                .filter(warning -> !warning.matches(ONLY_IN_NOTES))
                .toList();
    }
}
