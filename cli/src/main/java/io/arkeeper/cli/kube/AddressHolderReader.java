package io.arkeeper.cli.kube;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.cli.ensemble.AddressHolders;
import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.cli.kube.api.Cluster;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.kube.api.Fields;
import io.arkeeper.cli.kube.objects.Metadata;
import io.arkeeper.cli.kube.objects.PodSpec;
import io.arkeeper.cli.kube.objects.PodStatusView;
import io.arkeeper.core.json.Tree;
import java.net.InetAddress;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Lists the pods of all namespaces with their addresses; those of one namespace if the user may see no more. In a large
 * cluster it asks for the pods at each address instead.
 */
public record AddressHolderReader(Cluster cluster, String namespace) {
    private static final int MOST_LISTED = 2000;
    private static final int IPV6_GROUPS = 8;
    private static final Fields FIELDS = Fields.of(
            "metadata.name",
            "metadata.namespace",
            "metadata.creationTimestamp",
            "metadata.labels.pod-template-hash",
            "metadata.ownerReferences",
            "spec.hostNetwork",
            "spec.nodeName",
            "status.phase",
            "status.startTime",
            "status.podIP",
            "status.podIPs",
            "status.hostIP",
            "status.hostIPs",
            "status.containerStatuses.state.terminated.finishedAt");

    public AddressHolders read() {
        try {
            return ClusterFailure.unlessForbidden(this::ofAllNamespaces).orElseGet(this::ofOwnNamespace);
        } catch (ClusterFailure e) {
            return new AddressHolders(
                    List.of(), Optional.of("Clients have no names, because pods cannot be listed: " + e.getMessage()));
        }
    }

    private AddressHolders ofAllNamespaces() {
        boolean isLarge = cluster.get(ApiResource.PODS.path() + "?limit=1")
                .flatMap(page -> Metadata.of(page).number("remainingItemCount"))
                .filter(others -> others >= MOST_LISTED)
                .isPresent();
        if (!isLarge) {
            return new AddressHolders(pods(ApiResource.PODS.path()), Optional.empty());
        }
        AtomicBoolean hasFailed = new AtomicBoolean();
        Function<InetAddress, List<AddressHolders.Pod>> lookup = address -> {
            try {
                return hasFailed.get() ? List.of() : at(address);
            } catch (ClusterFailure e) {
                hasFailed.set(true); // each further address would wait for all repeats of its request
                return List.of();
            }
        };
        return new AddressHolders(List.of(), lookup, Optional.empty());
    }

    /**
     * With the running pods of the same namespace, which saves a request for each further client there. The API server
     * searches its cache, and only a pod's first address.
     */
    private List<AddressHolders.Pod> at(InetAddress address) {
        List<AddressHolders.Pod> found = pods(ApiResource.PODS.path() + "?resourceVersion=0&fieldSelector="
                + URLEncoder.encode("status.podIP=" + asKubernetesWritesIt(address), UTF_8));
        Stream<AddressHolders.Pod> others = found.stream()
                .filter(AddressHolderReader::hasItsOwnAddress)
                .map(AddressHolders.Pod::namespace)
                .distinct()
                .flatMap(its -> pods(ApiResource.PODS.path(its)).stream())
                .filter(AddressHolderReader::hasItsOwnAddress);
        return Stream.concat(found.stream(), others).distinct().toList();
    }

    private static boolean hasItsOwnAddress(AddressHolders.Pod pod) {
        return !pod.hostNetwork() && pod.until().isEmpty();
    }

    /** In an IPv6 address, {@code ::} replaces the first of the longest runs of zeros (RFC 5952). */
    private static String asKubernetesWritesIt(InetAddress address) {
        String groups = ":" + address.getHostAddress() + ":";
        for (int zeros = IPV6_GROUPS; zeros > 1 && !groups.contains("::"); zeros--) {
            groups = groups.replaceFirst(":0".repeat(zeros) + ":", "::");
        }
        return groups.replaceAll("^:(?!:)|(?<!:):$", "");
    }

    private AddressHolders ofOwnNamespace() {
        return new AddressHolders(
                pods(ApiResource.PODS.path(namespace)),
                Optional.of("Only clients in namespace %s have names, because you may not list pods in all namespaces."
                        .formatted(namespace)));
    }

    private List<AddressHolders.Pod> pods(String path) {
        List<AddressHolders.Pod> pods = new ArrayList<>();
        cluster.forEach(path, FIELDS, pod -> pods.add(pod(pod)));
        return pods;
    }

    private static AddressHolders.Pod pod(Tree pod) {
        Tree metadata = Metadata.of(pod);
        PodStatusView status = PodStatusView.of(pod);
        Instant since = status.startTime()
                .or(() -> metadata.instant("creationTimestamp"))
                .orElse(Instant.EPOCH);
        return new AddressHolders.Pod(
                metadata.requiredText("namespace"),
                Metadata.nameOf(pod),
                workload(pod),
                status.podIps(),
                PodSpec.of(pod).usesHostNetwork(),
                PodSpec.of(pod).nodeName(),
                status.hostIps(),
                since,
                status.phase()
                        .filter(List.of("Succeeded", "Failed")::contains)
                        .map(_ -> end(status).orElse(since)));
    }

    private static Optional<Instant> end(PodStatusView status) {
        return status.containers().stream()
                .flatMap(container -> container.tree("state").tree("terminated").instant("finishedAt").stream())
                .max(Comparator.naturalOrder());
    }

    /** A Deployment names its ReplicaSets by the hash that is also their pods' label, so none has to be read. */
    private static Optional<String> workload(Tree pod) {
        Optional<String> hash = Metadata.label(pod, "pod-template-hash").map(label -> "-" + label);
        return Metadata.controllerOf(pod).map(owner -> {
            String kind = owner.requiredText("kind");
            String name = owner.requiredText("name");
            return hash.filter(suffix -> kind.equals("ReplicaSet") && name.endsWith(suffix))
                    .map(suffix -> "Deployment/" + name.substring(0, name.length() - suffix.length()))
                    .orElse(kind + "/" + name);
        });
    }
}
