package io.arkeeper.cli.command.inspect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.cli.Run;
import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.testing.FakeCluster;
import io.arkeeper.testing.JsonFields;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.jr.ob.JSON;

final class TopCommandTest {
    private static final String LIVE = "/activity?last=10000";
    /** 20 s. The user's name would clear the screen. */
    private static final String FIRST = """
            {"from":"2026-11-23T12:00:00Z","to":"2026-11-23T12:00:20Z","since":"2026-11-23T11:00:00Z","requests":4000,"unattributed":0,
             "clients":{"unlisted":0,"counts":[
              {"address":"10.0.0.1","user":"eve\\u001b[2J","reads":2000,"writes":0,"bytes":2000,"missed":0,"sessions":2,
               "first":"2026-11-23T12:00:00Z","last":"2026-11-23T12:00:20Z","topPath":"/hot","topPathRequests":2000},
              {"address":"192.168.0.1","reads":0,"writes":200,"bytes":4096000,"missed":20,"sessions":1,
               "first":"2026-11-23T12:00:00Z","last":"2026-11-23T12:00:20Z"}]},
             "paths":{"unlisted":0,"counts":[{"path":"/hot\\n","reads":2000,"writes":0,"bytes":2000,"missed":0,
               "first":"2026-11-23T12:00:00Z","last":"2026-11-23T12:00:20Z"}]},
             "holders":{"watchers":[{"address":"10.0.0.1","session":"0x1","count":7}],"ephemerals":[{"address":"10.0.0.1","application":"solr","session":"0x1","count":2}]},
             "ended":[{"session":"0x9","at":"2026-11-23T12:00:05Z","expired":true,"ephemerals":2,"ephemeralPaths":["/lock"]}]}
            """;
    /** It has restarted 5 s before its period of 10 s ends. */
    private static final String SECOND = """
            {"from":"2026-11-23T12:00:10Z","to":"2026-11-23T12:00:20Z","since":"2026-11-23T12:00:15Z","requests":2000,"unattributed":0,
             "clients":{"unlisted":30,"counts":[
              {"address":"10.0.0.1","user":"eve\\u001b[2J","reads":1000,"writes":0,"bytes":1000,"missed":0,"sessions":1,
               "first":"2026-11-23T12:00:15Z","last":"2026-11-23T12:00:20Z"}]},
             "paths":{"unlisted":0,"counts":[]},
             "holders":{"watchers":[{"address":"10.0.0.1","session":"0x1","count":3}],"ephemerals":[]},
             "ended":[{"address":"10.0.0.7","seen":"2026-11-23T12:00:01Z","session":"0x9","at":"2026-11-23T12:00:05Z","expired":true,"ephemerals":2,"ephemeralPaths":["/lock"]}]}
            """;

    private static final String QUIET = """
            {"from":"2026-11-23T12:00:00Z","to":"2026-11-23T12:00:20Z","since":"2026-11-23T11:00:00Z","requests":0,"unattributed":0,
             "clients":{"unlisted":0,"counts":[]},"paths":{"unlisted":0,"counts":[]},"holders":{"watchers":[],"ephemerals":[]}}
            """;
    private static final String SUBTREES = """
            {"from":"2026-11-23T12:00:00Z","to":"2026-11-23T12:00:20Z","largest":[{"path":"/big","znodes":9,"bytes":2048}],
             "growing":[{"path":"/queue","znodes":5,"bytes":10,"znodesChange":4,"bytesChange":-2048}]}
            """;

    @TempDir
    private Path state;

    private final FakeCluster cluster = FakeCluster.withEnsemble();

    @BeforeEach
    void members() {
        say(0, 200, FIRST);
        say(1, 200, SECOND);
        say(2, 200, QUIET);
        cluster.saying("myzk-zookeeper-2", "/applications", new HttpGet.Answer(200, """
                {"applications":[{"name":"solr","path":"/solr","maxZnodes":10,"maxBytes":4096,"znodes":9,"bytes":2048,"connections":1}]}
                """));
        cluster.answeringOrders("myzk-zookeeper-0", new HttpGet.Answer(200, SUBTREES));
        cluster.put("/api/v1/pods", """
                items:
                - metadata: {namespace: search, name: solr-0, ownerReferences: [{kind: StatefulSet, name: solr, controller: true}]}
                  spec: {nodeName: one}
                  status: {podIP: 10.0.0.1, hostIP: 192.168.0.1}
                """);
    }

    private void say(int member, int status, String body) {
        cluster.saying("myzk-zookeeper-" + member, LIVE, new HttpGet.Answer(status, body));
    }

    private Run top(String... options) {
        return Run.of(
                Run.withCluster(state, cluster, ""),
                Stream.concat(Stream.of("top"), Stream.of(options)).toArray(String[]::new));
    }

