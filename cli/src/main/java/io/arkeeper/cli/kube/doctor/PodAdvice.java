package io.arkeeper.cli.kube.doctor;

import io.arkeeper.cli.ensemble.doctor.MemberAdvice;
import io.arkeeper.cli.ensemble.health.JvmStart;
import io.arkeeper.cli.kube.admission.Admission;
import io.arkeeper.cli.kube.objects.ClaimView;
import io.arkeeper.cli.kube.objects.FailedInit;
import io.arkeeper.cli.kube.objects.PodView;
import io.arkeeper.cli.kube.objects.PodView.Ended;
import io.arkeeper.cli.kube.state.EnsembleSnapshot;
import io.arkeeper.cli.kube.state.PodCondition;
import io.arkeeper.cli.kube.state.PodCondition.Absent;
import io.arkeeper.cli.kube.state.PodCondition.CannotStart;
import io.arkeeper.cli.kube.state.PodCondition.Crashing;
import io.arkeeper.cli.kube.state.PodCondition.Ending;
import io.arkeeper.cli.kube.state.PodCondition.NodeDown;
import io.arkeeper.cli.kube.state.PodCondition.NotServing;
import io.arkeeper.cli.kube.state.PodCondition.Serves;
import io.arkeeper.cli.kube.state.PodCondition.Silent;
import io.arkeeper.cli.kube.state.PodCondition.Starting;
import io.arkeeper.cli.kube.state.PodCondition.Unschedulable;
import io.arkeeper.cli.kube.state.PodCondition.WithoutImage;
import io.arkeeper.cli.kube.state.PodCondition.WithoutVolume;
import java.time.Duration;
import java.util.Optional;

/** What to do about a member's pod, by its condition. */
final class PodAdvice {

    private static final String READ_LOG = "read the log of its last run: `kubectl logs --previous`";

    private static final Duration LONG = Duration.ofSeconds(60); // a healthy member serves within seconds

    private final EnsembleSnapshot snapshot;

    PodAdvice(EnsembleSnapshot snapshot) {
        this.snapshot = snapshot;
    }

    /** Selects the release in a command. Without the namespace, a repair could go to another ensemble of that name. */
    String release() {
        return "%s -n %s".formatted(snapshot.name(), snapshot.namespace());
    }

    /** Empty if there is nothing to do. */
    Optional<String> about(PodCondition condition) {
        return switch (condition) {
            case Serves serves -> Optional.empty();
            case NodeDown down -> Optional.of(snapshot.nodeAdvice(down.pod()));
            case Ending ending ->
                takesLong(ending)
                        ? Optional.of(
                                "it has been stopping for more than a minute: check its log, and whether its node is"
                                        + " down")
                        : Optional.of("wait: the StatefulSet replaces it with a new pod");
            case Starting starting ->
                takesLong(starting)
                        ? Optional.of(
                                "it should have started by now: `kubectl -n %s describe pod %s` shows what its node reports"
                                        .formatted(snapshot.namespace(), starting.pod()))
                        : Optional.of("wait a few seconds");
            case NotServing notServing ->
                Optional.of(new MemberAdvice(
                                release(),
                                notServing.pod(),
                                "`kubectl -n %s logs %s`".formatted(snapshot.namespace(), notServing.pod()),
                                snapshot.health().hasQuorum())
                        .about(notServing.cause()));
            case Silent silent
            when silent.missingRight().isPresent() -> Optional.of("ask for a Role that allows it, and try again");
            case Silent silent ->
                takesLong(silent)
                        ? Optional.of(
                                "read its log: `kubectl -n %s logs %s`; a paused or overloaded node can also be the cause"
                                        .formatted(snapshot.namespace(), silent.pod()))
                        : Optional.of("wait a few seconds");
            case Absent absent ->
                Optional.of(absent.why()
                        .map(PodAdvice::notCreated)
                        .orElse("wait: the StatefulSet creates it; if it does not, the controller manager may"
                                + " be down"));
            case Unschedulable unschedulable ->
                Optional.of(SchedulerAdvice.on(
                        unschedulable.why(), snapshot.health().hasQuorum()));
            case WithoutVolume volume ->
                Optional.of(withoutVolume(volume.claim(), snapshot.namespace()) + installAgain());
            case WithoutImage image ->
                Optional.of(
                        "check image.registry, image.repository and image.tag, the pull secret, and whether the node"
                                + " reaches the registry; or load the image onto the nodes");
            case CannotStart cannot -> Optional.of(cannotStart(cannot.pod()));
            case Crashing crashing -> Optional.of(crashing(crashing));
        };
    }

