package io.arkeeper.core.recovery;

import java.util.Optional;
import java.util.Set;

/**
 * What the operator chose explicitly.
 *
 * @param from the pod whose volume to use; empty for the best one
 * @param acceptLoss whether transactions that only other volumes hold may be lost
 * @param lost pods whose volumes are permanently lost, which the command cannot detect
 */
public record OperatorChoices(Optional<String> from, boolean acceptLoss, Set<String> lost) {

    public OperatorChoices {
        lost = Set.copyOf(lost);
    }
}
