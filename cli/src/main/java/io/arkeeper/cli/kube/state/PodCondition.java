package io.arkeeper.cli.kube.state;

import io.arkeeper.cli.ensemble.health.OutOfMemory;
import io.arkeeper.cli.kube.api.MissingRight;
import io.arkeeper.cli.kube.objects.ClaimView;
import io.arkeeper.cli.kube.objects.EnsembleSet;
import io.arkeeper.cli.kube.objects.EventView;
import io.arkeeper.cli.kube.objects.NodeOutage;
import io.arkeeper.cli.kube.objects.PodView;
import io.arkeeper.cli.kube.objects.PodView.Ended;
import io.arkeeper.cli.kube.objects.PodView.Waiting;
import io.arkeeper.cli.text.Plural;
import io.arkeeper.core.Cause;
import io.arkeeper.core.MemberExit;
import io.arkeeper.core.report.MemberReport;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The condition of a member's pod, and why it does not serve: from the pod, its events, its claim and the member. */
public sealed interface PodCondition {

    String pod();

    /** One sentence for the user, without a full stop. */
    String sentence();

    /** See {@link MemberReport#refusesClients}. Kubernetes takes such a pod for down, although its member votes. */
    default boolean refusesClients() {
        return this instanceof NotServing member && member.cause().equals(Optional.of(Cause.DATA_DIFFER));
    }

    /** Whether its member counts for the quorum, and has no start to finish. */
    default boolean participates() {
        return this instanceof Serves || refusesClients();
    }

    /** It serves clients. */
    record Serves(String pod, String sentence) implements PodCondition {}

    /**
     * The member runs and says why it does not serve yet.
     *
     * @param cause empty if a member of another version reports only a sentence
     */
    record NotServing(String pod, Optional<Cause> cause, String sentence) implements PodCondition {}

    /**
     * Its container runs and the member does not answer.
     *
     * @param missingRight the right without which the user cannot ask it
     */
    record Silent(String pod, Optional<MissingRight> missingRight) implements PodCondition {
        @Override
        public String sentence() {
            return missingRight
                    .map(right -> "runs, but cannot be asked: " + right.sentence())
                    .orElse("runs, but the member does not answer yet");
        }
    }

    /** It is starting: volumes are attached, the image is pulled, the container is created. */
    record Starting(String pod, String sentence) implements PodCondition {}

    /** Its node is down, or cut off. */
    record NodeDown(String pod, String node, NodeOutage outage) implements PodCondition {
        @Override
        public String sentence() {
            return outage.sentence(node);
        }
    }

    /** It is being deleted. */
    record Ending(String pod) implements PodCondition {
        @Override
        public String sentence() {
            return "stopping";
        }
    }

    /** The StatefulSet has not created the pod, or could not. */
    record Absent(String pod, Optional<String> why) implements PodCondition {
        @Override
        public String sentence() {
            return why.map(text -> "no pod: " + text).orElse("no pod yet");
        }
    }

    /** No node can run it. */
    record Unschedulable(String pod, String why) implements PodCondition {
        @Override
        public String sentence() {
            return "no node can run it: " + why;
        }
    }

    /** Its claim has no volume. */
    record WithoutVolume(String pod, ClaimView claim, Optional<String> why) implements PodCondition {
        @Override
        public String sentence() {
            return "its volume claim %s is %s%s"
                    .formatted(
                            claim.name(),
                            claim.phase().toLowerCase(Locale.ROOT),
                            why.map(text -> ": " + text).orElse(""));
        }
    }

    /** The node cannot get the image. */
    record WithoutImage(String pod, String image, String why) implements PodCondition {
        @Override
        public String sentence() {
            return "the image %s cannot be pulled: %s".formatted(image, why);
        }
    }

    /** The container cannot be created: a Secret or ConfigMap is missing, a volume cannot be attached. */
    record CannotStart(String pod, String why) implements PodCondition {
        @Override
        public String sentence() {
            return "its container cannot start: " + why;
        }
    }

    /** It exits repeatedly. */
    record Crashing(String pod, Ended last, int restarts) implements PodCondition {
        @Override
        public String sentence() {
            return "ended %s, last with exit code %d (%s)"
                    .formatted(Plural.of(restarts + 1L, "time"), last.exitCode(), meaning(last));
        }
    }

    List<String> CLAIM_TROUBLE = List.of("ProvisioningFailed", "FailedBinding", "WaitForFirstConsumer");
    List<String> START_TROUBLE =
            List.of("FailedMount", "FailedAttachVolume", "FailedCreatePodSandBox", "FailedMapVolume", "Failed");
    List<String> PROGRESS = List.of("Pulling", "Pulled", "Created", "Scheduled", "SuccessfulAttachVolume");

