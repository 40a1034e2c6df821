package io.arkeeper.cli.kube.objects;

import io.arkeeper.cli.ensemble.health.JvmStart;
import io.arkeeper.cli.ensemble.health.OutOfMemory;
import io.arkeeper.core.MemberExit;
import io.arkeeper.core.json.Tree;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A pod as the API server describes it.
 *
 * @param revision the StatefulSet's revision it was made from
 * @param deleting whether it is being deleted
 * @param ready whether it takes part in Services: all its containers are ready, and so are its readiness gates
 * @param held why it is not ready although the member's container is
 * @param unschedulable why no node can run it
 * @param waiting why the member's container does not run, or an init container or native sidecar before it
 * @param startedAt when its container was started, if it runs
 * @param last how its container ended before
 * @param outage why its node counts as down
 */
public record PodView(
        String name,
        String uid,
        Optional<String> node,
        String revision,
        Instant createdAt,
        boolean deleting,
        boolean ready,
        Optional<String> held,
        Optional<String> unschedulable,
        Optional<Waiting> waiting,
        Optional<Instant> startedAt,
        int restarts,
        Optional<Ended> last,
        Optional<NodeOutage> outage) {

    private static final List<String> PROGRESS = List.of("PodInitializing", "ContainerCreating");
    private static final String BACK_OFF = "CrashLoopBackOff";

    /**
     * The kubelet's reason why a container does not run, and its message.
     *
     * @param init the container before it whose failure is that reason
     */
    public record Waiting(String reason, String message, Optional<FailedInit> init) {

        public Waiting(String reason, String message) {
            this(reason, message, Optional.empty());
        }

        private static Waiting behind(FailedInit init) {
            return new Waiting("init container " + init.name(), init.summary(), Optional.of(init));
        }
    }

    /**
     * How a container ended.
     *
     * @param log its last lines, if the exit code has several meanings and they could be read
     */
    public record Ended(int exitCode, String reason, Optional<Instant> at, List<String> log) {

        // A member logs the reason for its own exit code like this, as text or as JSON.
        private static final Pattern FAILURE = Pattern.compile(
                " ERROR \\[[^]]*] Main - |\"level\":\"ERROR\".*\"loggerName\":\"io.arkeeper.member.Main\"");

        public Ended(int exitCode, String reason, Optional<Instant> at) {
            this(exitCode, reason, at, List.of());
        }

        public boolean isNormal() {
            return exitCode == 0 && !reason.equals("OOMKilled");
        }

        public Optional<OutOfMemory> outOfMemory() {
            return OutOfMemory.of(exitCode, log);
        }

        /** The last lines, if the JVM has ended before the member started. */
        public Optional<String> failedJvm() {
            return JvmStart.failure(exitCode, log);
        }

        /** Whether the log does not tell if the member or its JVM chose the exit code that both use. */
        public boolean isAmbiguous() {
            return exitCode == MemberExit.FOREIGN_DISK.number()
                    && outOfMemory().isEmpty()
                    && log.stream().noneMatch(FAILURE.asPredicate());
        }

        /** The member's own exit code, if a restart will not fix that failure. */
        public Optional<MemberExit> permanentFailure() {
            return MemberExit.permanentFailure(exitCode)
                    .filter(_ -> outOfMemory().isEmpty() && !isAmbiguous());
        }
    }

    public static PodView of(Tree pod) {
        Tree metadata = Metadata.of(pod);
        Tree status = pod.tree("status");
        Optional<Tree> container = PodStatusView.of(pod).member();
        Optional<Tree> state = container.map(found -> found.tree("state"));
        Optional<Tree> readiness = condition(status, "Ready");
        boolean isReady = readiness
                .filter(ready -> ready.text("status").equals(Optional.of("True")))
                .isPresent();
        return new PodView(
                Metadata.nameOf(pod),
                metadata.text("uid").orElse(""),
                PodSpec.of(pod).nodeName(),
                Metadata.label(pod, "controller-revision-hash").orElse(""),
                instant(metadata, "creationTimestamp").orElse(Instant.EPOCH),
                Metadata.isDeleting(pod),
                isReady,
                readiness
                        .filter(ready -> !isReady
                                && container
                                        .filter(found -> found.isTrue("ready"))
                                        .isPresent())
                        .flatMap(ready -> ready.text("message")),
                condition(status, "PodScheduled")
                        .filter(scheduled -> scheduled.text("status").equals(Optional.of("False")))
                        .flatMap(scheduled -> scheduled.text("message")),
                state.flatMap(found -> found.child("waiting")).map(waiting -> waiting(waiting, status)),
                state.flatMap(found -> found.child("running")).flatMap(running -> instant(running, "startedAt")),
                container.map(found -> found.number("restartCount", 0)).orElse(0),
                container
                        .flatMap(found -> found.tree("state")
                                .child("terminated")
                                .or(() -> found.tree("lastState").child("terminated")))
                        .map(PodView::ended),
                NodeOutage.ofPod(pod));
    }

    /** The same pod with what its node says, which is more reliable. */
    public PodView on(Tree itsNode) {
        return with(waiting, last, NodeOutage.ofNode(itsNode).or(() -> outage.filter(found -> !found.isConfirmed())));
    }

    /** The same pod with the end of the log of its {@link #last} container. */
    public PodView withLastLog(List<String> lines) {
        return with(waiting, last.map(end -> new Ended(end.exitCode(), end.reason(), end.at(), lines)), outage);
    }

    public Optional<FailedInit> failedInit() {
        return waiting.flatMap(Waiting::init);
    }

    /** The same pod with the end of the log of its {@link #failedInit}. */
    public PodView withInitLog(List<String> lines) {
        return with(failedInit().map(init -> Waiting.behind(init.withLog(lines))), last, outage);
    }

    private PodView with(Optional<Waiting> newWaiting, Optional<Ended> newLast, Optional<NodeOutage> newOutage) {
        return new PodView(
                name,
                uid,
                node,
                revision,
                createdAt,
                deleting,
                ready,
                held,
                unschedulable,
                newWaiting,
                startedAt,
                restarts,
                newLast,
                newOutage);
    }

    private static Waiting waiting(Tree waiting, Tree status) {
        String reason = waiting.text("reason").orElse("waiting");
        return Optional.of(status)
                .filter(pod -> reason.equals("PodInitializing"))
                .flatMap(PodView::beforeTheMember)
                .orElseGet(() -> new Waiting(reason, waiting.text("message").orElse("")));
    }

    /** The init container or native sidecar that keeps the member's container from being started. */
    private static Optional<Waiting> beforeTheMember(Tree status) {
        for (Tree container : status.trees("initContainerStatuses")) {
            Tree waiting = container.tree("state").tree("waiting");
            Optional<String> trouble = waiting.text("reason").filter(reason -> !PROGRESS.contains(reason));
            Optional<FailedInit> failed = FailedInit.of(container);
            if (failed.isPresent() && trouble.orElse(BACK_OFF).equals(BACK_OFF)) {
                return failed.map(Waiting::behind);
            }
            if (trouble.isPresent()) {
                return Optional.of(new Waiting(
                        "init container " + container.text("name").orElse("?"),
                        trouble.get()
                                + waiting.text("message")
                                        .map(message -> ": " + message)
                                        .orElse("")));
            }
        }
        return Optional.empty();
    }

    private static Ended ended(Tree terminated) {
        return new Ended(
                terminated.number("exitCode", 0),
                terminated.text("reason").orElse(""),
                instant(terminated, "finishedAt"));
    }

    static Optional<Tree> condition(Tree status, String type) {
        return status.trees("conditions").stream()
                .filter(condition -> condition.text("type").equals(Optional.of(type)))
                .findFirst();
    }

    static Optional<Instant> instant(Tree tree, String key) {
        return tree.text(key).map(Instant::parse);
    }

    /** Whether its container runs. */
    public boolean runs() {
        return startedAt.isPresent() && !deleting;
    }

    /** Whether its container has ever been started. */
    public boolean hasRun() {
        return startedAt.isPresent() || last.isPresent();
    }

    /** The start of its container, or its creation. */
    public Instant since() {
        return startedAt.orElse(createdAt);
    }
}
