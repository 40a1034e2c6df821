package io.arkeeper.cli.operation.adopt.kube;

import io.arkeeper.cli.ensemble.ReleaseName;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.core.json.Tree;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the old StatefulSet from starting pods and from deleting claims, without restarting the pods that run.
 *
 * <p>Zero replicas alone would not last: {@code helm upgrade} and {@code kubectl apply} set them again. Both keep a
 * {@link SchedulingBlock} that their manifest never had. It also lets pods be stopped in any order.
 */
record OldSetBlocker(Namespace namespace, String set, ReleaseName release) {

    static Map<String, Object> patch(OldSet old, ReleaseName release, SchedulingBlock block) {
        Map<String, Object> spec = new LinkedHashMap<>();
        spec.put("replicas", old.replicas()); // unchanged, so that the undo patch has it
        spec.put("updateStrategy", Trees.replacing(old.spec().tree("updateStrategy"), Map.of("type", "OnDelete")));
        spec.put("persistentVolumeClaimRetentionPolicy", Map.of("whenDeleted", "Retain", "whenScaled", "Retain"));
        spec.put("template", Map.of("spec", block.addedTo(old.podSpec())));
        return UndoablePatch.of(old.object(), release, Map.of(), spec);
    }

    /** Does nothing if the StatefulSet was deleted. */
    void blockNewPods() throws InterruptedException {
        Optional<OldSet> old = namespace.get(ApiResource.STATEFUL_SETS, set).map(OldSet::new);
        if (old.isEmpty()) {
            return;
        }
        if (!hasBlock(Trees.template(change(patch(old.get(), release, blockFor(old.get())))))) {
            throw new CommandFailure(
                    ExitCode.CLUSTER_UNFIT,
                    "the cluster removed %s from the pod template of %s; make its admission webhooks leave it there"
                            .formatted(SchedulingBlock.KEY, set));
        }
        for (Tree claim : OldClaims.find(set, old, namespace.list(ApiResource.CLAIMS), List.of())
                .all()) {
            if (claim.tree("metadata").has("ownerReferences")) {
                namespace.patch(
                        ApiResource.CLAIMS,
                        Trees.name(claim),
                        Map.of("metadata", Trees.removing(List.of("ownerReferences"))));
            }
        }
    }

    /** One that is there stays, also after an upgrade of the cluster: the undo patch knows no other. */
    private SchedulingBlock blockFor(OldSet old) {
        return SchedulingBlock.of(Trees.template(old.object()))
                .or(() -> SchedulingBlock.of(Trees.template(
                        namespace.tryPatch(ApiResource.STATEFUL_SETS, set, patch(old, release, SchedulingBlock.GATE)))))
                .orElse(SchedulingBlock.NO_NODE);
    }

    /**
     * Deletes all pods at once and scales to zero. The controller would give each pod its grace period, which the kubelet
     * does not always shorten afterwards, and would wait forever for a blocked one.
     */
    void stopAll() throws InterruptedException {
        OldSet.pods(namespace, set).forEach(pod -> namespace.deleteQuickly(Trees.name(pod)));
        if (namespace.get(ApiResource.STATEFUL_SETS, set).isPresent()) {
            change(Map.of("spec", Map.of("replicas", 0)));
        }
        OldSet.pods(namespace, set).forEach(pod -> namespace.deleteQuickly(Trees.name(pod)));
    }

    /** Whether the StatefulSet of this name is the old one, and can start no pod. */
    boolean isBlocked() {
        return namespace
                .get(ApiResource.STATEFUL_SETS, set)
                .map(Trees::template)
                .filter(OldSetBlocker::hasBlock)
                .isPresent();
    }

    /** How many replicas {@link #unblock} gives it. */
    static int replicasAfter(OldSet old, ReleaseName release) {
        return UndoablePatch.undo(old.object(), release)
                .map(undo -> undo.tree("spec").number("replicas", old.replicas()))
                .orElse(old.replicas());
    }

    /** Restores the StatefulSet with its replicas. */
    void unblock() throws InterruptedException {
        Optional<Tree> undo =
                namespace.get(ApiResource.STATEFUL_SETS, set).flatMap(old -> UndoablePatch.undo(old, release));
        if (undo.isPresent()) {
            change(undo.get().asMap());
        }
        namespace.disown(ApiResource.STATEFUL_SETS, set);
        namespace.await(
                this::deleteBlockedPods,
                "%s still creates pods with %s; remove that from the pod template".formatted(set, SchedulingBlock.KEY));
    }

    /** @return whether there was none */
    private boolean deleteBlockedPods() {
        List<Tree> blocked = OldSet.pods(namespace, set).stream()
                .filter(OldSetBlocker::hasBlock)
                .toList();
        blocked.forEach(pod -> namespace.deleteQuickly(Trees.name(pod)));
        return blocked.isEmpty();
    }

    /** Until the controller has seen a change, it replaces a deleted pod by the earlier template. */
    private Tree change(Map<String, ?> patch) throws InterruptedException {
        Tree changed = namespace.patch(ApiResource.STATEFUL_SETS, set, patch);
        int generation = changed.tree("metadata").number("generation", 0);
        namespace.await(ApiResource.STATEFUL_SETS, set, "updated by its controller", now -> now.stream()
                .allMatch(seen -> seen.tree("status").number("observedGeneration", 0) >= generation));
        return changed;
    }

    private static boolean hasBlock(Tree pod) {
        return SchedulingBlock.of(pod).isPresent();
    }
}
