package io.arkeeper.core.start;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.Obstacle;
import io.arkeeper.core.Verdict;
import io.arkeeper.core.forming.NewEnsemble;
import java.util.Optional;

/** What a starting member does next. */
public sealed interface StartDecision {

    /** Start with the data and the configuration on the volume. */
    record Restart(ServerConfig config, String reason) implements StartDecision {}

    /**
     * Start without a vote, and let the leader send the data.
     *
     * @param ensemble the one that the volume belongs to from now on, where that is known
     */
    record Join(ServerConfig config, Optional<EnsembleId> ensemble) implements StartDecision {}

    /** Write the first configuration to the volume, and start once {@code mayElect} says yes. */
    record Form(NewEnsemble newEnsemble, Verdict mayElect) implements StartDecision {}

    /** Move the data aside, and decide again. */
    record SetAside(String reason) implements StartDecision {}

    /** Change nothing, and ask again. */
    record Wait(Obstacle obstacle) implements StartDecision {}

    /**
     * The configuration of a starting server.
     *
     * @param first the one that ZooKeeper reads from its file, which must have an entry for the member
     * @param newest the committed one, which replaces it before the first election if its version is higher
     */
    record ServerConfig(EnsembleConfig first, EnsembleConfig newest) {

        public static ServerConfig of(EnsembleConfig only) {
            return new ServerConfig(only, only);
        }
    }
}
