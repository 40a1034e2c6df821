package io.arkeeper.core.forming;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.EnsembleId;
import java.util.Optional;

/**
 * What the members of a new ensemble agree on before they elect a leader.
 *
 * @param config its first configuration
 * @param ensemble its id; empty if members run a version without ids
 */
public record NewEnsemble(EnsembleConfig config, Optional<EnsembleId> ensemble) {}
