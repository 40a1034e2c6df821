package io.arkeeper.cli.operation.repair;

import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.cli.kube.api.Cluster;
import io.arkeeper.cli.kube.objects.EnsembleSet;
import io.arkeeper.cli.kube.objects.NodeSelector;
import io.arkeeper.cli.kube.overlap.NeighbourReader;
import io.arkeeper.cli.kube.preflight.PodPlacement;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.json.Tree;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What {@link ReplacePlan} needs besides a snapshot.
 *
 * @param set the member's StatefulSet
 * @param addresses of its pod
 * @param volumes the bound ones of its claims
 */
record ReplaceFacts(Tree set, List<String> addresses, PodPlacement placement, List<Volume> volumes) {
    private static final Set<String> OF_THE_DATABASE = Set.of("datadir", "txnlog");

    /** @param holdsDatabase if not, the user has added it, and the leader cannot refill it */
    record Volume(String claim, boolean holdsDatabase, boolean isDeleted, Tree volume) {
        boolean isUsableOn(Tree node) {
            return new NodeSelector(volume.tree("spec").tree("nodeAffinity").tree("required")).selects(node);
        }

        /** A node lists its volumes as {@code kubernetes.io/csi/DRIVER^HANDLE}; only CSI volumes are recognized. */
        boolean isAttachedTo(Tree node) {
            return volume.tree("spec")
                    .tree("csi")
                    .text("volumeHandle")
                    .filter(handle -> node.tree("status").trees("volumesAttached").stream()
                            .anyMatch(
                                    attached -> attached.text("name").orElse("").endsWith("^" + handle)))
                    .isPresent();
        }
    }

    /** On the StatefulSet from the first change until the member serves. */
    static String annotation(MemberId id) {
        return "arkeeper.io/replace-" + id.value();
    }

    static ReplaceFacts read(Cluster cluster, String namespace, EnsembleSet owner, String pod) {

        Tree set = cluster.get(owner.path(namespace))
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.NOT_RUNNING, "the StatefulSet %s was deleted".formatted(owner.name())));
        Tree template = set.tree("spec").tree("template");
        List<Tree> others = new NeighbourReader(cluster, namespace)
                .allPods().orElseGet(() -> cluster.list(ApiResource.PODS.path(namespace))).stream()
                        .filter(found -> !(name(found).equals(pod)
                                && found.tree("metadata")
                                        .text("namespace")
                                        .orElse(namespace)
                                        .equals(namespace)))
                        .toList();
        Set<String> own = set.tree("spec").trees("volumeClaimTemplates").stream()
                .map(claim -> name(claim) + "-" + pod)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        Stream<String> added = template.tree("spec").trees("volumes").stream()
                .flatMap(volume -> volume.tree("persistentVolumeClaim").text("claimName").stream());
        List<Volume> volumes = Stream.concat(own.stream(), added)
                .flatMap(claim -> cluster.get(ApiResource.CLAIMS.path(namespace, claim)).stream())
                .flatMap(claim -> claim.tree("spec").text("volumeName").stream()
                        .map(bound -> new Volume(
                                name(claim),
                                own.contains(name(claim))
                                        && OF_THE_DATABASE.stream()
                                                .anyMatch(kind -> name(claim).equals(kind + "-" + pod)),
                                claim.tree("metadata").has("deletionTimestamp"),
                                cluster.get(ApiResource.VOLUMES.clusterPath(bound))
                                        .orElseThrow(() -> new CommandFailure(
                                                ExitCode.CLUSTER_UNFIT,
                                                "the volume %s of the claim %s does not exist; run `doctor` to see what to do"
                                                        .formatted(bound, name(claim)))))))
                .toList();
        List<String> addresses = cluster.get(ApiResource.PODS.path(namespace, pod)).stream()
                .flatMap(found -> found.tree("status").trees("podIPs").stream())
                .map(address -> address.requiredText("ip"))
                .toList();
        return new ReplaceFacts(
                set,
                addresses,
                new PodPlacement(namespace, template, cluster.list(ApiResource.NODES.path()), others),
                volumes);
    }

    boolean hasBegun(MemberId id) {
        return set.tree("metadata").tree("annotations").text(annotation(id)).isPresent();
    }

    List<Tree> nodes() {
        return placement.nodes();
    }

    Optional<Tree> node(String name) {
        return nodes().stream().filter(node -> name(node).equals(name)).findFirst();
    }

    List<Volume> database() {
        return volumes.stream().filter(Volume::holdsDatabase).toList();
    }

    static String name(Tree object) {
        return object.tree("metadata").requiredText("name");
    }
}
