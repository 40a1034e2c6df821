package io.arkeeper.cli.command.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.Run;
import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.testing.FakeCluster;
import io.arkeeper.cli.testing.UnpackedReport;
import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.report.ActivityApi.Caller;
import io.arkeeper.core.report.ClientCertificate;
import io.arkeeper.core.report.LoadReport;
import io.arkeeper.core.report.Overload;
import io.arkeeper.core.report.Overload.Kind;
import io.arkeeper.core.report.TlsReport;
import io.arkeeper.core.report.TreeSize;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What {@code status}, {@code doctor} and {@code report} say of the clients that members report. */
final class CarelessClientsTest {
    private static final long MIB = 1 << 20;
    private static final String LEADER = "myzk-zookeeper-2";
    private static final Caller SOLR = new Caller("10.0.0.1", Optional.of("solr"), Optional.empty());
    private static final Caller VICTIM = new Caller("10.0.0.9", Optional.empty(), Optional.empty());
    private static final String NAMED = "search/solr-0 (StatefulSet/solr) as solr";
    private static final String NORMAL = "No problem was found.";

    @TempDir
    private Path state;

    private final FakeCluster cluster = FakeCluster.withEnsemble();
    private final List<Overload> overloads = new ArrayList<>();
    private final List<LoadReport.Growth> growth = new ArrayList<>();
    private final List<LoadReport.LargeZnode> large = new ArrayList<>();
    private final List<LoadReport.Connections> crowded = new ArrayList<>();
    private final List<String> quotas = new ArrayList<>();
    private final List<LoadReport.SequenceCounter> counters = new ArrayList<>();
    private TreeSize size = size(10, 10);
    private String counts = counts(0, 10, 1000, 1);

    private static TreeSize size(long ofHeap, long ofVolume) {
        return new TreeSize(256 * MIB, ofHeap * MIB, Optional.of(100 * MIB), ofVolume * MIB, Optional.of(100 * MIB));
    }

    /** Solr is the only client, and uses one path. */
    private static String counts(long reads, long writes, long bytesEach, int sessions) {
        String load = """
                "reads":%d,"writes":%d,"bytes":%d,"missed":0,"first":"2026-11-23T11:59:00Z","last":"2026-11-23T12:00:00Z"
                """.formatted(reads, writes, (reads + writes) * bytesEach);
        return """
                {"from":"2026-11-23T11:59:00Z","to":"2026-11-23T12:00:00Z","since":"2026-11-23T11:00:00Z","requests":1,"unattributed":0,
                 "clients":{"unlisted":0,"counts":[{"address":"10.0.0.1","user":"solr","sessions":%2$d,"topPath":"/solr/state",%1$s}]},
                 "paths":{"unlisted":0,"counts":[{"path":"/solr/state",%1$s}]}}
                """.formatted(load, sessions);
    }

    private void reached(String kind, Caller client, String path, int secondsAgo) {
        overloads.add(new Overload(
                kind, client, Optional.ofNullable(path), 4, 8 * MIB, FakeCluster.NOW.minusSeconds(secondsAgo)));
    }

    private String run(String... line) {
        cluster.put("/api/v1/pods", """
                items:
                - metadata: {namespace: search, name: solr-0, ownerReferences: [{kind: StatefulSet, name: solr, controller: true}]}
                  status: {podIP: 10.0.0.1}
                """);
        LoadReport load = new LoadReport(size, growth, large, 0xfffff, overloads, crowded, quotas, counters);
        cluster.withTree(LEADER, size)
                .saying(LEADER, LoadReport.PATH, new HttpGet.Answer(200, JsonText.of(load.toMap())))
                .saying(LEADER, "/activity?last=60000", new HttpGet.Answer(200, counts));
        Run run = Run.of(Run.withCluster(state, cluster, ""), line);
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.out();
    }

    @Test
    void aBusyEnsembleWithRoom_hasNoFinding() {
        counts = counts(1_000_000, 500_000, 2000, 20);
        size = size(79, 79);

        assertThat(run("doctor")).contains(NORMAL).doesNotContain("[");
        assertThat(run("status", "-k"))
                .contains("The znodes take 79% of their share of the heap (79.0 MiB of 100.0 MiB).");
        assertThat(run("status", "-k", "-o", "json")).containsPattern("\"treeUsedPercent\" ?: ?79");
    }

