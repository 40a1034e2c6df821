package io.arkeeper.cli.kube.preflight;

import io.arkeeper.cli.kube.preflight.ClusterFacts.Node;
import io.arkeeper.core.json.Tree;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Which nodes can take members, and why the others cannot.
 *
 * @param all empty if the user may not list them
 * @param hosts the names of those that members run on already
 */
record UsableNodes(Requirements needs, Optional<List<Node>> all, Set<String> hosts) {

    private static final Tree CORDON =
            Tree.of("a cordon's taint", Map.of("key", "node.kubernetes.io/unschedulable", "effect", "NoSchedule"));

    /** For an ensemble without running members. */
    static UsableNodes of(Requirements needs, ClusterFacts facts) {
        return new UsableNodes(needs, facts.nodes(), Set.of());
    }

    List<Node> usable() {
        return all.orElse(List.of()).stream()
                .filter(node -> unusable(node).isEmpty())
                .toList();
    }

    /** Why it cannot take members. */
    Optional<String> unusable(Node node) {
        if (hosts.contains(node.name())) {
            return Optional.empty();
        }
        return unusable(node, needs.nodeSelector(), needs.tolerations())
                .or(() -> needs.spreadLabels().stream()
                        .filter(label -> !node.labels().containsKey(label))
                        .map(label -> "has no label " + label)
                        .findFirst());
    }

    static Optional<String> unusable(Node node, Map<String, String> nodeSelector, List<Tree> tolerations) {
        if (!node.ready()) {
            return Optional.of("is not ready");
        }
        if (isCordoned(node, tolerations)) {
            return Optional.of("is cordoned");
        }
        for (Map.Entry<String, String> label : nodeSelector.entrySet()) {
            if (!label.getValue().equals(node.labels().get(label.getKey()))) {
                return Optional.of("has no label %s=%s".formatted(label.getKey(), label.getValue()));
            }
        }
        return node.taints().stream()
                .filter(taint -> !taint.text("effect").equals(Optional.of("PreferNoSchedule")))
                .filter(taint -> tolerations.stream().noneMatch(toleration -> tolerates(toleration, taint)))
                .map(taint -> "has the taint " + taint.text("key").orElse("?"))
                .findFirst();
    }

    static boolean isCordoned(Node node, List<Tree> tolerations) {
        return node.cordoned() && tolerations.stream().noneMatch(toleration -> tolerates(toleration, CORDON));
    }

    private static boolean tolerates(Tree toleration, Tree taint) {
        boolean sameEffect =
                !toleration.has("effect") || toleration.text("effect").equals(taint.text("effect"));
        boolean sameKey = !toleration.has("key") || toleration.text("key").equals(taint.text("key"));
        boolean anyValue = toleration.text("operator").equals(Optional.of("Exists"));
        boolean sameValue =
                toleration.text("value").orElse("").equals(taint.text("value").orElse(""));
        return sameEffect && sameKey && (anyValue || sameValue);
    }
}
