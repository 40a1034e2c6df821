package io.arkeeper.cli.operation.top;

import io.arkeeper.cli.ensemble.AddressHolders;
import io.arkeeper.cli.ensemble.AddressHolders.Pod;
import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.core.report.ActivityApi.Caller;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Turns a client's address into namespace, pod and workload. Addresses are reused, so it needs the time at which the
 * client had the address. Several threads may use it.
 */
public final class Workloads {
    private static final Duration KEPT = Duration.ofSeconds(30); // a list of all pods is expensive for the API server
    private static final Duration CLOCKS_DIFFER = Duration.ofSeconds(2); // and the API's times are whole seconds
    private static final String SYSTEM = "kube-system"; // its pods in the host's network run on each node

    private record Index(
            Instant readAt, Map<String, List<Pod>> pods, Map<String, String> nodes, AddressHolders holders) {}

    private final Supplier<AddressHolders> source;
    private final InstantSource clock;
    private Optional<Index> index = Optional.empty();

    public Workloads(Ensemble ensemble) {
        this(ensemble::addressHolders, InstantSource.system());
    }

    Workloads(Supplier<AddressHolders> source, InstantSource clock) {
        this.source = source;
        this.clock = clock;
    }

    /** The client that had the address at this time. */
    public Client client(Caller caller, Instant at) {
        return client(caller, at, at);
    }

    /** The client that used the address from one time to the other. A pod that did not exist then is never named. */
    public Client client(Caller caller, Instant first, Instant last) {
        Index known = index();
        String key = canonical(caller.address());
        List<Pod> holders = holders(known, key);
        Optional<String> node = Optional.ofNullable(known.nodes().get(key));
        List<Pod> pods = holders.stream()
                .filter(pod -> mayHaveRun(pod, first, last))
                .filter(pod -> !(pod.hostNetwork() && pod.namespace().equals(SYSTEM)))
                .sorted(Comparator.comparing(Pod::since))
                .toList();
        if (pods.isEmpty() || (node.isPresent() && pods.size() > 1)) {
            Optional<String> workload = node.map(name -> "Node/" + name);
            return new Client(
                    caller.address(),
                    caller.user(),
                    caller.application(),
                    Optional.empty(),
                    Optional.empty(),
                    workload,
                    node.isPresent());
        }
        Pod pod = pods.getLast();
        // Behind a node's address can be any process of the node, and any client whose address the node translates.
        boolean uncertain = node.isPresent() || pods.size() > 1 || !ranThroughout(pod, first, last);
        return new Client(
                caller.address(),
                caller.user(),
                caller.application(),
                Optional.of(pod.namespace()),
                Optional.of(pod.name()),
                pod.workload(),
                uncertain);
    }

    /** Says which clients have no names, and why. */
    public Optional<String> limit() {
        return index().holders().limit();
    }

    private static boolean mayHaveRun(Pod pod, Instant first, Instant last) {
        return !pod.since().isAfter(last.plus(CLOCKS_DIFFER))
                && pod.until().filter(first.minus(CLOCKS_DIFFER)::isAfter).isEmpty();
    }

    private static boolean ranThroughout(Pod pod, Instant first, Instant last) {
        return !pod.since().isAfter(first) && pod.until().filter(last::isAfter).isEmpty();
    }

    private synchronized Index index() {
        if (index.filter(read -> clock.instant().isBefore(read.readAt().plus(KEPT)))
                .isEmpty()) {
            AddressHolders holders = source.get();
            index = Optional.of(new Index(clock.instant(), new HashMap<>(), new ConcurrentHashMap<>(), holders));
            add(holders.pods(), index.get());
        }
        return index.get();
    }

    private synchronized List<Pod> holders(Index known, String address) {
        if (!known.pods().containsKey(address)) {
            literal(address).ifPresent(found -> add(known.holders().lookup().apply(found), known));
        }
        return known.pods().computeIfAbsent(address, _ -> List.of());
    }

    private static void add(List<Pod> found, Index known) {
        Map<String, List<Pod>> pods = new HashMap<>();
        for (Pod pod : found) {
            pod.addresses()
                    .forEach(address -> pods.computeIfAbsent(canonical(address), _ -> new ArrayList<>())
                            .add(pod));
            List<String> ofNode = pod.hostNetwork() ? pod.addresses() : pod.nodeAddresses();
            pod.node().ifPresent(node -> ofNode.forEach(address -> known.nodes().put(canonical(address), node)));
        }
        pods.forEach(known.pods()::putIfAbsent);
    }

    /** Kubernetes shortens IPv6 addresses, and Java does not. */
    private static String canonical(String address) {
        return literal(address).map(InetAddress::getHostAddress).orElse(address);
    }

    private static Optional<InetAddress> literal(String address) {
        try {
            return Optional.of(InetAddress.ofLiteral(address.replaceFirst("%.*", "")));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
