package io.arkeeper.cli.command.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.Run;
import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.kube.api.Cluster;
import io.arkeeper.cli.operation.top.ApplicationList;
import io.arkeeper.cli.testing.FakeCluster;
import io.arkeeper.cli.testing.UnpackedReport;
import io.arkeeper.core.report.TreeSize;
import io.arkeeper.testing.GoldenJson;
import io.arkeeper.testing.JsonFields;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.jr.ob.JSON;

/** What {@code application list}, {@code doctor} and {@code report} say of the applications that members report. */
final class ApplicationListTest {

    private static final String SOLR = """
            {"name":"solr","path":"/solr","reportOnly":false,"maxZnodes":100,"maxBytes":4096,"readers":["monitor"],
             "znodes":79,"bytes":1024,"connections":2}""";
    private static final String LOGIN = "{\"name\":\"solr\",\"connections\":2}";
    private static final String NAMED = "search/nifi-0 (StatefulSet/nifi) as nifi";
    private static final String NORMAL = "No problem was found.";

    @TempDir
    private Path state;

    private final FakeCluster cluster = FakeCluster.withEnsemble();

    @BeforeEach
    void members() {
        cluster.put("/api/v1/pods", """
                items:
                - metadata: {namespace: search, name: nifi-0, ownerReferences: [{kind: StatefulSet, name: nifi, controller: true}]}
                  status: {podIP: 10.0.0.1}
                """);
        allSay(SOLR);
    }

    private static String pod(int member) {
        return "myzk-zookeeper-" + member;
    }

    private void allSay(String applications) {
        IntStream.range(0, 3).forEach(member -> say(member, applications, LOGIN, "", true));
    }

    private void say(int member, String applications, String logins, String refusals, boolean all) {
        cluster.saying(
                pod(member),
                "/applications",
                new HttpGet.Answer(
                        200,
                        "{\"applications\":[%s],\"logins\":[%s],\"refusals\":[%s],\"allRefusals\":%s}"
                                .formatted(applications, logins, refusals, all)));
    }

    private static String refusal(boolean enforced, String reason, String path, int secondsAgo) {
        return """
                {"application":"solr","client":{"address":"10.0.0.1","user":"nifi","application":"nifi"},"enforced":%s,
                 "reason":"%s","path":"%s","last":"%s"}""".formatted(enforced, reason, path, FakeCluster.NOW.minusSeconds(secondsAgo));
    }

    private Run run(String... line) {
        return Run.of(Run.withCluster(state, cluster, ""), line);
    }

    private String list(int exitCode) {
        Run run = run("application", "list");
        assertThat(run.exitCode()).as(run.err()).isEqualTo(exitCode);
        return run.out().replaceAll(" +", " ");
    }

    private String doctor() {
        return run("doctor").out();
    }

    @Test
    void theSameEntryAtEveryMember_isEnforced() {
        assertThat(list(0))
                .contains("\nsolr /solr enforce yes 79 of 100 1.0 KiB of 4.0 KiB 79% yes 6\n", "No client is known")
                .doesNotContain("incomplete");
        assertThat(doctor()).contains(NORMAL).doesNotContain("[");
    }

    @Test
    void withoutApplications_onlyTheListSaysSo() {
        IntStream.range(0, 3).forEach(member -> say(member, "", "", "", true));

        assertThat(list(0)).isEqualToIgnoringNewLines("No member has an application.");
        cluster.saying(pod(0), "/applications", new HttpGet.Answer(0, "closed"));
        assertThat(doctor() + run("status", "-k").out()).doesNotContainIgnoringCase("application");
    }

    @Test
    void oneMemberThatDiffers_isNamed_andNothingIsShownAsEnforced() {
        say(0, "", "", "", true);
        assertUnconfirmed(0, pod(0) + " does not have the entry");
        assertThat(list(0)).contains("partly 4\n", "its password has not reached " + pod(0));

        say(0, SOLR.replace("false", "true"), LOGIN, "", true);
        assertUnconfirmed(0, pod(0) + " has it in the mode report");

        say(0, SOLR.replace("monitor", "other"), LOGIN, "", true);
        assertUnconfirmed(0, pod(0) + " has another version of the entry");

        cluster.saying(pod(0), "/applications", new HttpGet.Answer(0, "closed"));
        assertUnconfirmed(ExitCode.TOO_LATE, pod(0) + " did not answer");
    }