    static PodCondition of(String name, EnsembleSnapshot snapshot) {
        Optional<PodView> found = snapshot.pod(name);
        if (found.isEmpty()) {
            return new Absent(name, whyAbsent(name, snapshot));
        }
        PodView pod = found.get();
        if (pod.outage().isPresent() && snapshot.member(name).isEmpty()) {
            return new NodeDown(name, pod.node().orElse("?"), pod.outage().get());
        }
        if (pod.deleting()) {
            return new Ending(name);
        }
        if (pod.node().isEmpty() && pod.unschedulable().isPresent()) {
            return unscheduled(pod, snapshot);
        }
        if (pod.waiting().isPresent()) {
            return waiting(pod, pod.waiting().get(), snapshot);
        }
        if (pod.startedAt().isEmpty()) {
            return pod.last()
                    .<PodCondition>map(last -> new Crashing(name, last, pod.restarts()))
                    .orElseGet(() -> starting(pod, snapshot));
        }
        Optional<MemberReport> member = snapshot.member(name);
        if (member.isEmpty()) {
            return new Silent(name, snapshot.missingRight());
        }
        if (!member.get().ready()) {
            return new NotServing(name, member.get().cause(), member.get().reason());
        }
        return pod.ready()
                ? new Serves(name, member.get().reason())
                : new NotServing(
                        name,
                        Optional.of(Cause.STARTING),
                        member.get().reason()
                                + pod.held()
                                        .map(held -> "; its pod gets no clients: " + held)
                                        .orElse("; the kubelet has not seen it yet"));
    }

    private static Optional<String> whyAbsent(String name, EnsembleSnapshot snapshot) {
        return snapshot.setOf(name)
                .flatMap(set -> snapshot.newest("StatefulSet", set.name(), List.of("FailedCreate")))
                .map(EventView::message)
                .filter(message -> message.contains(name + " ")
                        || message.contains("\"" + name + "\"")
                        || !message.contains("Pod "));
    }

    private static PodCondition unscheduled(PodView pod, EnsembleSnapshot snapshot) {
        Optional<ClaimView> pending = snapshot.claims().stream()
                .filter(claim -> claim.belongsTo(pod.name()) && !claim.isBound())
                .findFirst();
        if (pending.isPresent()) {
            Optional<String> why = snapshot.newest(
                            "PersistentVolumeClaim", pending.get().name(), CLAIM_TROUBLE)
                    .filter(event -> !event.reason().equals("WaitForFirstConsumer"))
                    .map(EventView::message);
            if (why.isPresent() || pod.unschedulable().orElse("").contains("PersistentVolumeClaim")) {
                return new WithoutVolume(pod.name(), pending.get(), why);
            }
        }
        return new Unschedulable(pod.name(), pod.unschedulable().orElse("no reason given"));
    }

    private static PodCondition waiting(PodView pod, Waiting waiting, EnsembleSnapshot snapshot) {
        return switch (waiting.reason()) {
            case "ErrImagePull", "ImagePullBackOff", "ErrImageNeverPull", "InvalidImageName", "RegistryUnavailable" ->
                new WithoutImage(
                        pod.name(),
                        snapshot.set().map(EnsembleSet::image).orElse("?"),
                        whyNoImage(pod, waiting, snapshot));
            case "CrashLoopBackOff" ->
                new Crashing(pod.name(), pod.last().orElse(new Ended(-1, "unknown", Optional.empty())), pod.restarts());
            case "ContainerCreating", "PodInitializing" -> starting(pod, snapshot);
            default ->
                new CannotStart(
                        pod.name(), waiting.reason() + (waiting.message().isEmpty() ? "" : ", " + waiting.message()));
        };
    }

    /** The message of the back-off says only that there is one. */
    private static String whyNoImage(PodView pod, Waiting waiting, EnsembleSnapshot snapshot) {
        return snapshot.newest(pod, List.of("Failed"))
                .map(EventView::message)
                .filter(message -> message.contains("pull") && !message.equals("Error: ImagePullBackOff"))
                .orElse(waiting.message().isEmpty() ? waiting.reason() : waiting.message());
    }

    private static PodCondition starting(PodView pod, EnsembleSnapshot snapshot) {
        Optional<EventView> trouble = snapshot.newest(pod, START_TROUBLE);
        Optional<EventView> progress = snapshot.newest(pod, PROGRESS);
        boolean isNewest = trouble.isPresent()
                && progress.map(event -> !event.at().isAfter(trouble.get().at()))
                        .orElse(true);
        if (isNewest) {
            return new CannotStart(pod.name(), trouble.get().message());
        }
        if (pod.node().isEmpty()) {
            return new Starting(pod.name(), "waits for the scheduler");
        }
        boolean pulls =
                progress.filter(event -> event.reason().equals("Pulling")).isPresent();
        return new Starting(
                pod.name(),
                (pulls ? "pulling the image on " : "starting on ") + pod.node().get());
    }

    /** What an exit code means: the member's own, its JVM's, or a signal's. */
    static String meaning(Ended ended) {
        if (ended.reason().equals("OOMKilled")) {
            return "killed, out of memory";
        }
        if (ended.isAmbiguous()) {
            return "%s, or %s".formatted(OutOfMemory.HEAP.summary(), MemberExit.FOREIGN_DISK.summary());
        }
        return ended.outOfMemory()
                .map(OutOfMemory::summary)
                .or(() -> ended.failedJvm().map(_ -> "the JVM did not start"))
                .or(() -> ended.permanentFailure().map(MemberExit::summary))
                .orElseGet(() -> switch (ended.exitCode()) {
                    case 0 -> "a normal stop";
                    case 1 -> "an unexpected failure; its log has a stack trace";
                    case 137 -> "killed";
                    case 143 -> "terminated";
                    default -> ended.reason().isEmpty() ? "unknown" : ended.reason();
                });
    }
}
