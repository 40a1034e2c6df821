package io.arkeeper.cli.kube.storage;

import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.cli.kube.api.Cluster;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.kube.objects.Metadata;
import io.arkeeper.cli.kube.objects.StatefulSetView;
import io.arkeeper.cli.kube.release.HelmRelease;
import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.json.UnusableContent;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A ConfigMap with copies of the StatefulSets, while they are being replaced. Helm's record is no substitute: it lacks
 * what {@code kubectl rollout restart} or {@code kubectl scale} has set, so pods would restart or be removed.
 */
record SavedSets(Cluster cluster, String namespace, String release, HelmRelease record) {

    private static final String STATEFUL_SETS = "statefulsets.json";
    private static final String REVISION = "revision";

    /** A StatefulSet without the fields that the API server and controllers set. */
    static Map<String, Object> copy(StatefulSetView set) {
        Map<String, Object> metadata = Metadata.of(set.object()).asMap();
        metadata.keySet().retainAll(Set.of("name", "labels", "annotations", "ownerReferences"));
        return Map.of(
                "apiVersion",
                "apps/v1",
                "kind",
                "StatefulSet",
                "metadata",
                metadata,
                "spec",
                set.spec().asMap());
    }

    /** Helm's record owns the ConfigMap, so that it does not outlive the release. */
    void save(List<StatefulSetView> sets) {
        List<Map<String, String>> owners = cluster.get(record.secret(namespace, release)).stream()
                .map(secret -> Map.of(
                        "apiVersion",
                        "v1",
                        "kind",
                        "Secret",
                        "name",
                        Metadata.nameOf(secret),
                        "uid",
                        Metadata.uidOf(secret)))
                .toList();
        String json =
                JsonText.of(Map.of("items", sets.stream().map(SavedSets::copy).toList()));
        forget();
        cluster.post(
                ApiResource.CONFIG_MAPS.path(namespace),
                Map.of(
                        "apiVersion",
                        "v1",
                        "kind",
                        "ConfigMap",
                        "metadata",
                        Map.of("name", name(), "ownerReferences", owners),
                        "data",
                        Map.of(STATEFUL_SETS, json, REVISION, Integer.toString(record.revision()))));
    }

    /** Empty if the copies are of another revision: Helm has created the StatefulSets since. */
    List<StatefulSetView> read() {
        return ClusterFailure.unlessForbidden(() -> cluster.get(path()))
                .flatMap(found -> found)
                .map(found -> found.tree("data"))
                .filter(data -> data.text(REVISION).equals(Optional.of(Integer.toString(record.revision()))))
                .map(data -> parse(data.requiredText(STATEFUL_SETS)))
                .orElse(List.of());
    }

    private List<StatefulSetView> parse(String json) {
        try {
            return Tree.of(name(), JsonText.parse(json)).trees("items").stream()
                    .map(StatefulSetView::new)
                    .toList();
        } catch (IOException e) {
            throw new UnusableContent(
                    "%s in ConfigMap %s is not JSON; delete the ConfigMap, and Helm creates the StatefulSets from the release"
                            .formatted(STATEFUL_SETS, name()));
        }
    }

    void forget() {
        cluster.delete(path());
    }

    private String name() {
        return release + "-saved-statefulsets";
    }

    private String path() {
        return ApiResource.CONFIG_MAPS.path(namespace, name());
    }
}
