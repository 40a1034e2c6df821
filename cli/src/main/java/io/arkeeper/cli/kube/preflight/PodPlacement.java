package io.arkeeper.cli.kube.preflight;

import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.cli.kube.objects.LabelSelector;
import io.arkeeper.cli.kube.objects.NodeOutage;
import io.arkeeper.cli.kube.objects.NodeSelector;
import io.arkeeper.cli.kube.preflight.ClusterFacts.Node;
import io.arkeeper.core.json.Tree;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Why the scheduler would not put one more pod on a node. Volumes and pod affinity are not considered. */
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

    private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";

    private final Tree template;
    private final Map<String, Tree> nodes = new LinkedHashMap<>();
    private final List<Tree> neighbours;
    private final Function<String, List<Tree>> podsOn;
    private final List<Repulsion> repulsions;
    private final List<Spread> spreads;
    private final Map<String, Boolean> isFull = new HashMap<>();

    /** A running pod, and the rule that keeps the new pod out of its domain. */
    private record Repulsion(Tree pod, Tree rule, String domain) {}

    /** A rule, and how many pods it counts in each domain. */
    private record Spread(Tree rule, Map<String, Long> counts, long fewest) {}

    /**
     * @param template of the pod
     * @param neighbours the other pods of its namespace
     * @param podsOn reads the other pods of a node; it is asked once for a node, and only if nothing else is in the way
     */
    public PodPlacement(Tree template, List<Tree> nodes, List<Tree> neighbours, Function<String, List<Tree>> podsOn) {
        this.template = template;
        nodes.forEach(node -> this.nodes.put(ApiResource.nameOf(node), node));
        this.neighbours = neighbours;
        this.podsOn = podsOn;
        this.repulsions = neighbours.stream().flatMap(this::repulsions).toList();
        this.spreads = template.tree("spec").trees("topologySpreadConstraints").stream()
                .filter(rule -> rule.text("whenUnsatisfiable").equals(Optional.of("DoNotSchedule")))
                .map(this::spread)
                .toList();
    }

    public List<Tree> nodes() {
        return List.copyOf(nodes.values());
    }

    /** Empty if the pod fits. */
    public Optional<String> obstacle(Tree node) {
        Tree spec = template.tree("spec");
        Node facts = FactsReader.node(node, _ -> false);
        return UsableNodes.unusable(facts, spec.textsByKey("nodeSelector"), spec.trees("tolerations"))
                .or(() -> obstacleOnUsable(node, facts));
    }

    private Optional<String> obstacleOnUsable(Tree node, Node facts) {
        if (!isEligible(node)) {
            return Optional.of("does not match the node affinity");
        }
        for (Repulsion each : repulsions) {
            if (domain(each.rule(), node).equals(Optional.of(each.domain()))) {
                return Optional.of("runs %s, which the anti-affinity keeps apart from it"
                        .formatted(ApiResource.nameOf(each.pod())));
            }
        }
        if (spreads.stream().anyMatch(spread -> isSkewed(spread, node))) {
            return Optional.of("would break the spread over zones");
        }
        return isFull.computeIfAbsent(facts.name(), _ -> isFull(facts))
                ? Optional.of("has too little free CPU or memory")
                : Optional.empty();
    }

    private boolean isEligible(Tree node) {
        Tree spec = template.tree("spec");
        return labels(node)
                        .entrySet()
                        .containsAll(spec.textsByKey("nodeSelector").entrySet())
                && new NodeSelector(spec.tree("affinity").tree("nodeAffinity").tree(REQUIRED)).selects(node);
    }

    /** The rules of running pods count too. */
    private Stream<Repulsion> repulsions(Tree pod) {
        return Stream.concat(rulesAgainst(pod, template), rulesAgainst(template, pod))
                .flatMap(rule -> domainOfPod(rule, pod).map(domain -> new Repulsion(pod, rule, domain)).stream());
    }

    private static Stream<Tree> rulesAgainst(Tree pod, Tree owner) {
        return owner.tree("spec").tree("affinity").tree("podAntiAffinity").trees(REQUIRED).stream()
                .filter(rule -> selects(rule, pod));
    }

    /** The zone of a dead node still counts, as one without pods. */
    private Spread spread(Tree rule) {
        Map<String, Long> counts = neighbours.stream()
                .filter(pod -> selects(rule, pod))
                .flatMap(pod -> domainOfPod(rule, pod).stream())
                .collect(Collectors.groupingBy(domain -> domain, Collectors.counting()));
        boolean honorsTaints = rule.text("nodeTaintsPolicy").equals(Optional.of("Honor"));
        long fewest = nodes.values().stream()
                .filter(this::isEligible)
                .filter(other -> !honorsTaints || NodeOutage.ofNode(other).isEmpty())
                .flatMap(other -> domain(rule, other).stream())
                .mapToLong(domain -> counts.getOrDefault(domain, 0L))
                .min()
                .orElse(0);
        return new Spread(rule, counts, fewest);
    }

    private static boolean isSkewed(Spread spread, Tree node) {
        return domain(spread.rule(), node)
                .map(domain -> spread.counts().getOrDefault(domain, 0L) + 1 - spread.fewest()
                        > spread.rule().number("maxSkew", 1))
                .orElse(true);
    }

    private boolean isFull(Node node) {
        NodeRequests used = new NodeRequests();
        podsOn.apply(node.name()).forEach(used::add);
        PodResources needs = new PodResources(template.tree("spec"));
        return node.cpu().isLessThan(used.cpu(node.name()).plus(needs.requests("cpu")))
                || node.memory().isLessThan(used.memory(node.name()).plus(needs.requests("memory")));
    }

    private Optional<String> domainOfPod(Tree rule, Tree pod) {
        return pod.tree("spec").text("nodeName").map(nodes::get).flatMap(node -> domain(rule, node));
    }

    private static boolean selects(Tree rule, Tree pod) {
        return rule.asMap().containsKey("labelSelector")
                && new LabelSelector(rule.tree("labelSelector")).selects(labels(pod));
    }

    private static Optional<String> domain(Tree rule, Tree node) {
        return Optional.ofNullable(labels(node).get(rule.requiredText("topologyKey")));
    }

    private static Map<String, String> labels(Tree object) {
        return object.tree("metadata").textsByKey("labels");
    }
}
