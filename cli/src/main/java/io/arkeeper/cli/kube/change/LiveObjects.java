package io.arkeeper.cli.kube.change;

import static io.arkeeper.cli.ensemble.ParallelRequests.answer;
import static io.arkeeper.cli.ensemble.ParallelRequests.ask;

import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.cli.kube.api.Cluster;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.kube.api.ClusterFailure.Kind;
import io.arkeeper.cli.kube.release.ManualEdit;
import io.arkeeper.cli.kube.release.RenderedManifest;
import io.arkeeper.core.json.Tree;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Rendered objects as they are in the cluster.
 *
 * @param found by {@code Kind/name}; empty if there is none. Objects that the user may not read are left out
 */
public record LiveObjects(Map<String, Optional<Tree>> found) {

    /** Reads all objects at the same time. */
    public static LiveObjects of(RenderedManifest manifest, Cluster cluster, String namespace) {
        Map<String, CompletableFuture<Optional<Optional<Tree>>>> asked = new LinkedHashMap<>();
        manifest.objects().forEach((id, object) -> asked.put(id, ask(() -> read(object, cluster, namespace))));
        Map<String, Optional<Tree>> found = new LinkedHashMap<>();
        asked.forEach((id, object) -> answer(object).ifPresent(readable -> found.put(id, readable)));
        return new LiveObjects(found);
    }

    private static Optional<Optional<Tree>> read(Tree object, Cluster cluster, String namespace) {
        try {
            return Optional.of(cluster.get(path(object, namespace)));
        } catch (ClusterFailure e) {
            if (e.kind() == Kind.FORBIDDEN) {
                return Optional.empty();
            }
            throw e;
        }
    }

    static String path(Tree object, String namespace) {
        return ApiResource.of(object)
                .path(
                        object.tree("metadata").text("namespace").orElse(namespace),
                        object.tree("metadata").requiredText("name"));
    }

    /** The objects that exist. */
    public RenderedManifest there() {
        Map<String, Tree> there = new LinkedHashMap<>();
        found.forEach((id, object) -> object.ifPresent(known -> there.put(id, known)));
        return new RenderedManifest(there);
    }

    /** The differences from what was rendered. Secrets must only exist: each rendering creates new certificates. */
    public List<ManualEdit> edits(RenderedManifest rendered) {
        return rendered.objects().entrySet().stream()
                .filter(made -> found.containsKey(made.getKey()))
                .filter(made -> !made.getKey().startsWith("Secret/")
                        || found.get(made.getKey()).isEmpty())
                .flatMap(made -> ManualEdit.between(made.getValue(), found.get(made.getKey())).stream())
                .toList();
    }
}
