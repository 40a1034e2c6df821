package io.arkeeper.cli.kube.overlap;

import static io.arkeeper.cli.ensemble.ParallelRequests.answer;
import static io.arkeeper.cli.ensemble.ParallelRequests.ask;
import static io.arkeeper.cli.kube.api.ClusterFailure.unlessForbidden;

import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.cli.kube.api.Cluster;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.kube.objects.Metadata;
import io.arkeeper.cli.kube.objects.PodSpec;
import io.arkeeper.cli.kube.overlap.Neighbours.Pod;
import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.json.Tree;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads {@link Neighbours}, all at the same time. What the user may not list is left out. */
public record NeighbourReader(Cluster cluster, String namespace) {

    /** @param repelling the result of {@link UnfinishedPods#repelling}; no pods if other namespaces do not matter */
    public Neighbours read(Supplier<Optional<List<Tree>>> repelling) {
        Map<SelectingKind, CompletableFuture<Optional<List<Tree>>>> asked = new EnumMap<>(SelectingKind.class);
        Stream.of(SelectingKind.values()).forEach(kind -> asked.put(kind, ask(() -> list(kind))));
        CompletableFuture<Optional<List<Tree>>> here =
                ask(() -> unlessForbidden(() -> new UnfinishedPods(cluster).in(namespace)));
        CompletableFuture<Optional<Map<String, String>>> labels = ask(() -> unlessForbidden(this::namespaceLabels));
        Optional<List<Tree>> everywhere = repelling.get();

        List<Selecting> objects = new ArrayList<>();
        List<String> unlisted = new ArrayList<>();
        asked.forEach((kind, list) -> answer(list)
                .ifPresentOrElse(
                        items -> items.forEach(item -> objects.add(new Selecting(kind, item))),
                        () -> unlisted.add(kind.resource.plural())));
        if (answer(here).isEmpty()) {
            unlisted.add("pods");
        } else if (everywhere.isEmpty()) {
            unlisted.add("pods of other namespaces");
        }
        List<Pod> pods = Stream.concat(pods(answer(here)), pods(everywhere)).toList();
        return new Neighbours(objects, pods, answer(labels), unlisted);
    }

    /** The StatefulSet that the release adopts or has adopted, by the record of {@code adopt}. */
    public Predecessor predecessor(String release) {
        return unlessForbidden(() -> cluster.get(ApiResource.CONFIG_MAPS.path(namespace, release + "-adoption")))
                .flatMap(found -> found)
                .flatMap(found -> found.tree("data").text("adoption.json"))
                .flatMap(NeighbourReader::oldSet)
                .map(Predecessor::followed)
                .orElse(Predecessor.NONE);
    }

    private static Optional<String> oldSet(String adoption) {
        try {
            return Tree.of("adoption.json", JsonText.parse(adoption)).scalar("old");
        } catch (IOException e) {
            return Optional.empty(); // not written by this command
        }
    }

    private Map<String, String> namespaceLabels() {
        return cluster.get(ApiResource.NAMESPACES.clusterPath(namespace))
                .map(Metadata::labelsOf)
                .orElse(Map.of(Neighbours.NAMESPACE_NAME, namespace));
    }

    private Stream<Pod> pods(Optional<List<Tree>> listed) {
        return listed.orElse(List.of()).stream()
                .filter(pod -> !Metadata.isDeleting(pod))
                .map(pod -> new Pod(
                        Metadata.namespaceOf(pod).orElse(namespace),
                        Metadata.nameOf(pod),
                        Metadata.labelsOf(pod),
                        PodSpec.of(pod)));
    }

    private Optional<List<Tree>> list(SelectingKind kind) {
        if (kind.resource.isBuiltIn()) {
            return unlessForbidden(() -> list(kind, kind.resource.path(namespace)));
        }
        Optional<List<Tree>> everywhere =
                kind.effect == SelectingKind.Effect.SCRAPES ? custom(kind, kind.resource.path()) : Optional.empty();
        return everywhere.or(() -> custom(kind, kind.resource.path(namespace))).or(() -> Optional.of(List.of()));
    }

    private List<Tree> list(SelectingKind kind, String path) {
        return cluster.list(path, Selecting.fields(kind), object -> {
            Selecting found = new Selecting(kind, object);
            return found.namespace().orElse(namespace).equals(namespace) || found.reaches(namespace);
        });
    }

    /** The API server also denies kinds that it does not have, and a kind's webhook may be down. */
    private Optional<List<Tree>> custom(SelectingKind kind, String path) {
        try {
            return Optional.of(list(kind, path));
        } catch (ClusterFailure e) {
            return Optional.empty();
        }
    }
}
