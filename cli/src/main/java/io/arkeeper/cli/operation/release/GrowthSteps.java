package io.arkeeper.cli.operation.release;

import io.arkeeper.cli.ensemble.Wait;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.kube.release.HelmRelease;
import io.arkeeper.cli.kube.storage.GrowthPlan;
import io.arkeeper.cli.kube.storage.VolumeGrowth;
import io.arkeeper.cli.operation.Listener;
import io.arkeeper.cli.text.Plural;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The steps of {@link VolumeGrowth} in an operation: their reports, and their failures with the command that helps. */
final class GrowthSteps {

    private final VolumeGrowth growth;
    private final String upgrade;

    GrowthSteps(ClusterRelease target, HelmRelease release) {
        this.growth = new VolumeGrowth(
                target.cluster(), target.namespace(), target.name().text(), release, Wait.Time.REAL);
        this.upgrade = target.line("upgrade");
    }

    /** Says which StatefulSets an interrupted run has deleted; empty if there are none. */
    Optional<String> interruption() {
        List<String> sets = growth.missingSets();
        return sets.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "an interrupted enlargement of the volumes has deleted StatefulSet %s and left its pods running"
                                .formatted(String.join(" and ", sets)));
    }

    /** Without the StatefulSets, a change could not be checked, and a removal would leave the pods. */
    void refuseInterrupted() {
        Optional<String> interruption = interruption();
        if (interruption.isPresent()) {
            throw new CommandFailure(
                    ExitCode.BAD_INPUT,
                    "%s; run '%s' first. Nothing was changed.".formatted(interruption.get(), upgrade));
        }
    }

    void restoreSets() throws InterruptedException {
        try {
            growth.restoreSets();
        } catch (ClusterFailure e) {
            throw unfinished(e);
        }
    }

    /** @return the lines of the plan */
    List<String> check(GrowthPlan plan) {
        VolumeGrowth.Preview preview = growth.preview(plan);
        ReleaseGuard.refuse(ExitCode.BAD_INPUT, preview.refusals());
        return preview.steps();
    }

    void request(GrowthPlan plan) throws InterruptedException {
        try {
            growth.request(plan);
        } catch (ClusterFailure e) {
            throw unfinished(e);
        }
    }

    private ClusterFailure unfinished(ClusterFailure e) {
        return new ClusterFailure(
                e.kind(),
                e.code(),
                "%s. The enlargement of the volumes has not finished; run '%s' again with the same values"
                        .formatted(e.getMessage(), upgrade));
    }

    /**
     * Waits for the claims and reports their sizes.
     *
     * @return the failure, if one is still too small
     */
    Optional<CommandFailure> await(GrowthPlan plan, Duration timeout, Listener listener) throws InterruptedException {
        VolumeGrowth.Result result = growth.await(plan, Duration.ZERO);
        if (!result.unfinished().isEmpty()) {
            listener.note("waiting for the storage driver to enlarge %s"
                    .formatted(Plural.of(result.unfinished().size(), "volume")));
            result = growth.await(plan, timeout);
        }
        result.done().forEach(listener::note);
        result.unfinished().forEach(listener::note);
        return result.unfinished().isEmpty()
                ? Optional.empty()
                : Optional.of(new CommandFailure(
                        ExitCode.TOO_LATE,
                        "the release has the new size, but %s not grown yet (see above); run '%s' to wait again"
                                .formatted(
                                        Plural.of(result.unfinished().size(), "volume")
                                                + Plural.form(
                                                        result.unfinished().size(), " has", " have"),
                                        upgrade)));
    }
}
