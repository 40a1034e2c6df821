package io.arkeeper.cli.kube.doctor;

import io.arkeeper.cli.ensemble.doctor.Finding;
import io.arkeeper.cli.ensemble.doctor.FindingCode;
import io.arkeeper.cli.ensemble.doctor.MemberChecks;
import io.arkeeper.cli.ensemble.health.EnsembleHealth;
import io.arkeeper.cli.kube.objects.ClaimView;
import io.arkeeper.cli.kube.objects.EnsembleSet;
import io.arkeeper.cli.kube.objects.PodView;
import io.arkeeper.cli.kube.objects.PodView.Ended;
import io.arkeeper.cli.kube.release.HelmRelease;
import io.arkeeper.cli.kube.release.ManualEdit;
import io.arkeeper.cli.kube.state.EnsembleSnapshot;
import io.arkeeper.cli.kube.state.PodCondition;
import io.arkeeper.cli.kube.state.PodCondition.Serves;
import io.arkeeper.cli.kube.state.ReleaseUse;
import io.arkeeper.cli.kube.state.RollPlan;
import io.arkeeper.cli.kube.state.UnfinishedGrowth;
import io.arkeeper.cli.text.Plural;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds the problems of an ensemble in a snapshot, the most serious first, and what to do about each. */
public final class Doctor {

    private static final Duration RECENTLY = Duration.ofHours(1);

    private final EnsembleSnapshot snapshot;
    private final PodAdvice advice;
    private final Optional<UnfinishedGrowth> growth;
    private final List<Finding> findings = new ArrayList<>();

    private Doctor(EnsembleSnapshot snapshot) {
        this.snapshot = snapshot;
        this.advice = new PodAdvice(snapshot);
        this.growth = UnfinishedGrowth.of(snapshot);
    }

    public static List<Finding> examine(EnsembleSnapshot snapshot) {
        Doctor doctor = new Doctor(snapshot);
        doctor.release();
        doctor.growth.ifPresent(
                growth -> doctor.found(FindingCode.ENLARGEMENT_UNFINISHED, growth.sentence(), growth.advice()));
        if (snapshot.isParked()) {
            doctor.found(
                    FindingCode.PARKED,
                    "No client is served.",
                    "run `scale` with the former number of voters to start it again, and keep its volume claims");
            doctor.owners();
        } else if (snapshot.isInstalled()) {
            doctor.findings.addAll(snapshot.outOfMemory().findings(snapshot.health()));
            Optional<Finding> lost = new EphemeralData(snapshot).allLost();
            doctor.pods(lost.isPresent());
            lost.ifPresentOrElse(doctor.findings::add, doctor::quorum);
            doctor.findings.addAll(
                    MemberChecks.of(doctor.advice.release(), snapshot.members(), snapshot.health(), snapshot.change()));
            doctor.restarts();
            doctor.placement();
            doctor.changes();
            doctor.owners();
            doctor.clocks();
        }
        doctor.edits();
        doctor.claims();
        return Finding.sorted(doctor.findings.stream());
    }

    private void found(FindingCode code, String sentence, String advice) {
        findings.add(code.found(sentence, advice));
    }

    /** @param areDataLost whether members wait for data that no longer exist, so that their advice cannot help */
    private void pods(boolean areDataLost) {
        for (PodCondition condition : snapshot.conditions()) {
            if (areDataLost && condition instanceof PodCondition.NotServing) {
                continue;
            }
            String sentence =
                    "%s: %s.".formatted(condition.pod(), condition.sentence().replaceFirst("[.]$", ""));
            advice.about(condition)
                    .map(what -> code(condition)
                            .foundAt(condition.pod(), sentence, what)
                            .quoting(advice.quotedLog(condition)))
                    .map(found -> snapshot.missingRight().isPresent() ? found : found.asCauseIn(snapshot.health()))
                    .ifPresent(findings::add);
        }
    }