    /** The lines of a log with which {@link #about} ends, if they are of another container than the member's. */
    Optional<String> quotedLog(PodCondition condition) {
        return condition instanceof CannotStart
                ? snapshot.pod(condition.pod()).flatMap(PodView::failedInit).flatMap(FailedInit::lastLines)
                : Optional.empty();
    }

    private String cannotStart(String pod) {
        return snapshot.pod(pod)
                .flatMap(PodView::failedInit)
                .map(init -> "the member starts once that container succeeds; read `kubectl -n %s logs %s -c %s%s`%s"
                        .formatted(
                                snapshot.namespace(),
                                pod,
                                init.name(),
                                init.runsAgain() ? " --previous" : "",
                                init.lastLines()
                                        .map("; its last lines: "::concat)
                                        .orElse("")))
                .orElse("fix what its node reports there; `kubectl -n %s describe pod %s` shows all of it"
                        .formatted(snapshot.namespace(), pod));
    }

    private boolean takesLong(PodCondition condition) {
        return snapshot.pod(condition.pod())
                .map(pod -> Duration.between(pod.since(), snapshot.at()).compareTo(LONG) > 0)
                .orElse(false);
    }

    /** The reason of the event is always FailedCreate; only its message says which admission plugin refused the pod. */
    private static String notCreated(String why) {
        if (why.contains("exceeded quota:") || why.contains("failed quota:")) {
            return "raise the quota of the namespace, or lower resources.requests";
        }
        if (Admission.isByPolicy(why)) {
            return "run `upgrade` with the values that the policy asks for, such as commonLabels or resources";
        }
        return why.contains("violates PodSecurity")
                ? "the namespace's Pod Security level forbids something in the values: remove it"
                : "fix what the API server reports there";
    }

    private static String withoutVolume(ClaimView claim, String namespace) {
        Optional<String> storageClass = claim.storageClass();
        if (claim.selector().isPresent()) {
            return "the claim has a selector, for which most provisioners create no volume: create a PersistentVolume of its size and storage class that no claim uses, with the labels "
                    + claim.selector().get();
        }
        if (storageClass.isEmpty()) {
            return "the claim has no storage class and the cluster no default one: make one the default, or uninstall, delete"
                    + " the claim and install with storageClass";
        }
        return storageClass.get().isEmpty()
                ? "the claim asks for a volume without a storage class: create a PersistentVolume of its size that no claim uses"
                : "check whether storage class '%s' exists and its provisioner runs: `kubectl -n %s describe pvc %s`"
                        .formatted(storageClass.get(), namespace, claim.name());
    }

    private String installAgain() {
        return snapshot.hasNoData()
                ? "; no upgrade can change storageClass or lower storage, but no member has data yet: run `uninstall"
                        + " --delete-data`, and `install` with the corrected values"
                : "";
    }

    private String crashing(Crashing condition) {
        return aboutMemory(condition.last())
                .or(() -> condition
                        .last()
                        .failedJvm()
                        .map(lines -> "%s, and run `upgrade`; its last lines: %s".formatted(JvmStart.ADVICE, lines)))
                .orElseGet(() -> MemberAdvice.afterExit(
                        condition.last().permanentFailure(),
                        READ_LOG,
                        snapshot.health().hasQuorum()));
    }

    /** For a container that the kernel killed, or whose JVM may have run out of memory. */
    static Optional<String> aboutMemory(Ended last) {
        if (last.reason().equals("OOMKilled")) {
            return Optional.of(
                    "raise resources.limits.memory (heap plus 1 GiB; with a backup, twice the heap plus 512 MiB), or lower heap");
        }
        return Optional.of(READ_LOG
                        + " (this command could not, or may not get pods/log); if it ends with OutOfMemoryError, raise heap,"
                        + " otherwise it says what is wrong with the volume")
                .filter(_ -> last.isAmbiguous());
    }
}
