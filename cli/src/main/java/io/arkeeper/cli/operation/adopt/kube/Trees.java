package io.arkeeper.cli.operation.adopt.kube;

import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.json.Tree;
import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Builds objects and merge patches, and parses JSON. */
final class Trees {

    private Trees() {}

    /** A copy with those of these fields that are set. */
    static Map<String, Object> only(Tree tree, String... keys) {
        Map<String, Object> copy = tree.asMap();
        copy.keySet().retainAll(List.of(keys));
        return copy;
    }

    /** A merge patch that removes these fields. */
    static Map<String, Object> removing(Collection<String> keys) {
        Map<String, Object> patch = new LinkedHashMap<>();
        keys.forEach(key -> patch.put(key, null));
        return patch;
    }

    /** A merge patch that leaves exactly the wanted fields. */
    static Map<String, Object> replacing(Tree present, Map<String, ?> wanted) {
        Map<String, Object> patch = removing(present.keys());
        patch.putAll(wanted);
        return patch;
    }

    /** The first of these YAML documents, with the values that later ones have for its keys. */
    static Map<String, Object> overridden(List<String> documents) {
        return documents.stream()
                .map(document -> new Load(LoadSettings.builder().build()).loadFromString(document))
                .filter(Map.class::isInstance)
                .map(values -> Tree.of("values", values))
                .reduce(Trees::overridden)
                .orElseThrow()
                .asMap();
    }

    private static Tree overridden(Tree below, Tree above) {
        Map<String, Object> values = below.asMap();
        values.replaceAll(
                (key, value) -> below.child(key).isPresent() && above.child(key).isPresent()
                        ? overridden(below.tree(key), above.tree(key)).asMap()
                        : above.asMap().getOrDefault(key, value));
        return Tree.of("values", values);
    }

    /** @param what names the text in messages */
    static Tree parse(String what, String json) {
        try {
            return Tree.of(what, JsonText.parse(json));
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.CLUSTER_FAILED, "%s is '%s', expected a JSON object".formatted(what, json));
        }
    }
}
