package io.arkeeper.cli.kube.storage;

import static io.arkeeper.cli.kube.objects.Metadata.nameOf;

import io.arkeeper.cli.kube.api.AccessReview;
import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.cli.kube.api.Cluster;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.kube.api.ClusterFailure.Kind;
import io.arkeeper.cli.kube.objects.ClaimTemplates;
import io.arkeeper.cli.kube.objects.Quantity;
import io.arkeeper.core.json.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds out whether volumes can be enlarged, and changes nothing. A claim's size cannot be taken back. */
final class GrowthCheck {

    private static final String DRY_RUN = "?dryRun=All";
    private static final String STORAGE = "requests.storage";
    private static final String SET_COUNT = "count/statefulsets.apps";
    private static final int CONFLICT = 409;

    private final Cluster cluster;
    private final String namespace;
    private final GrowthPlan plan;
    private final List<MemberClaim> claims;
    private final List<MemberClaim> small;

    GrowthCheck(Cluster cluster, String namespace, GrowthPlan plan, List<MemberClaim> claims) {
        this.cluster = cluster;
        this.namespace = namespace;
        this.plan = plan;
        this.claims = claims;
        this.small = claims.stream().filter(MemberClaim::needsRequest).toList();
    }

    /**
     * The obstacles, one sentence each.
     *
     * @throws ClusterFailure if the user lacks a permission
     */
    List<String> refusals() {
        requirePermissions();
        List<String> refusals = Stream.of(claimStates(), classes(), quotas(), sets())
                .flatMap(found -> found)
                .toList();
        return refusals.isEmpty() ? dryRuns().toList() : refusals;
    }

    private void requirePermissions() {
        List<String> needed = new ArrayList<>(List.of("patch persistentvolumeclaims"));
        if (!plan.setsToReplace().isEmpty()) {
            Stream.of("patch", "delete", "create").forEach(verb -> needed.add(verb + " statefulsets.apps"));
            Stream.of("get", "create", "delete").forEach(verb -> needed.add(verb + " configmaps"));
        }
        needed.removeIf(permission -> AccessReview.allows(
                cluster, namespace, permission.split(" ")[0], permission.split(" ")[1]));
        if (!needed.isEmpty()) {
            throw new ClusterFailure(
                    Kind.FORBIDDEN,
                    403,
                    "to enlarge volumes you need these permissions in namespace %s: %s; ask the cluster's administrator. Nothing was changed."
                            .formatted(namespace, String.join(", ", needed)));
        }
    }

    private Stream<String> claimStates() {
        return claims.stream()
                .map(MemberClaim::view)
                .filter(claim -> claim.deleting() || !claim.isBound())
                .map(claim -> claim.deleting()
                        ? "claim %s is being deleted; wait until it is deleted".formatted(claim.name())
                        : "claim %s is %s, and Kubernetes enlarges only bound claims; wait until it is bound, or delete it if no member needs it"
                                .formatted(claim.name(), claim.phase()));
    }

    private Map<String, List<MemberClaim>> byClass() {
        return small.stream()
                .filter(claim -> claim.view().isBound())
                .collect(Collectors.groupingBy(
                        claim -> claim.view().storageClass().orElse(""), TreeMap::new, Collectors.toList()));
    }

    private Stream<String> classes() {
        return byClass().entrySet().stream()
                .flatMap(group -> obstacle(group.getKey()).stream()
                        .map(why -> "%s cannot be enlarged: %s"
                                .formatted(
                                        group.getValue().stream()
                                                .map(MemberClaim::name)
                                                .collect(Collectors.joining(", ")),
                                        why)));
    }

    /** If the user may not read the class, the dry run decides. */
    private Optional<String> obstacle(String storageClass) {
        String otherwise = "keep the size, or install a second release and move the data (docs/migrate.md)";
        if (storageClass.isEmpty()) {
            return Optional.of("Kubernetes enlarges only volumes of a storage class; " + otherwise);
        }
        return ClusterFailure.unlessForbidden(() -> cluster.get(ApiResource.STORAGE_CLASSES.clusterPath(storageClass)))
                .filter(found -> found.filter(known -> known.isTrue("allowVolumeExpansion"))
                        .isEmpty())
                .map(found -> found.isEmpty()
                        ? "the storage class %s does not exist; %s".formatted(storageClass, otherwise)
                        : "the storage class %s does not have allowVolumeExpansion: true; set that if its driver can enlarge volumes, or %s"
                                .formatted(storageClass, otherwise));
    }

