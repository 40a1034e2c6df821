package io.arkeeper.cli.kube.change;

import io.arkeeper.cli.kube.state.EnsembleSnapshot;
import io.arkeeper.cli.kube.state.PodCondition;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Whether members can be restarted in a given order without losing the quorum. Each restart waits for the one before,
 * so a member that is down counts as serving once its pod was replaced.
 */
public final class RestartCheck {

    private RestartCheck() {}

    /**
     * The obstacle, one sentence without a full stop; empty if there is none.
     *
     * @param restarts pods, in the order in which they are replaced
     */
    public static Optional<String> obstacle(EnsembleSnapshot now, List<String> restarts) {
        if (now.config().isEmpty() || !now.health().hasQuorum()) {
            return Optional.empty(); // there is no quorum to lose, and the update may fix that
        }
        String down = now.conditions().stream()
                .filter(condition -> !now.isObserver(condition.pod()) && !condition.participates())
                .map(condition -> condition.pod() + " is down (" + condition.sentence() + ")")
                .collect(Collectors.joining(" and "));
        Set<String> returned = new HashSet<>();
        for (String pod : restarts) {
            if (!down.isEmpty()
                    && now.restartRule().quorumObstacle(pod, returned).isPresent()) {
                return Optional.of("%s would be restarted while %s, and the others are no quorum".formatted(pod, down));
            }
            returned.add(pod);
        }
        return Optional.empty();
    }

    /** The same for a change. A new pod helps neither on a node that is down, nor if only this command gets no answer. */
    public static Optional<String> obstacle(EnsembleSnapshot now, VoterRestarts restarts) {
        if (!restarts.isHeld()) {
            return obstacle(now, restarts.pods());
        }
        return obstacle(
                now,
                restarts.pods().stream()
                        .filter(pod -> switch (PodCondition.of(pod, now)) {
                            case PodCondition.NodeDown _ -> false;
                            case PodCondition.Silent _ ->
                                !now.pod(pod).orElseThrow().ready();
                            default -> true;
                        })
                        .toList());
    }
}
