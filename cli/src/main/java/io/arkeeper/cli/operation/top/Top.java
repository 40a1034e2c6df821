package io.arkeeper.cli.operation.top;

import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.operation.data.Znodes;
import io.arkeeper.core.report.ActivityApi;
import io.arkeeper.core.report.ActivityApi.Buckets;
import io.arkeeper.core.report.ActivityApi.Counts;
import java.time.Duration;
import java.time.Instant;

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
        return new MergedCounts(MemberAnswers.of(ensemble, ActivityApi.PATH + "?" + query, Counts.class), workloads)
                .report(znodes::subtrees);
    }

    public Series series() {
        return Series.of(MemberAnswers.of(ensemble, ActivityApi.SERIES_PATH, Buckets.class));
    }
}
