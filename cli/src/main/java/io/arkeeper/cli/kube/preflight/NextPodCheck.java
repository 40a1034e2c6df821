package io.arkeeper.cli.kube.preflight;

import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.cli.kube.api.Cluster;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.kube.api.Fields;
import io.arkeeper.cli.kube.objects.EnsembleSet;
import io.arkeeper.cli.kube.objects.Metadata;
import io.arkeeper.cli.kube.objects.NodeSelector;
import io.arkeeper.cli.kube.objects.PodSpec;
import io.arkeeper.cli.kube.objects.StatefulSetView;
import io.arkeeper.cli.kube.overlap.UnfinishedPods;
import io.arkeeper.cli.kube.state.EnsembleSnapshot;
import io.arkeeper.cli.kube.state.PodCondition;
import io.arkeeper.cli.text.ShortList;
import io.arkeeper.core.json.Tree;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds a serving voter whose next pod would stay Pending. It places the pods in the order of their restarts, each on
 * its present node if that fits. An instance is for one question.
 */
final class NextPodCheck {

    private static final Fields NODE = Fields.of(PodPlacement.NODE_FIELDS.toArray(String[]::new));

    private final Cluster cluster;
    private final EnsembleSnapshot now;
    private final StatefulSetView set;
    private final Set<String> ended = new HashSet<>();
    private final List<Tree> placed = new ArrayList<>();

    /** @param set the voters' StatefulSet, with the template of their next pods */
    NextPodCheck(Cluster cluster, EnsembleSnapshot now, StatefulSetView set) {
        this.cluster = cluster;
        this.now = now;
        this.set = set;
        now.set().ifPresent(live -> ended.addAll(live.podNames()));
        EnsembleSet.of(set.object()).podNames().forEach(ended::remove);
    }

    /** @param restarts voters' pods, in the order of their restarts */
    Optional<String> obstacle(List<String> restarts) {
        List<Tree> nodes = ClusterFailure.unlessForbidden(() -> cluster.list(ApiResource.NODES.path(), NODE, _ -> true))
                .orElse(List.of());
        if (nodes.isEmpty()) {
            return Optional.empty();
        }
        StatefulSetView live = now.set()
                .flatMap(found -> cluster.get(found.path(now.namespace())))
                .map(StatefulSetView::new)
                .orElse(set);
        List<Tree> neighbours = new UnfinishedPods(cluster).in(now.namespace());
        List<Tree> running = restarts.stream()
                .filter(pod -> PodCondition.of(pod, now).participates())
                .flatMap(pod -> cluster.get(ApiResource.PODS.path(now.namespace(), pod)).stream())
                .toList();
        for (Tree pod : running) {
            Optional<String> obstacle = place(pod, live.podSpec(), nodes, neighbours);
            if (obstacle.isPresent()) {
                return obstacle;
            }
        }
        return Optional.empty();
    }

    /** @param liveSpec of the pods, as the StatefulSet in the cluster has it */
    private Optional<String> place(Tree pod, PodSpec liveSpec, List<Tree> nodes, List<Tree> neighbours) {
        String name = Metadata.nameOf(pod);
        Optional<Tree> own = nodes.stream().filter(node -> runsOn(pod, node)).findFirst();
        if (own.isEmpty()) {
            return Optional.empty();
        }
        ended.add(name);
        Tree next = next(pod, liveSpec);
        PodPlacement placement = new PodPlacement(
                next, nodes, afterRestarts(neighbours).toList(), node -> holdingRoom(node, pod, neighbours));
        // Admission may lower the requests, so a pod that asks for no more takes the room that the old one frees.
        Optional<String> here = asksForMoreThan(now.outdatedVoters().contains(name) ? PodSpec.of(pod) : liveSpec)
                ? placement.obstacle(own.get())
                : placement.obstacleButRoom(own.get());
        if (here.isEmpty()) {
            placed.add(on(own.get(), next));
            return Optional.empty();
        }
        List<NodeSelector> volumes = volumeAffinities(name);
        List<String> reasons = new ArrayList<>(List.of(Metadata.nameOf(own.get()) + " " + here.get()));
        for (Tree node : nodes.stream().filter(node -> !runsOn(pod, node)).toList()) {
            Optional<String> why = volumes.stream().allMatch(volume -> volume.selects(node))
                    ? placement.obstacle(node)
                    : Optional.of("cannot use its volume");
            if (why.isEmpty()) {
                placed.add(on(node, next));
                return Optional.empty();
            }
            reasons.add(Metadata.nameOf(node) + " " + why.get());
        }
        return Optional.of(
                UsableNodes.isCordoned(
                                FactsReader.node(own.get(), _ -> false),
                                PodSpec.of(next).tolerations())
                        ? "the node of %s is cordoned, and no other node can take its pod; first run 'kubectl uncordon %s'"
                                .formatted(name, Metadata.nameOf(own.get()))
                        : "%s would find no node after its restart (%s); correct those nodes or the values"
                                .formatted(name, ShortList.of(reasons)));
    }

