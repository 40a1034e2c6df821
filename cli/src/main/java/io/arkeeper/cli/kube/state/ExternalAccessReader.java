package io.arkeeper.cli.kube.state;

import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.kube.objects.EnsembleSet;
import io.arkeeper.cli.kube.objects.Metadata;
import io.arkeeper.cli.kube.objects.PodSpec;
import io.arkeeper.cli.kube.objects.PodStatusView;
import io.arkeeper.core.HostAndPort;
import io.arkeeper.core.json.Tree;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the {@link ExternalAccess} of an ensemble from its live Services: from those of {@code externalAccess}, or else from
 * the client Service. A node port gets the address of its member's node, which answers under each traffic policy.
 */
final class ExternalAccessReader {

    private static final String LOAD_BALANCER = "LoadBalancer";
    private static final List<String> EXTERNAL_TYPES = List.of("NodePort", LOAD_BALANCER);
    private static final String SECURE_PORT = "secure-client"; // the pods have it only with TLS

    private final EnsembleObjects objects;
    private final EnsembleSet voters;
    private final boolean tls;
    private final Set<String> addresses = new LinkedHashSet<>();
    private final List<String> gaps = new ArrayList<>();
    private final Set<String> limits = new LinkedHashSet<>();

    private ExternalAccessReader(EnsembleObjects objects, EnsembleSet voters) {
        this.objects = objects;
        this.voters = voters;
        this.tls = voters.ports().containsKey(SECURE_PORT);
    }

    /** Throws no {@link ClusterFailure}, because no command depends on the result. */
    static Optional<ExternalAccess> read(EnsembleObjects objects, EnsembleSnapshot now) {
        return now.set()
                .filter(set -> set.replicas() > 0)
                .flatMap(set -> new ExternalAccessReader(objects, set).read());
    }

    private Optional<ExternalAccess> read() {
        try {
            ClusterFailure.unlessForbidden(() -> objects.ofKind(ApiResource.SERVICES))
                    .ifPresent(this::addAll);
        } catch (ClusterFailure e) {
            return Optional.of(new ExternalAccess(
                    Optional.empty(),
                    tls,
                    List.of("Whether clients can connect from outside the cluster is not known: %s."
                            .formatted(e.getMessage()))));
        }
        if (!gaps.isEmpty()) {
            String why = "There is no connect string for clients outside the cluster: %s. Run `status` to look again."
                    .formatted(String.join("; ", gaps));
            return Optional.of(new ExternalAccess(Optional.empty(), tls, List.of(why)));
        }
        if (tls) {
            limits.add("The members' certificate must name these hosts; see tls.extraNames.");
        }
        return addresses.isEmpty()
                ? Optional.empty()
                : Optional.of(new ExternalAccess(Optional.of(String.join(",", addresses)), tls, List.copyOf(limits)));
    }

    private void addAll(List<Tree> services) {
        Map<String, Tree> external = services.stream()
                .filter(service -> EXTERNAL_TYPES.contains(typeOf(service)))
                .collect(Collectors.toMap(Metadata::nameOf, service -> service, (first, _) -> first));
        List<String> pods = voters.podNames();
        if (pods.stream().map(this::serviceOf).noneMatch(external::containsKey)) {
            Optional.ofNullable(external.get(voters.name())).ifPresent(service -> add(service, pods));
            return;
        }
        for (String pod : pods) {
            Optional.ofNullable(external.get(serviceOf(pod)))
                    .ifPresentOrElse(
                            service -> add(service, List.of(pod)),
                            () -> gaps.add("the Service %s is missing".formatted(serviceOf(pod))));
        }
    }

    private String serviceOf(String pod) {
        return voters.name() + "-external" + pod.substring(voters.name().length());
    }

    private static String typeOf(Tree service) {
        return service.tree("spec").text("type").orElse("ClusterIP");
    }

    /** @param pods those that the Service leads to */
    private void add(Tree service, List<String> pods) {
        String name = Metadata.nameOf(service);
        boolean isBalanced = typeOf(service).equals(LOAD_BALANCER);
        Optional<Integer> port = clientPort(service).flatMap(found -> found.integer(isBalanced ? "port" : "nodePort"));
        if (port.isEmpty()) {
            gaps.add("the Service %s has no port for clients%s".formatted(name, tls ? " with TLS" : ""));
        } else if (isBalanced) {
            add(balancer(service), port.get(), "the load balancer of %s has no address yet".formatted(name));
        } else {
            pods.forEach(
                    pod -> add(node(pod, service), port.get(), "%s has no node with a known address".formatted(pod)));
            if (service.tree("spec").text("externalTrafficPolicy").equals(Optional.of("Local"))) {
                limits.add("With externalTrafficPolicy=Local, only a member's own node answers, so the connect string"
                        + " changes when a pod moves to another node.");
            }
        }
    }

    private void add(Optional<String> host, int port, String otherwise) {
        host.ifPresentOrElse(known -> addresses.add(HostAndPort.text(known, port)), () -> gaps.add(otherwise));
    }

    /** By its target, because a parent chart renames the ports of Services. */
    private Optional<Tree> clientPort(Tree service) {
        String name = tls ? SECURE_PORT : "client";
        List<String> targets = List.of(name, String.valueOf(voters.ports().get(name)));
        return service.tree("spec").trees("ports").stream()
                .filter(port ->
                        port.scalar("targetPort").filter(targets::contains).isPresent())
                .findFirst();
    }

    private static Optional<String> balancer(Tree service) {
        return service.tree("status").tree("loadBalancer").trees("ingress").stream()
                .flatMap(ingress -> ingress.text("ip").or(() -> ingress.text("hostname")).stream())
                .findFirst();
    }

    /** A pod names its node's primary addresses, so a user needs no permission for nodes. */
    private Optional<String> node(String podName, Tree service) {
        Optional<Tree> pod = objects.named(ApiResource.PODS, podName);
        Optional<String> node = pod.flatMap(found -> PodSpec.of(found).nodeName());
        if (node.isEmpty()) {
            return Optional.empty();
        }
        Optional<List<Tree>> ofNode = ClusterFailure.unlessForbidden(
                () -> objects.cluster().get(ApiResource.NODES.clusterPath(node.get())).stream()
                        .flatMap(found -> found.tree("status").trees("addresses").stream())
                        .toList());
        Optional<String> external = served(ofType("ExternalIP", ofNode.orElse(List.of())), service);
        if (external.isPresent()) {
            return external;
        }
        limits.add(
                ofNode.isPresent()
                        ? "Nodes without an external address appear with their internal one, which the clients must reach."
                        : "You may not read nodes, so these are their primary addresses, and not any external ones.");
        Stream<String> ofPod = PodStatusView.of(pod.get()).hostIps().stream();
        return served(Stream.concat(ofType("InternalIP", ofNode.orElse(List.of())), ofPod), service);
    }

    private static Stream<String> ofType(String type, List<Tree> addresses) {
        return addresses.stream()
                .filter(address -> address.text("type").equals(Optional.of(type)))
                .flatMap(address -> address.text("address").stream());
    }

    /** A node port is open only in the IP families of its Service. */
    private static Optional<String> served(Stream<String> addresses, Tree service) {
        List<String> families = service.tree("spec").texts("ipFamilies");
        return addresses
                .filter(address -> families.isEmpty() || families.contains(address.contains(":") ? "IPv6" : "IPv4"))
                .findFirst();
    }
}
