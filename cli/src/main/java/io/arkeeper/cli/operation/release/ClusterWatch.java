package io.arkeeper.cli.operation.release;

import io.arkeeper.cli.ensemble.Wait;
import io.arkeeper.cli.ensemble.health.JvmStart;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.kube.admission.Admission;
import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.cli.kube.objects.PodView;
import io.arkeeper.cli.kube.state.EnsembleSnapshot;
import io.arkeeper.cli.kube.state.PodCondition;
import io.arkeeper.cli.kube.state.PodCondition.Absent;
import io.arkeeper.cli.kube.state.PodCondition.Crashing;
import io.arkeeper.cli.kube.state.PodCondition.Serves;
import io.arkeeper.cli.operation.Listener;
import io.arkeeper.cli.text.Plural;
import io.arkeeper.core.MemberExit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reports the state of a release's members in a cluster, until all serve or one cannot start. */
final class ClusterWatch {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    private final ClusterRelease target;
    private final Listener listener;
    private final Set<String> deleted = new HashSet<>();
    private final Set<String> refusals = new HashSet<>(); // of pods, as the StatefulSet's events have them
    private OptionalInt expected = OptionalInt.empty();
    private Optional<Rollout> rollout = Optional.empty();
    private Optional<String> rolloutWaitsFor = Optional.empty();
    private List<String> waitingFor = List.of();

    ClusterWatch(ClusterRelease target, Listener listener) {
        this.target = target;
        this.listener = listener;
    }

    /** Fails if another command sets a different number of voters in the meantime. */
    ClusterWatch expecting(int servers) {
        expected = OptionalInt.of(servers);
        return this;
    }

    /** Lets an upgrade take its steps while this waits. */
    ClusterWatch advancing(Rollout steps) {
        rollout = Optional.of(steps);
        return this;
    }

    /** Until all members are ready and a write was acknowledged; or until all have stopped, if it is parked. */
    Serving untilItServes(Duration timeout) throws InterruptedException {
        FirstWrite write = new FirstWrite(target);
        return until(timeout, now -> {
            failOnOtherNumber(now);
            if (now.isParked()) {
                return Optional.of(Serving.of(target, now))
                        .filter(_ -> now.pods().isEmpty());
            }
            if (!now.isNoticed()) {
                return Optional.empty(); // the revisions are still those before the change
            }
            if (replaceStuck(now) && now.isHeld()) {
                return Optional.empty(); // the next step needs a snapshot without these pods
            }
            rolloutWaitsFor = rollout.flatMap(steps -> steps.advance(now));
            if (rolloutWaitsFor.isPresent()) {
                return Optional.empty();
            }
            Optional<String> pod = write.advance(now);
            pod.ifPresent(through -> listener.step("a write through %s was acknowledged".formatted(through)));
            return pod.map(_ -> Serving.of(target, now));
        });
    }

    /** Until the process of every voter answers. */
    EnsembleSnapshot untilAllAnswer(Duration timeout) throws InterruptedException {
        return until(
                timeout,
                now -> now.set()
                        .filter(set -> set.podNames().stream().map(now::member).allMatch(Optional::isPresent))
                        .map(_ -> now));
    }

    private <T> T until(Duration timeout, Function<EnsembleSnapshot, Optional<T>> goal) throws InterruptedException {
        return new Wait(timeout, POLL_INTERVAL)
                .forResult(() -> {
                    EnsembleSnapshot now = target.progress().requireAnswers();
                    report(now);
                    Optional<T> result = goal.apply(now);
                    if (result.isEmpty() && now.isNoticed()) {
                        failIfOneCannotStart(now);
                    }
                    return result;
                })
                .orElseThrow(() -> tooLate(timeout));
    }

    /** A line for each member, and one for the leader's change of the membership while there is one. */
    private void report(EnsembleSnapshot now) {
        List<PodCondition> conditions = now.conditions();
        Optional<String> membership =
                target.snapshots().membership(now).map(change -> "membership: " + change.reason());
        listener.progress(Stream.concat(lines(conditions.stream(), membership).stream(), rolloutWaitsFor.stream())
                .toList());
        waitingFor = lines(conditions.stream().filter(condition -> !(condition instanceof Serves)), membership);
    }

