package io.arkeeper.cli.operation.adopt.kube;

import io.arkeeper.cli.ensemble.ParallelRequests;
import io.arkeeper.cli.kube.objects.Metadata;
import io.arkeeper.cli.kube.objects.PodStatusView;
import io.arkeeper.cli.kube.objects.StatefulSetView;
import io.arkeeper.core.adopt.FollowOrder;
import io.arkeeper.core.adopt.OldReading;
import io.arkeeper.core.adopt.OldServer;
import io.arkeeper.core.adopt.OldServers;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.OldEnsembleReport;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The old servers that run.
 *
 * @param unread a sentence for each other pod
 * @param hidden how many of those pods run, so that their servers may serve
 */
record RunningServers(List<Server> all, List<String> unread, int hidden) {

    private static final Pattern WILDCARD = Pattern.compile("^(0\\.0\\.0\\.0|\\[[0:]+]):");

    record Server(ServerContainer container, ServerProcess process, String address, long snapshotBytes) {

        String pod() {
            return container.pod().name();
        }

        /** Asks the server each time. */
        Optional<OldReading> reading() {
            return OldReading.parse(answers());
        }

        private String answers() {
            return process.clientPort()
                    .map(port -> ServerContainer.ask(
                            container.cluster(), container.pod(), port.host().orElse("127.0.0.1"), port.number()))
                    .orElse("");
        }
    }

    static RunningServers read(Namespace namespace, String set) {
        List<RunningServers> pods =
                namespace.podsOf(set).stream()
                        .map(pod -> ParallelRequests.ask(() -> inPod(namespace, pod)))
                        .toList()
                        .stream()
                        .map(ParallelRequests::answer)
                        .toList();
        return new RunningServers(
                pods.stream().flatMap(pod -> pod.all().stream()).toList(),
                pods.stream().flatMap(pod -> pod.unread().stream()).toList(),
                pods.stream().mapToInt(RunningServers::hidden).sum());
    }

    private static RunningServers inPod(Namespace namespace, Tree pod) {
        if (Metadata.isDeleting(pod) || !PodStatusView.of(pod).phase().equals(Optional.of("Running"))) {
            return new RunningServers(List.of(), List.of(Metadata.nameOf(pod) + " does not run"), 0);
        }
        try {
            ServerContainer container = ServerContainer.find(namespace, pod);
            ServerProcess process = ServerProcess.read(container.pid(), container);
            long bytes = container.snapshotBytes(process.settings().getOrDefault("dataDir", "."));
            return new RunningServers(
                    List.of(new Server(container, process, PodStatusView.of(pod).requiredPodIp(), bytes)),
                    List.of(),
                    0);
        } catch (IOException e) {
            return new RunningServers(
                    List.of(), List.of("%s cannot be read (%s)".formatted(Metadata.nameOf(pod), e.getMessage())), 1);
        }
    }

    /** Those of the first server; none if no server runs. */
    Map<String, String> settings() {
        return all.isEmpty() ? Map.of() : all.getFirst().process().settings();
    }

    Optional<ServerProcess> first() {
        return all.stream().map(Server::process).findFirst();
    }

    int observers() {
        return Math.toIntExact(first().stream()
                .flatMap(process -> process.servers().values().stream())
                .filter(RunningServers::observes)
                .count());
    }

    private static boolean observes(String line) {
        return line.matches("(?i).*:observer(;.*)?");
    }

    /** Whether the pods of the voters are known to come before those of the observers. */
    boolean haveVotersFirst(int firstOrdinal) {
        int voters = first().orElseThrow().servers().size() - observers();
        return all.stream()
                        .filter(server -> server.process()
                                .id()
                                .map(id -> server.process().servers().get(id))
                                .filter(RunningServers::observes)
                                .isPresent())
                        .map(server -> server.pod().substring(server.pod().lastIndexOf('-') + 1))
                        .filter(ordinal -> Integer.parseInt(ordinal) - firstOrdinal >= voters)
                        .count()
                == observers();
    }

    /** Whether each server says that it has no leader. */
    boolean lackLeader() {
        return all.stream().allMatch(server -> OldReading.isRefusal(server.answers()));
    }

    long snapshotBytes() {
        return all.stream().mapToLong(Server::snapshotBytes).max().orElse(0);
    }

    /** A server may list itself as 0.0.0.0; then another server's line counts, or the name of its pod. */
    OldServers configuration(StatefulSetView set) {
        SortedMap<Long, String> lines = new TreeMap<>();
        for (Server server : all) {
            String own = "%s.%s:".formatted(server.pod(), headlessService(set));
            server.process().servers().forEach((id, line) -> {
                Matcher wildcard = WILDCARD.matcher(line);
                if (wildcard.find()) {
                    lines.putIfAbsent(id, wildcard.replaceFirst(own));
                } else {
                    lines.put(id, line);
                }
            });
        }
        return OldServers.parse(lines.entrySet().stream()
                .map(line -> line.getKey() + "=" + line.getValue())
                .collect(Collectors.joining("\n")));
    }

    /** Why new members cannot follow these servers, or why they cannot all be stopped. */
    Optional<String> obstacle(StatefulSetView set) {
        if (all.isEmpty()) {
            return Optional.of(
                    "no server of %s runs, or none can be read; start them, or add --volumes to move the volumes in"
                            .formatted(set.name()));
        }
        if (all.getFirst().process().isStandalone()) {
            return Optional.of(
                    "%s is a standalone server, which no member can follow; add --volumes to stop it and move its volume in"
                            .formatted(set.name()));
        }
        if (all.stream()
                        .map(server -> server.process().servers().keySet())
                        .distinct()
                        .count()
                > 1) {
            return Optional.of(
                    "the pods of %s list different servers; wait until its scaling has ended".formatted(set.name()));
        }
        OldServers servers = configuration(set);
        long running = servers.voters().stream()
                .filter(voter -> withId(voter.id()).isPresent())
                .count();
        if (running < servers.majority()) {
            return Optional.of(
                    "%s runs %d of the ensemble's %d voters, expected at least %d; start the others, or add --volumes"
                            .formatted(set.name(), running, servers.voters().size(), servers.majority()));
        }
        return Optional.empty();
    }

    /** Whether a majority of the voters that the members know may run, if each hidden server is one of them. */
    boolean mayHaveMajority(OldEnsembleReport seen) {
        long known = seen.voters().stream().filter(id -> withId(id).isPresent()).count();
        return !seen.lacksMajority() && known + hidden > seen.voters().size() / 2;
    }

    /** The order for the switch, with the pods' IP addresses: their names then lead to the members themselves. */
    FollowOrder withAddresses(FollowOrder order) {
        Map<String, String> addresses = new TreeMap<>();
        order.servers()
                .all()
                .forEach(listed ->
                        withId(listed.id()).ifPresent(server -> addresses.put(listed.host(), server.address())));
        List<String> down = order.servers().all().stream()
                .map(OldServer::host)
                .filter(host -> !addresses.containsKey(host))
                .toList();
        return new FollowOrder(order.servers(), order.credentials(), addresses, down);
    }

    Optional<Server> withId(long id) {
        return all.stream()
                .filter(server -> server.process().id().equals(Optional.of(id)))
                .findFirst();
    }

    /** The Service under which the old pods have their names. */
    static String headlessService(StatefulSetView set) {
        return set.serviceName().orElse(set.name());
    }
}
