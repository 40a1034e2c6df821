package io.arkeeper.cli.operation.release;

import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.kube.change.RolloutPlan;
import io.arkeeper.cli.kube.objects.PodView;
import io.arkeeper.cli.kube.release.HelmRelease;
import io.arkeeper.cli.kube.state.EnsembleSnapshot;
import io.arkeeper.cli.kube.state.PodCondition;
import io.arkeeper.cli.kube.state.RollPlan;
import io.arkeeper.cli.operation.Listener;
import io.arkeeper.core.MemberExit;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Replaces the pods that Kubernetes must not, or would not, replace after an upgrade.
 *
 * <p>Only Helm sets and removes a hold, each time as a revision of the release. So the hold arrives
 * together with the new pod template, and any later revision removes it, even if this command was killed.
 */
final class Rollout {

    private static final Duration STEADY_AFTER = Duration.ofSeconds(20); // longer than an election or a usual start
    private static final int CONFLICT = 409;

    private final ClusterRelease target;
    private final Listener listener;
    private final PlannedChange planned;
    private final Set<String> stopped = new HashSet<>();
    private int revision;
    private boolean isOvertaken;
    private List<String> down = List.of();
    private Instant downSince = Instant.EPOCH;

    /** @param planned a change that was carried out, or was not needed */
    Rollout(ClusterRelease target, Listener listener, PlannedChange planned) {
        this.target = target;
        this.listener = listener;
        this.planned = planned;
        this.revision = planned.base().release().revision() + (planned.isNeeded() ? 1 : 0);
    }

    /** Takes the next step. Returns what the upgrade waits for, apart from pods that are not ready. */
    Optional<String> advance(EnsembleSnapshot now) {
        for (PodView pod : now.pods()) {
            if (mayStartNow(now, pod.name()) && now.hasClaim(pod.name())) {
                delete(pod, "so that it reads its Secrets and its configuration again");
            }
        }
        if (planned.restarts().isManual() && now.awaitsDeletions()) {
            return Optional.of("the update strategy is OnDelete, so delete the voters' pods one at a time, or run '%s'"
                    .formatted(target.line("roll")));
        }
        new RolloutPlan(now)
                .blockedObserver()
                .filter(_ -> isNewest())
                .ifPresent(pod -> delete(pod, "because Kubernetes waits for an observer whose data differ"));
        Optional<String> waiting = isOvertaken || planned.restarts().isManual() ? Optional.empty() : replaceVoters(now);
        return waiting.or(() -> now.restartRule()
                        .joinObstacle()
                        .map(expired -> expired + "; members load a renewed Secret within two minutes"))
                .or(() -> Optional.of(now.belowPartition())
                        .filter(pods -> !pods.isEmpty())
                        .map(pods ->
                                "the partition of the update strategy keeps %s at an earlier revision; remove it to continue"
                                        .formatted(String.join(", ", pods))));
    }

    /**
     * Whether a pod has refused files that it mounted before this upgrade, such as an expired certificate. A new pod
     * has the new files at once, and no back-off. A pod without a claim would lose its data, so it waits for the kubelet.
     */
    boolean mayStartNow(EnsembleSnapshot now, String pod) {
        return PodCondition.of(pod, now) instanceof PodCondition.Crashing crashing
                && crashing.last().exitCode() == MemberExit.BAD_CONFIGURATION.number()
                && !now.updating().orElse(List.of()).contains(pod)
                && planned.now().pod(pod).map(PodView::uid).equals(now.pod(pod).map(PodView::uid))
                && (now.hasClaim(pod) || !planned.plan().renewals().isEmpty());
    }

    private Optional<String> replaceVoters(EnsembleSnapshot now) {
        RolloutPlan plan = new RolloutPlan(now);
        if (!now.isHeld()) {
            if (plan.needsTakeOver() && apply(true)) {
                listener.step("another voter is not ready, so this command replaces the remaining pods itself");
            }
            return Optional.empty();
        }
        switch (plan.next(stopped, isSteady(now))) {
            case RollPlan.Wait(String reason) -> {
                return Optional.of(reason);
            }
            case RollPlan.Done _ -> apply(false);
            case RollPlan.Restart(String pod, String why) -> {
                if (isNewest()) {
                    if (PodCondition.of(pod, now).participates()) {
                        stopped.add(pod);
                    }
                    delete(now.pod(pod).orElseThrow(), why);
                    downSince = now.at();
                }
            }
        }
        return Optional.empty();
    }

    private boolean isSteady(EnsembleSnapshot now) {
        List<String> found = now.conditions().stream()
                .filter(condition -> !condition.participates() && !now.isObserver(condition.pod()))
                .map(PodCondition::pod)
                .toList();
        if (!found.equals(down)) {
            down = found;
            downSince = now.at();
        }
        return now.at().isAfter(downSince.plus(STEADY_AFTER));
    }

    /** After another change of the release, that change decides about the pods. */
    private boolean isNewest() {
        isOvertaken = !target.snapshots().release().map(HelmRelease::revision).equals(Optional.of(revision));
        return !isOvertaken;
    }

    private boolean apply(boolean isHeld) {
        boolean isApplied = isNewest() && new ReleaseChange(target, planned).applyAfter(revision, isHeld);
        if (isApplied) {
            revision++;
        }
        return isApplied;
    }

    private void delete(PodView pod, String why) {
        try {
            target.cluster()
                    .delete(
                            ApiResource.PODS.path(target.namespace(), pod.name()),
                            Map.of("preconditions", Map.of("uid", pod.uid())));
            listener.step("restarting %s, %s".formatted(pod.name(), why));
        } catch (ClusterFailure e) {
            if (e.code() != CONFLICT) { // otherwise the pod was replaced already
                throw e;
            }
        }
    }
}