    @Test
    void anObserverThatOnlyTheConfigurationHas_keepsItUnconfirmed() {
        String leader = cluster.ask(
                        new Cluster.PodName("zk", pod(2), Optional.empty()), 8080, "/api/v1/member", Duration.ZERO)
                .body();
        cluster.saying(
                pod(2),
                "/api/v1/member",
                new HttpGet.Answer(
                        200,
                        leader.replace(
                                "\"config\":[",
                                "\"config\":[\"server.101=myzk-zookeeper-observer-0.b:2888:3888:observer;0.0.0.0:2181\",")));

        assertUnconfirmed(ExitCode.TOO_LATE, "myzk-zookeeper-observer-0 did not answer");
    }

    private void assertUnconfirmed(int exitCode, String why) {
        assertThat(list(exitCode)).contains("enforce unconfirmed", "not every member confirms this entry: " + why);
        assertThat(run("application", "list", "-o", "json").out())
                .containsPattern("\"enforced\" ?: ?false")
                .doesNotContainPattern("\"enforced\" ?: ?true");
        assertThat(doctor())
                .contains("[warning application-not-enforced]", "the application solr: " + why)
                .doesNotContain(NORMAL);
    }

    @Test
    void clientsThatWouldBeRefused_comeOnceAndByPod() {
        String reports = SOLR.replace("false", "true");
        allSay(reports);
        say(0, reports, LOGIN, refusal(false, "read", "/solr/old", 400), true);
        assertThat(doctor()).doesNotContain("[");
        say(1, reports, LOGIN, refusal(false, "change", "/solr/a\\u001b[2J", 1), true);

        assertThat(list(0))
                .contains(
                        "report no ",
                        "11:59:59Z solr would be refused change " + NAMED + " [application nifi] /solr/a?[2J\n")
                .doesNotContain("/solr/old", "incomplete");
        assertThat(doctor())
                .contains("[info application-refusal]", NAMED, "would have been refused at /solr/a?[2J", NORMAL);
    }

    @Test
    void aRestartAndDroppedRefusals_makeTheListIncomplete() {
        cluster.reporting(pod(0), Map.of("startedAt", "2026-11-22T12:00:01Z"));
        cluster.reporting(pod(2), Map.of("startedAt", "2026-11-22T11:59:59Z"));
        say(1, SOLR, LOGIN, "", false);

        assertThat(list(0))
                .contains(
                        "enforce yes",
                        "This list is incomplete",
                        pod(0) + " started at 2026-11-22T12:00:01Z",
                        pod(1) + " had no room")
                .doesNotContain(pod(2));
    }

    @Test
    void anApplicationWithoutAPassword_isNamedIfItHasZnodesAndNoConnection() {
        String idle = SOLR.replace("\"connections\":2", "\"connections\":0");
        IntStream.range(0, 3).forEach(member -> say(member, idle, "", "", true));
        assertThat(doctor()).contains("[warning application-without-password]", "arkeeper application secret solr");

        allSay(idle);
        assertThat(doctor()).contains(NORMAL);
        for (String healthy : new String[] {SOLR, idle.replace("\"znodes\":79", "\"znodes\":0")}) {
            IntStream.range(0, 3).forEach(member -> say(member, healthy, "", "", true));
            assertThat(doctor()).contains(NORMAL);
        }
    }

    @Test
    void aRemovedEntry_comesWithBothWaysToEndIt() {
        allSay(SOLR + "," + SOLR.replace("\"/solr\"", "\"/old\",\"removed\":true"));

        assertThat(list(0)).contains("solr /solr enforce yes", "solr /old removed yes", "still protects /old");
        assertThat(doctor()).contains("[info application-removed]", "for /old", "deleteall", "`mode: report`");
    }

