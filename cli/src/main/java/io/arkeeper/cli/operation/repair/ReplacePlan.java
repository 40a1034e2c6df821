package io.arkeeper.cli.operation.repair;

import io.arkeeper.cli.ensemble.health.EnsembleHealth;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.kube.api.KubernetesVersion;
import io.arkeeper.cli.kube.objects.Metadata;
import io.arkeeper.cli.kube.objects.NodeOutage;
import io.arkeeper.cli.kube.objects.PodView;
import io.arkeeper.cli.kube.state.EnsembleSnapshot;
import io.arkeeper.cli.kube.state.PodCondition;
import io.arkeeper.cli.operation.repair.ReplaceFacts.Volume;
import io.arkeeper.core.MemberExit;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.Role;
import io.arkeeper.core.json.Tree;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Decides what {@code member replace} does next, from the present state alone, so that it can be run again. */
final class ReplacePlan {
    private static final int HAS_OUT_OF_SERVICE = 26; // the first minor version of Kubernetes with it by default

    private final EnsembleSnapshot snapshot;
    private final ReplaceFacts facts;
    private final String pod;
    private final MemberId id;

    /**
     * Deletes claims, and then a pod.
     *
     * @param deadNode the pod's node, if its kubelet cannot confirm the deletion
     * @param fence the addresses that the other voters must refuse first
     * @param claims empty if the member keeps its data
     * @param consequences what the user must know, one sentence each
     */
    record Deletion(
            String uid,
            Optional<String> deadNode,
            List<String> fence,
            List<String> claims,
            List<String> consequences) {}

    ReplacePlan(EnsembleSnapshot snapshot, ReplaceFacts facts, String pod) {
        this.snapshot = snapshot;
        this.facts = facts;
        this.pod = pod;
        this.id = id(snapshot, pod);
    }

    static MemberId id(EnsembleSnapshot snapshot, String pod) {
        return MemberIdentity.ofPod(snapshot.namespace(), pod, snapshot.isObserver(pod) ? Role.OBSERVER : Role.VOTER)
                .id();
    }

    /** Whether the new pod finds its volume locked: the old one still runs, on a volume that both nodes share. */
    static boolean isLockedOut(EnsembleSnapshot snapshot, String pod) {
        return snapshot.pod(pod)
                        .flatMap(PodView::last)
                        .filter(last -> last.exitCode() == MemberExit.DISK_IN_USE.number())
                        .isPresent()
                && snapshot.member(pod)
                        .flatMap(member -> member.disk().content())
                        .isEmpty();
    }

    /**
     * Empty if a replacement has begun and only needs time.
     *
     * @throws CommandFailure if the member must not, or need not, be replaced
     */
    Optional<Deletion> next(boolean wantsNewVolume) {
        boolean hasBegun = facts.hasBegun(id);
        boolean isDiscarding = facts.database().stream().anyMatch(Volume::isDeleted);
        Optional<PodView> found = snapshot.pod(pod);
        Optional<String> node = found.flatMap(PodView::node);
        if (found.isPresent()
                && node.isPresent()
                && !node.flatMap(facts::node).filter(ReplacePlan::isReady).isPresent()) {
            return Optional.of(delete(found.get(), node, wantsNewVolume || isDiscarding));
        }
        if (found.isPresent()
                && (isStranded(found.get())
                        || (hasBegun
                                && (isDiscarding
                                        || isLockedOut(snapshot, pod)
                                        || (wantsNewVolume && !found.get().hasRun()))))) {
            return Optional.of(delete(found.get(), Optional.empty(), true));
        }
        if (hasBegun) {
            return Optional.empty();
        }
        throw refusal(
                ExitCode.ALREADY_RUNNING,
                node.map(name ->
                                "%s is on node %s, which is ready; Kubernetes notices a dead node within a minute. To move a pod off a working node, drain the node"
                                        .formatted(pod, name))
                        .orElseGet(() -> "%s is on no dead node (%s); run `doctor` to see what to do"
                                .formatted(pod, PodCondition.of(pod, snapshot).sentence())));
    }

    private static boolean isReady(Tree node) {
        return NodeOutage.ofNode(node).isEmpty();
    }

    /** Kubernetes has deleted the old pod, and the new one waits for a volume that no working node can use. */
    private boolean isStranded(PodView waiting) {
        return waiting.node().isEmpty()
                && facts.database().stream()
                        .anyMatch(volume -> facts.nodes().stream()
                                .filter(ReplacePlan::isReady)
                                .noneMatch(volume::isUsableOn));
    }

