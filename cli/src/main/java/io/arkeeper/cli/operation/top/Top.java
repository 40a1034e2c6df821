package io.arkeeper.cli.operation.top;

import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.EnsembleState;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.operation.data.Znodes;
import io.arkeeper.core.ServerRole;
import io.arkeeper.core.report.ActivityApi;
import io.arkeeper.core.report.ActivityApi.Buckets;
import io.arkeeper.core.report.ActivityApi.Counts;
import io.arkeeper.core.report.ApplicationsReport;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Asks all members what they have counted, and merges it. Several threads may use it. */
public final class Top {
    private final Ensemble ensemble;
    private final Workloads workloads;
    private final Znodes znodes;

    public Top(Ensemble ensemble) {
        this.ensemble = ensemble;
        this.workloads = new Workloads(ensemble);
        this.znodes = new Znodes(ensemble);
    }

    /** Until now by the members' clocks. The period begins with a bucket, so it can be that much longer. */
    public TopReport read(Duration last) {
        if (!last.isPositive() || last.compareTo(ActivityApi.KEPT) > 0) {
            throw new CommandFailure(
                    ExitCode.BAD_INPUT,
                    "The period is %d s long; expected 1 s to an hour, because members keep no older counts."
                            .formatted(last.toSeconds()));
        }
        return read("last=" + last.toMillis());
    }

    /** The period is widened to whole buckets. */
    public TopReport read(Instant from, Instant to) {
        if (!from.isBefore(to)
                || from.isBefore(Instant.EPOCH)
                || to.isAfter(Instant.now().plus(Duration.ofDays(1)))) {
            throw new CommandFailure(
                    ExitCode.BAD_INPUT,
                    "The period is from %s to %s; expected a start before its end, within the last hour."
                            .formatted(from, to));
        }
        return read("from=%d&to=%d".formatted(from.toEpochMilli(), to.toEpochMilli()));
    }

    private TopReport read(String query) {
        EnsembleState state = ensemble.state();
        MemberAnswers<Counts> counts = MemberAnswers.of(ensemble, state, ActivityApi.PATH + "?" + query, Counts.class);
        return new MergedCounts(counts, workloads)
                .report(znodes::subtrees, applications(state, counts.answers().keySet()));
    }

    /** All members hold the same znodes, so one is asked: the leader if possible, because it enforces the quotas. */
    private List<QuotaUse> applications(EnsembleState state, Set<String> answering) {
        List<String> one = state.members().entrySet().stream()
                .filter(member ->
                        answering.contains(member.getKey()) && member.getValue().ready())
                .sorted(Comparator.comparing(member -> member.getValue().role() != ServerRole.LEADER))
                .map(Map.Entry::getKey)
                .limit(1)
                .toList();
        return MemberAnswers.ask(ensemble, one, state::controlPort, ApplicationsReport.PATH, ApplicationsReport.class)
                .answers()
                .values()
                .stream()
                .flatMap(report -> report.applications().stream())
                .map(QuotaUse::of)
                .sorted(Comparator.comparing(
                                (QuotaUse use) -> use.quotaUsedPercent().orElse(-1L))
                        .thenComparingLong(QuotaUse::bytes)
                        .reversed())
                .toList();
    }

    public SessionClients clientsOf(List<String> sessions) {
        return SessionClients.of(znodes.sessions(sessions), workloads);
    }

    public Series series() {
        return Series.of(MemberAnswers.of(ensemble, ensemble.state(), ActivityApi.SERIES_PATH, Buckets.class));
    }
}
