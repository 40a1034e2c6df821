package io.arkeeper.cli.kube.release;

import io.arkeeper.cli.kube.objects.EnsembleSet;
import io.arkeeper.core.json.Tree;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * Rendered objects.
 *
 * @param objects by {@code Kind/name}, in the order they were rendered
 */
public record RenderedManifest(Map<String, Tree> objects) {

    public static RenderedManifest of(String yaml) {
        Map<String, Tree> objects = new LinkedHashMap<>();
        LoadSettings settings = LoadSettings.builder().setLabel("manifest").build();
        for (Object document : new Load(settings).loadAllFromString(yaml)) {
            if (document != null) {
                Tree object = Tree.of("manifest", document);
                String id = object.requiredText("kind") + "/"
                        + object.tree("metadata").requiredText("name");
                boolean isHook =
                        object.tree("metadata").textsByKey("annotations").containsKey("helm.sh/hook");
                if (!isHook) { // Helm stores hooks separately: they are not part of the running release
                    objects.put(id, Tree.of(id, document));
                }
            }
        }
        return new RenderedManifest(objects);
    }

    public List<Tree> ofKind(String kind) {
        List<Tree> found = new ArrayList<>();
        objects.forEach((id, object) -> {
            if (id.startsWith(kind + "/")) {
                found.add(object);
            }
        });
        return found;
    }

    /** Whether it describes the same objects, in any order. Renewed certificates count as the same. */
    public boolean equalsTo(RenderedManifest other) {
        return contents().equals(other.contents());
    }

    private Map<String, Object> contents() {
        Map<String, Object> contents = new LinkedHashMap<>();
        objects.forEach((id, object) -> contents.put(
                id, id.startsWith("Secret/") ? ChartSecrets.withoutRenderedTimes(object) : object.asMap()));
        return contents;
    }

    /** The StatefulSet of the ensemble's voters. */
    public Optional<Tree> statefulSet() {
        return ofKind("StatefulSet").stream()
                .filter(set -> !EnsembleSet.isForObservers(set))
                .findFirst();
    }

    /** The StatefulSet of its observers. */
    public Optional<Tree> observers() {
        return ofKind("StatefulSet").stream()
                .filter(EnsembleSet::isForObservers)
                .findFirst();
    }
}
