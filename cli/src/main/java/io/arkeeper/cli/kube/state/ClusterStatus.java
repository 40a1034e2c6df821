package io.arkeeper.cli.kube.state;

import io.arkeeper.cli.ensemble.doctor.HealingChecks;
import io.arkeeper.cli.ensemble.health.EnsembleHealth;
import io.arkeeper.cli.ensemble.status.ApplyFailureRemarks;
import io.arkeeper.cli.ensemble.status.BackupRemarks;
import io.arkeeper.cli.ensemble.status.Column;
import io.arkeeper.cli.ensemble.status.MemberRow;
import io.arkeeper.cli.ensemble.status.MembershipRemarks;
import io.arkeeper.cli.ensemble.status.QuorumStatus;
import io.arkeeper.cli.ensemble.status.StatusReport;
import io.arkeeper.cli.ensemble.status.TlsRemarks;
import io.arkeeper.cli.ensemble.status.TreeRemarks;
import io.arkeeper.cli.kube.objects.EnsembleSet;
import io.arkeeper.cli.kube.objects.NodeOutage;
import io.arkeeper.cli.kube.objects.PodView;
import io.arkeeper.cli.kube.release.HelmRelease;
import io.arkeeper.cli.kube.release.ManualEdit;
import io.arkeeper.cli.kube.state.PodCondition.NodeDown;
import io.arkeeper.cli.kube.state.PodCondition.NotServing;
import io.arkeeper.cli.kube.state.PodCondition.Serves;
import io.arkeeper.cli.text.Plural;
import io.arkeeper.core.json.FieldWriter;
import io.arkeeper.core.report.DiskUsage;
import io.arkeeper.core.report.MemberReport;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Collects the {@link StatusReport} of a release in a cluster. */
public final class ClusterStatus {

    private static final List<Column> COLUMNS = List.copyOf(EnumSet.complementOf(EnumSet.of(Column.ADDRESS)));

    private final EnsembleSnapshot snapshot;
    private final EnsembleHealth health;

    public ClusterStatus(EnsembleSnapshot snapshot) {
        this.snapshot = snapshot;
        this.health = snapshot.health();
    }

    public StatusReport report() {
        return report(Optional.empty());
    }

    public StatusReport report(Optional<ExternalAccess> external) {
        List<String> remarks = remarks();
        FieldWriter fields = new FieldWriter()
                .put("context", snapshot.context())
                .put("namespace", snapshot.namespace())
                .put("remarks", remarks)
                .put("external", external);
        snapshot.release()
                .ifPresent(release -> fields.put("chart", release.chart())
                        .put("revision", release.revision())
                        .put("helmStatus", release.status())
                        .put("edited", editedObjects()));
        Optional<QuorumStatus> quorum = Optional.empty();
        if (snapshot.isInstalled()) {
            quorum = Optional.of(new QuorumStatus(
                    health,
                    snapshot.unheard(),
                    snapshot.wanted(),
                    snapshot.change(),
                    snapshot.missingRight().isPresent()));
            snapshot.budget()
                    .ifPresent(budget -> fields.put("minAvailable", budget.minAvailable())
                            .put("disruptionsAllowed", budget.disruptionsAllowed()));
        }
        List<MemberRow> members = Stream.concat(
                        snapshot.conditions().stream().map(condition -> row(condition, false)),
                        snapshot.leaving().stream().map(condition -> row(condition, true)))
                .toList();
        List<String> lines = Stream.concat(
                        remarks.stream(), external.stream().flatMap(access -> access.lines().stream()))
                .toList();
        return new StatusReport(snapshot.name(), sentence(), lines, quorum, fields.toMap(), COLUMNS, members);
    }

    public String sentence() {
        if (snapshot.isInstalled()) {
            return snapshot.sentence();
        }
        if (UnfinishedGrowth.of(snapshot).isPresent()) {
            return "%s in namespace %s of context %s has no StatefulSet, so its members were not asked."
                    .formatted(snapshot.name(), snapshot.namespace(), snapshot.context());
        }
        String claims = snapshot.unusedClaims().isEmpty()
                ? ""
                : " Volume claims of an earlier release exist: `install` uses its data again.";
        String others = snapshot.others().isEmpty()
                ? ""
                : " The namespace has %s.".formatted(String.join(", ", snapshot.others()));
        return "There is no %s in namespace %s of context %s.%s%s"
                .formatted(snapshot.name(), snapshot.namespace(), snapshot.context(), others, claims);
    }

