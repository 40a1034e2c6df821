package io.arkeeper.cli.operation.repair;

import io.arkeeper.cli.ensemble.EnsembleState;
import io.arkeeper.cli.ensemble.ReleaseName;
import io.arkeeper.cli.ensemble.Wait;
import io.arkeeper.cli.ensemble.health.OldMembers;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.kube.Connection;
import io.arkeeper.cli.kube.admission.Admission;
import io.arkeeper.cli.kube.api.AccessReview;
import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.cli.kube.objects.EnsembleSet;
import io.arkeeper.cli.kube.objects.PodView;
import io.arkeeper.cli.kube.objects.StatefulSetView;
import io.arkeeper.cli.kube.state.EnsembleSnapshot;
import io.arkeeper.cli.kube.state.PodCondition;
import io.arkeeper.cli.operation.Installation;
import io.arkeeper.cli.operation.Listener;
import io.arkeeper.cli.operation.repair.ReplacePlan.Deletion;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.json.Tree;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Brings back a member whose node is dead on another node, as {@link ReplacePlan} decides. */
public final class MemberReplacement {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private final Connection connection;
    private final ReleaseName name;
    private final Installation installation;
    private final Listener listener;
    private final EnsembleSnapshot start;
    private final String pod;
    private final EnsembleSet set;
    private final Set<String> deleted = new HashSet<>(); // ids of pods
    private String lastCondition = "";

    /** The member that serves again, and its new node. */
    public record Result(String pod, boolean isObserver, String node) {}

    /**
     * Reads the release.
     *
     * @param typed the name of a pod, or a voter's ordinal
     */
    public MemberReplacement(
            Connection connection, ReleaseName name, String typed, Installation installation, Listener listener) {
        this.connection = connection;
        this.name = name;
        this.installation = installation;
        this.listener = listener;
        this.start = snapshot();
        this.pod = EnsembleState.named(
                typed,
                start.podNames().stream()
                        .filter(known -> !start.isObserver(known) || !typed.matches("[0-9]+"))
                        .toList());
        this.set = start.sets().stream()
                .filter(found -> found.owns(pod))
                .findFirst()
                .orElseThrow();
    }

