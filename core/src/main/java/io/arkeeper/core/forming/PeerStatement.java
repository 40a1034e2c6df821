package io.arkeeper.core.forming;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.disk.DiskContent;
import java.util.List;
import java.util.Optional;

/** What is known of a peer: its answer, or why there is none. A peer that does not answer never counts as empty. */
public sealed interface PeerStatement {

    /** @param reason why there is no answer, e.g. {@code its name does not resolve} */
    record Silent(String reason) implements PeerStatement {}

    /**
     * @param content what its volume holds
     * @param servers how many servers the peer expects the ensemble to have
     * @param config the configuration it runs or would start with, if it has one
     * @param serving whether it serves clients as part of a quorum right now
     * @param ensemble the ensemble of its volume, or the id that its empty volume proposes; empty if that is unknown
     * @param replaces the ids of the ensembles that a restore has replaced by its own; known only while it serves
     */
    record Answered(
            DiskContent content,
            int servers,
            Optional<EnsembleConfig> config,
            boolean serving,
            Optional<EnsembleId> ensemble,
            List<String> replaces)
            implements PeerStatement {

        public Answered(
                DiskContent content,
                int servers,
                Optional<EnsembleConfig> config,
                boolean serving,
                Optional<EnsembleId> ensemble) {
            this(content, servers, config, serving, ensemble, List.of());
        }

        /** Whether it belongs to an ensemble that exists. */
        public boolean knowsOfAnEnsemble() {
            return serving || !content.neverServed();
        }

        /** Whether it belongs to another ensemble than {@code own}; no where either is unknown. */
        public boolean belongsToOtherEnsembleThan(Optional<EnsembleId> own) {
            return knowsOfAnEnsemble() && own.isPresent() && ensemble.isPresent() && !ensemble.equals(own);
        }
    }

    /** Whether it says that it holds data of another ensemble than {@code own}, which must never be mixed. */
    default boolean holdsDataOfOtherEnsembleThan(Optional<EnsembleId> own) {
        return this instanceof Answered answer
                && answer.content().isDatabase()
                && answer.belongsToOtherEnsembleThan(own);
    }

    /** Whether it has its configuration only from other members, which may have been of another ensemble. */
    default boolean awaitsSync() {
        return this instanceof Answered answer && answer.content() == DiskContent.AWAITING_SYNC && !answer.serving();
    }

    /** Its configuration, if that is known to be one of {@code ensemble}. */
    default Optional<EnsembleConfig> configOf(Optional<EnsembleId> ensemble) {
        return this instanceof Answered answer
                        && ensemble.isPresent()
                        && ensemble.equals(answer.ensemble())
                        && !awaitsSync()
                ? answer.config()
                : Optional.empty();
    }

    /** Whether it does not serve, and holds data that do not name their ensemble. */
    default boolean waitsWithDataWithoutIdentity() {
        return this instanceof Answered answer
                && !answer.serving()
                && answer.content().isDatabase()
                && answer.ensemble().isEmpty();
    }

    /** Whether it says that it serves clients as part of a quorum right now. */
    default boolean serves() {
        return this instanceof Answered answer && answer.serving();
    }
}
