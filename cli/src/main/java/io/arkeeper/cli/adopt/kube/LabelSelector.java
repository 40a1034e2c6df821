package io.arkeeper.cli.adopt.kube;

import io.arkeeper.cli.local.release.Tree;
import java.util.Map;
import java.util.Optional;

/** Kubernetes' label selector. An empty one selects everything. */
record LabelSelector(Tree selector) {

    boolean selects(Map<String, String> labels) {
        return labels.entrySet().containsAll(selector.textsByKey("matchLabels").entrySet())
                && selector.trees("matchExpressions").stream().allMatch(expression -> holds(expression, labels));
    }

    private static boolean holds(Tree expression, Map<String, String> labels) {
        Optional<String> value = Optional.ofNullable(labels.get(expression.requiredText("key")));
        boolean isListed = value.filter(expression.texts("values")::contains).isPresent();
        return switch (expression.requiredText("operator")) {
            case "In" -> isListed;
            case "NotIn" -> !isListed;
            case "Exists" -> value.isPresent();
            default -> value.isEmpty();
        };
    }
}
