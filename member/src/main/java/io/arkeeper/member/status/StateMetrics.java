package io.arkeeper.member.status;

import io.arkeeper.core.ServerRole;
import io.arkeeper.member.common.Versions;
import io.arkeeper.member.metrics.Metrics;
import io.arkeeper.member.server.ServerView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** What {@code arkeeper status} shows of a member. */
public final class StateMetrics {

    private StateMetrics() {}

    /** @param lag transactions behind the leader; empty where that is not known */
    public static void register(
            Metrics metrics, BooleanSupplier ready, Supplier<Optional<ServerView>> server, Supplier<OptionalLong> lag) {
        metrics.gauge("arkeeper_ready", "1 while it serves clients, otherwise 0", () -> ready.getAsBoolean() ? 1 : 0);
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
        ifKnown(metrics, "arkeeper_epoch", "The epoch in which it serves", () -> server.get()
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
