package io.arkeeper.core.json;

import static io.arkeeper.testing.GoldenJson.assertWrittenAndRead;
import static io.arkeeper.testing.GoldenJson.sorted;
import static java.util.Optional.empty;

import io.arkeeper.core.Cause;
import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.Ports;
import io.arkeeper.core.Role;
import io.arkeeper.core.ServerRole;
import io.arkeeper.core.Topology;
import io.arkeeper.core.adopt.FollowOrder;
import io.arkeeper.core.adopt.OldCredentials;
import io.arkeeper.core.adopt.OldServers;
import io.arkeeper.core.application.Application;
import io.arkeeper.core.backup.PathDifference;
import io.arkeeper.core.backup.PathDifferences;
import io.arkeeper.core.election.EnsembleRecord;
import io.arkeeper.core.healing.RepairHistory;
import io.arkeeper.core.healing.TreeDigests;
import io.arkeeper.core.history.DeletionCause;
import io.arkeeper.core.history.Gap;
import io.arkeeper.core.history.Incident;
import io.arkeeper.core.history.ListedIncident;
import io.arkeeper.core.history.Operation;
import io.arkeeper.core.history.PastContent;
import io.arkeeper.core.history.PastDifference;
import io.arkeeper.core.history.PastZnode;
import io.arkeeper.core.history.Position;
import io.arkeeper.core.history.RecordedClient;
import io.arkeeper.core.history.RestorePoint;
import io.arkeeper.core.history.UndoEffect;
import io.arkeeper.core.history.UndoOffer;
import io.arkeeper.core.history.ZnodeChange;
import io.arkeeper.core.history.ZnodeChanges;
import io.arkeeper.core.recovery.ApplyFailure;
import io.arkeeper.core.report.ActivityApi.Caller;
import io.arkeeper.core.report.AdoptionPhase;
import io.arkeeper.core.report.AdoptionReport;
import io.arkeeper.core.report.ApplicationsReport;
import io.arkeeper.core.report.AuthReport;
import io.arkeeper.core.report.BackupReport;
import io.arkeeper.core.report.ClientCertificate;
import io.arkeeper.core.report.Coverage;
import io.arkeeper.core.report.DiskUsage;
import io.arkeeper.core.report.EnsembleReport;
import io.arkeeper.core.report.HealingReport;
import io.arkeeper.core.report.LoadReport;
import io.arkeeper.core.report.LostWrites;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.core.report.MembershipView;
import io.arkeeper.core.report.OldEnsembleReport;
import io.arkeeper.core.report.OldState;
import io.arkeeper.core.report.Overload;
import io.arkeeper.core.report.PresentData;
import io.arkeeper.core.report.SwitchOrder;
import io.arkeeper.core.report.TlsReport;
import io.arkeeper.core.report.TreeSize;
import io.arkeeper.core.report.VolumeReport;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The reports and orders that members and commands exchange. The values of a full case differ from each other and from
 * the defaults, so that two exchanged fields show.
 */
final class SharedJsonTest {

    private static final Position FIRST = new Position(0x100000003L, at(1));
    private static final Position LAST = new Position(0x200000009L, at(2).plusMillis(250));
    private static final SwitchOrder SWITCH =
            new SwitchOrder(0x500000002L, 6, new EnsembleId("00000000000000f3"), Coverage.UNVERIFIED);
    private static final Gap BEHIND = new Gap(Gap.Kind.BEHIND, Optional.of(LAST), empty(), "the backup ends there");
    private static final PastContent CONTENT = new PastContent(
            "/a", FIRST, Optional.of(new PastZnode("AQI=", "world:anyone:r", "persistent")), Optional.of(BEHIND));
    private static final PastContent NO_CONTENT = new PastContent("/a", LAST, empty(), empty());

    private static final TreeSize SIZE = new TreeSize(900, 310, Optional.of(500L), 120, Optional.of(700L));

    private static Instant at(int minute) {
        return Instant.parse("2026-11-23T09:00:00Z").plusSeconds(60L * minute);
    }

