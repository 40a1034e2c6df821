package io.arkeeper.cli.operation.top;

import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.ParallelRequests;
import io.arkeeper.cli.ensemble.doctor.Diagnosis;
import io.arkeeper.cli.ensemble.doctor.Finding;
import io.arkeeper.cli.ensemble.doctor.FindingCode;
import io.arkeeper.cli.ensemble.doctor.HeapAdvice;
import io.arkeeper.cli.ensemble.health.OldMembers;
import io.arkeeper.cli.ensemble.status.StatusReport;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.core.ServerRole;
import io.arkeeper.core.report.ActivityApi;
import io.arkeeper.core.report.ActivityApi.Counts;
import io.arkeeper.core.report.LoadReport;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.core.report.TreeSize;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Adds to an ensemble's own diagnosis what its clients do to it, with their names. Several threads may use it. */
public final class LoadDoctor {

    private final Ensemble ensemble;
    private final LoadNames names;

    public LoadDoctor(Ensemble ensemble) {
        this(ensemble, UnaryOperator.identity(), UnaryOperator.identity());
    }

    /** @param users masks the name of a user in the findings, as {@code paths} masks a path */
    public LoadDoctor(Ensemble ensemble, UnaryOperator<String> users, UnaryOperator<String> paths) {
        this.ensemble = ensemble;
        this.names = new LoadNames(new Workloads(ensemble), users, paths);
    }

    public Diagnosis diagnose() {
        Diagnosis own = ensemble.diagnose();
        String release = ensemble.name().text();
        String raiseHeap = ensemble.place().isPresent()
                ? HeapAdvice.inCluster(release, ensemble.options())
                : HeapAdvice.onThisMachine(release);
        Stream<Finding> ofClients = ClusterFailure.unlessForbidden(() -> examineClients(own.status(), raiseHeap))
                .orElseGet(() -> examineSizes(own.status(), raiseHeap));
        List<MemberReport> members = own.status().members().stream()
                .flatMap(row -> row.report().stream())
                .toList();
        Stream<Finding> ofCertificates =
                new ClientCertificateChecks(members, names, release + ensemble.options()).findings();
        return new Diagnosis(
                own.status(),
                Finding.sorted(Stream.of(own.findings().stream(), ofCertificates, ofClients)
                        .flatMap(Function.identity())));
    }

    /** What a user sees that cannot read the members' tokens. */
    private Stream<Finding> examineSizes(StatusReport status, String raiseHeap) {
        return Stream.concat(
                examine(loads(reports(status), Map.of(), Map.of()), names, raiseHeap),
                Stream.of(FindingCode.CLIENTS_NOT_CHECKED.found(
                        "The limits that clients have reached, and the applications, were not checked: the members require their token for that, and you may not read it.",
                        "for these checks, run doctor as a user that may get and create pods/exec")));
    }

    private Stream<Finding> examineClients(StatusReport status, String raiseHeap) {
        CompletableFuture<List<MemberApplications>> applications =
                ParallelRequests.ask(() -> MemberApplications.ofAll(ensemble, status));
        List<MemberLoad> loads = ask(reports(status));
        ApplicationChecks checks = new ApplicationChecks(
                ParallelRequests.answer(applications), loads, names, ensemble.name() + ensemble.options());
        return Stream.concat(examine(loads, names, raiseHeap), checks.findings());
    }

    static Stream<Finding> examine(List<MemberLoad> members, LoadNames names, String raiseHeap) {
        if (members.isEmpty()) {
            return Stream.empty();
        }
        TreeChecks tree = new TreeChecks(members, names, raiseHeap);
        return Stream.concat(tree.findings(), new ClientChecks(members, names, tree).findings());
    }

    private static SequencedMap<String, MemberReport> reports(StatusReport status) {
        SequencedMap<String, MemberReport> reports = new LinkedHashMap<>();
        status.members()
                .forEach(row -> row.report()
                        .filter(report -> report.load().isPresent() && !OldMembers.isOld(report))
                        .ifPresent(report -> reports.put(row.name(), report)));
        return reports;
    }

    private List<MemberLoad> ask(SequencedMap<String, MemberReport> reports) {
        List<String> pods = List.copyOf(reports.keySet());
        ToIntFunction<String> ports = pod -> Ensemble.controlPort(reports.get(pod));
        Map<String, LoadReport> loads = MemberAnswers.ask(ensemble, pods, ports, LoadReport.PATH, LoadReport.class)
                .answers();
        Map<String, Counts> counts = MemberAnswers.ask(
                        ensemble,
                        List.copyOf(loads.keySet()),
                        ports,
                        ActivityApi.PATH + "?last=" + MemberLoad.PERIOD.toMillis(),
                        Counts.class)
                .answers();
        return loads(reports, loads, counts);
    }

    /** Of a member whose control port does not answer, the size of its tree is still known. */
    private static List<MemberLoad> loads(
            SequencedMap<String, MemberReport> reports, Map<String, LoadReport> loads, Map<String, Counts> counts) {
        return reports.entrySet().stream()
                .map(member -> new MemberLoad(
                        member.getKey(),
                        member.getValue().role() == ServerRole.LEADER,
                        member.getValue().time().orElseGet(Instant::now),
                        loads.getOrDefault(
                                member.getKey(),
                                withoutNames(member.getValue().load().orElseThrow())),
                        Optional.ofNullable(counts.get(member.getKey()))))
                .toList();
    }

    private static LoadReport withoutNames(TreeSize size) {
        return new LoadReport(size, List.of(), List.of(), 0, List.of(), List.of(), List.of(), List.of());
    }
}