    /** The next pod, with the tolerations that admission has added to the running one. */
    private Tree next(Tree pod, PodSpec liveSpec) {
        List<Map<String, Object>> tolerations = new ArrayList<>(tolerations(PodSpec.of(pod)));
        tolerations.removeAll(tolerations(liveSpec));
        tolerations.addAll(tolerations(set.podSpec()));
        Map<String, Object> spec = set.podSpec().tree().asMap();
        spec.put("tolerations", tolerations);
        Map<String, Object> labels =
                Metadata.of(set.podTemplate()).tree("labels").asMap();
        labels.put("controller-revision-hash", set.updateRevision().orElse("next"));
        String name = Metadata.nameOf(pod);
        return Tree.of(name, Map.of("metadata", Map.of("name", name, "labels", labels), "spec", spec));
    }

    private static List<Map<String, Object>> tolerations(PodSpec spec) {
        return spec.tolerations().stream().map(Tree::asMap).toList();
    }

    private boolean asksForMoreThan(PodSpec spec) {
        PodResources wanted = new PodResources(set.podSpec());
        return Stream.of("cpu", "memory")
                .anyMatch(resource -> new PodResources(spec).requests(resource).isLessThan(wanted.requests(resource)));
    }

    /** The scheduler preempts pods of a lower priority. Without the permission, only this namespace's pods count. */
    private List<Tree> holdingRoom(String node, Tree pod, List<Tree> neighbours) {
        long priority = PodSpec.of(pod).priority().orElse(0L);
        return afterRestarts(ClusterFailure.unlessForbidden(() -> new UnfinishedPods(cluster).on(node))
                        .orElse(neighbours))
                .filter(other -> PodSpec.of(other).priority().orElse(priority) >= priority)
                .toList();
    }

    private Stream<Tree> afterRestarts(List<Tree> pods) {
        return Stream.concat(
                pods.stream()
                        .filter(pod -> !ended.contains(Metadata.nameOf(pod))
                                || !Metadata.namespaceOf(pod)
                                        .orElse(now.namespace())
                                        .equals(now.namespace())),
                placed.stream());
    }

    private static Tree on(Tree node, Tree pod) {
        Map<String, Object> spec = pod.tree("spec").asMap();
        spec.put("nodeName", Metadata.nameOf(node));
        return Tree.of(Metadata.nameOf(pod), Map.of("metadata", Metadata.of(pod).asMap(), "spec", spec));
    }

    private static boolean runsOn(Tree pod, Tree node) {
        return PodSpec.of(pod).nodeName().equals(Optional.of(Metadata.nameOf(node)));
    }

    private List<NodeSelector> volumeAffinities(String pod) {
        return ClusterFailure.unlessForbidden(() -> set.claimsOf(pod).stream()
                        .map(claim -> ApiResource.CLAIMS.path(now.namespace(), claim))
                        .flatMap(path -> cluster.get(path).stream())
                        .flatMap(claim -> claim.tree("spec").text("volumeName").stream())
                        .flatMap(name -> cluster.get(ApiResource.VOLUMES.clusterPath(name)).stream())
                        .map(volume -> volume.tree("spec").tree("nodeAffinity").tree("required"))
                        .map(NodeSelector::new)
                        .toList())
                .orElse(List.of());
    }
}