    /** Members of 0.2.0 show the password of a digest login without a colon as its user. */
    @Test
    void theClientsOfAnOldMemberAreNotNamed() {
        growth.add(new LoadReport.Growth("/solr/queue", SOLR, 30 * MIB));
        size = size(80, 10);
        assertThat(run("doctor")).contains(NAMED);
        cluster.reporting(LEADER, Map.of("load", size.toMap(), "version", "0.2.0"));

        assertThat(Run.of(Run.withCluster(state, cluster, ""), "doctor").out())
                .contains("older than 0.6.0")
                .doesNotContain(NAMED);
    }

    @Test
    void aFullTree_namesTheClientThatFilledIt_andIsNormalOnceThereIsRoom() {
        growth.add(new LoadReport.Growth("/solr/queue", SOLR, 30 * MIB));
        size = size(80, 10);
        assertThat(run("doctor"))
                .contains(
                        "[warning tree-almost-full]",
                        "80% of their share of the heap",
                        "/solr/queue by 30.0 MiB, mostly through " + NAMED,
                        "--set heap=SIZE")
                .doesNotContain(NORMAL);

        size = size(99, 10);
        reached("tree", VICTIM, "/kafka/topic", 1);
        assertThat(run("doctor"))
                .containsSubsequence(
                        "[critical tree-full]",
                        NAMED,
                        "[warning limit-reached]",
                        "10.0.0.9, and the path /kafka/topic");

        size = size(10, 10);
        assertThat(run("doctor")).contains("[info limit-was-reached]", NORMAL).doesNotContain("[warning", "[critical");
    }

