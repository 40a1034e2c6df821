package io.arkeeper.cli.kube.change;

import io.arkeeper.cli.kube.objects.EnsembleSet;
import io.arkeeper.cli.kube.objects.StatefulSetView;
import io.arkeeper.cli.kube.state.EnsembleSnapshot;
import java.util.List;
import java.util.Optional;

/**
 * The voters that a change restarts, including those that an earlier change has left.
 *
 * @param pods in the order of their restarts
 * @param isHeld whether the command replaces them, and not Kubernetes
 * @param isManual whether the user has set OnDelete or a partition, which the command never overrides
 */
public record VoterRestarts(List<String> pods, boolean isHeld, boolean isManual) {

    /**
     * @param before the voters' StatefulSet as the release has it
     * @param wanted the voters' StatefulSet after the change
     * @param changed the pods whose template changes
     */
    public static VoterRestarts of(
            EnsembleSnapshot now, Optional<StatefulSetView> before, StatefulSetView wanted, List<String> changed) {
        if (wanted.isOnDelete()) {
            return new VoterRestarts(List.of(), false, true);
        }
        // Helm removes a partition that the release had, and leaves one that was set with kubectl
        int kept = before.flatMap(StatefulSetView::partition).isPresent()
                ? 0
                : now.set().map(EnsembleSet::partition).orElse(0);
        int partition = wanted.partition().orElse(kept);
        List<String> pods = EnsembleSet.of(wanted.object()).podNames().stream()
                .skip(Math.max(0, partition))
                .filter(pod -> changed.contains(pod) || now.outdatedVoters().contains(pod))
                .toList()
                .reversed();
        RolloutPlan plan = new RolloutPlan(now);
        boolean isHeld = partition == 0 && plan.needsHold(pods);
        return new VoterRestarts(isHeld ? plan.order(pods) : pods, isHeld, partition > 0);
    }

    /** What the user must know about a hold. */
    public Optional<String> line() {
        return Optional.of(
                        "voters that are down restart first, and a serving voter restarts only if the quorum holds without it and it can join again; if this command is interrupted, run it again")
                .filter(_ -> isHeld);
    }
}
