package io.arkeeper.cli.operation.repair;

import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.cli.kube.api.Cluster;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.kube.api.Fields;
import io.arkeeper.cli.kube.api.KubernetesVersion;
import io.arkeeper.cli.kube.objects.EnsembleSet;
import io.arkeeper.cli.kube.objects.Metadata;
import io.arkeeper.cli.kube.objects.NodeSelector;
import io.arkeeper.cli.kube.objects.PodStatusView;
import io.arkeeper.cli.kube.objects.StatefulSetView;
import io.arkeeper.cli.kube.overlap.UnfinishedPods;
import io.arkeeper.cli.kube.preflight.PodPlacement;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.json.Tree;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What {@link ReplacePlan} needs besides a snapshot.
 *
 * @param set the member's StatefulSet
 * @param addresses of its pod
 * @param volumes the bound ones of its claims
 * @param kubernetes the API server's version
 */
record ReplaceFacts(Tree set, List<String> addresses, PodPlacement placement, List<Volume> volumes, String kubernetes) {
    private static final Set<String> OF_THE_DATABASE = Set.of("datadir", "txnlog");
    private static final Fields NODE =
            Fields.of(Stream.concat(PodPlacement.NODE_FIELDS.stream(), Stream.of("status.volumesAttached.name"))
                    .toArray(String[]::new));

    /** The kinds of volumes that Kubernetes attaches to a node without CSI, or has moved to a CSI driver. */
    private static final List<String> ATTACHED_IN_TREE = List.of(
            "awsElasticBlockStore", "azureDisk", "cinder", "fc", "gcePersistentDisk", "iscsi", "rbd", "vsphereVolume");

    /** @param holdsDatabase if not, the user has added it, and the leader cannot refill it */
    record Volume(String claim, boolean holdsDatabase, boolean isDeleted, Tree volume) {
        boolean isUsableOn(Tree node) {
            return new NodeSelector(volume.tree("spec").tree("nodeAffinity").tree("required")).selects(node);
        }

        /** A node lists its volumes as {@code kubernetes.io/csi/DRIVER^HANDLE}. The other kinds have many forms of names, and are always attached where their pod runs. */
        boolean isAttachedTo(Tree node) {
            return ATTACHED_IN_TREE.stream().anyMatch(volume.tree("spec")::has)
                    || volume.tree("spec")
                            .tree("csi")
                            .text("volumeHandle")
                            .filter(handle -> node.tree("status").trees("volumesAttached").stream()
                                    .anyMatch(attached ->
                                            attached.text("name").orElse("").endsWith("^" + handle)))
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
        StatefulSetView view = new StatefulSetView(set);
        List<String> own = view.claimsOf(pod);
        List<Volume> volumes = Stream.concat(
                        own.stream().distinct(), view.podSpec().claimNames())
                .flatMap(claim -> cluster.get(ApiResource.CLAIMS.path(namespace, claim)).stream())
                .flatMap(claim -> claim.tree("spec").text("volumeName").stream()
                        .map(bound -> new Volume(
                                Metadata.nameOf(claim),
                                own.contains(Metadata.nameOf(claim))
                                        && OF_THE_DATABASE.stream()
                                                .anyMatch(kind ->
                                                        Metadata.nameOf(claim).equals(kind + "-" + pod)),
                                Metadata.isDeleting(claim),
                                cluster.get(ApiResource.VOLUMES.clusterPath(bound))
                                        .orElseThrow(() -> new CommandFailure(
                                                ExitCode.CLUSTER_UNFIT,
                                                "the volume %s of the claim %s does not exist; run `doctor` to see what to do"
                                                        .formatted(bound, Metadata.nameOf(claim)))))))
                .toList();
        List<String> addresses = cluster.get(ApiResource.PODS.path(namespace, pod)).stream()
                .flatMap(found -> PodStatusView.of(found).podIps().stream())
                .toList();
        return new ReplaceFacts(
                set,
                addresses,
                placement(cluster, namespace, view.podTemplate(), pod),
                volumes,
                KubernetesVersion.of(cluster));
    }

    /** If the user may not list the pods of all namespaces, only those of this one count. */
    private static PodPlacement placement(Cluster cluster, String namespace, Tree template, String pod) {
        Predicate<Tree> isOther = found -> !Metadata.nameOf(found).equals(pod)
                || !Metadata.namespaceOf(found).orElse(namespace).equals(namespace);
        UnfinishedPods pods = new UnfinishedPods(cluster);
        List<Tree> neighbours = pods.in(namespace).stream().filter(isOther).toList();
        return new PodPlacement(
                template,
                cluster.list(ApiResource.NODES.path(), NODE, _ -> true),
                neighbours,
                node -> ClusterFailure.unlessForbidden(() -> pods.on(node)).orElse(neighbours).stream()
                        .filter(isOther)
                        .toList());
    }

    boolean hasBegun(MemberId id) {
        return Metadata.annotationsOf(set).text(annotation(id)).isPresent();
    }

    List<Tree> nodes() {
        return placement.nodes();
    }

    Optional<Tree> node(String name) {
        return nodes().stream()
                .filter(node -> Metadata.nameOf(node).equals(name))
                .findFirst();
    }

    List<Volume> database() {
        return volumes.stream().filter(Volume::holdsDatabase).toList();
    }
}