    @Test
    void memberReport() {
        MemberReport full = new MemberReport(
                "zk-0",
                Optional.of(new MemberIdentity("prod", "zk", 0, Role.VOTER)),
                1,
                Optional.of("0.3.0"),
                Optional.of("3.9.5"),
                Optional.of(123L),
                Optional.of(8081),
                Optional.of(at(3)),
                Optional.of(at(4)),
                "BROKEN",
                false,
                Optional.of(Cause.TRANSACTION_FAILED),
                "cannot apply",
                ServerRole.FOLLOWER,
                Optional.of(3),
                Optional.of(7L),
                Optional.of("0x700000003"),
                Optional.of("0x700000002"),
                Optional.of(2L),
                Optional.of(5_000_000_000L),
                Optional.of(9),
                true,
                Optional.of("00000000000000f1"),
                Optional.of("00000000000000f2"),
                Optional.of(EnsembleConfig.parse(0x100000000L, "server.1=zk-0.b:2888:3888:participant;0.0.0.0:2181")),
                new VolumeReport(
                        Optional.of("DATA"),
                        "/data",
                        Optional.of(new DiskUsage(300, 400, 3, 4, Optional.of(50L))),
                        Optional.of("full")),
                Optional.of(SIZE),
                Optional.of(new BackupReport(
                        "s3://b",
                        Optional.of(FIRST),
                        Duration.ofMillis(1500),
                        Optional.of(at(5)),
                        Optional.of(at(6)),
                        Optional.of("no bucket"),
                        Optional.of("a digest differs"),
                        Optional.of("denied"),
                        List.of("the clock jumped"))),
                Optional.of(new TlsReport(
                        true,
                        false,
                        true,
                        2281,
                        "1f",
                        at(7),
                        2,
                        Optional.of("expires"),
                        List.of(certificate(false)),
                        List.of(certificate(true)))),
                new AuthReport(true, false, true, Optional.of("another key")),
                Optional.of(new AdoptionReport(
                        AdoptionPhase.HELD,
                        new OldEnsembleReport(
                                Map.of(10L, OldState.LEADING, 2L, OldState.STOPPED),
                                Set.of(10L, 2L),
                                Optional.of(10L),
                                Optional.of(12L),
                                Coverage.VERIFIED,
                                Optional.of("no login")),
                        Optional.of(SWITCH))),
                Optional.of(new ApplyFailure(at(8), List.of(0x700000004L, 0x700000005L), "java.lang.Error")),
                List.of("10.0.0.2"),
                Optional.of(new HealingReport(
                        true,
                        List.of(new RepairHistory.Repair(Instant.EPOCH, "damaged-at-start", "a log was damaged")),
                        true,
                        Optional.of("log.1 at byte 16: its checksum does not match"),
                        Optional.of("its disk is suspect"),
                        Optional.of("0x700000003"),
                        List.of(
                                new HealingReport.Group(List.of("zk-0", "zk-2")),
                                new HealingReport.Group(List.of("zk-1"))),
                        Optional.of("0x700000002"),
                        Optional.of(new TreeDigests(
                                "5e1f", 7, Map.of("0x700000002", "9c0d"), Map.of("0x700000002", "41b7"))))),
                List.of("00000000000000e1"),
                Optional.of(new LostWrites(0x600000002L, 0x600000009L)));
        MemberReport sparse = new MemberReport(
                "zk-1",
                empty(),
                2,
                empty(),
                empty(),
                empty(),
                empty(),
                empty(),
                empty(),
                "SERVING",
                true,
                empty(),
                "",
                ServerRole.NONE,
                empty(),
                empty(),
                empty(),
                empty(),
                empty(),
                empty(),
                empty(),
                false,
                empty(),
                empty(),
                empty(),
                new VolumeReport(empty(), "", empty(), empty()),
                empty(),
                Optional.of(BackupReport.unknown("s3://b")),
                empty(),
                new AuthReport(false, true, false, empty()),
                Optional.of(new AdoptionReport(AdoptionPhase.WAITING, OldEnsembleReport.UNSEEN, empty())),
                empty(),
                List.of(),
                empty(),
                List.of(),
                empty());

        assertWrittenAndRead(
                "member-report", MemberReport::toMap, json -> Tree.strict(json).as(MemberReport.class), full, sparse);
    }

    @Test
    void ensembleRecord() {
        EnsembleId ensemble = new EnsembleId("00000000000000f1");
        EnsembleConfig config =
                new Topology("ns", "zk", "zk-headless", "cluster.local", Ports.DEFAULT, 1).initialConfig();
        assertWrittenAndRead(
                "ensemble-record",
                EnsembleRecord::toMap,
                json -> Tree.strict(json).as(EnsembleRecord.class),
                new EnsembleRecord(ensemble, config.atVersion(0x100000000L), 7, 0x700000003L),
                new EnsembleRecord(ensemble, config, 1, 0));
    }