    @Test
    void aQuotaThatIsNearlyOrFullyUsed_comesWithClientAndPath() {
        String nearlyFull = SOLR.replace("1024", "3300");
        allSay(nearlyFull);
        cluster.withTree(pod(2), new TreeSize(1, 0, Optional.empty(), 0, Optional.empty()))
                .saying(
                        pod(2),
                        "/load",
                        new HttpGet.Answer(
                                200, "{\"heapBytes\":1,\"treeBytes\":0,\"storedBytes\":0,\"readableBytes\":1}"))
                .saying(pod(2), "/activity?last=60000", new HttpGet.Answer(200, """
                {"from":"2026-11-23T11:59:00Z","to":"2026-11-23T12:00:00Z","since":"2026-11-23T11:00:00Z","requests":1,"unattributed":0,
                 "paths":{"unlisted":0},"clients":{"unlisted":0,"counts":[{"address":"10.0.0.2","application":"solr","topPath":"/solr/queue",
                  "reads":0,"writes":1,"bytes":1,"missed":0,"first":"2026-11-23T11:59:00Z","last":"2026-11-23T12:00:00Z"}]}}
                """));
        assertThat(doctor())
                .contains(
                        "[warning application-quota-almost-full]",
                        "80% of its quota",
                        "10.0.0.2 [application solr], whose most frequent path is /solr/queue");

        say(2, nearlyFull, LOGIN, refusal(true, "quota", "/solr/big", 1), true);
        assertThat(doctor())
                .containsSubsequence(
                        "[warning application-quota-full]",
                        "its growth is refused.",
                        NAMED,
                        "/solr/big",
                        "applications.solr.quota");
    }

    @Test
    void theJsonHasTheDocumentedFields() throws IOException {
        say(0, SOLR.replace("monitor", "other"), "", refusal(true, "read", "/solr/a", 1), false);
        cluster.put("/api/v1/pods", """
                items:
                - metadata: {namespace: search, name: nifi-0, ownerReferences: [{kind: StatefulSet, name: nifi, controller: true}]}
                  spec: {nodeName: one, hostNetwork: true}
                  status: {podIP: 10.0.0.1}
                """);
        Map<String, Object> json =
                JSON.std.mapFrom(run("application", "list", "-o", "json").out());

        assertThat(JsonFields.of(json)).isEqualTo(JsonFields.documented("application list"));
        GoldenJson.assertWritten(
                "command-application-list",
                json,
                new ApplicationList(List.of(), List.of(), true, List.of(), List.of()).toMap());
    }

    @Test
    void aReport_masksNamesThatAreNotPlain() throws IOException {
        say(
                0,
                SOLR,
                LOGIN,
                refusal(true, "read", "/solr/password-PLANTED", 1).replace("\"user\":\"nifi", "\"user\":\"a b PLANTED"),
                true);
        cluster.logging(pod(0), false, """
                2026-11-23T11:00:00.000Z WARN  [a] RefusalLog - refuses 10.0.0.1 (a b PLANTED) at /solr/password-PLANTED (read) because of the application solr
                2026-11-23T11:00:00.000Z WARN  [a] RefusalLog - would refuse 10.0.0.1 (nifi) at /solr/conf (read) because of the application solr
                2026-11-23T11:00:00.000Z WARN  [a] OverloadLog - too many; the client is 10.0.0.1 (a b PLANTED), and the path /a/password-PLANTED. Run 'arkeeper doctor'
                """);
        Path file = state.resolve("report.tar.gz");

        run("report", "--file", file.toString());

        UnpackedReport report = UnpackedReport.of(file);
        assertThat(report.file("applications.json")).contains("nifi-0", "/solr/");
        assertThat(report.file("findings.yaml")).contains("application-refusal");
        assertThat(report.linesWith("(nifi) at /solr/conf (read) because of the application solr"))
                .hasSize(1);
        assertThat(report.linesWith("PLANTED")).isEmpty();
    }
}
