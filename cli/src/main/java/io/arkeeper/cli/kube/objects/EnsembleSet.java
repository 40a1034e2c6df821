package io.arkeeper.cli.kube.objects;

import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.core.json.Tree;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A StatefulSet of an ensemble, for its voters or its observers.
 *
 * @param selector labels of its pods
 * @param ports numbers by name, of the member's container
 * @param image of the member's container
 * @param updateRevision the revision its pods should have
 * @param noticed whether Kubernetes has seen the last change of it
 * @param rolling ids of the pods that an unfinished rolling restart has to restart
 * @param scaledBy a program that keeps Helm from setting the number of replicas
 * @param deletesItsClaims whether Kubernetes deletes the volume claims, and so the data, together with it
 * @param isEphemeral whether a member's data end with its pod
 * @param isOnDelete whether a pod gets the newest revision only when someone deletes it
 * @param partition the lowest ordinal that gets the newest revision
 * @param isHeld whether Kubernetes replaces none of its pods until an upgrade has finished
 */
public record EnsembleSet(
        String name,
        int replicas,
        Map<String, String> selector,
        Map<String, Integer> ports,
        String image,
        String updateRevision,
        boolean noticed,
        Set<String> rolling,
        Optional<String> scaledBy,
        boolean deletesItsClaims,
        boolean isEphemeral,
        boolean isOnDelete,
        int partition,
        boolean isHeld) {

    /** On the StatefulSet while members are restarted one by one: the ids of the pods to restart. */
    public static final String ROLL = "arkeeper.io/roll";

    public static EnsembleSet of(Tree object) {
        StatefulSetView set = new StatefulSetView(object);
        ContainerView container = set.podSpec().member().orElseThrow();
        return new EnsembleSet(
                set.name(),
                set.replicas(),
                set.selector(),
                container.ports().stream()
                        .collect(Collectors.toMap(
                                port -> port.name().orElse(""),
                                ContainerView.Port::number,
                                (first, second) -> first)), // ports need no name
                container.image().orElse(""),
                set.updateRevision().orElse(""),
                set.isNoticed(),
                Metadata.annotationsOf(object).text(ROLL).stream()
                        .flatMap(ids -> Stream.of(ids.split(",")))
                        .collect(Collectors.toCollection(TreeSet::new)),
                ReplicasOwner.of(object),
                set.deletesItsClaims(),
                set.podSpec().volume("datadir").filter(VolumeView::endsWithPod).isPresent(),
                set.isOnDelete(),
                set.partition().orElse(0),
                set.isHeld());
    }

    /** Whether its pods are observers. */
    public boolean isOfObservers() {
        return "observer".equals(selector.get(StatefulSetView.COMPONENT));
    }

    /** Whether a pod belongs to it, also one that is no longer wanted. */
    public boolean owns(String pod) {
        return pod.startsWith(name + "-") && pod.substring(name.length() + 1).matches("[0-9]+");
    }

    /** Whether a claim belongs to one of its pods, also to a removed one: claims are called {@code TEMPLATE-POD}. */
    public boolean hasClaim(String claim) {
        return claim.matches(".+-" + Pattern.quote(name) + "-[0-9]+");
    }

    public List<String> podNames() {
        return IntStream.range(0, replicas)
                .mapToObj(ordinal -> name + "-" + ordinal)
                .toList();
    }

    /** Its path on the API server. */
    public String path(String namespace) {
        return ApiResource.STATEFUL_SETS.path(namespace, name);
    }

    public int httpPort() {
        return ports.getOrDefault("http", 8080);
    }

    public int clientPort() {
        return ports.getOrDefault("client", 2181);
    }
}
