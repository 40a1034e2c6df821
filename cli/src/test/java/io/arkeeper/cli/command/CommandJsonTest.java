package io.arkeeper.cli.command;

import static io.arkeeper.testing.GoldenJson.assertWritten;
import static io.arkeeper.testing.GoldenJson.assertWrittenAndRead;
import static java.util.Optional.empty;

import io.arkeeper.bundle.oci.Digest;
import io.arkeeper.cli.ensemble.doctor.FindingCode;
import io.arkeeper.cli.kube.preflight.Check;
import io.arkeeper.cli.local.Instance;
import io.arkeeper.cli.local.PodStatus;
import io.arkeeper.cli.local.ProcessId;
import io.arkeeper.cli.local.Subnet;
import io.arkeeper.cli.local.pod.PodState;
import io.arkeeper.cli.operation.history.PathHistory;
import io.arkeeper.cli.operation.release.PreflightReport;
import io.arkeeper.cli.operation.report.ReportResult;
import io.arkeeper.cli.operation.top.Client;
import io.arkeeper.cli.operation.top.QuotaUse;
import io.arkeeper.cli.operation.top.Rates;
import io.arkeeper.cli.operation.top.Series;
import io.arkeeper.cli.operation.top.TopReport;
import io.arkeeper.core.backup.PathDifference;
import io.arkeeper.core.data.Subtree;
import io.arkeeper.core.data.Subtrees;
import io.arkeeper.core.history.Incident;
import io.arkeeper.core.history.ListedIncident;
import io.arkeeper.core.history.Operation;
import io.arkeeper.core.history.Position;
import io.arkeeper.core.history.RecordedClient;
import io.arkeeper.core.history.RestorePoint;
import io.arkeeper.core.history.ZnodeChange;
import io.arkeeper.core.history.ZnodeChanges;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.transfer.Exported;
import io.arkeeper.core.transfer.ImportPlan;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.jr.ob.JSON;

/** The JSON that commands print and store. */
final class CommandJsonTest {

    private static final Instant FROM = Instant.parse("2026-11-23T09:00:00Z");
    private static final Instant TO = Instant.parse("2026-11-23T09:01:00.250Z");
    private static final Client POD = new Client(
            "10.0.0.7",
            Optional.of("sasl:solr"),
            Optional.of("solr"),
            Optional.of("search"),
            Optional.of("solr-0"),
            Optional.of("StatefulSet/solr"),
            true);
    private static final Client ADDRESS = new Client("10.0.0.8", empty(), empty(), empty(), empty(), empty(), false);

    @Test
    void exportAndImport() {
        assertWrittenAndRead(
                "program-exported",
                Exported::toMap,
                json -> Tree.strict(json).as(Exported.class),
                new Exported("/a", Optional.of("0x100000007"), 3, 1, true, 200, "ab", List.of("a warning")),
                new Exported("/", empty(), 1, 0, false, 100, "cd", List.of()));
        List<PathDifference> changes = List.of(new PathDifference(PathDifference.Kind.CREATE, "/b", "create /b"));
        assertWrittenAndRead(
                "program-import-plan",
                ImportPlan::toMap,
                json -> Tree.strict(json).as(ImportPlan.class),
                new ImportPlan(
                        "/a",
                        "/b",
                        FROM,
                        6,
                        1,
                        2,
                        3,
                        4,
                        changes,
                        2,
                        List.of("/b/c"),
                        List.of("an obstacle"),
                        List.of("a warning"),
                        "ab",
                        true),
                new ImportPlan(
                        "/a", "/a", FROM, 1, 0, 0, 1, 0, List.of(), 0, List.of(), List.of(), List.of(), "cd", false));
    }

    @Test
    void top() {
        Subtree subtree = new Subtree("/a", 3, 4);
        TopReport full = new TopReport(
                FROM,
                TO,
                List.of("zk-1"),
                Map.of("zk-2", TO),
                List.of("a note"),
                10.123456,
                List.of(
                        new TopReport.ClientLoad(POD, 2, new Rates(1.00001, 2, 3, 4), Optional.of("/a")),
                        new TopReport.ClientLoad(ADDRESS, 0, new Rates(0, 0, 0, 0), empty())),
                List.of(new TopReport.PathLoad("/a", new Rates(5, 1, 7, 0))),
                List.of(new QuotaUse(
                        "solr", "/solr", List.of("/solr"), 8, Optional.of(10L), 9, Optional.of(90L), Optional.of(80L))),
                List.of(new TopReport.Holder(POD, "0x1", "zk-0", 5)),
                List.of(new TopReport.Holder(ADDRESS, "0x2", "zk-2", 6)),
                new Subtrees(Optional.of(FROM), Optional.of(TO), List.of(subtree), List.of(subtree.since(subtree))),
                List.of(
                        new TopReport.EndedSession(Optional.of(ADDRESS), "0x3", TO, true, 7, List.of("/e")),
                        new TopReport.EndedSession(empty(), "0x4", FROM, false, 0, List.of())));
        TopReport sparse = new TopReport(
                FROM,
                TO,
                List.of(),
                Map.of(),
                List.of(),
                0,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                new Subtrees(empty(), empty(), List.of(), List.of()),
                List.of());

        assertWritten("command-top", full.toMap(), sparse.toMap());
    }