    private Deletion delete(PodView old, Optional<String> deadNode, boolean discards) {
        requireQuorum();
        requirePlace();
        boolean keeps = !discards && hasPlace(facts.database());
        List<String> consequences = new ArrayList<>();
        consequences.add(deadNode.map(node ->
                        "%s: %s. The pod is deleted without waiting for that node, and the other members refuse it if the node returns."
                                .formatted(
                                        pod,
                                        facts.node(node)
                                                .flatMap(NodeOutage::ofNode)
                                                .map(outage -> outage.sentence(node))
                                                .orElse("its node %s does not exist".formatted(node))))
                .orElse("The pod %s is deleted.".formatted(pod)));
        if (facts.database().isEmpty()) {
            consequences.add("It has no volume of its own to keep; the leader sends the new pod a full copy.");
        } else if (keeps) {
            consequences.add(keeping(deadNode.orElseThrow()));
        } else {
            facts.database().forEach(volume -> consequences.add(givingUp(volume)));
            consequences.add(
                    "The leader sends the new pod a full copy. No acknowledged write is lost, because the others have a quorum.");
        }
        return new Deletion(
                old.uid(),
                deadNode,
                deadNode.isPresent() ? facts.addresses() : List.of(),
                keeps ? List.of() : claims(),
                consequences);
    }

    /** A claim that no node can use goes last, so that a run after an interruption still finds the reason to delete both. */
    private List<String> claims() {
        return facts.database().stream()
                .sorted(Comparator.comparing(volume -> !hasPlace(List.of(volume))))
                .map(Volume::claim)
                .toList();
    }

    private String keeping(String node) {
        return facts.node(node)
                        .filter(dead -> facts.database().stream().anyMatch(volume -> volume.isAttachedTo(dead)))
                        .isPresent()
                ? "The member keeps its data. Its volume is attached to %s, and Kubernetes detaches it after 6 minutes%s. --new-volume does not wait, and gives up that copy of the data."
                        .formatted(node, atOnce(node))
                : "The member keeps its data, unless the old pod still locks the volume. Then the command deletes %s with the data, and the leader sends a full copy."
                        .formatted(facts.database().stream().map(Volume::claim).collect(Collectors.joining(" and ")));
    }

    private String atOnce(String node) {
        return KubernetesVersion.minor(facts.kubernetes()).orElse(HAS_OUT_OF_SERVICE) < HAS_OUT_OF_SERVICE
                ? ""
                : "; at once after `kubectl taint node %s node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`, which is safe only if the node is off"
                        .formatted(node);
    }

    private String givingUp(Volume volume) {
        boolean isRetained = volume.volume()
                .tree("spec")
                .text("persistentVolumeReclaimPolicy")
                .equals(Optional.of("Retain"));
        return "The claim %s is deleted%s; its volume %s %s.%s"
                .formatted(
                        volume.claim(),
                        hasPlace(List.of(volume)) ? "" : ", because no node that fits can use it",
                        Metadata.nameOf(volume.volume()),
                        isRetained ? "is released and not used again" : "is deleted with all files on it",
                        Metadata.annotationsOf(volume.volume()).has("pv.kubernetes.io/provisioned-by")
                                ? ""
                                : " No provisioner made it, so the new claim needs a free PersistentVolume.");
    }

    private void requireQuorum() {
        EnsembleHealth others = EnsembleHealth.of(
                snapshot.members().values().stream()
                        .filter(member -> !member.name().equals(pod))
                        .toList(),
                snapshot.servers());
        if (!others.hasQuorum()) {
            throw refusal(
                    ExitCode.NO_QUORUM,
                    "the other members have no quorum (%d of %d voters serve, %d needed), so the volume of %s may hold writes that they lack; bring a node back, or see `arkeeper recover`"
                            .formatted(others.serving(), others.voters(), others.majority(), pod));
        }
    }

    /** Whether a node can take the new pod, with these volumes and those that the user has added. */
    private boolean hasPlace(List<Volume> volumes) {
        return facts.nodes().stream()
                .filter(node -> facts.volumes().stream()
                        .filter(volume -> !volume.holdsDatabase() || volumes.contains(volume))
                        .allMatch(volume -> volume.isUsableOn(node)))
                .anyMatch(node -> facts.placement().obstacle(node).isEmpty());
    }

    private void requirePlace() {
        if (!hasPlace(List.of())) {
            List<String> zones = facts.placement().openZones();
            throw refusal(
                    ExitCode.CLUSTER_UNFIT,
                    "no other node can run %s: %s; add a node%s, or bring the dead one back"
                            .formatted(
                                    pod,
                                    facts.nodes().stream()
                                            .limit(10)
                                            .map(node -> Metadata.nameOf(node) + " "
                                                    + obstacle(node).orElseThrow())
                                            .collect(Collectors.joining("; ")),
                                    zones.isEmpty() ? "" : " in zone " + String.join(" or ", zones)));
        }
    }

    private Optional<String> obstacle(Tree node) {
        return facts.placement()
                .obstacle(node)
                .or(() -> facts.volumes().stream()
                        .filter(volume -> !volume.holdsDatabase() && !volume.isUsableOn(node))
                        .findFirst()
                        .map(volume -> "cannot use the claim %s, which this command does not delete"
                                .formatted(volume.claim())));
    }

    static CommandFailure refusal(int code, String sentence) {
        return new CommandFailure(code, sentence + ". Nothing was deleted.");
    }
}
