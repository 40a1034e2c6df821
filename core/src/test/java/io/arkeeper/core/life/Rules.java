package io.arkeeper.core.life;

import io.arkeeper.core.MemberId;
import io.arkeeper.core.election.Progress;
import io.arkeeper.core.election.RecordGuard;
import io.arkeeper.core.forming.PeerStatement;
import io.arkeeper.core.membership.Planner;
import io.arkeeper.core.start.StartDecision;
import io.arkeeper.core.start.Starting;
import java.util.Optional;
import java.util.SortedMap;

/** The real rules, of which a test can replace some by flawed ones. */
interface Rules {

    Rules REAL = new Rules() {};

    static Rules planning(Planner planner) {
        return new Rules() {
            @Override
            public Planner planner() {
                return planner;
            }
        };
    }

    default StartDecision decide(Starting starting, SortedMap<MemberId, PeerStatement> answers) {
        return starting.decide(answers);
    }

    default boolean counts(RecordGuard guard, Progress own, Progress candidate) {
        return guard.counts(own, candidate);
    }

    default Optional<Long> usedEpoch(RecordGuard guard) {
        return guard.usedEpoch();
    }

    default boolean looksForRivals() {
        return true;
    }

    default boolean letsEmptyVolumesVote() {
        return false;
    }

    default Planner planner() {
        return Planner.REAL;
    }
}
