package io.arkeeper.cli.command.inspect;

import static io.arkeeper.cli.testing.UnpackedReport.base64;
import static io.arkeeper.cli.testing.UnpackedReport.hex;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.bundle.oci.Digest;
import io.arkeeper.cli.Run;
import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.kube.api.Cluster;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.testing.FakeCluster;
import io.arkeeper.cli.testing.HelmSecret;
import io.arkeeper.cli.testing.UnpackedReport;
import io.arkeeper.testing.JsonFields;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import tools.jackson.jr.ob.JSON;

/** Every secret and all data in these tests have the word PLANTED. */
final class ReportCommandTest {
    private static final String PLANTED = "PLANTED";
    private static final String CORE = "/api/v1/namespaces/prod/";
    private static final String POD = "myzk-zookeeper-0";
    private static final String AT = "2026-11-23T12:00:00.000Z ";
    private final ClusterFailure denied =
            new ClusterFailure(ClusterFailure.Kind.FORBIDDEN, 403, "jane lacks a permission");
    private static final String VALUES = """
            servers: 3
            heap: 4G
            applications: {solr: {path: /apps/solr, quota: {bytes: 256Mi}, password: PLANTED-application}}
            chroots: [{path: /kafka, acl: ["digest:kafka:PLANTED-hash:cdrwa", "sasl:kafka:r"]}]
            auth: {rootAcl: ["digest:root:PLANTED-root:a"], client: {serverPasswords: PLANTED-other-chart, pin: 918273645}}
            backup: {s3: {endpoint: "https://user:PLANTED-url@s3.example/?X-Amz-Signature=PLANTED-query"}}
            extraEnv: [{name: LICENCE, value: PLANTED-variable}, {name: JDK_JAVA_OPTIONS, value: -Da=PLANTED-option -Xss1m}]
            extraConfig: {snapCount: 5000, vendor.licence: PLANTED-config, vendor.password: 564738291}
            podAnnotations: {vault: PLANTED-annotation}
            merge: {container: {args: [PLANTED-merge]}}
            """;
    private static final String MANIFEST = """
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: myzk-zookeeper}
            data: {extra: PLANTED-before-the-edit}
            ---
            apiVersion: v1
            kind: Secret
            metadata: {name: rendered}
            stringData: {key: PLANTED-in-the-manifest}
            """;

    @TempDir
    private Path state;

    private Path file() {
        return state.resolve("report.tar.gz");
    }

    private Run run(Cluster cluster, String... more) {
        return Run.of(
                Run.withCluster(state, cluster, ""),
                Stream.concat(Stream.of("report", "--file", file().toString()), Stream.of(more))
                        .toArray(String[]::new));
    }