    private static List<String> lines(Stream<PodCondition> conditions, Optional<String> membership) {
        return Stream.concat(conditions.map(ClusterWatch::line), membership.stream())
                .toList();
    }

    private static String line(PodCondition condition) {
        return "%s  %s%s"
                .formatted(condition.pod(), condition instanceof Serves ? "ready: " : "", condition.sentence());
    }

    private void failOnOtherNumber(EnsembleSnapshot now) {
        if (expected.isPresent() && now.isInstalled() && now.servers() != expected.getAsInt()) {
            throw new CommandFailure(
                    ExitCode.ALREADY_RUNNING,
                    "%s should now have %s, not %d: another command changed it in the meantime; run '%s' to see its progress"
                            .formatted(
                                    target.name(),
                                    Plural.of(now.servers(), "voter"),
                                    expected.getAsInt(),
                                    target.line("status")));
        }
    }

    /** @return whether a pod was deleted */
    private boolean replaceStuck(EnsembleSnapshot now) {
        int before = deleted.size();
        for (PodView pod : now.stuck()) {
            if (deleted.add(pod.uid())) {
                target.cluster().delete(ApiResource.PODS.path(target.namespace(), pod.name()));
                listener.step("deleted %s: it was of an earlier revision and could not start".formatted(pod.name()));
            }
        }
        return deleted.size() > before;
    }

    private void failIfOneCannotStart(EnsembleSnapshot now) {
        List<String> old = now.updating().orElse(List.of()); // Kubernetes replaces these
        for (PodCondition condition : now.conditions()) {
            if (condition instanceof Absent(String _, Optional<String> why)
                    && why.filter(refusals::add).isPresent()) {
                failIfDenied(why.get());
            }
            if (condition instanceof Crashing crashing
                    && !old.contains(crashing.pod())
                    && rollout.filter(steps -> steps.mayStartNow(now, crashing.pod()))
                            .isEmpty()) {
                crashing.last().failedJvm().ifPresent(lines -> {
                    throw new CommandFailure(
                            ExitCode.MEMBER_FAILED,
                            "%s %s; its last lines: %s".formatted(crashing.pod(), crashing.sentence(), lines),
                            "%s, and run '%s'".formatted(JvmStart.ADVICE, target.line("upgrade")));
                });
                Optional<MemberExit> exit =
                        MemberExit.permanentFailure(crashing.last().exitCode());
                if (exit.isPresent()) {
                    throw new CommandFailure(
                            ExitCode.MEMBER_FAILED,
                            "%s %s; a restart will not fix that, run '%s' to see what will"
                                    .formatted(crashing.pod(), crashing.sentence(), target.line("doctor")));
                }
            }
        }
    }

    /** The controller's event may be old. A webhook that is down may come back, so only a policy ends the wait. */
    private void failIfDenied(String event) {
        if (Admission.isByPolicy(event)) {
            List<String> denials = new PreflightReport(target.admission()
                            .of(Admission.withClaims(
                                    target.snapshots().objects().sets())))
                    .failures();
            if (!denials.isEmpty()) {
                throw new CommandFailure(
                        ExitCode.CLUSTER_UNFIT,
                        denials.getFirst(),
                        "correct the values with '%s'".formatted(target.line("upgrade")));
            }
        }
    }

    private CommandFailure tooLate(Duration timeout) {
        List<String> sentences = new ArrayList<>(waitingFor);
        rolloutWaitsFor.ifPresent(sentences::add);
        sentences.add(
                "not all members were ready within %d s; run '%s' to see what to do, then run the same command again to continue"
                        .formatted(timeout.toSeconds(), target.line("doctor")));
        return new CommandFailure(ExitCode.TOO_LATE, sentences);
    }
}
