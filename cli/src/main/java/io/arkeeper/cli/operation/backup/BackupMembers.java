package io.arkeeper.cli.operation.backup;

import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.ensemble.MemberReports;
import io.arkeeper.cli.ensemble.ParallelRequests;
import io.arkeeper.cli.ensemble.Wait;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.ServerRole;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.MemberReport;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The members' reports and control ports, as backup and restore use them. */
record BackupMembers(Ensemble client) {
    private static final Duration POLL = Duration.ofMillis(200);

    Optional<MemberReport> report(String pod) {
        return MemberReports.read(client.get(pod, MemberReport.PATH, Ensemble.SHORT));
    }

    /** Of the members that answer. */
    List<MemberReport> reports() {
        var asked = client.pods().stream()
                .map(pod -> ParallelRequests.ask(() -> report(pod)))
                .toList();
        return asked.stream()
                .flatMap(report -> ParallelRequests.answer(report).stream())
                .toList();
    }

    Optional<MemberReport> leader() {
        return reports().stream()
                .filter(member -> member.participates() && leads(member))
                .findFirst();
    }

    /** What a member tells the backup program in its pod. */
    Tree programContext(MemberReport member) throws IOException {
        return Tree.of("the member's answer", JsonText.parse(postControl(member, "/backup/program", "")));
    }

    private static boolean leads(MemberReport member) {
        return member.role() == ServerRole.LEADER;
    }

    /** The voter whose pod reads the backup: if possible one that serves and does not lead. */
    MemberReport reader() {
        return reports().stream()
                .filter(member -> member.id() <= member.servers().orElse(0))
                .min(Comparator.comparing((MemberReport member) -> !member.ready())
                        .thenComparing(BackupMembers::leads))
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.NO_QUORUM, "no voter answers, and this runs in a voter's pod; `status` says why"));
    }

    /** Has the leader archive and read the verifications now. */
    void refresh() {
        leader().filter(member -> member.backup().isPresent()).ifPresent(member -> post(member, "/backup", ""));
    }

    HttpGet.Answer post(MemberReport member, String path, String body) {
        return client.postControl(member.name(), Ensemble.controlPort(member), path, body);
    }

    /** Returns the member's answer, and fails unless it accepts. */
    String postControl(MemberReport member, String path, String body) {
        return accepted(member, post(member, path, body));
    }

    static String accepted(MemberReport member, HttpGet.Answer answer) {
        if (!answer.isSuccess()) {
            throw new CommandFailure(
                    ExitCode.BACKUP_FAILED,
                    "%s did not accept the request: %s. Nothing was changed; run the command again"
                            .formatted(member.name(), answer.body().strip()));
        }
        return answer.body().strip();
    }

    /** Whether the condition held in time. */
    static boolean await(Duration timeout, BooleanSupplier condition) throws InterruptedException {
        return new Wait(timeout, POLL).until(condition);
    }
}
