package io.arkeeper.member.membership;

import io.arkeeper.core.Topology;
import io.arkeeper.member.config.MemberSettings;
import io.arkeeper.member.server.ServerView;
import io.arkeeper.member.status.MemberContext;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;

/** What a voter does with {@code rbac.markUnreachable}: it probes the other members, and as leader marks their pods. */
public final class UnreachableMembers implements AutoCloseable {
    private final boolean isWanted;
    private final Reachability reachability;
    private final UnreachableMarker marker;

    public UnreachableMembers(MemberContext context, PodReadiness pods) {
        MemberSettings settings = context.settings();
        Topology topology = settings.topology();
        isWanted = settings.options().markUnreachable() && !settings.identity().isObserver();
        reachability = new Reachability(
                context::others,
                id -> resolve(topology.host(id)),
                address ->
                        ConnectionProbe.isSilentAtHttp(address, topology.ports().http()),
                System::nanoTime,
                Executors.newCachedThreadPool(
                        Thread.ofPlatform().daemon().name("reachability-", 1).factory()));
        marker = new UnreachableMarker(
                settings.identity(),
                () -> context.status()
                        .get()
                        .server()
                        .filter(view -> view.serving()
                                && view.leader()
                                        .equals(Optional.of(settings.identity().id())))
                        .map(ServerView::config),
                reachability::unreachable,
                ids -> context.questions().reports(ids).entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, answer -> answer.getValue().unreachable())),
                address -> ConnectionProbe.isSilent(address, topology.ports().election()),
                pods,
                System::nanoTime);
    }

    private static Optional<InetAddress> resolve(String host) {
        try {
            return Optional.of(InetAddress.getByName(host));
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }

    public void start() {
        if (isWanted) {
            reachability.start();
            marker.start();
        }
    }

    public List<String> addresses() {
        return reachability.unreachable().values().stream()
                .map(InetAddress::getHostAddress)
                .toList();
    }

    @Override
    public void close() {
        marker.close();
        reachability.close();
    }
}