    @Test
    void ratesOfAllMembersAreAdded_andWhatIsNotExactIsMarked() {
        Run run = top();

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(run.out())
                .startsWith("400 requests/s from ")
                .doesNotContain("\u001b")
                .containsOnlyOnce("0x9");
        assertThat(run.out().replaceAll(" +", " "))
                .contains(
                        "the counts begin later: myzk-zookeeper-1 at 2026-11-23T12:00:15Z.",
                        "A row with a range has lower bounds",
                        "A client with ? is uncertain",
                        "\n50.0% 200 200 0 200 B 3 search/solr-0 (StatefulSet/solr) as eve?[2J /hot\n2.5% 10.0..14.0 0 10.0 200.0 KiB 1 192.168.0.1 (Node/one)? -\n",
                        "\n25.0% 100 100 0 100 B /hot?\n",
                        "\n7 0x1 myzk-zookeeper-0 search/solr-0 (StatefulSet/solr)\n\n",
                        "\n2 0x1 myzk-zookeeper-0 search/solr-0 (StatefulSet/solr) [application solr]\n",
                        "\n90% 9 of 10 2.0 KiB of 4.0 KiB solr /solr\n",
                        "\n9 2.0 KiB /big\n",
                        "\n+4 -2.0 KiB /queue\n",
                        " expired 0x9 10.0.0.7 2: /lock, ...\n");
        assertThat(top("--sort", "bytes", "--rows", "1").out())
                .contains("192.168.0.1")
                .doesNotContain("eve");
    }

    @Test
    void theJsonHasTheDocumentedFields() throws IOException {
        assertThat(JsonFields.of(JSON.std.mapFrom(top("-o", "json").out()))).isEqualTo(JsonFields.documented("top"));
    }

    @ParameterizedTest
    @CsvSource({
        "0, no answer, did not answer (no answer)",
        "404, nothing, did not answer (nothing)",
        "200, '{\"from\":', sent an answer that cannot be read",
        "200, '{\"from\":1}', sent an answer that cannot be read"
    })
    void aMemberWithoutCounts_isNamed_andTheExitCodeSaysSo(int status, String body, String sentence) {
        say(2, status, body);
        Run run = top();
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.TOO_LATE);
        assertThat(run.out()).contains("myzk-zookeeper-2 " + sentence, "solr-0");

        say(0, status, body);
        say(1, status, body);
        run = top();
        assertThat(run.exitCode()).isEqualTo(ExitCode.TOO_LATE);
        assertThat(run.out()).isEmpty();
        assertThat(run.err()).contains("No member of myzk sent its counts", "myzk-zookeeper-0 " + sentence);
    }

    /** Members of 0.2.0 show the password of a digest login without a colon as its user. */
    @Test
    void aMemberThatDoesNotTellItsVersion_isNotAskedForItsClients() {
        assertThat(top().out()).contains(" as eve");
        cluster.silent("myzk-zookeeper-0").silent("myzk-zookeeper-1");

        Run run = top();

        assertThat(run.out() + run.err())
                .contains("myzk-zookeeper-0 did not answer", "myzk-zookeeper-1 did not answer")
                .doesNotContain(" as eve");
    }

    @Test
    void requestsThatAMemberCouldNotAttribute_makeEachRowARange() {
        say(2, 200, QUIET.replace("\"requests\":0,\"unattributed\":0", "\"requests\":100,\"unattributed\":100"));

        assertThat(top().out()).contains("myzk-zookeeper-2 was too busy to count 100 requests", "200..205");
    }

    @Test
    void aPeriodBeforeAllCounts_isRefused_notShownAsQuiet() {
        IntStream.range(0, 3).forEach(member -> say(member, 200, QUIET.replace("T11:00", "T12:30")));
        Run run = top();

        assertThat(run.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(run.err()).contains("They begin at 2026-11-23T12:30:00Z");
    }

    @ParameterizedTest
    @CsvSource({"--last, 61m", "--last, 0s", "--last, 5", "--at, 0x12", "--at, soon", "--rows, 0", "--sort, name"})
    void badInput_isRefusedBeforeAnyRequest(String option, String value) {
        Run run = top(option, value);

        assertThat(run.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(run.err()).contains(option);
        assertThat(cluster.asked()).isEmpty();
    }

    @Test
    void aTerminalIsRefreshed_alsoWhileNoMemberAnswers() throws InterruptedException {
        CliContext piped = Run.withCluster(state, cluster, "");
        CliContext terminal = new CliContext(
                piped.installation(), piped.state(), piped.input(), true, piped.kubeconfigs(), piped.clusters());
        assertThat(Run.of(terminal, "top", "--once").out()).contains("solr-0").doesNotContain("\u001b");

        StringWriter out = new StringWriter();
        Thread command = Thread.ofVirtual().start(() -> Run.of(out, terminal, "top"));
        await().until(() -> out.toString().contains("solr-0"));
        IntStream.range(0, 3).forEach(member -> say(member, 0, "no answer"));
        await().until(() -> out.toString().contains("No member of myzk"));

        assertThat(command.isAlive()).isTrue();
        command.interrupt();
        command.join();
    }
}
