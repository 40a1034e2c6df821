package io.arkeeper.cli.operation.release;

import io.arkeeper.cli.ensemble.Wait;
import io.arkeeper.cli.ensemble.health.OldMembers;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.helm.ChartRenderer;
import io.arkeeper.cli.helm.ChartValues;
import io.arkeeper.cli.kube.admission.Admission;
import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.kube.change.FixedAddresses;
import io.arkeeper.cli.kube.change.LiveObjects;
import io.arkeeper.cli.kube.change.UpgradeDryRun;
import io.arkeeper.cli.kube.change.UpgradePlan;
import io.arkeeper.cli.kube.change.VoterRestarts;
import io.arkeeper.cli.kube.objects.EnsembleSet;
import io.arkeeper.cli.kube.objects.Metadata;
import io.arkeeper.cli.kube.objects.PodView;
import io.arkeeper.cli.kube.objects.StatefulSetView;
import io.arkeeper.cli.kube.preflight.CertificateClocks;
import io.arkeeper.cli.kube.preflight.Check;
import io.arkeeper.cli.kube.preflight.EphemeralRoom;
import io.arkeeper.cli.kube.preflight.ExtraObjectsCheck;
import io.arkeeper.cli.kube.preflight.MemoryRequestCheck;
import io.arkeeper.cli.kube.preflight.QuotaCheck;
import io.arkeeper.cli.kube.preflight.RejoinCheck;
import io.arkeeper.cli.kube.release.ChartSecrets;
import io.arkeeper.cli.kube.release.ChartSecrets.Renewal;
import io.arkeeper.cli.kube.release.ForeignField;
import io.arkeeper.cli.kube.release.HelmRelease;
import io.arkeeper.cli.kube.release.OtherChart;
import io.arkeeper.cli.kube.release.RenderedManifest;
import io.arkeeper.cli.kube.state.EnsembleSnapshot;
import io.arkeeper.cli.kube.storage.GrowthPlan;
import io.arkeeper.core.disk.VolumeOrigin;
import io.arkeeper.core.json.Tree;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plans a change of a release, and refuses it if it cannot work. Changes nothing. */
record ChangePlanner(ClusterRelease target, Supplier<ChartRenderer> chart) {

    // for an election, as after a change that has just removed the leader
    private static final Wait ELECTION = new Wait(Duration.ofSeconds(3), Duration.ofMillis(500));