    /** A dry run counts each claim alone. */
    private Stream<String> quotas() {
        Map<String, Quantity> needs = new TreeMap<>();
        byClass()
                .forEach((storageClass, group) -> group.forEach(claim -> {
                    needs.merge(STORAGE, claim.missing(), Quantity::plus);
                    needs.merge(
                            storageClass + ".storageclass.storage.k8s.io/" + STORAGE, claim.missing(), Quantity::plus);
                }));
        return ClusterFailure.unlessForbidden(() -> cluster.list(ApiResource.QUOTAS.path(namespace)))
                .orElse(List.of())
                .stream()
                .flatMap(quota -> Stream.concat(
                        needs.entrySet().stream()
                                .flatMap(need -> exceeded(quota, need.getKey(), need.getValue()).stream()),
                        overdrawn(quota).stream()));
    }

    private static Optional<String> exceeded(Tree quota, String resource, Quantity need) {
        return left(quota, resource)
                .filter(left -> left.isLessThan(need))
                .map(left ->
                        "the claims need %s more, and quota %s has %s of %s left; raise the quota, or choose a smaller size"
                                .formatted(need.asBytes(), nameOf(quota), left.asBytes(), resource));
    }

    /** A quota that was lowered later keeps existing objects, but admits no replacement. */
    private Optional<String> overdrawn(Tree quota) {
        return left(quota, SET_COUNT)
                .filter(left ->
                        left.isLessThan(Quantity.ZERO) && !plan.setsToReplace().isEmpty())
                .map(_ -> "%s of quota %s is exceeded, so the StatefulSet could not be created again; raise the quota"
                        .formatted(SET_COUNT, nameOf(quota)));
    }

    private static Optional<Quantity> left(Tree quota, String resource) {
        Quantity used =
                Quantity.of(quota.tree("status").tree("used").text(resource).orElse("0"));
        return quota.tree("spec")
                .tree("hard")
                .text(resource)
                .map(hard -> Quantity.of(hard).minus(used));
    }

    /** The claims of pods that are being removed may be deleted with them. */
    private Stream<String> sets() {
        return plan.setsToReplace().stream().flatMap(set -> {
            if (set.isDeleting()) {
                return Stream.of("StatefulSet %s is being deleted; wait until it is deleted".formatted(set.name()));
            }
            return set.isShrinking()
                    ? Stream.of("StatefulSet %s is removing pods; wait until they have stopped".formatted(set.name()))
                    : Stream.empty();
        });
    }

    private Stream<String> dryRuns() {
        Stream<String> ofClaims = small.stream()
                .flatMap(claim -> refusal(() -> cluster.patch(
                                ApiResource.CLAIMS.path(namespace, claim.name()) + DRY_RUN, claim.request()))
                        .map(e -> "claim %s: %s".formatted(claim.name(), e.getMessage())));
        // the server looks for the name last, and the old StatefulSet still counts for a quota
        Stream<String> ofSets = plan.setsToReplace().stream()
                .flatMap(set -> refusal(() -> cluster.post(
                                ApiResource.STATEFUL_SETS.path(namespace) + DRY_RUN,
                                SavedSets.copy(ClaimTemplates.withSizes(set, plan.largerSizes(set)))))
                        .filter(e -> e.code() != CONFLICT && !e.getMessage().contains("exceeded quota"))
                        .map(e ->
                                "StatefulSet %s could not be created again: %s".formatted(set.name(), e.getMessage())));
        return Stream.concat(ofClaims, ofSets);
    }

    private static Stream<ClusterFailure> refusal(Runnable request) {
        try {
            request.run();
            return Stream.empty();
        } catch (ClusterFailure e) {
            if (e.kind() != Kind.REFUSED && e.kind() != Kind.FORBIDDEN) {
                throw e;
            }
            return e.getMessage().contains("does not support dry run") ? Stream.empty() : Stream.of(e);
        }
    }
}
