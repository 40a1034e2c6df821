package io.arkeeper.core.healing;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.MemberId;
import java.util.Optional;

/**
 * What another member says, as far as healing needs it.
 *
 * @param leader the one behind which it serves, also if it refuses clients; empty if it does not serve
 * @param isRestoring whether it takes part in a restore
 * @param digests empty until it has caught up
 * @param storedBytes the size of its tree as a snapshot
 */
public record Peer(
        Optional<MemberId> leader,
        Optional<EnsembleConfig> config,
        Optional<EnsembleId> ensemble,
        boolean isRestoring,
        String version,
        Optional<TreeDigests> digests,
        long storedBytes) {

    boolean serves() {
        return leader.isPresent();
    }
}