    private static FindingCode code(PodCondition condition) {
        return switch (condition) {
            case PodCondition.Absent _ -> FindingCode.POD_ABSENT;
            case PodCondition.Unschedulable _ -> FindingCode.POD_UNSCHEDULABLE;
            case PodCondition.WithoutVolume _ -> FindingCode.POD_WITHOUT_VOLUME;
            case PodCondition.WithoutImage _ -> FindingCode.POD_WITHOUT_IMAGE;
            case PodCondition.CannotStart _ -> FindingCode.POD_CANNOT_START;
            case PodCondition.Crashing _ -> FindingCode.POD_CRASHING;
            case PodCondition.Starting _ -> FindingCode.POD_STARTING;
            case PodCondition.Ending _ -> FindingCode.POD_STOPPING;
            case PodCondition.NodeDown _ -> FindingCode.NODE_DOWN;
            case PodCondition.Silent _ -> FindingCode.MEMBER_SILENT;
            case PodCondition.NotServing _, Serves _ -> FindingCode.MEMBER_NOT_SERVING;
        };
    }

    private void quorum() {
        List<String> withoutPod = snapshot.votersBeyondReplicas().stream()
                .filter(pod -> snapshot.pod(pod).isEmpty())
                .toList();
        if (!withoutPod.isEmpty()
                && snapshot.servers() < snapshot.health().majority()
                && !snapshot.health().hasQuorum()) {
            found(
                    FindingCode.NO_QUORUM,
                    "%s These voters have no pod, because servers is %d: %s."
                            .formatted(snapshot.health().sentence(), snapshot.servers(), String.join(", ", withoutPod)),
                    "run `arkeeper scale %d %s -n %s`, and keep their volume claims, which may alone hold acknowledged writes"
                            .formatted(snapshot.health().majority() * 2 - 1, snapshot.name(), snapshot.namespace()));
            return;
        }
        if (snapshot.missingRight().isEmpty()) { // otherwise the finding about each pod says that it cannot be asked
            List<String> missing = snapshot.conditions().stream()
                    .filter(condition -> !(condition instanceof Serves))
                    .map(PodCondition::pod)
                    .toList();
            MemberChecks.quorum(
                            snapshot.health(),
                            snapshot.unheard(),
                            missing,
                            "check the load of these pods and of their nodes, and whether `kubectl port-forward` reaches them")
                    .map(new EphemeralData(snapshot)::caution)
                    .ifPresent(findings::add);
        }
    }

    private void release() {
        snapshot.release()
                .ifPresent(release -> release.trouble()
                        .ifPresent(trouble -> found(
                                FindingCode.RELEASE_FAILED, "The release has a problem. " + trouble, advice(release))));
    }

    private String advice(HelmRelease release) {
        String caution = release.mayBeUnderWay()
                ? "another Helm may be changing it, which with --wait takes until all pods are ready: wait until it"
                        + " finishes; if it was killed, "
                : "";
        String takeOver = release.mayBeUnderWay() ? " --take-over" : "";
        return switch (ReleaseUse.remedy(release, snapshot)) {
            case INSTALL ->
                !snapshot.claimsDeletedWithRelease().isEmpty()
                        ? "run `uninstall`, which asks because it also deletes the volume claims, and then `install`"
                        : caution
                                + "run `install%s` again with the same values: it cleans up, keeps the volume claims and continues"
                                        .formatted(takeOver);
            case UPGRADE, NONE ->
                release.isStatefulSetRefused()
                        ? "`upgrade --dry-run` names the values that the API server refused, and how to drop them"
                        : caution + "run `upgrade%s` again with the same values".formatted(takeOver);
            case UNINSTALL ->
                ReleaseUse.serving(snapshot).isPresent()
                        ? "`uninstall` finishes the removal and keeps the volume claims; `upgrade --take-over` keeps"
                                + " the ensemble"
                        : "run `uninstall` again: it finishes the removal";
        };
    }

