package io.arkeeper.cli.kube.change;

import io.arkeeper.cli.kube.state.EnsembleSnapshot;
import io.arkeeper.cli.kube.state.PodCondition;
import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.Seat;
import io.arkeeper.core.report.MemberReport;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Whether members can be restarted one after another without losing the quorum.
 *
 * <p>Kubernetes replaces the pods of a StatefulSet from the highest ordinal down, and waits for each it has replaced.
 * It looks neither at those below nor at the disruption budget: if the lowest of three is down, it restarts one of the
 * two that serve.
 */
public final class RestartCheck {

    private RestartCheck() {}

    /**
     * The obstacle, one sentence without a full stop; empty if there is none.
     *
     * @param restarts pods, in the order in which they are replaced
     */
    public static Optional<String> obstacle(EnsembleSnapshot now, List<String> restarts) {
        Optional<EnsembleConfig> config = now.config();
        if (config.isEmpty() || !now.health().hasQuorum()) {
            return Optional.empty(); // there is no quorum to lose, and the update may fix that
        }
        List<PodCondition> down = now.conditions().stream()
                .filter(condition -> isVoter(config.get(), condition.pod()))
                .filter(condition -> !serves(now, condition.pod()))
                .toList();
        if (down.isEmpty() || down.stream().anyMatch(EnsembleSnapshot::cannotStart)) {
            return Optional.empty(); // the update may fix a pod that cannot start
        }
        Set<MemberId> serving = now.members().values().stream()
                .filter(MemberReport::ready)
                .map(member -> new MemberId(member.id()))
                .collect(Collectors.toCollection(HashSet::new));
        for (String pod : restarts) {
            Optional<MemberId> id = voter(config.get(), pod);
            if (id.isEmpty()) {
                continue;
            }
            serving.remove(id.get());
            if (!config.get().isQuorum(serving)) {
                return Optional.of("%s would be restarted while %s, and the others are no quorum"
                        .formatted(
                                pod,
                                down.stream()
                                        .map(condition -> condition.pod() + " is down (" + condition.sentence() + ")")
                                        .collect(Collectors.joining(" and "))));
            }
            serving.add(id.get());
        }
        return Optional.empty();
    }

    private static boolean serves(EnsembleSnapshot now, String pod) {
        return now.member(pod).filter(MemberReport::ready).isPresent();
    }

    private static boolean isVoter(EnsembleConfig config, String pod) {
        return voter(config, pod).isPresent();
    }

    private static Optional<MemberId> voter(EnsembleConfig config, String pod) {
        return config.seats().values().stream()
                .filter(seat -> seat.podName().equals(pod) && config.isVoter(seat.id()))
                .map(Seat::id)
                .findFirst();
    }
}