    /** @throws CommandFailure if the change cannot work */
    PlannedChange plan(BaseRevision base, ChartValues values) throws InterruptedException {
        GrowthSteps volumes = new GrowthSteps(target, base.release());
        volumes.refuseInterrupted();
        RenderedManifest after = target.render(chart.get(), values);
        EnsembleSnapshot now =
                ELECTION.lastRead(() -> target.snapshots().read().requireAnswers(), read -> !mayBeElecting(read));
        OldMembers.refuse(now.members().values());
        RenderedManifest before = RenderedManifest.of(base.release().manifest());
        HelmRelease compared = base.applied(target);
        RenderedManifest applied = RenderedManifest.of(compared.manifest());
        LiveObjects live = LiveObjects.of(after, target.cluster(), target.namespace());
        if (new ReleaseGuard(target).hasChangedSince(Optional.of(base.newest()))) {
            throw new ReleaseGuard.Overtaken();
        }
        refuseOtherChartsStatefulSet(after, live);
        CertificateClocks clocks = new CertificateClocks(target.cluster(), target.namespace());
        List<Renewal> due = ChartSecrets.due(before, after, secret -> secret(secret, before), Instant.now());
        List<Renewal> premature = clocks.premature(after).stream()
                .filter(early -> due.stream().noneMatch(other -> other.secret().equals(early.secret())))
                .toList();
        UpgradePlan plan = UpgradePlan.of(
                before,
                applied,
                after,
                live.there(),
                Stream.concat(due.stream(), premature.stream()).toList(),
                mustKeepAddresses(now, after));
        if (!plan.refusals().isEmpty()) {
            List<String> refusals = new ArrayList<>(plan.refusals());
            if (now.hasNoData()) {
                refusals.add(
                        "no member has data yet, so you can install again: run '%s --delete-data', and then '%s' with the corrected values"
                                .formatted(target.line("uninstall"), target.line("install")));
            }
            throw new CommandFailure(ExitCode.BAD_INPUT, refusals);
        }
        PreflightChecks preflight = new PreflightChecks(target, after);
        List<Check> checks = new ArrayList<>(preflight.secrets());
        ExtraObjectsCheck extras = preflight.extras();
        checks.addAll(extras.checks());
        // a member that cannot use its Secret exits, and the rollout stops there; Helm stops at an object that it
        // cannot create
        ReleaseGuard.refuse(ExitCode.BAD_INPUT, new PreflightReport(checks).failures());
        checks.addAll(clocks.ofChange(after, due));
        VoterRestarts restarts =
                VoterRestarts.of(now, before.statefulSet(), after.statefulSet().orElseThrow(), plan.restarts());
        new QuorumGuard(target, now).check(before, after, plan, restarts);
        RenderedManifest merged = live.withMergedPods(applied, after);
        if (!restarts.pods().isEmpty()) {
            new EphemeralRoom(now).after(live.there(), merged).ifPresent(checks::add);
            RejoinCheck rejoin =
                    new RejoinCheck(target.cluster(), now, target.cluster().now());
            rejoin.ofNodes(merged, restarts.pods()).ifPresent(checks::add);
            rejoin.ofUpgrade(
                            after,
                            plan.renewals().stream()
                                    .map(ChartSecrets.Renewal::secret)
                                    .toList())
                    .ifPresent(checks::add);
        }
        GrowthPlan growth = new GrowthPlan(before, after, live.there());
        List<ForeignField> foreign = live.foreignFields(before, applied, after);
        refuseWhatTheApiServerRefuses(applied, growth.withPresentSizes(), live, plan, foreign);
        checks.addAll(new PatchLimits(target, compared.revision()).of(applied, after, foreign));
        checks.addAll(placement(now, preflight));
        QuotaCheck.ofChange(live.there(), merged, preflight.facts()).ifPresent(checks::add);
        if (!podLabels(after).equals(podLabels(before))) {
            checks.addAll(preflight.labels());
        }
        checks.addAll(preflight.monitoring());
        List<Check> known = new PreflightChecks(target, before).access(); // doctor names these
        preflight.access().stream().filter(check -> !known.contains(check)).forEach(checks::add);
        if (MemoryRequestCheck.of(before).isEmpty()) {
            MemoryRequestCheck.of(after).ifPresent(checks::add);
        }
        new HeapCheck(now).against(after).ifPresent(checks::add);
        return new PlannedChange(
                base,
                values,
                plan,
                foreign,
                restarts,
                now,
                checks,
                growth,
                volumes.check(growth),
                creatingPods(now, merged, plan),
                after.extras().changesSince(before.extras(), extras.missing()),
                premature);
    }

    private static boolean mayBeElecting(EnsembleSnapshot now) {
        boolean areReady = now.members().values().stream().allMatch(member -> member.participates());
        return now.config().isPresent() && !(areReady && now.health().hasQuorum());
    }

    /** The StatefulSets if the change restarts or adds a member, and their claims if a new member has none. */
    private static List<Tree> creatingPods(EnsembleSnapshot now, RenderedManifest after, UpgradePlan plan) {
        List<Tree> sets = after.ofKind("StatefulSet");
        List<String> added = sets.stream()
                .flatMap(set -> EnsembleSet.of(set).podNames().stream())
                .filter(pod -> !now.podNames().contains(pod))
                .toList();
        if (added.stream().anyMatch(pod -> !now.hasClaim(pod))) {
            return Admission.withClaims(sets);
        }
        return added.isEmpty() && plan.restarts().isEmpty() ? List.of() : sets;
    }

