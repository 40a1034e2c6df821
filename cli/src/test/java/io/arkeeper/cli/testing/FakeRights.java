package io.arkeeper.cli.testing;

import io.arkeeper.core.json.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/** An API server's answers about a user and the user's rights. */
final class FakeRights {

    private final List<Map<String, Object>> rules = new ArrayList<>();
    private final Set<String> extra = new ConcurrentSkipListSet<>();

    void allow(String group, List<String> resources, List<String> verbs) {
        rules.add(Map.of("apiGroups", List.of(group), "resources", resources, "verbs", verbs));
    }

    void allowAlso(String right) {
        extra.add(right);
    }

    void forbid(String right) {
        extra.remove(right);
    }

    /** The answer to a review; empty if the path is not that of a review. */
    Optional<Tree> review(String path, Map<String, ?> body) {
        if (path.endsWith("/selfsubjectrulesreviews")) {
            return Optional.of(Tree.of(path, Map.of("status", Map.of("resourceRules", rules))));
        }
        if (path.endsWith("/selfsubjectaccessreviews")) {
            Tree asked = Tree.of(path, body).tree("spec").tree("resourceAttributes");
            return Optional.of(Tree.of(path, Map.of("status", Map.of("allowed", extra.contains(right(asked))))));
        }
        if (path.endsWith("/selfsubjectreviews")) {
            return Optional.of(Tree.of(
                    path, Map.of("status", Map.of("userInfo", Map.of("username", "jane\n@example.com")))));
        }
        return Optional.empty();
    }

    private static String right(Tree attributes) {
        return attributes.requiredText("verb") + " " + attributes.requiredText("resource")
                + attributes.text("subresource").map(part -> "/" + part).orElse("")
                + attributes.text("group").map(part -> "." + part).orElse("");
    }
}
