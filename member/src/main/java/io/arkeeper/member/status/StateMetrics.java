package io.arkeeper.member.status;

import io.arkeeper.core.ServerRole;
import io.arkeeper.member.config.Versions;
import io.arkeeper.member.metrics.Metrics;
import io.arkeeper.member.server.ServerView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** What {@code arkeeper status} shows of a member. */
public final class StateMetrics {

    private StateMetrics() {}

    /** @param serverNow asks the server itself, whose last transaction is newer than that in the status */
    public static void register(Metrics metrics, MemberContext context, Supplier<Optional<ServerView>> serverNow) {
        Health health = new Health(context.status()::get, System::nanoTime);
        Supplier<Optional<ServerView>> server = () -> context.status().get().server();
        LeaderLag lag = new LeaderLag(
                server,
                id -> context.questions().reports(List.of(id)).values().stream()
                        .flatMapToLong(report -> report.zxid().stream())
                        .findAny(),
                () -> serverNow.get().map(ServerView::zxid).orElse(OptionalLong.empty()),
                Thread::startVirtualThread,
                System::nanoTime);
        metrics.gauge(
                "arkeeper_ready",
                "1 while it serves clients, otherwise 0",
                () -> health.ready().yes() ? 1 : 0);
        metrics.gauge(
                "arkeeper_role",
                "1, with the role that it has now",
                List.of("role"),
                () -> Map.of(
                        List.of(server.get()
                                .map(ServerView::role)
                                .orElse(ServerRole.NONE)
                                .label()),
                        1));
        metrics.gauge(
                "arkeeper_build_info",
                "1, with the versions of Arkeeper and ZooKeeper",
                List.of("version", "zookeeper"),
                () -> Map.of(List.of(Versions.arkeeper(), Versions.zooKeeper()), 1));
        metrics.gauge(
                "arkeeper_data_differ",
                "1 while its data differ from the leader's, otherwise 0",
                () -> server.get()
                                .filter(view -> view.differsSince().isPresent())
                                .isPresent()
                        ? 1
                        : 0);
        ifKnown(
                metrics,
                "arkeeper_epoch",
                "The epoch in which it serves",
                () -> server.get()
                        .filter(ServerView::serving)
                        .map(ServerView::epoch)
                        .orElse(OptionalLong.empty()));
        ifKnown(metrics, "arkeeper_lag_transactions", "Transactions that it is behind the leader", lag);
    }

    private static void ifKnown(Metrics metrics, String name, String help, Supplier<OptionalLong> value) {
        metrics.gauge(name, help, List.of(), () -> {
            OptionalLong now = value.get();
            return now.isPresent() ? Map.of(List.<String>of(), now.getAsLong()) : Map.<List<String>, Long>of();
        });
    }
}
