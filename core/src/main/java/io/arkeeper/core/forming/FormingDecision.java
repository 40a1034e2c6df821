package io.arkeeper.core.forming;

import io.arkeeper.core.Cause;
import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.EnsembleId;
import java.util.Optional;

/** What a member without data does next. */
public sealed interface FormingDecision {

    /**
     * Form a new ensemble with the other voters of its configuration: write it to the volume, and elect a leader as
     * soon as {@link Forming#mayElect} allows it.
     */
    record Form(NewEnsemble newEnsemble) implements FormingDecision {}

    /**
     * Let the leader send the data. The member has no vote until then: it is outside the configuration, or a voter
     * whose empty volume does not count.
     *
     * @param config the newest one that is known
     * @param ensemble the one that is joined, as reported by the members that serve; empty while none does, because it
     *     is then not known yet which ensemble syncs the volume
     */
    record Join(EnsembleConfig config, Optional<EnsembleId> ensemble) implements FormingDecision {}

    /**
     * Ask again later.
     *
     * @param cause what keeps it from serving
     * @param reason what it waits for, one sentence
     */
    record Wait(Cause cause, String reason) implements FormingDecision {}
}
