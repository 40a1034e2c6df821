package io.arkeeper.cli.command.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.Run;
import io.arkeeper.cli.ensemble.status.BackupRemarksTest;
import io.arkeeper.cli.ensemble.status.StatusReport;
import io.arkeeper.cli.kube.state.ClusterStatus;
import io.arkeeper.cli.kube.state.ExternalAccess;
import io.arkeeper.cli.local.LocalStatusTest;
import io.arkeeper.cli.testing.FakeCluster;
import io.arkeeper.cli.testing.Snapshots;
import io.arkeeper.cli.testing.Views;
import io.arkeeper.core.Cause;
import io.arkeeper.core.report.TlsReport;
import io.arkeeper.core.report.TreeSize;
import io.arkeeper.testing.GoldenJson;
import io.arkeeper.testing.JsonFields;
import io.arkeeper.testing.ManualPage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.jr.ob.JSON;

/** docs/api-and-formats.md lists the fields that these commands print for programs, and no others. */
final class JsonOutputTest {

    @TempDir
    private Path state;

    @Test
    void status() {
        TlsReport tls = Views.tls(true, true, Instant.EPOCH, Optional.empty(), Optional.empty());
        StatusReport inCluster = new ClusterStatus(Snapshots.of(5)
                        .votersAsked(7)
                        .leaderSays("wait", "waiting", "the StatefulSet wants 7")
                        .member(0, Views.afterApplyFailure(Views.withTls(Views.follows(1, 5), tls)))
                        .member(
                                1,
                                Views.with(
                                        Views.says(2, 5, Cause.ELECTING, "looking for a leader"),
                                        "load",
                                        new TreeSize(900, 310, Optional.of(500L), 120, Optional.empty()).toMap()))
                        .pod(2, pod -> Snapshots.ended(pod, 137, "OOMKilled", 1))
                        .silent(3)
                        .pod(3, Snapshots::onDeadNode)
                        .member(4, Views.with(Views.leads(5, 5), "backup", BackupRemarksTest.FAILING.toMap()))
                        .take())
                .report(Optional.of(new ExternalAccess(Optional.of("192.0.2.1:2281"), true, List.of("A limit."))));
        Set<String> printed = JsonFields.of(inCluster.toMap());
        printed.addAll(JsonFields.of(LocalStatusTest.troubled().toMap()));
        printed.addAll(JsonFields.of(
                new ClusterStatus(Snapshots.of(3).member(0, Views.leads(1, 1)).take())
                        .report()
                        .toMap()));

        assertThat(printed)
                .isEqualTo(ManualPage.of("api-and-formats.md")
                        .section("### JSON of status")
                        .fields(0));
        Map<String, Object> full = inCluster.toMap();
        full.replace("remarks", List.of()); // other tests have these sentences
        GoldenJson.assertWritten(
                "command-status",
                full,
                new ClusterStatus(Snapshots.of(1).take()).report().toMap());
    }

    @Test
    void doctor() throws IOException {
        String findings = Run.of(
                        Run.withCluster(state, FakeCluster.withEnsemble().silent("myzk-zookeeper-0"), ""),
                        "doctor",
                        "-o",
                        "json")
                .out();

        assertThat(JsonFields.of(JSON.std.mapFrom(findings))).isEqualTo(JsonFields.documented("doctor"));
    }
}