    private UnpackedReport report(Cluster cluster, String... more) throws IOException {
        Run run = run(cluster, more);
        assertThat(run.err()).isEmpty();
        assertThat(run.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(run.out()).doesNotContain(PLANTED).contains("Wrote " + file());
        return UnpackedReport.of(file());
    }

    /** Its first pod crashes, and has secrets wherever they can be without being in a Secret. */
    @SuppressWarnings("unchecked") // the text is a mapping
    private static FakeCluster planted() {
        Map<String, ?> values = (Map<String, ?>) new Load(LoadSettings.builder().build()).loadFromString(VALUES);
        FakeCluster cluster =
                FakeCluster.withEnsemble().keeping(new HelmSecret(1, "deployed", FakeCluster.NOW, values, MANIFEST));
        cluster.put(CORE + "configmaps/myzk-zookeeper", """
                metadata: {name: myzk-zookeeper}
                data: {extra: PLANTED-edit, member.properties: "tickTimeMs=2000\\nzooCfg.x=PLANTED-property"}
                """);
        cluster.put(CORE + "pods/" + POD, """
                metadata:
                  name: myzk-zookeeper-0
                  labels: {team: PLANTED-label}
                  annotations: {kubectl.kubernetes.io/last-applied-configuration: '{"a":"PLANTED-applied"}'}
                spec:
                  nodeName: node0
                  volumes: [{name: users, secret: {secretName: users}}, {name: x, flexVolume: {options: {a: PLANTED-volume}}}]
                  containers:
                  - name: zookeeper
                    args: [-Xmx4G, PLANTED-argument]
                    env: [{name: INJECTED, value: PLANTED-injected}, {name: ARKEEPER_DATA, value: /var/lib/zookeeper}]
                    livenessProbe: {httpGet: {path: /livez, httpHeaders: [{name: X, value: PLANTED-header}]}}
                status:
                  containerStatuses:
                  - name: zookeeper
                    restartCount: 4
                    state: {waiting: {reason: CrashLoopBackOff}}
                    lastState: {terminated: {exitCode: 137, reason: OOMKilled, message: PLANTED-last-words}}
                """);
        event(cluster, "BackOff", "Back-off restarting failed container");
        event(cluster, "FailedPostStartHook", "Exec lifecycle hook ([login PLANTED-hook]) failed");
        event(cluster, "Unhealthy", "Liveness probe failed: PLANTED-output");
        event(cluster, "FailedCreate", "env[0]: Invalid value: PLANTED-invalid");
        return cluster.logging(
                        POD,
                        true,
                        String.join(
                                "\n",
                                "NOTE: Picked up JAVA_TOOL_OPTIONS: -javaagent:a.jar=PLANTED-agent",
                                AT + "DEBUG [main] DataTree - Failed: 1,2",
                                ":'/a,#" + hex(PLANTED),
                                AT + "DEBUG [main] ClientCnxn - PLANTED-debug",
                                AT + "WARN  [main] Main - repeats PLANTED-variable PLANTED-option PLANTED-injected",
                                AT
                                        + "WARN  [main] Main - repeats PLANTED-other-chart PLANTED-hash PLANTED-property 564738291",
                                "{\"audit\":true,\"acl\":\"PLANTED-audit\"}",
                                "Terminating due to java.lang.OutOfMemoryError: Java heap space"))
                .saying("myzk-zookeeper-1", "/metrics", new HttpGet.Answer(200, "znode_count{key=\"all\"} 5.0\n"))
                .saying("myzk-zookeeper-1", "/threads", new HttpGet.Answer(200, "\"main\" RUNNABLE\n"));
    }

    private static void event(FakeCluster cluster, String reason, String message) {
        cluster.put(
                CORE + "events/" + reason,
                "{involvedObject: {kind: Pod, name: %s}, reason: %s, message: '%s'}".formatted(POD, reason, message));
    }

    @Test
    void leavesOutTheLogOfAnInitContainerThatDoctorQuotes() throws IOException {
        UnpackedReport report = report(FakeCluster.withEnsemble()
                .initializing(POD, "state: {terminated: {exitCode: 1}}")
                .logging(POD, "prepare", false, PLANTED));

        assertThat(report.file("findings.yaml")).contains("pod-cannot-start", "[masked]");
        assertThat(report.linesWith(PLANTED)).isEmpty();
    }

    @Test
    void hasWhatExplainsACrash_andNothingThatWasPlanted() throws IOException {
        FakeCluster cluster = planted();
        String password = "a PLANTED \"password\"";
        cluster.put(
                CORE + "secrets/users",
                "{metadata: {name: users}, data: {app: %s}}".formatted(base64(password + "\n")));
        cluster.logging(
                        POD,
                        false,
                        AT + "INFO  [main] Main - says %s and %s".formatted(password, base64("app:" + password)))
                .saying(POD, "/threads", new HttpGet.Answer(200, "thread " + hex(password)));

        UnpackedReport report = report(cluster);

        assertThat(Stream.of(PLANTED, "918273645", "564738291").flatMap(text -> report.linesWith(text).stream()))
                .isEmpty();
        assertThat(report.file("findings.yaml")).contains("pod-crashing", "edited");
        assertThat(report.file("values.yaml"))
                .contains(
                        "heap: 4G",
                        "path: /apps/solr",
                        "bytes: 256Mi",
                        "digest:kafka:[masked]:cdrwa",
                        "sasl:kafka:r",
                        "snapCount: 5000",
                        "s3.example");
        assertThat(report.file("objects/pods.yaml")).contains("OOMKilled", "-Xmx4G", "/var/lib/zookeeper", "/livez");
        assertThat(report.file("objects/configmaps.yaml")).contains("tickTimeMs: '2000'");
        assertThat(report.file("events.txt"))
                .containsOnlyOnce("Back-off restarting")
                .contains("FailedPostStartHook");
        assertThat(report.file("logs/" + POD + ".previous.log")).contains("repeats [masked]", "OutOfMemoryError");
        assertThat(report.file("logs/" + POD + ".log")).contains("says [masked] and");
        assertThat(report.file("members/myzk-zookeeper-1/metrics.txt")).isEqualTo("znode_count{key=\"all\"} 5.0\n");
        assertThat(report.file("members/myzk-zookeeper-1/threads.txt")).contains("RUNNABLE");
        assertThat(report.file("versions.yaml")).contains("chart: zookeeper-0.1.0");
        assertThat(report.file("index.txt"))
                .contains(report.files().keySet().stream().skip(1).toList())
                .containsPattern("previous.log +\\d+ +\\d+ +5 +no")
                .containsPattern("Secrets: .*users");
        assertThat(cluster.done()).isEmpty();
    }

    @Test
    void withoutThePermissionToReadASecret_theRulesAloneKeepThePlantedOut() throws IOException {
        UnpackedReport report = report(planted().failingExactly(CORE + "secrets/users", denied));

        assertThat(report.linesWith(PLANTED)).isEmpty();
        assertThat(report.file("index.txt")).contains("- Secret users, to mask its entries: jane lacks a permission");
    }

    @Test
    void aSecretThatDoesNotExist_isMissingOnlyIfAPodNeedsIt() throws IOException {
        FakeCluster cluster = FakeCluster.withEnsemble();
        cluster.put(CORE + "pods/" + POD, """
                metadata: {name: myzk-zookeeper-0}
                spec: {volumes: [{name: a, secret: {secretName: later, optional: true}}, {name: b, secret: {secretName: users}}]}
                """);

        assertThat(report(cluster).file("index.txt"))
                .contains("- Secret users, to mask its entries: it does not exist")
                .doesNotContain("later");
    }

    @Test
    void whatHelmQuotesOfAFailedChangeIsMasked() throws IOException {
        FakeCluster cluster = FakeCluster.withEnsemble();
        cluster.keeping(
                new HelmSecret(2, "failed", FakeCluster.NOW, Map.of(), ""),
                "Upgrade \"myzk\" failed: cannot patch {\"data\":\"PLANTED\"}");

        UnpackedReport report = report(cluster);

        assertThat(report.linesWith(PLANTED)).isEmpty();
        assertThat(report.file("status.txt")).contains("failed: cannot patch [masked]");
    }

    @Test
    void withoutAQuorum_namesTheMembersThatDoNotAnswer() throws IOException {
        UnpackedReport report = report(FakeCluster.withEnsemble()
                .silent(POD)
                .looking("myzk-zookeeper-1")
                .looking("myzk-zookeeper-2"));

        assertThat(report.file("members/myzk-zookeeper-1/state.json")).contains("looking for a leader");
        assertThat(report.file("index.txt"))
                .contains("- members/" + POD + "/threads.txt: the member does not answer")
                .contains("- values.yaml: Helm has no record of myzk");
    }

    @Test
    void pendingPodsHaveEventsAndNoLogs() throws IOException {
        FakeCluster cluster = FakeCluster.withEnsemble().withoutRoom();
        event(cluster, "FailedScheduling", "0/3 nodes are available");

        UnpackedReport report = report(cluster);

        assertThat(report.file("events.txt")).contains("0/3 nodes are available");
        assertThat(report.file("index.txt")).contains("- logs/" + POD + ".log: its container has never been started");
    }

    @Test
    void oneMissingPermissionHidesNoOtherPart() throws IOException {
        for (String forbidden :
                new String[] {"/secrets", "/events", "/log?", "portforward", "/persistentvolumeclaims"}) {
            Files.deleteIfExists(file());

            UnpackedReport report = report(FakeCluster.withEnsemble().failing(forbidden, denied));

            assertThat(report.file("objects/pods.yaml")).as(forbidden).contains(POD);
            assertThat(report.file("index.txt"))
                    .as(forbidden)
                    .containsPattern("\n- .*: (jane lacks|.*pods/portforward)");
        }
    }

    @Test
    void withoutARelease_hasTheClaimsThatAreLeft() throws IOException {
        UnpackedReport report = report(FakeCluster.withClaims());

        assertThat(report.file("index.txt")).contains("There is no myzk in namespace prod");
        assertThat(report.file("objects/persistentvolumeclaims.yaml")).contains("datadir-" + POD);
    }

    @Test
    void theMessageOfAnUnexpectedFailureIsNotQuoted() throws IOException {
        FakeCluster cluster = FakeCluster.withEnsemble();
        cluster.put(CORE + "events/odd", "involvedObject: PLANTED");

        UnpackedReport report = report(cluster);

        assertThat(report.linesWith(PLANTED)).isEmpty();
        assertThat(report.file("index.txt")).contains("- events.txt: cannot be read (UnusableContent at ");
    }

    @Test
    void aRequestThatNeverEndsCostsOnlyItsPart() throws IOException {
        FakeCluster cluster = FakeCluster.withEnsemble();
        Cluster hanging = (Cluster) Proxy.newProxyInstance(
                Cluster.class.getClassLoader(), new Class<?>[] {Cluster.class}, (_, method, arguments) -> {
                    if (method.getName().equals("text")) {
                        new CountDownLatch(1).await();
                    }
                    return method.invoke(cluster, arguments);
                });

        UnpackedReport report = report(hanging, "--timeout", "3");

        assertThat(report.file("index.txt")).contains("- logs/" + POD + ".log: no answer within 3 s");
        assertThat(report.files()).containsKey("objects/pods.yaml");
    }

    @Test
    void ofAHugeLogTheNewestLinesAreKept() throws IOException {
        String log = IntStream.range(0, 10_000)
                .mapToObj(line -> AT + "INFO  [main] Main - " + "x".repeat(900) + " line " + line)
                .collect(Collectors.joining("\n"));

        UnpackedReport report = report(FakeCluster.withEnsemble().logging(POD, false, log));

        assertThat(report.file("logs/" + POD + ".log"))
                .startsWith(AT)
                .endsWith("line 9999\n")
                .hasSizeBetween(1_000_000, 1 << 20);
        assertThat(report.file("index.txt")).containsPattern(POD + ".log .* yes");
    }

    @Test
    void jsonDescribesTheFile() throws IOException {
        Map<String, Object> json =
                JSON.std.mapFrom(run(FakeCluster.withEnsemble(), "-o", "json").out());

        assertThat(json)
                .containsEntry("file", file().toString())
                .containsEntry("digest", "sha256:" + Digest.of(file()).hex())
                .containsEntry("complete", false);
        assertThat(JsonFields.of(json)).isEqualTo(JsonFields.documented("report"));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file())))
                .isEqualTo("rw-------");
    }

    @Test
    void overwritesNothing_alsoNotAFileThatAppearsMeanwhile() throws IOException {
        FakeCluster cluster = FakeCluster.withEnsemble();
        Path mine = Files.writeString(state.resolve("mine"), "mine");
        cluster.meanwhile(
                "/events",
                1,
                () -> assertThat(mine.toFile().renameTo(file().toFile())).isTrue());

        for (Run refused : new Run[] {run(cluster), run(cluster)}) {
            assertThat(refused.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
            assertThat(refused.err()).contains("exists, and a report overwrites nothing");
        }
        assertThat(file()).hasContent("mine");
    }

    @Test
    void badOptionsAreRefusedBeforeAnythingIsAsked() {
        FakeCluster cluster = FakeCluster.withEnsemble();

        Run noFolder = Run.of(Run.withCluster(state, cluster, ""), "report", "--file", state + "/none/a.tar.gz");

        assertThat(noFolder.exitCode()).isEqualTo(ExitCode.CANNOT_RUN_HERE);
        assertThat(noFolder.err()).contains("none is not a directory");
        assertThat(run(cluster, "--timeout", "0").err()).contains("expected at least 1 second");
        assertThat(cluster.asked()).isEmpty();
        assertThat(file()).doesNotExist();
    }
}
