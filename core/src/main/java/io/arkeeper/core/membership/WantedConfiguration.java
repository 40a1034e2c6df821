package io.arkeeper.core.membership;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.Topology;
import java.util.Optional;

/**
 * The configuration the leader works towards.
 *
 * @param wanted empty if there is none; then the membership stays as it is
 * @param reason why there is none, or where it comes from
 */
public record WantedConfiguration(Optional<EnsembleConfig> wanted, String reason) {

    /**
     * The StatefulSets are asked first, because a ConfigMap takes up to a minute to reach a pod, and {@code kubectl
     * scale} changes no ConfigMap.
     *
     * <p>While there is no answer, the ConfigMap may add a member and removes none: it may not contain members that
     * {@code kubectl scale} has added.
     *
     * @param topology with the sizes in the mounted ConfigMap
     * @param now the configuration in force
     * @param voters of their StatefulSet
     * @param observers of theirs, which does not exist where none are wanted
     */
    public static WantedConfiguration of(Topology topology, EnsembleConfig now, Scale voters, Scale observers) {
        return switch (voters) {
            case Scale.Deleted deleted -> none("the StatefulSet was deleted");
            case Scale.Replicas(int count) when count == 0 -> none("everything is scaled to zero");
            case Scale.Replicas(int count) -> sized(topology, now, count, observers, "the StatefulSet");
            case Scale.Unknown unknown -> sized(topology, now, topology.servers(), observers, "the ConfigMap");
            case Scale.Unanswered(String reason)
            when topology.servers() < now.voters().size() ->
                none("the ConfigMap wants %d, but the StatefulSet could not be read (%s)"
                        .formatted(topology.servers(), reason));
            case Scale.Unanswered unanswered -> sized(topology, now, topology.servers(), observers, "the ConfigMap");
        };
    }

    private static WantedConfiguration sized(
            Topology topology, EnsembleConfig now, int servers, Scale observers, String source) {
        int observing = switch (observers) {
            case Scale.Deleted deleted -> 0;
            case Scale.Replicas(int count) -> count;
            case Scale.Unknown unknown -> topology.observers();
            case Scale.Unanswered unanswered ->
                Math.max(topology.observers(), now.observers().size());
        };
        try {
            Topology sized = topology.withServers(servers).withObservers(observing);
            return new WantedConfiguration(
                    Optional.of(sized.wantedConfig()), "%s wants %d%s".formatted(source, servers, also(observing)));
        } catch (InvalidSetting e) {
            return none(e.getMessage());
        }
    }

    private static String also(int observers) {
        return switch (observers) {
            case 0 -> "";
            case 1 -> ", and 1 observer";
            default -> ", and %d observers".formatted(observers);
        };
    }

    private static WantedConfiguration none(String why) {
        return new WantedConfiguration(Optional.empty(), why + "; the membership stays as it is");
    }
}