    /** @param wantsNewVolume whether the member's volume is given up even if it could move */
    public Result run(boolean wantsNewVolume, boolean skipPreflight, Duration timeout) throws InterruptedException {
        OldMembers.refuse(start.members().values());
        Optional<Deletion> planned = plan(start, wantsNewVolume);
        if (planned.isPresent()) {
            requirePermissions(planned.get());
            if (!skipPreflight) {
                List<Tree> own = connection.cluster().get(set.path(connection.namespace())).stream()
                        .toList();
                new Admission(connection.cluster(), connection.namespace())
                        .require(planned.get().claims().isEmpty() ? own : Admission.withClaims(own), listener::warning);
            }
            confirm(planned.get());
            carryOut(planned.get(), wantsNewVolume);
        } else {
            listener.step("continuing an interrupted replacement of " + pod);
        }
        boolean mayDiscard =
                planned.filter(deletion -> deletion.claims().isEmpty()).isPresent();
        EnsembleSnapshot end = new Wait(timeout, POLL_INTERVAL)
                .forResult(() -> advance(mayDiscard))
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.TOO_LATE,
                        "%s did not serve within %d s: %s; run '%s' to see why, and the same command again to continue"
                                .formatted(
                                        pod,
                                        timeout.toSeconds(),
                                        PodCondition.of(pod, snapshot()).sentence(),
                                        installation.line("doctor " + name + connection.options()))));
        note(end, Optional.empty());
        return new Result(
                pod, end.isObserver(pod), end.pod(pod).flatMap(PodView::node).orElseThrow());
    }

    private EnsembleSnapshot snapshot() {
        EnsembleSnapshot now = connection.snapshots(name).progress().requireAnswers();
        if (!now.isInstalled()) {
            throw new CommandFailure(ExitCode.NOT_RUNNING, "there is no %s in %s".formatted(name, connection.place()));
        }
        return now;
    }

    private Optional<Deletion> plan(EnsembleSnapshot now, boolean discards) {
        return new ReplacePlan(now, ReplaceFacts.read(connection.cluster(), connection.namespace(), set, pod), pod)
                .next(discards);
    }

    /** A deleted claim with a pod that cannot be deleted would be worse than no change. */
    private void requirePermissions(Deletion deletion) {
        List<String> missing = Stream.of("pods", "persistentvolumeclaims")
                .filter(resource ->
                        resource.equals("pods") || !deletion.claims().isEmpty())
                .filter(resource ->
                        !AccessReview.allows(connection.cluster(), connection.namespace(), "delete", resource))
                .toList();
        if (!missing.isEmpty()) {
            throw ReplacePlan.refusal(
                    ExitCode.CLUSTER_DENIED,
                    "you may not delete %s in %s; ask for a Role that allows it"
                            .formatted(String.join(" and ", missing), connection.place()));
        }
    }

    private void confirm(Deletion deletion) {
        listener.showAndRequire(String.join(System.lineSeparator(), deletion.consequences()));
    }

    /** The claims go first: otherwise the new pod would take them. */
    private void carryOut(Deletion deletion, boolean discards) {
        if (!deletion.fence().isEmpty()) {
            Set<String> voters =
                    new OldPodFence(connection, pod).require(requireUnchanged(deletion, discards), deletion);
            listener.step("%s refuse the old pod from now on".formatted(String.join(", ", voters)));
        }
        note(requireUnchanged(deletion, discards), Optional.of(pod));
        for (String claim : deletion.claims()) {
            connection.cluster().delete(ApiResource.CLAIMS.path(connection.namespace(), claim));
            listener.step("deleted the claim " + claim);
        }
        connection
                .cluster()
                .delete(
                        ApiResource.PODS.path(connection.namespace(), pod),
                        deletion.deadNode().isPresent() ? Map.of("gracePeriodSeconds", 0) : Map.of());
        deleted.add(deletion.uid());
        listener.step("deleted the pod " + pod);
    }

    /** The user may have taken long to answer, and the node may be back. */
    private EnsembleSnapshot requireUnchanged(Deletion confirmed, boolean discards) {
        EnsembleSnapshot now = snapshot();
        if (!plan(now, discards).equals(Optional.of(confirmed))) {
            throw ReplacePlan.refusal(
                    ExitCode.BAD_INPUT,
                    "the pod, its node or its volumes have changed meanwhile; run the command again");
        }
        return now;
    }

    /**
     * Removes what keeps the new pod from starting. Returns the ensemble once the member serves.
     *
     * @param mayDiscard whether the user has agreed to give up a volume that turns out to be locked
     */
    private Optional<EnsembleSnapshot> advance(boolean mayDiscard) {
        EnsembleSnapshot now = snapshot();
        PodCondition condition = PodCondition.of(pod, now);
        Optional<PodView> current = now.pod(pod).filter(found -> !deleted.contains(found.uid()));
        if (current.isPresent() && condition instanceof PodCondition.Serves && hasItsRole(now)) {
            return Optional.of(now);
        }
        if (current.isPresent() && ReplacePlan.isLockedOut(now, pod)) {
            listener.step("the old pod still locks the volume");
            plan(now, false).ifPresent(deletion -> {
                if (!mayDiscard) {
                    confirm(deletion);
                }
                carryOut(deletion, false);
            });
        } else if (current.filter(found -> found.node().isEmpty()).isPresent() && lacksAClaim()) {
            connection
                    .cluster()
                    .delete(ApiResource.PODS.path(
                            connection.namespace(), pod)); // before Kubernetes 1.27, only a new pod gets new claims
            deleted.add(current.get().uid());
        } else if (!condition.sentence().equals(lastCondition)) {
            lastCondition = condition.sentence();
            listener.step(pod + ": " + lastCondition);
        }
        return Optional.empty();
    }

    private boolean hasItsRole(EnsembleSnapshot now) {
        MemberId id = ReplacePlan.id(now, pod);
        return now.health().hasQuorum()
                && now.config()
                        .filter(config -> id.isObserver() ? config.has(id) : config.isVoter(id))
                        .isPresent();
    }

    private boolean lacksAClaim() {
        return connection.cluster().get(set.path(connection.namespace())).stream()
                .flatMap(found -> new StatefulSetView(found).claimsOf(pod).stream())
                .anyMatch(claim -> connection
                        .cluster()
                        .get(ApiResource.CLAIMS.path(connection.namespace(), claim))
                        .isEmpty());
    }

    private void note(EnsembleSnapshot now, Optional<String> value) {
        Map<String, Object> annotation = new HashMap<>();
        annotation.put(ReplaceFacts.annotation(ReplacePlan.id(now, pod)), value.orElse(null));
        connection
                .cluster()
                .patch(set.path(connection.namespace()), Map.of("metadata", Map.of("annotations", annotation)));
    }
}