    /** Another chart's StatefulSet cannot be changed, and the client Service would no longer select its pods. */
    private void refuseOtherChartsStatefulSet(RenderedManifest after, LiveObjects live) {
        Optional<Tree> found = after.statefulSet()
                .map(set -> "StatefulSet/" + set.name())
                .flatMap(id -> live.found().getOrDefault(id, Optional.empty()));
        Optional<String> other = found.flatMap(OtherChart::of);
        if (other.isPresent()) {
            throw new CommandFailure(
                    ExitCode.BAD_INPUT,
                    "the StatefulSet %s in %s was created by %s, and Kubernetes does not allow this chart to change it; %s. Nothing was changed."
                            .formatted(
                                    Metadata.nameOf(found.get()),
                                    target.place(),
                                    other.get(),
                                    ReleaseGuard.moveOver()));
        }
    }

    private void refuseWhatTheApiServerRefuses(
            RenderedManifest applied,
            RenderedManifest after,
            LiveObjects live,
            UpgradePlan plan,
            List<ForeignField> foreign) {
        Set<String> renewed =
                plan.renewals().stream().map(ChartSecrets.Renewal::secret).collect(Collectors.toSet());
        List<UpgradeDryRun.Refusal> refusals =
                new UpgradeDryRun(target.cluster(), target.namespace()).refusals(applied, after, live, renewed);
        String staying = foreign.stream()
                .filter(ForeignField::stays)
                .map(ForeignField::path)
                .collect(Collectors.joining(", "));
        String hint = "; these fields are not from the chart, and stay until you remove them with kubectl: " + staying;
        ReleaseGuard.refuse(
                ExitCode.BAD_INPUT,
                refusals.stream()
                        .map(refusal ->
                                refusal.sentence() + (refusal.isOfAStatefulSet() && !staying.isEmpty() ? hint : ""))
                        .toList());
    }

    private static List<Map<String, String>> podLabels(RenderedManifest manifest) {
        return manifest.statefulSets().stream().map(StatefulSetView::podLabels).toList();
    }

    /** Empty if every member is on a node already. */
    private static List<Check> placement(EnsembleSnapshot now, PreflightChecks preflight) {
        List<String> members = preflight.needs().pods();
        Map<String, String> hosts = now.pods().stream()
                .filter(pod -> members.contains(pod.name()) && pod.node().isPresent())
                .collect(Collectors.toMap(PodView::name, pod -> pod.node().orElseThrow()));
        return hosts.size() == members.size() ? List.of() : preflight.placement(Set.copyOf(hosts.values()));
    }

    private static boolean mustKeepAddresses(EnsembleSnapshot now, RenderedManifest after) {
        VolumeOrigin own = new VolumeOrigin(
                now.namespace(), after.statefulSet().orElseThrow().name());
        boolean isRestored = !now.health().hasQuorum() && FixedAddresses.areReplaced(now.config(), after, own);
        return mayHaveFormed(now) && !FixedAddresses.areThoseOf(now.config(), after) && !isRestored;
    }

    /** If no member answers, this is not known, and the data on their volumes counts again once they start. */
    private static boolean mayHaveFormed(EnsembleSnapshot now) {
        return now.config().isPresent() || now.members().isEmpty();
    }

    /** The Secret in the cluster, or Helm's copy if the user may not read Secrets. */
    private Optional<Tree> secret(String secret, RenderedManifest before) {
        try {
            return target.cluster().get(ApiResource.SECRETS.path(target.namespace(), secret));
        } catch (ClusterFailure e) {
            if (e.kind() == ClusterFailure.Kind.FORBIDDEN) {
                return Optional.ofNullable(before.objects().get("Secret/" + secret));
            }
            throw e;
        }
    }
}
