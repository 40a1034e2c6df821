package io.arkeeper.cli.kube;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.cli.ensemble.AddressHolders;
import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.cli.kube.api.Cluster;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.core.json.Tree;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Lists the pods of all namespaces with their addresses; those of one namespace if the user may see no more. */
public record AddressHolderReader(Cluster cluster, String namespace) {
    private static final String PAGE = "?limit=500";

    public AddressHolders read() {
        try {
            return ClusterFailure.unlessForbidden(
                            () -> new AddressHolders(pods(ApiResource.PODS.path() + PAGE), Optional.empty()))
                    .orElseGet(this::ofOwnNamespace);
        } catch (ClusterFailure e) {
            return new AddressHolders(
                    List.of(), Optional.of("Clients have no names, because pods cannot be listed: " + e.getMessage()));
        }
    }

    private AddressHolders ofOwnNamespace() {
        return new AddressHolders(
                pods(ApiResource.PODS.path(namespace) + PAGE),
                Optional.of("Only clients in namespace %s have names, because you may not list pods in all namespaces."
                        .formatted(namespace)));
    }

    private List<AddressHolders.Pod> pods(String path) {
        List<AddressHolders.Pod> pods = new ArrayList<>();
        Optional<Tree> page = cluster.get(path);
        while (page.isPresent()) {
            page.get().trees("items").forEach(pod -> pods.add(pod(pod)));
            page = page.get()
                    .tree("metadata")
                    .text("continue")
                    .filter(token -> !token.isEmpty())
                    .flatMap(token -> cluster.get(path + "&continue=" + URLEncoder.encode(token, UTF_8)));
        }
        return pods;
    }

    private static AddressHolders.Pod pod(Tree pod) {
        Tree metadata = pod.tree("metadata");
        Tree status = pod.tree("status");
        Instant since = status.instant("startTime")
                .or(() -> metadata.instant("creationTimestamp"))
                .orElse(Instant.EPOCH);
        return new AddressHolders.Pod(
                metadata.requiredText("namespace"),
                metadata.requiredText("name"),
                workload(metadata),
                addresses(status, "podIP"),
                pod.tree("spec").isTrue("hostNetwork"),
                pod.tree("spec").text("nodeName"),
                addresses(status, "hostIP"),
                since,
                status.text("phase")
                        .filter(List.of("Succeeded", "Failed")::contains)
                        .map(_ -> end(status).orElse(since)));
    }

    private static List<String> addresses(Tree status, String key) {
        return Stream.concat(
                        status.text(key).stream(),
                        status.trees(key + "s").stream().flatMap(entry -> entry.text("ip").stream()))
                .distinct()
                .toList();
    }

    private static Optional<Instant> end(Tree status) {
        return status.trees("containerStatuses").stream()
                .flatMap(container -> container.tree("state").tree("terminated").instant("finishedAt").stream())
                .max(Comparator.naturalOrder());
    }

    /** A Deployment names its ReplicaSets by the hash that is also their pods' label, so none has to be read. */
    private static Optional<String> workload(Tree metadata) {
        Optional<String> hash =
                metadata.tree("labels").text("pod-template-hash").map(label -> "-" + label);
        return metadata.trees("ownerReferences").stream()
                .filter(owner -> owner.isTrue("controller"))
                .findFirst()
                .map(owner -> {
                    String kind = owner.requiredText("kind");
                    String name = owner.requiredText("name");
                    return hash.filter(suffix -> kind.equals("ReplicaSet") && name.endsWith(suffix))
                            .map(suffix -> "Deployment/" + name.substring(0, name.length() - suffix.length()))
                            .orElse(kind + "/" + name);
                });
    }
}
