package io.arkeeper.cli.kube.preflight;

import io.arkeeper.cli.kube.objects.Metadata;
import io.arkeeper.cli.kube.objects.PodSpec;
import io.arkeeper.cli.kube.preflight.ClusterFacts.Node;
import io.arkeeper.cli.kube.preflight.PodRules.Rule;
import io.arkeeper.core.json.Tree;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Why the scheduler would not put one more pod on a node. Volumes, host ports, resources other than CPU and memory, and
 * affinities to pods of other namespaces are not considered.
 */
public final class PodPlacement {
    /** What is needed of a node. */
    public static final List<String> NODE_FIELDS = List.of(
            "metadata.name",
            "metadata.labels",
            "spec.unschedulable",
            "spec.taints",
            "status.conditions.type",
            "status.conditions.status",
            "status.conditions.lastTransitionTime",
            "status.allocatable");

    /** The label with a node's zone. */
    public static final String ZONE = "topology.kubernetes.io/zone";

    private final Tree template;
    private final Map<String, Tree> nodes = new LinkedHashMap<>();
    private final Function<String, List<Tree>> podsOn;
    private final PodRules podRules;
    private final List<Rule> rules;
    private final Map<String, Boolean> isFull = new HashMap<>();

    /**
     * @param template of the pod
     * @param neighbours the other pods of its namespace
     * @param podsOn reads the other pods of a node; it is asked once for a node, and only if nothing else is in the way
     */
    public PodPlacement(Tree template, List<Tree> nodes, List<Tree> neighbours, Function<String, List<Tree>> podsOn) {
        this.template = template;
        nodes.forEach(node -> this.nodes.put(Metadata.nameOf(node), node));
        this.podsOn = podsOn;
        this.podRules = new PodRules(template, this.nodes, neighbours);
        this.rules = podRules.all();
    }

    public List<Tree> nodes() {
        return List.copyOf(nodes.values());
    }

    /** Empty if the pod fits. */
    public Optional<String> obstacle(Tree node) {
        return obstacleButRoom(node)
                .or(() -> Optional.of("has too little free CPU or memory")
                        .filter(_ -> isFull.computeIfAbsent(
                                Metadata.nameOf(node), _ -> isFull(FactsReader.node(node, _ -> false)))));
    }

    Optional<String> obstacleButRoom(Tree node) {
        return obstacleWithoutPods(node)
                .or(() -> rules.stream()
                        .flatMap(rule -> rule.obstacle(node).stream())
                        .findFirst());
    }

    /** Empty if the node's state, taints and labels allow the pod. */
    public Optional<String> obstacleWithoutPods(Tree node) {
        PodSpec spec = PodSpec.of(template);
        return UsableNodes.unusable(FactsReader.node(node, _ -> false), spec.nodeSelector(), spec.tolerations())
                .or(() -> Optional.of("does not match the node affinity")
                        .filter(_ -> !podRules.matchesNodeAffinity(node)));
    }

    /** Whether a required rule places the pod by the zones of other pods. */
    public boolean dependsOnZones() {
        return zoneRules().findAny().isPresent();
    }

    /** The zones in which a new node would help; empty if the zone does not matter. */
    public List<String> openZones() {
        return nodes.values().stream()
                .filter(node -> dependsOnZones() && podRules.matchesNodeAffinity(node))
                .flatMap(node -> zoneOf(node).stream())
                .distinct()
                .filter(zone -> zoneRules().allMatch(rule -> rule.allowsDomain().test(zone)))
                .sorted()
                .toList();
    }

    public static Optional<String> zoneOf(Tree node) {
        return PodRules.domain(ZONE, node);
    }

    private Stream<Rule> zoneRules() {
        return rules.stream().filter(rule -> rule.label().equals(ZONE));
    }

    /** The pods of a node that is too small are not read. */
    private boolean isFull(Node node) {
        return isFull(node, List.of()) || isFull(node, podsOn.apply(node.name()));
    }

    private boolean isFull(Node node, List<Tree> pods) {
        NodeRequests used = new NodeRequests();
        pods.forEach(used::add);
        PodResources needs = new PodResources(PodSpec.of(template));
        return node.cpu().isLessThan(used.cpu(node.name()).plus(needs.requests("cpu")))
                || node.memory().isLessThan(used.memory(node.name()).plus(needs.requests("memory")));
    }
}
