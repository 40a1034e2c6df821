package io.arkeeper.cli.kube.preflight;

import io.arkeeper.cli.kube.objects.ContainerView;
import io.arkeeper.cli.kube.objects.PodSpec;
import io.arkeeper.cli.kube.objects.Quantity;
import io.arkeeper.core.json.Tree;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the scheduler and quotas count for a pod, as Kubernetes' {@code component-helpers/resource} does: containers and
 * native sidecars together, or the init container that needs more; resources of the whole pod instead, if it sets them;
 * and the overhead of its runtime.
 *
 * @param spec of the pod
 */
record PodResources(PodSpec spec) {

    private static final String REQUESTS = "requests";
    private static final String LIMITS = "limits";
    private static final List<String> OF_THE_POD = List.of("cpu", "memory"); // pods can set these themselves

    Quantity requests(String resource) {
        return sum(REQUESTS, resource);
    }

    Quantity limits(String resource) {
        return sum(LIMITS, resource);
    }

    private Quantity sum(String kind, String resource) {
        Quantity counted = ofThePod(kind, resource).orElseGet(() -> ofContainers(kind, resource));
        return counted.plus(amount(spec.tree().tree("overhead"), resource).orElse(Quantity.ZERO));
    }

    private Optional<Quantity> ofThePod(String kind, String resource) {
        Tree resources = ownResources();
        boolean isLimitARequest = kind.equals(REQUESTS)
                && containers().stream()
                        .allMatch(container ->
                                named(container.resources(), REQUESTS, resource).isEmpty());
        return amount(resources.tree(kind), resource)
                .or(() -> isLimitARequest ? amount(resources.tree(LIMITS), resource) : Optional.empty())
                .filter(amount -> OF_THE_POD.contains(resource));
    }

    private Quantity ofContainers(String kind, String resource) {
        Quantity running = spec.containers().stream()
                .map(container -> named(container.resources(), kind, resource).orElse(Quantity.ZERO))
                .reduce(Quantity.ZERO, Quantity::plus);
        Quantity sidecars = Quantity.ZERO;
        Quantity starting = Quantity.ZERO;
        for (ContainerView container : spec.initContainers()) {
            Quantity own = named(container.resources(), kind, resource).orElse(Quantity.ZERO);
            Quantity meanwhile = sidecars.plus(own);
            if (container.tree().text("restartPolicy").equals(Optional.of("Always"))) {
                sidecars = meanwhile;
            }
            starting = starting.isLessThan(meanwhile) ? meanwhile : starting;
        }
        Quantity all = running.plus(sidecars);
        return all.isLessThan(starting) ? starting : all;
    }

    /** What the {@code resources} of a container or a pod set; a limit without a request is also the request. */
    static Optional<Quantity> named(Tree resources, String kind, String resource) {
        return amount(resources.tree(kind), resource)
                .or(() -> kind.equals(REQUESTS) ? amount(resources.tree(LIMITS), resource) : Optional.empty());
    }

    private static Optional<Quantity> amount(Tree amounts, String resource) {
        return amounts.scalar(resource).map(Quantity::of);
    }

    /** All containers except ephemeral ones, which have no resources. */
    List<ContainerView> containers() {
        return Stream.concat(spec.containers().stream(), spec.initContainers().stream())
                .toList();
    }

    private Tree ownResources() {
        return spec.tree().tree("resources");
    }

    /** Whether the pod itself sets some; then its containers need not. */
    boolean areOfThePod() {
        Tree resources = ownResources();
        return Stream.of(REQUESTS, LIMITS)
                .anyMatch(kind -> OF_THE_POD.stream()
                        .anyMatch(resource -> resources.tree(kind).has(resource)));
    }

    /** Whether its quality of service is BestEffort: nothing sets CPU or memory. */
    boolean areBestEffort() {
        return OF_THE_POD.stream()
                .noneMatch(resource -> Stream.of(REQUESTS, LIMITS)
                        .anyMatch(kind -> Stream.concat(
                                        Stream.of(ownResources()),
                                        containers().stream().map(ContainerView::resources))
                                .anyMatch(part -> Quantity.ZERO.isLessThan(
                                        named(part, kind, resource).orElse(Quantity.ZERO)))));
    }
}
