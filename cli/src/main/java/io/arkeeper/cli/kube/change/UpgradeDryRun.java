package io.arkeeper.cli.kube.change;

import static io.arkeeper.cli.ensemble.ParallelRequests.answer;
import static io.arkeeper.cli.ensemble.ParallelRequests.ask;

import io.arkeeper.cli.kube.api.Cluster;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.kube.api.ClusterFailure.Kind;
import io.arkeeper.cli.kube.release.RenderedManifest;
import io.arkeeper.cli.kube.release.TreeDiff;
import io.arkeeper.core.json.Tree;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Sends every object that an upgrade would change to the API server as a dry run. Helm applies one after another and
 * stops at the first that is refused, after it has changed those before.
 *
 * <p>The server knows all fields that never change, quotas, and the cluster's own admission rules.
 */
public record UpgradeDryRun(Cluster cluster, String namespace) {

    private static final String DRY_RUN = "?dryRun=All";

    /**
     * Part of the API server's message if an admission webhook does not support dry runs; the result is not known then.
     */
    private static final String NO_DRY_RUN = "does not support dry run";

    private static final int NOT_FOUND =
            404; // a kind that the cluster does not know, at which Helm stops before any change

    /**
     * The refusals, one sentence each.
     *
     * @param before what the release consists of now
     * @param renewed names of Secrets whose contents change
     */
    public List<String> refusals(
            RenderedManifest before, RenderedManifest after, LiveObjects live, Set<String> renewed) {
        return live.found().entrySet().stream()
                .filter(found -> after.objects().containsKey(found.getKey()))
                .map(found -> {
                    String id = found.getKey();
                    Tree made = after.objects().get(id);
                    Map<String, Object> wanted = id.startsWith("Secret/")
                                    && found.getValue().isPresent()
                                    && !renewed.contains(id.substring("Secret/".length()))
                            ? Map.of("type", made.text("type").orElse("Opaque")) // its contents stay
                            : made.asMap();
                    Optional<Tree> old = Optional.ofNullable(before.objects().get(id));
                    return ask(() -> refusal(id, made, wanted, old, found.getValue()));
                })
                .toList()
                .stream()
                .flatMap(asked -> answer(asked).stream())
                .toList();
    }

    private Optional<String> refusal(
            String id, Tree made, Map<String, Object> wanted, Optional<Tree> old, Optional<Tree> there) {
        String path = LiveObjects.path(made, namespace);
        try {
            if (there.isEmpty()) {
                cluster.post(path.substring(0, path.lastIndexOf('/')) + DRY_RUN, wanted);
                return Optional.empty();
            }
            Map<String, Object> patch = patch(old.map(Tree::asMap).orElse(Map.of()), wanted, made.asMap());
            if (changes(patch, there.get().asMap())) {
                cluster.patch(path + DRY_RUN, patch);
            }
            return Optional.empty();
        } catch (ClusterFailure e) {
            if (e.kind() != Kind.REFUSED) {
                throw new ClusterFailure(e.kind(), e.code(), e.getMessage() + "; nothing was changed");
            }
            return e.code() == NOT_FOUND || e.getMessage().contains(NO_DRY_RUN)
                    ? Optional.empty()
                    : Optional.of("%s: %s".formatted(id, e.getMessage()));
        }
    }

    /** Whether the patch would change anything; fields that the API server has added stay. */
    private static boolean changes(Map<String, Object> patch, Map<String, Object> there) {
        return !TreeDiff.changesOfPresentFields(patch, there).isEmpty();
    }

    /** The wanted fields, and {@code null} for fields that the release no longer has: a JSON merge patch (RFC 7386). */
    private static Map<String, Object> patch(
            Map<String, Object> before, Map<String, Object> wanted, Map<String, Object> after) {
        Map<String, Object> patch = new LinkedHashMap<>();
        before.forEach((key, value) -> {
            if (!after.containsKey(key)) {
                patch.put(key, null);
            }
        });
        wanted.forEach((key, value) -> patch.put(
                key,
                value instanceof Map<?, ?> inner && before.get(key) instanceof Map<?, ?> old
                        ? patch(texts(old), texts(inner), texts(inner))
                        : value));
        return patch;
    }

    private static Map<String, Object> texts(Map<?, ?> map) {
        return Tree.of("patch", map).asMap();
    }
}