    @Test
    void loadReport() {
        Caller solr = new Caller("10.0.0.7", Optional.of("solr"), Optional.empty());
        assertWrittenAndRead(
                "load-report",
                LoadReport::toMap,
                json -> Tree.strict(json).as(LoadReport.class),
                new LoadReport(
                        SIZE,
                        List.of(new LoadReport.Growth("/a", solr, 11)),
                        List.of(new LoadReport.LargeZnode("/b", 12, 13, 14)),
                        15,
                        List.of(new Overload("tree", solr, Optional.of("/c"), 16, 17, at(1))),
                        List.of(new LoadReport.Connections(solr, 18, 19)),
                        List.of("/d"),
                        List.of(new LoadReport.SequenceCounter("/e", 20))),
                new LoadReport(
                        new TreeSize(1, 2, empty(), 3, empty()),
                        List.of(),
                        List.of(),
                        4,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of()));
    }

    @Test
    void applicationsReport() {
        Application solr = new Application(
                "solr",
                "/solr",
                List.of("/services"),
                true,
                Optional.of(10L),
                Optional.of(11L),
                List.of("monitor"),
                true,
                false);
        Application old = new Application("old", "/old", List.of(), false, empty(), empty(), List.of(), false, true);
        assertWrittenAndRead(
                "applications-report",
                ApplicationsReport::toMap,
                json -> Tree.strict(json).as(ApplicationsReport.class),
                new ApplicationsReport(
                        List.of(
                                new ApplicationsReport.State(solr, 1, 2, 6),
                                new ApplicationsReport.State(old, 3, 4, 0)),
                        List.of(new ApplicationsReport.Login("solr.2", 5)),
                        List.of(new ApplicationsReport.Refusal(
                                "solr",
                                new Caller("10.0.0.7", Optional.of("nifi.2"), Optional.of("nifi")),
                                false,
                                "read",
                                "/solr/a",
                                at(1))),
                        false),
                new ApplicationsReport(List.of(), List.of(), List.of(), true));
    }

    @Test
    void ensembleReport() {
        assertWrittenAndRead(
                "ensemble-report",
                EnsembleReport::toMap,
                json -> Tree.strict(json).as(EnsembleReport.class),
                new EnsembleReport(
                        Optional.of("zk-0"),
                        Optional.of("0x2"),
                        List.of("zk-0"),
                        List.of("zk-observer-0"),
                        Optional.of(new MembershipView("wait", "waiting", "wants 3")),
                        Optional.of(Map.of("zk-0", "SYNCED")),
                        Optional.of(new EnsembleReport.LastChange("remove", "zk-1", "it leaves", "0x1", at(1)))),
                new EnsembleReport(empty(), empty(), List.of(), List.of(), empty(), empty(), empty()));
    }

    @Test
    void applyFailure() {
        assertWrittenAndRead(
                "apply-failure",
                ApplyFailure::toMap,
                json -> Tree.strict(json).as(ApplyFailure.class),
                new ApplyFailure(at(1), List.of(0x700000004L), "java.lang.Error"),
                new ApplyFailure(at(1), List.of(), "?"));
    }

    @Test
    void followOrder() {
        OldServers servers = OldServers.parse("1=zk1:2888:3888");
        OldCredentials credentials = new OldCredentials(
                Optional.of(new OldCredentials.Tls(
                        new OldCredentials.Store("AQ==", "one"), new OldCredentials.Store("Ag==", "two"), true)),
                Optional.of(new OldCredentials.Login("peer", "three")));

        assertWrittenAndRead(
                "adopt-follow",
                order -> sorted(order.toMap(), "tls", "keys", "trust", "login"),
                json -> Tree.strict(json).as(FollowOrder.class),
                new FollowOrder(servers, credentials, Map.of("zk1", "10.0.0.1"), List.of("zk1")),
                new FollowOrder(servers, OldCredentials.NONE, Map.of()));
    }

    @Test
    void switchOrder() {
        assertWrittenAndRead(
                "adopt-switch",
                SwitchOrder::toMap,
                json -> Tree.strict(json).as(SwitchOrder.class),
                SWITCH,
                new SwitchOrder(-1, 0, SWITCH.ensemble(), Coverage.UNKNOWN));
    }

