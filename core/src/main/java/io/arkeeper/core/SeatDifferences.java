package io.arkeeper.core;

import java.util.ArrayList;
import java.util.List;

/**
 * The differences between a member's entry in the configuration and its settings, and which of the two applies.
 *
 * <p>An entry is written once, when the member is added. An upgrade that changes names or ports later changes only the
 * settings: the members keep using the entries, while Services and network policies use the settings. The client port
 * is no difference: each member opens the one of its settings, and clients do not see the other.
 */
public final class SeatDifferences {

    private SeatDifferences() {}

    /**
     * One clause for each difference, none if they agree.
     *
     * @param seat in the configuration that the member starts with
     * @param settings the seat that its settings would give it
     */
    public static List<String> between(Seat seat, Seat settings) {
        List<String> clauses = new ArrayList<>();
        if (!seat.host().equals(settings.host())) {
            clauses.add("its name is %s in the configuration and %s in its settings, and the members use the first"
                    .formatted(seat.host(), settings.host()));
        }
        port("serverPort", seat.quorumPort(), settings.quorumPort(), clauses);
        port("leaderElectionPort", seat.electionPort(), settings.electionPort(), clauses);
        return List.copyOf(clauses);
    }

    private static void port(String name, int seat, int settings, List<String> clauses) {
        if (seat != settings) {
            clauses.add("%s is %d in the configuration and %d in its settings, and the members use the first"
                    .formatted(name, seat, settings));
        }
    }
}
