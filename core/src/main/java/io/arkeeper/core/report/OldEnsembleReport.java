package io.arkeeper.core.report;

import io.arkeeper.core.json.JsonObject;
import io.arkeeper.core.json.Tree;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The old ensemble as one member sees it.
 *
 * @param servers by id
 * @param voters the ids of those that vote
 * @param leader the one from which the member receives transactions
 * @param lagMillis how long the member's last marker took through the leader's queue of transactions
 * @param problem why the member cannot follow with the order that it has
 */
public record OldEnsembleReport(
        Map<Long, OldState> servers,
        Set<Long> voters,
        Optional<Long> leader,
        Optional<Long> lagMillis,
        Coverage coverage,
        Optional<String> problem)
        implements JsonObject {
    public static final OldEnsembleReport UNSEEN = new OldEnsembleReport(
            Map.of(), Set.of(), Optional.empty(), Optional.empty(), Coverage.UNKNOWN, Optional.empty());

    public OldEnsembleReport {
        servers = Collections.unmodifiableMap(new TreeMap<>(servers));
        voters = Collections.unmodifiableSet(new TreeSet<>(voters));
    }

    /** Whether so many voters have ended that the others cannot commit. */
    public boolean lacksMajority() {
        return !voters.isEmpty() && !isMajority(state -> !state.hasEnded());
    }

    /** Whether it could acknowledge a write now. A server that cannot be seen may be in any state. */
    public boolean mayServe() {
        return isMajority(state -> !state.hasEnded() && state != OldState.LOOKING)
                && Stream.of(OldState.LEADING, OldState.SILENT, OldState.UNREACHABLE)
                        .anyMatch(servers::containsValue);
    }

    /** Whether a server leads and enough others are there. */
    public boolean hasLeader() {
        return servers.containsValue(OldState.LEADING) && mayServe();
    }

    /** Whether no server runs, and those that cannot be reached are too few to serve behind a broken link. */
    public boolean isStopped() {
        return !voters.isEmpty() && !anyRuns() && !isMajority(state -> state != OldState.STOPPED);
    }

    public boolean anyRuns() {
        return servers.values().stream().anyMatch(OldState::runs);
    }

    private boolean isMajority(Predicate<OldState> counts) {
        return voters.stream()
                        .map(id -> servers.getOrDefault(id, OldState.UNREACHABLE))
                        .filter(counts)
                        .count()
                > voters.size() / 2;
    }

    /** For example {@code 1 stopped, 2 leading, 3 following}. */
    public String states() {
        return servers.entrySet().stream()
                .map(server -> server.getKey() + " " + server.getValue().name().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(", "));
    }

    static OldEnsembleReport from(Tree fields) {
        Tree states = fields.requiredTree("servers");
        Map<Long, OldState> servers = fields.parse(
                "servers",
                "states by id",
                () -> states.keys().stream()
                        .collect(Collectors.toMap(Long::valueOf, id -> states.constant(id, OldState.class))));
        Set<Long> voters = fields.parse(
                "voters",
                "ids",
                () -> fields.items("voters").stream()
                        .map(id -> Long.valueOf(id.toString()))
                        .collect(Collectors.toSet()));
        return fields.as(OldEnsembleReport.class, Map.of("servers", servers, "voters", voters));
    }
}
