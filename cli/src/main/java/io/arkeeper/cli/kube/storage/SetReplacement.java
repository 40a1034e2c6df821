package io.arkeeper.cli.kube.storage;

import static io.arkeeper.cli.kube.objects.Metadata.nameOf;

import io.arkeeper.cli.ensemble.Wait;
import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.cli.kube.api.Cluster;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.kube.api.ClusterFailure.Kind;
import io.arkeeper.cli.kube.api.Fields;
import io.arkeeper.cli.kube.objects.ClaimTemplates;
import io.arkeeper.cli.kube.objects.Metadata;
import io.arkeeper.cli.kube.objects.StatefulSetView;
import io.arkeeper.cli.kube.release.TreeDiff;
import io.arkeeper.core.json.Tree;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Deletes StatefulSets without their pods and claims, and creates them again with larger claim templates.
 *
 * <p>The leader removes observers whose StatefulSet is missing, but changes nothing while that of the voters is missing.
 * So that of the voters is deleted first and created last.
 */
final class SetReplacement {

    static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final String POLICY = "persistentVolumeClaimRetentionPolicy";
    private static final String OWNERS = "ownerReferences";
    private static final Duration STEP = Duration.ofSeconds(60);
    private static final Duration LEADERS_READ = Duration.ofSeconds(1); // it reads one StatefulSet after the other
    private static final int CONFLICT = 409;

    private final Cluster cluster;
    private final String namespace;
    private final SavedSets saved;
    private final Wait.Time time;

    SetReplacement(SavedSets saved, Wait.Time time) {
        this.cluster = saved.cluster();
        this.namespace = saved.namespace();
        this.saved = saved;
        this.time = time;
    }

    void replace(GrowthPlan plan) throws InterruptedException {
        List<StatefulSetView> sets = plan.setsToReplace();
        if (sets.isEmpty()) {
            saved.forget(); // of an interrupted run
            return;
        }
        saved.save(sets);
        Map<String, List<Tree>> owned = new HashMap<>();
        for (StatefulSetView set : sets) {
            owned.put(set.name(), releaseClaims(set));
        }
        for (StatefulSetView set : sets) {
            delete(set);
            if (!set.equals(sets.getLast())) {
                time.sleeper().sleep(LEADERS_READ);
            }
        }
        for (StatefulSetView set : sets.reversed()) {
            StatefulSetView created = create(ClaimTemplates.withSizes(set, plan.largerSizes(set)));
            owned.get(set.name()).forEach(claim -> handOver(claim, set, created));
        }
        saved.forget();
    }

    /** The copies of StatefulSets that an interrupted replacement has deleted. */
    List<StatefulSetView> missing() {
        return saved.read().stream()
                .filter(set -> read(set).filter(found -> !found.isDeleting()).isEmpty())
                .toList();
    }

    /** Creates them as they were before. */
    void restore() throws InterruptedException {
        for (StatefulSetView set : missing().reversed()) {
            awaitDeletion(set);
            create(set);
        }
        saved.forget();
    }

    /**
     * With {@code whenDeleted: Delete} the StatefulSet owns its claims. Its controller could put a reference back after
     * the garbage collector has removed it, and the claim would then be deleted.
     *
     * @return the claims that it owned
     */
    private List<Tree> releaseClaims(StatefulSetView set) throws InterruptedException {
        List<Tree> owned = ownedClaims(set);
        if (set.deletesItsClaims()) {
            cluster.patch(path(set), Map.of("spec", Map.of(POLICY, Map.of("whenDeleted", "Retain"))));
            await(
                    "Kubernetes has not noticed the change of StatefulSet " + set.name(),
                    () -> unchanged(set).isNoticed());
        }
        await("StatefulSet %s still owns volume claims".formatted(set.name()), () -> {
            List<Tree> left = ownedClaims(set);
            left.forEach(claim -> unlessConflict(() -> setOwners(claim, otherOwners(claim, set))));
            return left.isEmpty();
        });
        return owned;
    }

    private List<Tree> ownedClaims(StatefulSetView set) {
        return cluster.list(
                ApiResource.CLAIMS.path(namespace),
                Fields.ALL,
                claim -> references(claim, set).findAny().isPresent());
    }

