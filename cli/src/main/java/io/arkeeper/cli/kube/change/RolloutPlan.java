package io.arkeeper.cli.kube.change;

import io.arkeeper.cli.kube.objects.EnsembleSet;
import io.arkeeper.cli.kube.objects.PodView;
import io.arkeeper.cli.kube.state.EnsembleSnapshot;
import io.arkeeper.cli.kube.state.PodCondition;
import io.arkeeper.cli.kube.state.RollPlan.Done;
import io.arkeeper.cli.kube.state.RollPlan.Restart;
import io.arkeeper.cli.kube.state.RollPlan.Step;
import io.arkeeper.cli.kube.state.RollPlan.Wait;
import io.arkeeper.core.Cause;
import io.arkeeper.core.report.MemberReport;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Plans how the voters get a new revision where Kubernetes' order is not safe. Kubernetes begins at the highest
 * ordinal, and ignores the pods below it. With the feature MaxUnavailableStatefulSet, it waits for all pods instead,
 * and since 1.37 it deletes the unready ones at once. This plan begins with the voters that are down, and ends with the
 * leader.
 *
 * <p>Invariant: a voter that may be serving is stopped only if {@link EnsembleSnapshot#restartRule} allows it.
 */
public record RolloutPlan(EnsembleSnapshot now) {

    /**
     * Whether Kubernetes must not replace the pods.
     *
     * @param outdated the voters' pods that need the new revision
     */
    public boolean needsHold(List<String> outdated) {
        if (outdated.isEmpty() || now.servers() <= 1) {
            return false;
        }
        return now.isHeld()
                || passesOver(outdated, pod -> !serves(pod))
                || hasRefusingVoter()
                || now.restartRule().joinObstacle().isPresent();
    }

    /**
     * Whether a voter has stopped during Kubernetes' own rollout, or refuses clients. A member that only elects a leader has not stopped. A rollout
     * with a partition is never taken over, because the hold would remove the partition.
     */
    public boolean needsTakeOver() {
        List<String> outdated = now.outdatedVoters();
        return now.set().filter(set -> set.partition() > 0).isEmpty()
                && (passesOver(outdated, pod -> !runs(pod) || isNodeDown(pod))
                        || (!outdated.isEmpty() && hasRefusingVoter()));
    }

    /** A restart does not make such a pod ready, and Kubernetes would wait for that. */
    private boolean hasRefusingVoter() {
        return voters().stream().anyMatch(pod -> PodCondition.of(pod, now).refusesClients());
    }

    /** The next observer to replace, while Kubernetes waits for one that refuses clients. */
    public Optional<PodView> blockedObserver() {
        List<PodCondition> observers = now.conditions().stream()
                .filter(condition -> now.isObserver(condition.pod()))
                .toList();
        if (now.observers().filter(EnsembleSet::isOnDelete).isPresent()
                || !observers.stream().allMatch(PodCondition::participates)
                || observers.stream().noneMatch(PodCondition::refusesClients)) {
            return Optional.empty();
        }
        return observers.reversed().stream()
                .map(PodCondition::pod)
                .filter(now.updating().orElse(List.of())::contains)
                .filter(pod -> !now.belowPartition().contains(pod))
                .findFirst()
                .flatMap(now::pod);
    }

    /** These pods in the order of their replacement. */
    public List<String> order(List<String> outdated) {
        return voters().reversed().stream()
                .filter(outdated::contains)
                .sorted(Comparator.comparing(this::leads)
                        .thenComparing(this::serves)
                        .thenComparing(this::runs))
                .toList();
    }

    /**
     * @param stopped pods that served until this upgrade replaced them; it goes on only while these serve again
     * @param isSteady whether the same voters have been down for longer than an election or a usual start takes
     */
    public Step next(Set<String> stopped, boolean isSteady) {
        if (now.outdatedVoters().isEmpty()) {
            return new Done();
        }
        // a pod on a node that is down would not end
        Optional<String> next = order(now.outdatedVoters()).stream()
                .filter(pod -> !isNodeDown(pod) && !now.pod(pod).orElseThrow().deleting())
                .findFirst();
        if (next.isEmpty()) {
            return new Wait("waiting until the pods of the earlier revision have ended");
        }
        return mayServe(next.get()) ? ofServing(next.get(), stopped, isSteady) : ofDown(next.get(), isSteady);
    }

    private Step ofDown(String pod, boolean isSteady) {
        if (!runs(pod) || now.health().hasQuorum()) {
            return new Restart(pod, "which does not serve");
        }
        if (!now.hasClaim(pod)) {
            return waits(pod, "there is no quorum, and its data would be deleted with its pod");
        }
        Optional<Cause> cause = now.member(pod).flatMap(MemberReport::cause);
        if (cause.filter(Set.of(Cause.RESTORING, Cause.ADOPTING)::contains).isPresent()) {
            return waits(pod, "it takes part in a restore or an adoption");
        }
        return isSteady ? new Restart(pod, "which has no quorum") : waits(pod, "the members may be electing a leader");
    }

    private Step ofServing(String pod, Set<String> stopped, boolean isSteady) {
        if (!now.health().hasQuorum()) {
            return waits(pod, "no leader with a quorum answers");
        }
        return now.restartRule()
                .obstacle(pod)
                .or(() -> voters().stream()
                        .filter(other -> !serves(other))
                        .filter(other -> !isSteady || stopped.contains(other) || failsWithNewRevision(other))
                        .findFirst()
                        .map(other -> other + " does not serve yet"))
                .map(why -> waits(pod, why))
                .orElseGet(() -> new Restart(pod, leads(pod) ? "the leader, last of all" : "a follower"));
    }

    private static Step waits(String pod, String why) {
        return new Wait("%s is not restarted yet: %s".formatted(pod, why));
    }

    /** Until one voter serves with the new revision, that revision may be why a container does not start. */
    private boolean failsWithNewRevision(String pod) {
        PodCondition condition = PodCondition.of(pod, now);
        boolean fails = switch (condition) {
            case PodCondition.Unschedulable _ -> false;
            case PodCondition.Absent _ -> true;
            case PodCondition.Silent _, PodCondition.NotServing _ ->
                now.pod(pod).orElseThrow().restarts() > 0; // it may be between two crashes
            default -> EnsembleSnapshot.cannotStart(condition);
        };
        return fails && voters().stream().filter(this::serves).allMatch(now.outdatedVoters()::contains);
    }

    /** Whether Kubernetes would replace a pod before it reaches one that is down. */
    private boolean passesOver(List<String> outdated, Predicate<String> isDown) {
        return voters().stream().dropWhile(isDown.negate()).skip(1).anyMatch(outdated::contains);
    }

    private List<String> voters() {
        return now.set().map(EnsembleSet::podNames).orElse(List.of());
    }

    private boolean serves(String pod) {
        return PodCondition.of(pod, now).participates();
    }

    /** If the member does not answer this command, the kubelet's probe decides. */
    private boolean mayServe(String pod) {
        return now.member(pod)
                .map(MemberReport::participates)
                .orElseGet(() -> now.pod(pod).orElseThrow().ready());
    }

    private boolean leads(String pod) {
        return now.health().leader().map(MemberReport::name).equals(Optional.of(pod));
    }

    private boolean runs(String pod) {
        return now.pod(pod).filter(PodView::runs).isPresent();
    }

    private boolean isNodeDown(String pod) {
        return PodCondition.of(pod, now) instanceof PodCondition.NodeDown;
    }
}