    private void restarts() {
        for (PodView pod : snapshot.pods()) {
            Optional<Ended> recent = pod.last()
                    .filter(last -> last.at()
                            .map(at -> Duration.between(at, snapshot.at()).compareTo(RECENTLY) < 0)
                            .orElse(false));
            boolean serves = pod.ready() && !pod.deleting();
            // A member also ends normally to carry out an order, such as a restore.
            recent.filter(last -> serves && (!last.isNormal() || snapshot.wasStoppedByKubelet(pod)))
                    .map(last -> FindingCode.RESTARTED.foundAt(
                            pod.name(),
                            "%s serves again; it was restarted %s, last after exit code %d (%s)."
                                    .formatted(
                                            pod.name(),
                                            Plural.of(pod.restarts(), "time"),
                                            last.exitCode(),
                                            PodCondition.meaning(last)),
                            PodAdvice.aboutMemory(last)
                                    .orElse("read the log of its last run: `kubectl -n %s logs --previous %s`"
                                            .formatted(snapshot.namespace(), pod.name()))))
                    .ifPresent(findings::add);
        }
    }

    private void placement() {
        Map<String, List<String>> byNode = new LinkedHashMap<>();
        snapshot.pods().stream()
                .filter(pod -> !snapshot.isObserver(pod.name()))
                .forEach(pod -> pod.node()
                        .ifPresent(node -> byNode.computeIfAbsent(node, missing -> new ArrayList<>())
                                .add(pod.name())));
        byNode.forEach((node, pods) -> {
            if (pods.size() > 1) {
                boolean isMajority = pods.size() >= snapshot.health().majority();
                found(
                        FindingCode.SHARED_NODE,
                        "%s share node %s%s."
                                .formatted(
                                        String.join(" and ", pods),
                                        node,
                                        isMajority ? ": the loss of that node stops the ensemble" : ""),
                        "add nodes and set antiAffinity=hard");
            }
        });
        snapshot.budget()
                .filter(budget -> budget.disruptionsAllowed() == 0 && snapshot.servers() > 1)
                .filter(budget -> budget.minAvailable() >= snapshot.servers() && snapshot.allServe())
                .filter(budget -> snapshot.edits().isEmpty())
                .ifPresent(budget -> found(
                        FindingCode.BUDGET_TOO_STRICT,
                        "The PodDisruptionBudget (minAvailable %d) allows no evictions although all members serve."
                                .formatted(budget.minAvailable()),
                        "lower minAvailable to %d, so that nodes can be drained".formatted(snapshot.servers() - 1)));
        weakBudget();
    }

    /** After {@code kubectl scale} the budget is still the one for the number that the chart knows. */
    private void weakBudget() {
        int majority = snapshot.servers() / 2 + 1;
        snapshot.budget()
                .filter(budget -> snapshot.servers() > 1 && budget.minAvailable() < majority)
                .ifPresent(budget -> found(
                        FindingCode.BUDGET_TOO_WEAK,
                        "The PodDisruptionBudget (minAvailable %d) allows the eviction of %d of %d voters at once, and so the loss of the quorum."
                                .formatted(
                                        budget.minAvailable(),
                                        snapshot.servers() - budget.minAvailable(),
                                        snapshot.servers()),
                        "`arkeeper scale %d` sets the number in the chart too, and the budget with it"
                                .formatted(snapshot.servers())));
    }

    private void changes() {
        snapshot.set()
                .map(EnsembleSet::rolling)
                .filter(rolling -> !rolling.isEmpty())
                .ifPresent(rolling -> found(
                        FindingCode.ROLL_UNFINISHED,
                        "A rolling restart started and has not finished; %s."
                                .formatted(RollPlan.remaining(snapshot, rolling)),
                        "run `roll` again to continue"));
        snapshot.unfinishedUpgrade()
                .ifPresent(left -> found(
                        FindingCode.ROLL_UNFINISHED,
                        left,
                        "run `upgrade` again to continue, unless it still runs; it restarts a serving voter only if the"
                                + " quorum holds without it"));
        snapshot.updating()
                .filter(_ -> !snapshot.isHeld())
                .ifPresent(pods -> found(
                        FindingCode.UPDATING,
                        "Not yet of the newest revision: %s.".formatted(String.join(", ", pods)),
                        snapshot.stuck().isEmpty()
                                ? updateAdvice()
                                : "Kubernetes waits for pods that cannot start: run `upgrade` again, it"
                                        + " replaces them"));
    }