    /** What else the user should know, such as changes that started and have not finished. */
    private List<String> remarks() {
        List<String> remarks = new ArrayList<>();
        snapshot.conditions().stream()
                .filter(NodeDown.class::isInstance)
                .forEach(down -> remarks.add(
                        "%s: %s. %s.".formatted(down.pod(), down.sentence(), snapshot.nodeAdvice(down.pod()))));
        remarks.addAll(snapshot.outOfMemory().remarks());
        snapshot.release().flatMap(HelmRelease::trouble).ifPresent(remarks::add);
        snapshot.unfinishedUpgrade().ifPresent(left -> remarks.add(left + " Run `upgrade` to continue."));
        snapshot.updating()
                .filter(_ -> !snapshot.isHeld())
                .ifPresent(pods -> remarks.add("Not yet of the newest revision: %s; %s."
                        .formatted(
                                String.join(", ", pods),
                                snapshot.awaitsDeletions()
                                        ? "the update strategy is OnDelete, so run `roll`"
                                        : "Kubernetes is replacing them")));
        Set<String> rolling = snapshot.set().map(EnsembleSet::rolling).orElse(Set.of());
        if (!rolling.isEmpty()) {
            remarks.add("A rolling restart started and has not finished; %s. Run `roll` to continue."
                    .formatted(RollPlan.remaining(snapshot, rolling)));
        }
        Map<String, MemberReport> members = new LinkedHashMap<>();
        snapshot.conditions()
                .forEach(condition ->
                        snapshot.member(condition.pod()).ifPresent(view -> members.put(condition.pod(), view)));
        remarks.addAll(ApplyFailureRemarks.of(members.values()));
        remarks.addAll(new HealingChecks(snapshot.name(), members).remarks(health));
        UnfinishedGrowth.of(snapshot)
                .ifPresent(growth -> remarks.add("%s To continue, %s.".formatted(growth.sentence(), growth.advice())));
        edited().ifPresent(remarks::add);
        snapshot.refusedUpgrade().ifPresent(refused -> remarks.add(refused + "; run `doctor` to see what to do."));
        MembershipRemarks.of(snapshot.change()).forEach(remarks::add);
        remarks.addAll(TreeRemarks.of(members.values()));
        remarks.addAll(TlsRemarks.of(members));
        remarks.addAll(BackupRemarks.of(health));
        snapshot.clocksApart().ifPresent(apart -> remarks.add(apart + "; use the same time server on all nodes."));
        return remarks;
    }

    private Optional<String> edited() {
        List<String> objects = editedObjects();
        if (objects.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("%s %s from what the release applied: %s; run `doctor` for details."
                .formatted(
                        Plural.of(objects.size(), "object"),
                        Plural.form(objects.size(), "differs", "differ"),
                        String.join(", ", objects)));
    }

    private List<String> editedObjects() {
        return snapshot.edits().stream().map(ManualEdit::object).distinct().toList();
    }

    private MemberRow row(PodCondition condition, boolean leaving) {
        Optional<MemberReport> report = snapshot.member(condition.pod());
        FieldWriter fields = new FieldWriter()
                .put("lag", report.flatMap(this::lag))
                .put(
                        "diskUsedPercent",
                        report.flatMap(member -> member.disk().usage()).map(DiskUsage::usedPercent))
                .put("leaving", leaving);
        snapshot.pod(condition.pod())
                .ifPresent(pod -> fields.put("node", pod.node())
                        .put(
                                "nodeDownSince",
                                pod.outage().flatMap(NodeOutage::since).map(Instant::toString))
                        .put("restarts", pod.restarts())
                        .put("since", pod.since().toString())
                        .put("lastExit", pod.last().map(last -> last.exitCode()))
                        .put("lastExitReason", pod.last().map(PodCondition::meaning)));
        return new MemberRow(
                condition.pod(),
                report,
                condition instanceof Serves,
                condition instanceof NotServing notServing ? notServing.cause() : Optional.empty(),
                leaving ? own(condition) : condition.sentence(),
                leaving ? "being removed: " + own(condition) : reason(condition),
                fields.toMap());
    }

    /** A member that is being removed serves until it is removed, and its own reason says more than its pod's. */
    private String own(PodCondition condition) {
        return snapshot.member(condition.pod()).map(MemberReport::reason).orElse(condition.sentence());
    }

    private String reason(PodCondition condition) {
        String restart = snapshot.pod(condition.pod())
                .flatMap(PodView::last)
                .filter(last -> condition instanceof Serves)
                .map(last -> "; restarted%s after exit code %d (%s)"
                        .formatted(
                                last.at()
                                        .map(at -> " " + Column.age(Duration.between(at, snapshot.at())) + " ago")
                                        .orElse(""),
                                last.exitCode(),
                                PodCondition.meaning(last)))
                .orElse("");
        return condition.sentence() + restart;
    }

    /** Transactions behind the leader; empty across epochs, whose numbers cannot be compared. */
    private Optional<Long> lag(MemberReport member) {
        Optional<Long> leader = health.leader().flatMap(MemberReport::zxid).map(ClusterStatus::number);
        Optional<Long> own = member.zxid().map(ClusterStatus::number);
        return leader.flatMap(
                led -> own.filter(zxid -> zxid >>> 32 == led >>> 32).map(zxid -> Math.max(0, led - zxid)));
    }

    private static long number(String zxid) {
        return Long.parseUnsignedLong(zxid.substring("0x".length()), 16);
    }
}
