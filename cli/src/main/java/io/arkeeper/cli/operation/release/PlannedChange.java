package io.arkeeper.cli.operation.release;

import io.arkeeper.cli.helm.ChartValues;
import io.arkeeper.cli.kube.change.UpgradePlan;
import io.arkeeper.cli.kube.change.VoterRestarts;
import io.arkeeper.cli.kube.objects.PodView;
import io.arkeeper.cli.kube.preflight.CertificateClocks;
import io.arkeeper.cli.kube.preflight.Check;
import io.arkeeper.cli.kube.preflight.EphemeralRoom;
import io.arkeeper.cli.kube.preflight.QuotaCheck;
import io.arkeeper.cli.kube.preflight.RejoinCheck;
import io.arkeeper.cli.kube.release.ChartSecrets.Renewal;
import io.arkeeper.cli.kube.release.ForeignField;
import io.arkeeper.cli.kube.release.ForeignField.Outcome;
import io.arkeeper.cli.kube.release.HelmRelease;
import io.arkeeper.cli.kube.state.EnsembleSnapshot;
import io.arkeeper.cli.kube.storage.GrowthPlan;
import io.arkeeper.core.json.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A change of a release that can work.
 *
 * @param foreign what happens to the fields that are not the release's
 * @param now the ensemble when the change was planned
 * @param growthLines how the volumes are enlarged
 * @param creatingPods the StatefulSets, if they will create pods, and the claims that they will create
 * @param extraLines what happens to the objects of {@code extraObjects}
 * @param premature the certificates that are renewed only because they are not valid yet
 */
record PlannedChange(
        BaseRevision base,
        ChartValues values,
        UpgradePlan plan,
        List<ForeignField> foreign,
        VoterRestarts restarts,
        EnsembleSnapshot now,
        List<Check> checks,
        GrowthPlan growth,
        List<String> growthLines,
        List<Tree> creatingPods,
        List<String> extraLines,
        List<Renewal> premature) {

    boolean isNeeded() {
        return !plan.isEmpty()
                || !growth.isEmpty()
                || !extraLines.isEmpty()
                || restarts.isHeld()
                || hasOtherValues()
                || !base.release().isDeployed()
                || !now.edits().isEmpty()
                || !foreign.stream().allMatch(ForeignField::stays)
                || interrupted().isPresent();
    }

    /** Includes values that change no object, such as those of {@code helm test}: the next upgrade needs them. */
    private boolean hasOtherValues() {
        return !values.equalsTo(base.release().values());
    }

    private Optional<HelmRelease> interrupted() {
        return now.release().filter(HelmRelease::isPending);
    }

    /** Why members that do not run yet would find no node. */
    List<String> misfits() {
        return new PreflightReport(checks).failures();
    }

    /** Why restarted members would exceed a quota. */
    List<String> overQuota() {
        return misfitsOf(QuotaCheck.SUBJECT);
    }

    /** Why this machine must not issue the certificates that are due. */
    List<String> wrongClock() {
        return misfitsOf(CertificateClocks.SUBJECT);
    }

    /** Why restarted members could not join the others. */
    List<String> joinObstacles() {
        return misfitsOf(RejoinCheck.SUBJECT);
    }

    /** Why the values would not take effect, or would stop the members. */
    List<String> unfitValues() {
        return misfitsOf(PatchLimits.SUBJECT, EphemeralRoom.SUBJECT);
    }

    private List<String> misfitsOf(String... subjects) {
        return misfits().stream()
                .filter(misfit -> Stream.of(subjects).anyMatch(subject -> misfit.startsWith(subject + ":")))
                .toList();
    }

    /** Whether the user would see the same changes. */
    boolean changesTheSameAs(PlannedChange other) {
        return plan.lines().equals(other.plan.lines())
                && restarts.isHeld() == other.restarts.isHeld()
                && joinObstacles().equals(other.joinObstacles())
                && extraLines.equals(other.extraLines)
                && growthLines.equals(other.growthLines)
                && foreign.equals(other.foreign)
                && now.edits().equals(other.now.edits());
    }

    /** What changes, for the user. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        interrupted()
                .ifPresent(left -> lines.add("a change started at %s and has not finished; this one replaces it"
                        .formatted(left.changedAt())));
        now.edits().stream()
                .filter(edit -> edit.change().isEmpty()) // the object was deleted
                .forEach(edit -> lines.add(new ForeignField(edit.path(), Outcome.RESET).line()));
        foreign.forEach(field -> lines.add(field.line()));
        String stuck = now.stuck().stream().map(PodView::name).collect(Collectors.joining(", "));
        String unchanged = stuck.isEmpty()
                ? "nothing changes"
                : "no object changes; these pods of an earlier revision cannot start, and are replaced: " + stuck;
        lines.addAll(extraLines);
        lines.addAll(isNeeded() ? plan.lines(restarts.pods()) : List.of(unchanged));
        restarts.line().ifPresent(lines::add);
        lines.addAll(growthLines);
        if (plan.isEmpty() && extraLines.isEmpty() && hasOtherValues()) {
            lines.add("the values are recorded; they change no object");
        }
        checks.stream()
                .filter(check -> !(check instanceof Check.Ok))
                .forEach(check -> lines.add(check.subject() + ": " + check.sentence()));
        now.clocksApart().ifPresent(apart -> lines.add(apart + "; use the same time server on all nodes."));
        return lines;
    }
}
