package io.arkeeper.cli.kube.preflight;

import static io.arkeeper.cli.ensemble.ParallelRequests.answer;
import static io.arkeeper.cli.ensemble.ParallelRequests.ask;
import static io.arkeeper.cli.kube.api.ClusterFailure.unlessForbidden;

import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.cli.kube.api.Cluster;
import io.arkeeper.cli.kube.api.Fields;
import io.arkeeper.cli.kube.api.KubernetesVersion;
import io.arkeeper.cli.kube.objects.ClaimView;
import io.arkeeper.cli.kube.objects.EnsembleSet;
import io.arkeeper.cli.kube.objects.Metadata;
import io.arkeeper.cli.kube.objects.Quantity;
import io.arkeeper.cli.kube.overlap.NeighbourReader;
import io.arkeeper.cli.kube.overlap.Neighbours;
import io.arkeeper.cli.kube.overlap.UnfinishedPods;
import io.arkeeper.cli.kube.preflight.ClusterFacts.Node;
import io.arkeeper.cli.kube.preflight.ClusterFacts.Quota;
import io.arkeeper.cli.kube.preflight.ClusterFacts.StorageClass;
import io.arkeeper.cli.kube.release.HelmRelease;
import io.arkeeper.cli.kube.state.ClaimUsers;
import io.arkeeper.core.json.Tree;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads {@link ClusterFacts}, all at the same time. What the user may not read is left out. */
public final class FactsReader {

    private static final List<String> DEFAULT_CLASS = // Kubernetes honours both
            List.of("storageclass.kubernetes.io/is-default-class", "storageclass.beta.kubernetes.io/is-default-class");
    private static final Fields NODE = Fields.of(
            "metadata.name",
            "metadata.labels",
            "spec.unschedulable",
            "spec.taints",
            "status.conditions.type",
            "status.conditions.status",
            "status.allocatable",
            "status.images.names");
    private static final Fields VOLUME = Fields.of(
            "metadata.name",
            "metadata.labels",
            "metadata.deletionTimestamp",
            "spec.accessModes",
            "spec.capacity",
            "spec.claimRef",
            "spec.storageClassName",
            "spec.volumeMode");
    private static final int MOST_IMAGES = 50; // nodeStatusMaxImages of a kubelet, unless it is configured otherwise
    private static final int MOST_NAMES = 5; // of an image, in the status of a node

    private final Cluster cluster;
    private final String namespace;
    private final BiFunction<String, Map<String, byte[]>, ImageAnswer> look;
    private Optional<CompletableFuture<Occupancy>> occupancy = Optional.empty();

    /**
     * What is kept of the two largest lists of a cluster. Each is empty if the user may not read its list.
     *
     * @param repelling as {@link UnfinishedPods#repelling} keeps them
     */
    private record Occupancy(Optional<List<Node>> nodes, Optional<List<Tree>> repelling) {}

    /** @param look asks the image's registry, with the pull secrets' contents by their names */
    public FactsReader(Cluster cluster, String namespace, BiFunction<String, Map<String, byte[]>, ImageAnswer> look) {
        this.cluster = cluster;
        this.namespace = namespace;
        this.look = look;
    }

