package io.arkeeper.cli.kube.overlap;

import io.arkeeper.cli.kube.objects.LabelSelector;
import io.arkeeper.core.json.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds connections that the members need and NetworkPolicies block. Policies add up: a pod that one of them selects
 * may do what any of them allows. What cannot be known, such as whether a pod is in an {@code ipBlock}, counts as allowed.
 */
record Isolation(MemberObjects members, Neighbours others) {

    private static final List<String> BETWEEN_MEMBERS = List.of("server", "leader-election", "http", "https");
    private static final List<String> OF_CLIENTS = List.of("client", "secure-client");
    private static final List<Integer> DNS = List.of(53, 5353); // 5353 on OpenShift
    private static final int MOST_PODS = 9; // all voters, and two observers

    private enum Direction {
        INGRESS("Ingress", "ingress", "from"),
        EGRESS("Egress", "egress", "to");

        final String type;
        final String rules;
        final String peers;

        Direction(String type, String rules, String peers) {
            this.type = type;
            this.rules = rules;
            this.peers = peers;
        }
    }

    Optional<Overlap> find() {
        List<Selecting> policies = foreignPolicies()
                .filter(policy -> pods().stream().anyMatch(policy::selects))
                .toList();
        List<String> incoming = blockedBetweenMembers(Direction.INGRESS);
        List<String> outgoing = blockedBetweenMembers(Direction.EGRESS);
        List<String> ports =
                Stream.concat(incoming.stream(), outgoing.stream()).distinct().toList();
        boolean lacksDns = pods().stream().anyMatch(pod -> !allows(Direction.EGRESS, pod, Isolation::reachesDns));
        boolean lacksClients = pods().stream().anyMatch(pod -> !allows(Direction.INGRESS, pod, this::admitsClients));
        List<String> blocked = new ArrayList<>();
        if (!ports.isEmpty()) {
            blocked.add("connections between the members (%s)".formatted(String.join(", ", ports)));
        }
        if (lacksDns) {
            blocked.add("the members' DNS queries");
        }
        if (lacksClients) {
            blocked.add("any client");
        }
        if (policies.isEmpty() || blocked.isEmpty()) {
            return Optional.empty();
        }
        // the author of a policy for this release may know that the network ignores it, or that others add to it
        boolean isMeant = policies.stream()
                .anyMatch(policy -> MemberObjects.areMeantBy(policy.selector().orElseThrow(), pods()));
        String values =
                "networkPolicy.enabled=true" + (lacksDns || !outgoing.isEmpty() ? ",networkPolicy.egress=true" : "");
        return Optional.of(
                new Overlap(
                        !isMeant && (lacksDns || !ports.isEmpty()),
                        "under the NetworkPolicy %s, no policy allows %s"
                                .formatted(
                                        policies.stream().map(Selecting::name).collect(Collectors.joining(", ")),
                                        String.join(", nor ", blocked)),
                        members.setting(values)
                                + ": the chart's policy allows that, and admits all clients unless networkPolicy.clients is set"));
    }

    private List<Map<String, String>> pods() {
        return members.pods().stream().limit(MOST_PODS).toList();
    }

    private Stream<Selecting> foreignPolicies() {
        return others.objects().stream().filter(object -> object.kind() == SelectingKind.NETWORK_POLICY);
    }

    private List<String> blockedBetweenMembers(Direction direction) {
        Map<String, Integer> ports = members.ports();
        List<Map<String, String>> pods = pods();
        return BETWEEN_MEMBERS.stream()
                .filter(ports::containsKey)
                .filter(port -> pods.stream()
                        .anyMatch(pod -> pods.stream()
                                .filter(peer -> !peer.equals(pod))
                                .anyMatch(peer -> !allows(
                                        direction,
                                        pod,
                                        rule -> hasPort(rule, port, ports.get(port))
                                                && hasPeer(rule, direction, peer)))))
                .map(port -> "port " + ports.get(port))
                .toList();
    }

    private boolean allows(Direction direction, Map<String, String> pod, Predicate<Tree> rule) {
        List<Tree> isolating = Stream.concat(foreignPolicies(), members.ofKind(SelectingKind.NETWORK_POLICY).stream())
                .filter(policy -> policy.selects(pod))
                .map(Selecting::spec)
                .filter(spec -> spec.texts("policyTypes").contains(direction.type))
                .toList();
        return isolating.isEmpty()
                || isolating.stream()
                        .flatMap(spec -> spec.trees(direction.rules).stream())
                        .anyMatch(rule);
    }

    private boolean admitsClients(Tree rule) {
        Map<String, Integer> ports = members.ports();
        return OF_CLIENTS.stream().filter(ports::containsKey).anyMatch(port -> hasPort(rule, port, ports.get(port)));
    }

    private static boolean reachesDns(Tree rule) {
        List<Tree> peers = rule.trees("to");
        List<Tree> ports = rule.trees("ports");
        return (peers.isEmpty()
                        || peers.stream().anyMatch(peer -> peer.has("namespaceSelector") || peer.has("ipBlock")))
                && (ports.isEmpty()
                        || ports.stream().anyMatch(port -> DNS.stream().anyMatch(dns -> covers(port, "dns", dns))));
    }

    private static boolean hasPort(Tree rule, String name, int number) {
        List<Tree> ports = rule.trees("ports");
        return ports.isEmpty()
                || ports.stream()
                        .filter(port -> port.text("protocol").orElse("TCP").equals("TCP"))
                        .anyMatch(port -> covers(port, name, number));
    }

    private static boolean covers(Tree port, String name, int number) {
        String given = port.text("port").orElse(name);
        if (!given.matches("[0-9]+")) {
            return given.equals(name);
        }
        int first = Integer.parseInt(given);
        return first <= number && number <= port.number("endPort", first);
    }

    private boolean hasPeer(Tree rule, Direction direction, Map<String, String> member) {
        List<Tree> peers = rule.trees(direction.peers);
        return peers.isEmpty()
                || peers.stream()
                        .anyMatch(peer -> new LabelSelector(peer.tree("podSelector")).selects(member)
                                && others.namespaceLabels().stream()
                                        .allMatch(new LabelSelector(peer.tree("namespaceSelector"))::selects));
    }
}