    /** The controller does this only for claims that have a pod. */
    private void handOver(Tree claim, StatefulSetView old, StatefulSetView created) {
        cluster.get(ApiResource.CLAIMS.path(namespace, nameOf(claim)))
                .filter(now -> Metadata.uidOf(now).equals(Metadata.uidOf(claim)))
                .ifPresent(now -> {
                    List<Map<String, Object>> owners = otherOwners(now, created);
                    references(claim, old).map(Tree::asMap).forEach(reference -> {
                        reference.put("uid", created.uid());
                        owners.add(reference);
                    });
                    unlessConflict(() -> setOwners(now, owners));
                });
    }

    private static Stream<Tree> references(Tree object, StatefulSetView owner) {
        return Metadata.ownersOf(object).stream()
                .filter(reference -> reference.requiredText("uid").equals(owner.uid()));
    }

    private static List<Map<String, Object>> otherOwners(Tree object, StatefulSetView owner) {
        return Metadata.ownersOf(object).stream()
                .filter(reference -> !reference.requiredText("uid").equals(owner.uid()))
                .map(Tree::asMap)
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private void setOwners(Tree claim, List<Map<String, Object>> owners) {
        cluster.patch(
                ApiResource.CLAIMS.path(namespace, nameOf(claim)),
                Map.of("metadata", Map.of("resourceVersion", Metadata.resourceVersionOf(claim), OWNERS, owners)));
    }

    /** The precondition fails on any change since the last read, also of the status. */
    private void delete(StatefulSetView set) throws InterruptedException {
        await("StatefulSet %s keeps changing".formatted(set.name()), () -> {
            StatefulSetView now = unchanged(set);
            return unlessConflict(() -> cluster.delete(
                    path(set),
                    Map.of(
                            "propagationPolicy",
                            "Orphan",
                            "preconditions",
                            Map.of("uid", now.uid(), "resourceVersion", Metadata.resourceVersionOf(now.object())))));
        });
        awaitDeletion(set);
    }

    /** The StatefulSet now. Its copy must not undo a change of another program. */
    private StatefulSetView unchanged(StatefulSetView set) {
        return read(set)
                .filter(now -> now.uid().equals(set.uid()) && withoutPolicy(now).equals(withoutPolicy(set)))
                .orElseThrow(() ->
                        failure("another program has changed StatefulSet %s in the meantime".formatted(set.name())));
    }

    private static Map<String, Object> withoutPolicy(StatefulSetView set) {
        Map<String, Object> spec = set.spec().asMap();
        spec.remove(POLICY);
        return spec;
    }

    private void awaitDeletion(StatefulSetView set) throws InterruptedException {
        await(
                "Kubernetes' garbage collector has not finished deleting StatefulSet " + set.name(),
                () -> read(set).filter(StatefulSetView::isDeleting).isEmpty());
    }

    /** A quota counts the deleted StatefulSet for a moment. Helm 4 does not change fields of other managers. */
    private StatefulSetView create(StatefulSetView set) throws InterruptedException {
        await("a quota has no room for StatefulSet " + set.name(), () -> {
            try {
                cluster.post(ApiResource.STATEFUL_SETS.path(namespace) + "?fieldManager=helm", SavedSets.copy(set));
                return true;
            } catch (ClusterFailure e) {
                if (e.getMessage().contains("exceeded quota")) {
                    return false;
                }
                throw e;
            }
        });
        return read(set)
                .filter(now -> TreeDiff.between(ClaimTemplates.sizes(set), ClaimTemplates.sizes(now))
                        .isEmpty())
                .orElseThrow(() -> failure(
                        "StatefulSet %s does not have the sizes that it was created with".formatted(set.name())));
    }

    private static boolean unlessConflict(Runnable request) {
        try {
            request.run();
            return true;
        } catch (ClusterFailure e) {
            if (e.code() == CONFLICT) {
                return false;
            }
            throw e;
        }
    }

    private void await(String otherwise, BooleanSupplier condition) throws InterruptedException {
        if (!new Wait(STEP, POLL_INTERVAL, time).until(condition)) {
            throw failure("%s after %d s".formatted(otherwise, STEP.toSeconds()));
        }
    }

    private static ClusterFailure failure(String sentence) {
        return new ClusterFailure(Kind.REFUSED, 0, sentence);
    }

    private Optional<StatefulSetView> read(StatefulSetView set) {
        return cluster.get(path(set)).map(StatefulSetView::new);
    }

    private String path(StatefulSetView set) {
        return ApiResource.STATEFUL_SETS.path(namespace, set.name());
    }
}