    public ClusterFacts read(Requirements needs, Supplier<Optional<HelmRelease>> release) {
        CompletableFuture<String> version = ask(() -> KubernetesVersion.of(cluster));
        CompletableFuture<Optional<Optional<Tree>>> space =
                ask(() -> unlessForbidden(() -> cluster.get(ApiResource.NAMESPACES.clusterPath(namespace))));
        CompletableFuture<Optional<List<Node>>> nodes = ask(() -> nodes(needs));
        CompletableFuture<Optional<List<StorageClass>>> classes = ask(() -> unlessForbidden(() -> Stream.concat(
                        cluster.list(ApiResource.STORAGE_CLASSES.path()).stream(),
                        needs.extras().ofKind("StorageClass").stream())
                .map(FactsReader::storageClass)
                .distinct()
                .toList()));
        CompletableFuture<Optional<List<Tree>>> volumes = ask(() -> unlessForbidden(() -> volumes(needs)));
        CompletableFuture<Optional<List<Quota>>> quotas = ask(this::quotas);
        CompletableFuture<Optional<String>> usualPriority = ask(this::usualPriorityClass);
        CompletableFuture<Optional<List<ClaimView>>> claims = ask(() -> unlessForbidden(() -> claims(needs)));
        CompletableFuture<Optional<Boolean>> dns =
                ask(() -> unlessForbidden(() -> cluster.get(ApiResource.SERVICES.path("kube-system", "kube-dns"))
                        .isPresent()));
        CompletableFuture<Optional<HelmRelease>> known = ask(release);
        CompletableFuture<Optional<Boolean>> deletesClaims = ask(() -> unlessForbidden(() -> cluster
                .list(ApiResource.STATEFUL_SETS.path(namespace) + "?fieldSelector=metadata.name%3D"
                        + needs.statefulSet())
                .stream()
                .map(EnsembleSet::of)
                .anyMatch(EnsembleSet::deletesItsClaims)));
        CompletableFuture<Map<String, Optional<Tree>>> secrets = ask(() -> secrets(needs));
        CompletableFuture<Optional<ImageAnswer>> image = ask(() -> inRegistry(needs, answer(nodes), answer(secrets)));
        List<Right> missing = new RightsReader(cluster, namespace)
                .missing(Right.needed(needs.resources(), answer(version)), needs.granted());
        Optional<Optional<Tree>> existing = answer(space);
        return new ClusterFacts(
                answer(version),
                namespace,
                // a user without the permission to read it may still use it
                existing.isEmpty() || existing.get().isPresent(),
                existing.map(seen -> seen.map(Metadata::labelsOf).orElse(Map.of())),
                answer(nodes),
                answer(classes),
                answer(volumes),
                answer(quotas),
                answer(usualPriority),
                answer(claims).orElse(List.of()),
                missing,
                answer(dns),
                answer(secrets).keySet(),
                answer(image),
                answer(known),
                answer(deletesClaims).orElse(false));
    }

    /** With those that the release will create. */
    private List<Tree> volumes(Requirements needs) {
        if (needs.volumes().stream().allMatch(volume -> volume.selector().isEmpty())) {
            return List.of();
        }
        Map<String, Tree> volumes = new LinkedHashMap<>();
        needs.extras().ofKind("PersistentVolume").forEach(made -> volumes.put(Metadata.nameOf(made), made));
        cluster.forEach(ApiResource.VOLUMES.path(), VOLUME, found -> volumes.put(Metadata.nameOf(found), found));
        return List.copyOf(volumes.values());
    }

    private List<ClaimView> claims(Requirements needs) {
        List<ClaimView> named = cluster
                .list(
                        ApiResource.CLAIMS.path(namespace),
                        Fields.ALL,
                        claim -> Metadata.nameOf(claim).contains(needs.statefulSet()))
                .stream()
                .map(ClaimView::of)
                .toList();
        return unlessForbidden(() -> new ClaimUsers(cluster, namespace).of(named))
                .orElse(named);
    }

    Optional<List<Quota>> quotas() {
        return unlessForbidden(() -> cluster.list(ApiResource.QUOTAS.path(namespace)).stream()
                .map(FactsReader::quota)
                .toList());
    }

    Optional<String> usualPriorityClass() {
        return unlessForbidden(() -> cluster.list(ApiResource.PRIORITY_CLASSES.path())).orElse(List.of()).stream()
                .filter(found -> found.isTrue("globalDefault"))
                .map(Metadata::nameOf)
                .findFirst();
    }

    /** The nodes alone, without what members have requested on them; empty if the user may not list them. */
    public Optional<List<Node>> nodes(Requirements needs) {
        return answer(occupancy(needs)).nodes();
    }

    /** The objects and pods that may select or repel the members. */
    public Neighbours neighbours(Requirements needs) {
        return new NeighbourReader(cluster, namespace)
                .read(() -> answer(occupancy(needs)).repelling());
    }

    /** Is read once, because one reader serves one release. */
    private synchronized CompletableFuture<Occupancy> occupancy(Requirements needs) {
        occupancy = occupancy.or(() -> Optional.of(ask(() -> readOccupancy(needs))));
        return occupancy.orElseThrow();
    }

