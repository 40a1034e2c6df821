package io.arkeeper.cli.operation.adopt.kube;

import io.arkeeper.cli.ensemble.ReleaseName;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.cli.kube.objects.Metadata;
import io.arkeeper.cli.kube.objects.StatefulSetView;
import io.arkeeper.core.json.Tree;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the old StatefulSet from starting pods and from deleting claims, without restarting the pods that run.
 *
 * <p>Zero replicas alone would not last: {@code helm upgrade} and {@code kubectl apply} set them again. Both keep a
 * {@link SchedulingBlock} that their manifest never had. It also lets pods be stopped in any order.
 */
record OldSetBlocker(Namespace namespace, String set, ReleaseName release) {

    static Map<String, Object> patch(StatefulSetView old, ReleaseName release, SchedulingBlock block) {
        Map<String, Object> spec = new LinkedHashMap<>();
        spec.put("replicas", old.replicas()); // unchanged, so that the undo patch has it
        spec.put("updateStrategy", Trees.replacing(old.updateStrategy(), Map.of("type", "OnDelete")));
        spec.put("persistentVolumeClaimRetentionPolicy", Map.of("whenDeleted", "Retain", "whenScaled", "Retain"));
        spec.put("template", Map.of("spec", block.addedTo(old.podSpec())));
        return UndoablePatch.of(old.object(), release, Map.of(), spec);
    }

    /** Does nothing if the StatefulSet was deleted. */
    void blockNewPods() throws InterruptedException {
        Optional<StatefulSetView> old =
                namespace.get(ApiResource.STATEFUL_SETS, set).map(StatefulSetView::new);
        if (old.isEmpty()) {
            return;
        }
        if (!hasBlock(change(patch(old.get(), release, blockFor(old.get()))).podTemplate())) {
            throw new CommandFailure(
                    ExitCode.CLUSTER_UNFIT,
                    "the cluster removed %s from the pod template of %s; make its admission webhooks leave it there"
                            .formatted(SchedulingBlock.KEY, set));
        }
        for (Tree claim : OldClaims.find(set, old, namespace.list(ApiResource.CLAIMS), List.of())
                .all()) {
            if (Metadata.of(claim).has("ownerReferences")) {
                namespace.patch(
                        ApiResource.CLAIMS,
                        Metadata.nameOf(claim),
                        Map.of("metadata", Trees.removing(List.of("ownerReferences"))));
            }
        }
    }

    /** One that is there stays, also after an upgrade of the cluster: the undo patch knows no other. */
    private SchedulingBlock blockFor(StatefulSetView old) {
        return SchedulingBlock.of(old.podTemplate())
                .or(() -> SchedulingBlock.of(new StatefulSetView(namespace.tryPatch(
                                ApiResource.STATEFUL_SETS, set, patch(old, release, SchedulingBlock.GATE)))
                        .podTemplate()))
                .orElse(SchedulingBlock.NO_NODE);
    }

    /**
     * Deletes all pods at once and scales to zero. The controller would give each pod its grace period, which the kubelet
     * does not always shorten afterwards, and would wait forever for a blocked one.
     */
    void stopAll() throws InterruptedException {
        namespace.podsOf(set).forEach(pod -> namespace.deleteQuickly(Metadata.nameOf(pod)));
        if (namespace.get(ApiResource.STATEFUL_SETS, set).isPresent()) {
            change(Map.of("spec", Map.of("replicas", 0)));
        }
        namespace.podsOf(set).forEach(pod -> namespace.deleteQuickly(Metadata.nameOf(pod)));
    }

    /** Whether the StatefulSet of this name is the old one, and can start no pod. */
    boolean isBlocked() {
        return namespace
                .get(ApiResource.STATEFUL_SETS, set)
                .map(found -> new StatefulSetView(found).podTemplate())
                .filter(OldSetBlocker::hasBlock)
                .isPresent();
    }

    /** How many replicas {@link #unblock} gives it. */
    static int replicasAfter(StatefulSetView old, ReleaseName release) {
        return UndoablePatch.undo(old.object(), release)
                .flatMap(undo -> new StatefulSetView(undo).statedReplicas())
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
        List<Tree> blocked =
                namespace.podsOf(set).stream().filter(OldSetBlocker::hasBlock).toList();
        blocked.forEach(pod -> namespace.deleteQuickly(Metadata.nameOf(pod)));
        return blocked.isEmpty();
    }

    /** Until the controller has seen a change, it replaces a deleted pod by the earlier template. */
    private StatefulSetView change(Map<String, ?> patch) throws InterruptedException {
        StatefulSetView changed = new StatefulSetView(namespace.patch(ApiResource.STATEFUL_SETS, set, patch));
        namespace.await(
                ApiResource.STATEFUL_SETS,
                set,
                "updated by its controller",
                now -> now.stream()
                        .allMatch(seen -> new StatefulSetView(seen).observedGeneration() >= changed.generation()));
        return changed;
    }

    private static boolean hasBlock(Tree pod) {
        return SchedulingBlock.of(pod).isPresent();
    }

    /** Why this release cannot stop the old StatefulSet for good. */
    static List<String> problems(StatefulSetView old, String namespace, ReleaseName release) {
        List<String> problems = new ArrayList<>();
        UndoablePatch.adopter(old.object())
                .filter(other -> !other.equals(release.text()))
                .ifPresent(other -> problems.add("the release %s adopts %s, or has adopted it; continue with that name"
                        .formatted(other, old.name())));
        Metadata.controllerOf(old.object())
                .ifPresent(owner ->
                        problems.add(operated(old, namespace, owner.requiredText("kind"), owner.requiredText("name"))));
        return problems;
    }

    /** Pravega's operator deletes the claims in a finalizer, even if the resource is deleted with --cascade=orphan. */
    private static String operated(StatefulSetView old, String namespace, String kind, String owner) {
        String resource = kind.toLowerCase(Locale.ROOT) + " " + owner;
        String keepClaims =
                kind.equals("ZookeeperCluster") && !old.claimTemplates().isEmpty()
                        ? ("kubectl -n %s patch %s --type=merge -p '{\"metadata\":{\"finalizers\":null},"
                                        + "\"spec\":{\"persistence\":{\"reclaimPolicy\":\"Retain\"}}}' && ")
                                .formatted(namespace, resource)
                        : "";
        return ("an operator manages %s and would start it again. Save its %s, then delete it without its pods and"
                        + " claims: %skubectl -n %s delete %s --cascade=orphan")
                .formatted(old.name(), kind, keepClaims, namespace, resource);
    }
}