    @Test
    void presentData() {
        assertWrittenAndRead(
                "program-present",
                PresentData::toMap,
                json -> Tree.strict(json).as(PresentData.class),
                new PresentData("f1", LAST.zxid(), Optional.of(8L), 3, Optional.of(at(1)), Duration.ofMillis(-40)),
                new PresentData("f1", 0, empty(), -1, empty(), Duration.ZERO));
    }

    @Test
    void pathDifferences() {
        assertWrittenAndRead(
                "program-differences",
                part -> sorted(part.toMap(), "", "listed"),
                json -> Tree.strict(json).as(PathDifferences.class),
                new PathDifferences(List.of(new PathDifference(PathDifference.Kind.TOO_LARGE, "/a", "too large")), 3),
                new PathDifferences(List.of(), 0));
    }

    @Test
    void pastContent() {
        assertWrittenAndRead(
                "program-content",
                PastContent::toMap,
                json -> Tree.of("the result", json).as(PastContent.class),
                CONTENT,
                NO_CONTENT);
    }

    @Test
    void pastDifference() {
        List<PastDifference.Entry> entries = Stream.of(Operation.values())
                .map(operation -> new PastDifference.Entry("/a/b", operation))
                .toList();

        assertWrittenAndRead(
                "program-difference",
                PastDifference::toMap,
                json -> Tree.of("the result", json).as(PastDifference.class),
                new PastDifference(CONTENT, NO_CONTENT, entries, 4),
                new PastDifference(NO_CONTENT, NO_CONTENT, List.of(), 0));
    }

    @Test
    void znodeChanges() {
        ZnodeChange.Author client = new ZnodeChange.Author(
                0x8100000000000001L, Optional.of(new RecordedClient("10.0.0.7", Optional.of("sasl:solr"))), at(0));
        ZnodeChange.Author leader = new ZnodeChange.Author(0, empty(), FIRST.time());
        List<ZnodeChange> changes = Stream.of(DeletionCause.values())
                .map(cause -> new ZnodeChange(
                        "/a/b",
                        LAST,
                        2,
                        Operation.DELETE,
                        Optional.of(cause),
                        Optional.of("ttl"),
                        Optional.of(11),
                        Optional.of("world:anyone:r"),
                        client,
                        0x200000008L,
                        Optional.of(new ZnodeChange.Undo(0x200000007L, 12))))
                .toList();
        ZnodeChange plain = new ZnodeChange(
                "/a", FIRST, 1, Operation.CREATE, empty(), empty(), empty(), empty(), leader, -1, empty());
        Incident other = new Incident(new RestorePoint("/", 1, 2), false, 1, FIRST, FIRST, 0, List.of(leader), false);
        UndoOffer offer = new UndoOffer(
                Optional.of(LAST),
                Stream.of(UndoEffect.Kind.values())
                        .map(kind -> new UndoEffect(kind, 13, List.of("/a/c")))
                        .toList(),
                List.of(other),
                14);
        Incident incident =
                new Incident(new RestorePoint("/a", 2, 0x100000002L), true, 15, FIRST, LAST, 16, List.of(client), true);
        List<ListedIncident> incidents = List.of(
                new ListedIncident(incident, List.of(0, 1), 17, Optional.of(offer)),
                new ListedIncident(other, List.of(), 0, empty()));
        List<Gap> gaps = List.of(
                new Gap(Gap.Kind.MISSING, Optional.of(FIRST), Optional.of(LAST), "a file is missing"),
                new Gap(Gap.Kind.RESTORE, empty(), Optional.of(FIRST), "a restore"));

        assertWrittenAndRead(
                "program-changes",
                ZnodeChanges::toMap,
                json -> Tree.of("the result", json).as(ZnodeChanges.class),
                new ZnodeChanges("/a", FIRST, LAST, Optional.of(incidents), changes, 18, gaps, 19, 20),
                new ZnodeChanges("/a", FIRST, LAST, empty(), List.of(plain), 0, List.of(), 0, 1));
    }

    private static ClientCertificate certificate(boolean late) {
        Caller client = new Caller("10.0.0.1", Optional.of("solr.2"), Optional.of("solr"));
        return new ClientCertificate(client, "CN=app", at(1), at(2), late);
    }
}
