package io.arkeeper.cli.kube.state;

import io.arkeeper.cli.ensemble.health.EnsembleHealth;
import io.arkeeper.cli.kube.objects.PodView;
import io.arkeeper.core.report.MemberReport;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Plans a rolling restart of all members: the observers first, then the followers, the leader last, so that there is
 * only one election.
 *
 * <p>Invariant: a member is restarted only while all others serve in the leader's epoch, so that never more than one is
 * down. Each step is planned from a new snapshot; only the ids of the old pods are kept.
 */
public final class RollPlan {

    private RollPlan() {}

    /** What to do next. */
    public sealed interface Step {}

    /** Restart this one now. */
    public record Restart(String pod, String why) implements Step {}

    /** Wait before the next restart. */
    public record Wait(String reason) implements Step {}

    /** All have been restarted, and all serve. */
    public record Done() implements Step {}

    /** @param old ids of the pods that existed when the rolling restart began */
    public static Step next(EnsembleSnapshot now, Set<String> old) {
        Step step = inOrder(now, old);
        return step instanceof Restart restart
                ? now.restartRule().obstacle(restart.pod()).<Step>map(Wait::new).orElse(step)
                : step;
    }

    private static Step inOrder(EnsembleSnapshot now, Set<String> old) {
        if (!now.isNoticed()) {
            return new Wait("Kubernetes has not yet seen the last change of the StatefulSet");
        }
        Optional<PodCondition> notServing = now.conditions().stream()
                .filter(condition -> !condition.participates())
                .findFirst();
        if (notServing.isPresent()) {
            return new Wait(
                    "%s: %s".formatted(notServing.get().pod(), notServing.get().sentence()));
        }
        EnsembleHealth health = now.health();
        if (!health.hasQuorum() || health.serving() < health.voters()) {
            return new Wait(health.sentence());
        }
        Optional<MemberReport> leader = health.leader();
        Optional<MemberReport> behind = now.members().values().stream()
                .filter(member -> !member.epoch().equals(leader.flatMap(MemberReport::epoch)))
                .findFirst();
        if (behind.isPresent()) {
            return new Wait("%s has not reached the leader's epoch"
                    .formatted(behind.get().name()));
        }
        List<String> left = left(now, old);
        if (left.isEmpty()) {
            return new Done();
        }
        List<String> replaced = now.updating().orElse(List.of());
        if (!replaced.isEmpty() && !now.awaitsDeletions()) {
            return nextWithKubernetes(left, replaced);
        }
        String leading = leader.map(MemberReport::name).orElse("");
        return left.stream()
                .filter(pod -> !pod.equals(leading))
                .max(Comparator.comparing(now::isObserver).thenComparing(Comparator.naturalOrder()))
                .map(pod -> new Restart(pod, now.isObserver(pod) ? "an observer" : "a follower"))
                .orElseGet(() -> new Restart(leading, "the leader, last of all"));
    }

    /**
     * After an upgrade Kubernetes deletes pods too, from the highest ordinal down, and without asking the disruption
     * budget. Only the pod that it deletes next can be restarted while all others serve.
     */
    private static Step nextWithKubernetes(List<String> left, List<String> replaced) {
        Optional<String> next = replaced.stream().max(Comparator.comparingInt(RollPlan::ordinal));
        return next.filter(left::contains)
                .<Step>map(pod -> new Restart(pod, "the next that Kubernetes replaces after an upgrade"))
                .orElseGet(() -> new Wait("Kubernetes replaces %s after an upgrade".formatted(next.orElse("pods"))));
    }

    private static int ordinal(String pod) {
        return Integer.parseInt(pod.substring(pod.lastIndexOf('-') + 1));
    }

    /** The pods that an unfinished rolling restart still has to restart, as text. */
    public static String remaining(EnsembleSnapshot now, Set<String> old) {
        List<String> left = left(now, old);
        return left.isEmpty()
                ? "all were restarted, but not all serve yet"
                : "still to be restarted: " + String.join(", ", left);
    }

    /** Pods that are still to be restarted. */
    private static List<String> left(EnsembleSnapshot now, Set<String> old) {
        return now.pods().stream()
                .filter(pod -> old.contains(pod.uid()))
                .map(PodView::name)
                .sorted()
                .toList();
    }
}
