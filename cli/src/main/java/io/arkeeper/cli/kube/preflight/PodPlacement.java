package io.arkeeper.cli.kube.preflight;

import io.arkeeper.cli.kube.objects.LabelSelector;
import io.arkeeper.cli.kube.objects.NodeOutage;
import io.arkeeper.cli.kube.objects.NodeSelector;
import io.arkeeper.cli.kube.preflight.ClusterFacts.Node;
import io.arkeeper.core.json.Tree;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Why the scheduler would not put one more pod on a node. Volumes and pod affinity are not considered.
 *
 * @param template of the pod
 * @param pods all other pods that the user may list
 */
public record PodPlacement(String namespace, Tree template, List<Tree> nodes, List<Tree> pods) {
    private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";

    /** Empty if the pod fits. */
    public Optional<String> obstacle(Tree node) {
        Tree spec = template.tree("spec");
        Node facts = FactsReader.node(node, Optional.of(pods));
        return UsableNodes.unusable(facts, spec.textsByKey("nodeSelector"), spec.trees("tolerations"))
                .or(() -> obstacleOnUsable(node, facts));
    }

    private Optional<String> obstacleOnUsable(Tree node, Node facts) {
        if (!isEligible(node)) {
            return Optional.of("does not match the node affinity");
        }
        Optional<Tree> repelling = repelling(node);
        if (repelling.isPresent()) {
            return Optional.of("runs %s, which the anti-affinity keeps apart from it".formatted(name(repelling.get())));
        }
        if (template.tree("spec").trees("topologySpreadConstraints").stream().anyMatch(rule -> isSkewed(rule, node))) {
            return Optional.of("would break the spread over zones");
        }
        return isFull(facts) ? Optional.of("has too little free CPU or memory") : Optional.empty();
    }

    private boolean isEligible(Tree node) {
        Tree spec = template.tree("spec");
        return labels(node)
                        .entrySet()
                        .containsAll(spec.textsByKey("nodeSelector").entrySet())
                && new NodeSelector(spec.tree("affinity").tree("nodeAffinity").tree(REQUIRED)).selects(node);
    }

    /** The rules of running pods count too. */
    private Optional<Tree> repelling(Tree node) {
        return neighbours()
                .filter(pod -> repels(template, pod, pod, node) || repels(pod, template, pod, node))
                .findFirst();
    }

    private boolean repels(Tree owner, Tree other, Tree running, Tree node) {
        return owner.tree("spec").tree("affinity").tree("podAntiAffinity").trees(REQUIRED).stream()
                .anyMatch(rule -> selects(rule, other)
                        && domain(rule, node)
                                .filter(domain -> runsIn(running, rule, domain))
                                .isPresent());
    }

    /** The zone of a dead node still counts, as one without pods. */
    private boolean isSkewed(Tree rule, Tree node) {
        if (!rule.text("whenUnsatisfiable").equals(Optional.of("DoNotSchedule"))) {
            return false;
        }
        boolean honorsTaints = rule.text("nodeTaintsPolicy").equals(Optional.of("Honor"));
        long fewest = nodes.stream()
                .filter(this::isEligible)
                .filter(other -> !honorsTaints || NodeOutage.ofNode(other).isEmpty())
                .flatMap(other -> domain(rule, other).stream())
                .distinct()
                .mapToLong(domain -> count(rule, domain))
                .min()
                .orElse(0);
        return domain(rule, node)
                .map(domain -> count(rule, domain) + 1 - fewest > rule.number("maxSkew", 1))
                .orElse(true);
    }

    private long count(Tree rule, String domain) {
        return neighbours()
                .filter(pod -> selects(rule, pod) && runsIn(pod, rule, domain))
                .count();
    }

    private boolean isFull(Node node) {
        PodResources needs = new PodResources(template.tree("spec"));
        return node.cpu().isLessThan(node.usedCpu().orElseThrow().plus(needs.requests("cpu")))
                || node.memory().isLessThan(node.usedMemory().orElseThrow().plus(needs.requests("memory")));
    }

    private Stream<Tree> neighbours() {
        return pods.stream()
                .filter(pod ->
                        pod.tree("metadata").text("namespace").orElse(namespace).equals(namespace));
    }

    private boolean runsIn(Tree pod, Tree rule, String domain) {
        return nodes.stream()
                .anyMatch(node -> pod.tree("spec").text("nodeName").equals(Optional.of(name(node)))
                        && domain(rule, node).equals(Optional.of(domain)));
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

    private static String name(Tree object) {
        return object.tree("metadata").requiredText("name");
    }
}