    private Occupancy readOccupancy(Requirements needs) {
        String image = PodImage.full(needs.image());
        CompletableFuture<Optional<List<Node>>> nodes = ask(() -> unlessForbidden(() -> {
            List<Node> found = new ArrayList<>();
            cluster.forEach(ApiResource.NODES.path(), NODE, node -> found.add(node(node, image::equals)));
            return found;
        }));
        NodeRequests requests = new NodeRequests();
        Optional<List<Tree>> repelling = new UnfinishedPods(cluster).repelling(namespace, needs.podSpec(), pod -> {
            if (!isOwn(pod, needs)) {
                requests.add(pod);
            }
        });
        return new Occupancy(
                answer(nodes)
                        .map(all -> all.stream()
                                .map(node -> repelling.isPresent() ? node.with(requests) : node)
                                .toList()),
                repelling);
    }

    /** A member that runs already needs no further resources. */
    private boolean isOwn(Tree pod, Requirements needs) {
        return Metadata.namespaceOf(pod).equals(Optional.of(namespace))
                && Metadata.of(pod).text("name").orElse("").matches(needs.statefulSet() + "(-observer)?-[0-9]+");
    }

    /** Without what pods have requested on it. */
    static Node node(Tree node, Predicate<String> isWantedImage) {
        Tree status = node.tree("status");
        List<Tree> images = status.trees("images");
        return new Node(
                Metadata.nameOf(node),
                status.trees("conditions").stream()
                        .anyMatch(condition -> condition.text("type").equals(Optional.of("Ready"))
                                && condition.text("status").equals(Optional.of("True"))),
                node.tree("spec").isTrue("unschedulable"),
                node.tree("spec").trees("taints").stream()
                        .filter(taint -> !taint.text("key").equals(Optional.of("node.kubernetes.io/unschedulable")))
                        .toList(),
                Metadata.labelsOf(node),
                Quantity.of(status.tree("allocatable").text("cpu").orElse("0")),
                Quantity.of(status.tree("allocatable").text("memory").orElse("0")),
                Optional.empty(),
                Optional.empty(),
                images.stream()
                        .flatMap(image -> image.texts("names").stream())
                        .filter(isWantedImage)
                        .collect(Collectors.toSet()),
                images.size() < MOST_IMAGES
                        && images.stream()
                                .allMatch(image -> image.texts("names").size() < MOST_NAMES));
    }

    private static StorageClass storageClass(Tree found) {
        return new StorageClass(
                Metadata.nameOf(found),
                DEFAULT_CLASS.stream()
                        .map(Metadata.annotationsOf(found).asTexts()::get)
                        .anyMatch("true"::equals),
                found.text("volumeBindingMode").equals(Optional.of("WaitForFirstConsumer")));
    }

    private static Quota quota(Tree found) {
        return new Quota(
                Metadata.nameOf(found),
                found.tree("spec").textsByKey("hard"),
                found.tree("status").textsByKey("used"),
                QuotaScope.of(found));
    }

    private Map<String, Optional<Tree>> secrets(Requirements needs) {
        Map<String, Optional<Tree>> found = new LinkedHashMap<>();
        for (String secret : needs.pullSecrets()) {
            Optional<Optional<Tree>> seen = unlessForbidden(() -> needs.extras()
                    .named("Secret", secret)
                    .or(() -> cluster.get(ApiResource.SECRETS.path(namespace, secret))));
            // without the permission to read it, it is not known to be missing
            if (seen.isEmpty()
                    || seen.get().isPresent()
                    || needs.extras().sourceOf(secret).isPresent()) {
                found.put(secret, seen.flatMap(there -> there));
            }
        }
        return found;
    }

    /** Asks only if a node has to pull the image and its name has a registry: other names may be local to a node. */
    private Optional<ImageAnswer> inRegistry(
            Requirements needs, Optional<List<Node>> nodes, Map<String, Optional<Tree>> secrets) {
        boolean isPulled = needs.pullPolicy().equals("Always")
                || nodes.orElse(List.of()).stream()
                        .anyMatch(node -> !node.images().contains(PodImage.full(needs.image())));
        if (!isPulled || needs.pullPolicy().equals("Never") || !PodImage.namesARegistry(needs.image())) {
            return Optional.empty();
        }
        Map<String, byte[]> logins = new LinkedHashMap<>();
        secrets.forEach(
                (name, secret) -> secret.flatMap(PullSecret::config).ifPresent(config -> logins.put(name, config)));
        return Optional.of(look.apply(needs.image(), logins));
    }
}