    @Test
    void series() {
        Series full = new Series(
                List.of(10L, 20L),
                10,
                List.of(Optional.of(1.5), empty()),
                List.of(Optional.of(2.0), empty()),
                List.of(Optional.of(0.25), empty()),
                List.of(Optional.of(4L), empty()),
                List.of(Optional.of(5L), empty()),
                List.of(Optional.of(6L), empty()),
                List.of(3, 0),
                List.of("zk-1"),
                4);
        Series sparse = new Series(
                List.of(), 10, List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of(),
                1);

        assertWritten("console-series", full.toMap(), sparse.toMap());
    }

    @Test
    void history() {
        Position first = new Position(3, FROM);
        Position last = new Position(9, TO);
        ZnodeChange.Author author = new ZnodeChange.Author(1, Optional.of(new RecordedClient("10.0.0.7", empty())), TO);
        ZnodeChange change = new ZnodeChange(
                "/a", first, 1, Operation.DELETE, empty(), empty(), empty(), empty(), author, 2, empty());
        ListedIncident listed = new ListedIncident(
                new Incident(new RestorePoint("/a", 1, 2), true, 1, first, last, 1, List.of(author), false),
                List.of(0),
                0,
                empty());
        PathHistory full = new PathHistory(
                new ZnodeChanges("/a", first, last, Optional.of(List.of(listed)), List.of(change), 0, List.of(), 6, 1),
                List.of(new PathHistory.Entry(change, Optional.of(POD), Optional.of("undo the change"))),
                List.of(new PathHistory.IncidentEntry(
                        listed, List.of(Optional.of(POD)), "undo all", Optional.of("undo a part"))),
                Optional.of("no permission"));
        PathHistory sparse = new PathHistory(
                new ZnodeChanges("/a", first, last, empty(), List.of(change), 0, List.of(), 6, 1),
                List.of(new PathHistory.Entry(change, empty(), empty())),
                List.of(),
                empty());

        assertWritten("command-history", full.toMap(), sparse.toMap());
    }

    @Test
    void finding() {
        assertWritten(
                "command-doctor-finding",
                FindingCode.OUT_OF_MEMORY
                        .foundAt("zk-0", "it ended", "raise heap")
                        .toMap(),
                FindingCode.NO_QUORUM.found("no quorum", "start them").toMap());
    }

    @Test
    void preflight() {
        assertWritten(
                "command-preflight",
                new PreflightReport(List.of(new Check.Warn("dns", "slow"), new Check.Fail("nodes", "too few"))).toMap(),
                new PreflightReport(List.of()).toMap());
    }

    @Test
    void report() {
        Path file = Path.of("/tmp/report.zip");
        Digest digest = Digest.of(new byte[0]);
        List<ReportResult.Entry> files = List.of(new ReportResult.Entry("zk-0.log", 1, 2, 3, true));

        assertWritten(
                "command-report",
                new ReportResult(
                                file,
                                4,
                                digest,
                                "healthy",
                                files,
                                List.of(new ReportResult.Missing("events", "denied")))
                        .toMap(),
                new ReportResult(file, 4, digest, "healthy", List.of(), List.of()).toMap());
    }

    @Test
    void localInstance(@TempDir Path folder) {
        Path file = folder.resolve("instance.json");
        List<PodStatus> pods = List.of(
                new PodStatus(
                        "zk-0",
                        "127.0.9.1",
                        PodState.BACK_OFF,
                        "it crashed",
                        2,
                        TO,
                        Optional.of(new ProcessId(41, Optional.of(FROM))),
                        OptionalInt.of(3),
                        Optional.of("no room")),
                new PodStatus(
                        "zk-1", "127.0.9.2", PodState.STOPPED, "", 0, FROM, empty(), OptionalInt.empty(), empty()));
        Optional<ProcessId> supervisor = Optional.of(new ProcessId(40, empty()));

        assertWrittenAndRead(
                "local-instance",
                instance -> written(instance, file),
                json -> read(json, file),
                new Instance(
                        "zk", "prod", new Subnet(9), supervisor, FROM, 5, Map.of("client", 2181), Optional.of(4), pods),
                new Instance("zk", "prod", new Subnet(1), empty(), FROM, 0, Map.of(), empty(), List.of()));
    }

    private static Map<String, Object> written(Instance instance, Path file) {
        try {
            instance.write(file);
            return JSON.std.mapFrom(file.toFile());
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static Instance read(Map<?, ?> json, Path file) {
        JSON.std.with(JSON.Feature.WRITE_NULL_PROPERTIES).write(json, file.toFile());
        return Instance.read(file).orElseThrow();
    }
}