    @Test
    void theMarkOfTheVolume_isToldAlsoWhenTheControlPortIsSilent() {
        cluster.withTree("myzk-zookeeper-0", size(10, 120))
                .saying("myzk-zookeeper-0", LoadReport.PATH, new HttpGet.Answer(0, "closed"));

        assertThat(run("doctor"))
                .contains("[critical tree-full]", "120% of their share of the volume", "--set storage=SIZE");
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"TREE", "VOLUME", "FLOOD"})
    void aLimit_isAWarningWhileItIsReached_andThenANote(Kind kind) {
        reached(kind.label(), SOLR, "/a\u001b[2J", 29);
        assertThat(run("doctor"))
                .contains("[warning limit-reached]", kind.sentence(), NAMED + ", and the path /a?[2J")
                .doesNotContain(NORMAL);

        overloads.clear();
        reached(kind.label(), SOLR, null, 31);
        assertThat(run("doctor"))
                .contains("[info limit-was-reached]", NAMED + ", whose most frequent path is /solr/state", NORMAL);
    }

    @Test
    void aLimitOfANewerMember_isNamed() {
        reached("future", SOLR, "/a", 0);

        assertThat(run("doctor")).contains("the limit 'future' is reached. The client is " + NAMED);
    }

    @Test
    void aFloodLargeWritesAndManySessions_areOnlyNotes() {
        reached("flood", SOLR, "/solr/state", 0);
        counts = counts(0, 40, 512_000, 100);

        assertThat(run("doctor"))
                .contains(
                        Kind.FLOOD.sentence(),
                        "/solr/state got 40 writes of about 500.0 KiB in the last minute. The client is " + NAMED,
                        "100 sessions within 10 s. The client is " + NAMED,
                        NORMAL)
                .doesNotContain("[warning");

        counts = counts(1000, 1, 512_000, 1);
        assertThat(run("doctor")).doesNotContain("writes of about");
    }

    @Test
    void largeZnodesConnectionsAndQuotas() {
        large.add(new LoadReport.LargeZnode("/solr/state", 0, 50_000, 950_000));
        large.add(new LoadReport.LargeZnode("/blob", 900_000, 0, 0));
        crowded.add(new LoadReport.Connections(SOLR, 60, 60));
        quotas.add("/kafka");

        assertThat(run("doctor"))
                .containsPattern(
                        "large-znode]\\RThe list of the 50000 children of /solr/state has 927.7 KiB; .* search/solr-0 .* writes there")
                .containsPattern("large-znode]\\RThe data of /blob have 878.9 KiB; [^(]*\\R")
                .containsPattern(
                        "warning limit-reached]\\R.* 60 of the 60 connections .* refused. The client is search/solr-0")
                .containsPattern("quota-not-enforced]\\R.*: /kafka");
    }

    @Test
    void aSequenceCounter_isNamedBeforeAndAtItsEnd() {
        counters.add(new LoadReport.SequenceCounter("/locks/a", 0));
        counters.add(new LoadReport.SequenceCounter("/locks/b", 500_000_000));

        assertThat(run("doctor"))
                .containsPattern("critical sequence-counter]\\R.* /locks/a is at its end")
                .contains(
                        "[warning sequence-counter]",
                        "/locks/b has used 76% of its range. After 500000000 more children",
                        "delete the parent");
    }

    private void withTls(
            Instant end, Optional<String> warning, List<ClientCertificate> open, List<ClientCertificate> refused) {
        TlsReport tls = new TlsReport(true, true, false, 2281, "1", end, 1, warning, open, refused);
        cluster.reporting("myzk-zookeeper-0", Map.of("tls", tls.toMap()))
                .reporting("myzk-zookeeper-1", Map.of("tls", tls.toMap()));
    }

    private static Instant inDays(int days) {
        return FakeCluster.NOW.plus(Duration.ofDays(days));
    }

    private static List<ClientCertificate> certificate(Caller client, int daysLeft, boolean late) {
        return List.of(new ClientCertificate(client, "CN=app", inDays(-300), inDays(daysLeft), late));
    }

    @Test
    void certificatesOfClients_areNamedOnce_withTheCommand() {
        Caller solr = new Caller("10.0.0.1", Optional.of("solr.2"), Optional.of("solr"));
        withTls(inDays(365), Optional.empty(), certificate(solr, 5, true), certificate(VICTIM, -1, true));

        assertThat(run("doctor"))
                .containsOnlyOnce("[critical client-certificate-expired]")
                .containsOnlyOnce("[warning client-certificate]")
                .contains(
                        "Handshakes of 10.0.0.9 fail: its certificate CN=app expired at 2026-11-22",
                        "search/solr-0",
                        "expires in 5 days",
                        "`arkeeper application secret solr myzk ");
        assertThat(run("status", "-k")).contains("ends on 2026-11-28: solr. Renew it", "Handshakes of 10.0.0.9 fail");

        withTls(inDays(365), Optional.empty(), certificate(solr, 365, false), List.of());
        assertThat(run("doctor")).contains(NORMAL);
        assertThat(run("status", "-k")).contains("ends on 2027-11-23: solr.").doesNotContain("Renew it");
    }

    @Test
    void anExpiredCertificateOfTheMembers_isCritical() {
        withTls(inDays(-1), Optional.of("any sentence"), List.of(), List.of());

        assertThat(run("doctor"))
                .contains("[critical certificate-expired]", "`arkeeper upgrade myzk -n prod`")
                .doesNotContain("[warning certificate]");
        assertThat(run("status", "-k")).contains("Certificates expired on 2026-11-22.");
    }

    @Test
    void aReport_masksNamesThatAreNotPlain() throws IOException {
        String path = "/dubbo/jdbc%3A%2F%2Fsa%3APLANTED";
        Caller odd = new Caller("10.0.0.9", Optional.of("a b PLANTED"), Optional.empty());
        size = size(90, 10);
        growth.add(new LoadReport.Growth("/token PLANTED", odd, MIB));
        large.add(new LoadReport.LargeZnode(path, 900_000, 0, 0));
        crowded.add(new LoadReport.Connections(odd, 60, 60));
        quotas.add("/secret/PLANTED");
        counters.add(new LoadReport.SequenceCounter("/locks/a b PLANTED", 0));
        cluster.saying(
                LEADER,
                "/metrics",
                new HttpGet.Answer(200, "arkeeper_sequence_counter_used_ratio{parent=\"/locks/a b PLANTED\",} 1.0\n"));
        reached("acl", odd, "/a/password-PLANTED", 0);
        Path file = state.resolve("report.tar.gz");

        run("report", "--file", file.toString());

        UnpackedReport report = UnpackedReport.of(file);
        assertThat(report.file("findings.yaml"))
                .contains("tree-almost-full", "/dubbo/", "limit-reached", "quota-not-enforced");
        assertThat(report.linesWith("PLANTED")).isEmpty();
    }
}