    private void edits() {
        Map<String, List<ManualEdit>> edited = new LinkedHashMap<>();
        List<ManualEdit> edits = new ArrayList<>(snapshot.edits());
        growth.ifPresent(known -> edits.removeAll(known.edits()));
        for (ManualEdit edit : edits) {
            if (edit.change().isPresent()) {
                edited.computeIfAbsent(
                                edit.isOfAStatefulSet() ? "The StatefulSet" : edit.object(),
                                missing -> new ArrayList<>())
                        .add(edit);
            } else {
                found(
                        FindingCode.EDITED,
                        "%s.".formatted(edit.sentence()),
                        "run `upgrade` without values: it creates it again");
            }
        }
        edited.forEach((object, changes) -> found(
                FindingCode.EDITED,
                "%s was edited by hand: %s."
                        .formatted(
                                object,
                                changes.stream().map(ManualEdit::sentence).collect(Collectors.joining("; "))),
                "set it in the values and run `upgrade`, or run `upgrade` without values to undo it"
                        + (changes.stream().anyMatch(ManualEdit::isOfReplicas)
                                ? "; until then `helm upgrade` of Helm 4 needs --force-conflicts"
                                : "")));
    }

    private String updateAdvice() {
        return snapshot.awaitsDeletions()
                ? "the update strategy is OnDelete, so run `roll`"
                : "wait: Kubernetes replaces one pod after another, and stops at one that does not become ready";
    }

    private void owners() {
        snapshot.refusedUpgrade()
                .ifPresent(refused -> found(
                        FindingCode.REPLICAS_CONFLICT,
                        refused + ".",
                        "`arkeeper scale %d` keeps the number, `arkeeper upgrade` goes back to that of the values; both resolve the conflict"
                                .formatted(snapshot.servers())));
    }

    private void clocks() {
        snapshot.clocksApart()
                .ifPresent(apart -> found(
                        FindingCode.CLOCKS_APART,
                        apart + ".",
                        "use the same time server on all nodes: certificates and logs depend on these clocks"));
    }

    private void claims() {
        String unused = snapshot.unusedClaims().stream().map(ClaimView::name).collect(Collectors.joining(", "));
        if (snapshot.isInstalled() && !unused.isEmpty()) {
            found(
                    FindingCode.UNUSED_CLAIMS,
                    "No member uses %s any more.".formatted(unused),
                    "keep them to scale up again with the old data, or delete them to free the space");
        }
        if (!snapshot.isInstalled() && !unused.isEmpty() && growth.isEmpty()) {
            found(
                    FindingCode.UNUSED_CLAIMS,
                    "Volume claims of an earlier release exist: %s.".formatted(unused),
                    "`install` uses the data again; `uninstall --delete-data` deletes it");
        }
        snapshot.claims().stream()
                .filter(claim -> claim.phase().equals("Lost"))
                .forEach(
                        claim -> found(
                                FindingCode.VOLUME_LOST,
                                "The volume of %s is lost.".formatted(claim.name()),
                                EnsembleHealth.isQuorumWithout(
                                                snapshot.members().values(),
                                                member -> claim.name().endsWith("-" + member.name()))
                                        ? "while the others have quorum, delete the claim and its pod: the member is then synced from the leader"
                                        : "no quorum serves without it, so keep the claim and bring its volume back; otherwise see `arkeeper recover` and `arkeeper restore`"));
    }
}
