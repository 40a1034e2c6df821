package io.arkeeper.cli.operation.up;

import io.arkeeper.cli.ensemble.Wait;
import io.arkeeper.cli.ensemble.health.EnsembleHealth;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.local.Instance;
import io.arkeeper.cli.local.LocalMembers;
import io.arkeeper.cli.local.PodStatus;
import io.arkeeper.cli.local.pod.PodState;
import io.arkeeper.cli.operation.Listener;
import io.arkeeper.cli.operation.Stopwatch;
import io.arkeeper.core.ServerRole;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Watches the supervisor that {@code up} has started, and reports the progress of its members. */
public final class UpWatch {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50); // faster updates are not visible
    private static final Wait ENDLESS = Wait.endless(POLL_INTERVAL);
    // A new observer is ready as a follower first, and loses its requests when it changes its role.
    private static final Wait NEW_ROLE = new Wait(Duration.ofSeconds(15), POLL_INTERVAL);

    private final LocalStart start;
    private final SupervisorProcess supervisor;
    private final Listener listener;
    private final PodProgress progress;

    UpWatch(LocalStart start, SupervisorProcess supervisor, Listener listener) {
        this.start = start;
        this.supervisor = supervisor;
        this.listener = listener;
        this.progress = new PodProgress(listener, Stopwatch.sinceNow()::elapsed);
    }

    /** For {@code --detach}. */
    public UpResult untilItServes(Duration timeout) throws InterruptedException {
        List<PodStatus> pods = new Wait(timeout, POLL_INTERVAL).lastRead(this::lookUnlessStopped, UpWatch::isSettled);
        if (isSettled(pods)) {
            stopIfAllFailed(pods);
            return isUp(pods) ? serving() : new UpResult.PartlyFailed();
        }
        ENDLESS.until(() -> {
            requireSupervisor();
            return instance().isPresent(); // `down` must find what keeps running
        });
        return new UpResult.Late(look().stream().filter(pod -> !pod.isReady()).toList());
    }

    private List<PodStatus> lookUnlessStopped() {
        List<PodStatus> pods = look();
        if (!isSettled(pods)) {
            requireSupervisor();
        }
        return pods;
    }

    /**
     * In the foreground, until {@link #stop} or {@code down}.
     *
     * @param onceServing is called when all members are ready for the first time
     */
    public void untilItEnds(Consumer<UpResult.Serving> onceServing) throws InterruptedException {
        ENDLESS.until(() -> !supervisor.isAlive() || isUp(lookForFailures()));
        if (supervisor.isAlive()) {
            onceServing.accept(serving());
        }
        ENDLESS.until(() -> {
            lookForFailures();
            return !supervisor.isAlive();
        });
        failIfSupervisorFailed();
    }

    private List<PodStatus> lookForFailures() {
        List<PodStatus> pods = look();
        stopIfAllFailed(pods);
        return pods;
    }

    private List<PodStatus> look() {
        List<PodStatus> pods = instance().map(Instance::pods).orElse(List.of());
        progress.show(pods);
        return pods;
    }

    /** The state that this supervisor wrote last. The file may still be an earlier supervisor's. */
    private Optional<Instance> instance() {
        return start.state()
                .instance(start.name().text())
                .filter(found -> found.supervisor()
                        .filter(process -> process.pid() == supervisor.pid())
                        .isPresent());
    }

    private static boolean isUp(List<PodStatus> pods) {
        return !pods.isEmpty() && pods.stream().allMatch(PodStatus::isReady);
    }

    /** It failed again after a restart, with a failure that a restart will not fix. */
    private static boolean hasGivenUp(PodStatus pod) {
        return pod.state() == PodState.BACK_OFF && pod.failure().isPresent();
    }

    private static boolean isSettled(List<PodStatus> pods) {
        return !pods.isEmpty() && pods.stream().allMatch(pod -> pod.isReady() || hasGivenUp(pod));
    }

    private void stopIfAllFailed(List<PodStatus> pods) {
        if (!pods.isEmpty() && pods.stream().allMatch(UpWatch::hasGivenUp)) {
            supervisor.terminate();
            supervisor.await();
            throw new CommandFailure(
                    ExitCode.MEMBER_FAILED,
                    Stream.concat(
                                    pods.stream()
                                            .map(pod -> pod.failureSentence().orElseThrow()),
                                    PodStatus.outOfMemory(pods, "give `up` a larger heap with `--set heap=SIZE`")
                                            .remarks()
                                            .stream())
                            .toList());
        }
    }

    private void requireSupervisor() {
        if (!supervisor.isAlive()) {
            failIfSupervisorFailed();
            throw new CommandFailure(
                    ExitCode.TOO_LATE, "%s was stopped before all members were ready".formatted(start.name()));
        }
    }

    private void failIfSupervisorFailed() {
        if (supervisor.failed()) {
            throw new CommandFailure(
                    ExitCode.UNEXPECTED,
                    "the supervisor process of the members has exited; stop members that still run with '%s'"
                            .formatted(start.installation().line("down " + start.name())),
                    supervisor.exitDetails());
        }
    }

    private UpResult.Serving serving() throws InterruptedException {
        progress.settle();
        Instance instance = instance().orElseThrow();
        var members = NEW_ROLE.lastRead(
                () -> LocalMembers.ask(instance).values(),
                all -> all.stream()
                                .filter(member -> member.ready() && member.role() == ServerRole.OBSERVER)
                                .count()
                        >= instance.wanted().observers());
        return new UpResult.Serving(instance, EnsembleHealth.of(members, instance.servers()));
    }

    /** Returns once the members have stopped. */
    public void stop() {
        if (supervisor.isAlive()) {
            listener.note("%nStopping the members of %s ...".formatted(start.name()));
            supervisor.terminate();
            supervisor.await();
            listener.note(
                    "Stopped; the data stays in %s.".formatted(start.directory().root()));
        }
    }
}
