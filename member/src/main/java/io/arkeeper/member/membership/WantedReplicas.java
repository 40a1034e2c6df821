package io.arkeeper.member.membership;

import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.membership.Scale;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/**
 * How many voters and observers Kubernetes wants, asked every two seconds. An answer stays valid until there is a
 * better one: the ConfigMap may be a minute late.
 */
public final class WantedReplicas {

    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final Scale NOT_ASKED = new Scale.Unanswered("Kubernetes was not asked yet");

    private final Function<String, Scale> scales;
    private final MemberIdentity self;
    private Optional<Scale> voters = Optional.empty();
    private Optional<Scale> observers = Optional.empty();
    private long askedNanos;

    /** @param scales asks Kubernetes how many pods a StatefulSet wants */
    public WantedReplicas(Function<String, Scale> scales, MemberIdentity self) {
        this.scales = scales;
        this.self = self;
    }

    /** Asks again if the last answers are too old. */
    void refresh() {
        if (isDue()) {
            observers = better(observers, scales.apply(self.observers()));
            refreshVoters();
        }
    }

    /** The same for the voters only. */
    public void refreshVoters() {
        if (isDue()) {
            voters = better(voters, scales.apply(self.ensemble()));
            askedNanos = System.nanoTime();
        }
    }

    private boolean isDue() {
        return voters.isEmpty() || System.nanoTime() - askedNanos > INTERVAL.toNanos();
    }

    private static Optional<Scale> better(Optional<Scale> known, Scale answer) {
        boolean isKnown = !(answer instanceof Scale.Unknown || answer instanceof Scale.Unanswered);
        return isKnown || known.isEmpty() ? Optional.of(answer) : known;
    }

    public Scale voters() {
        return voters.orElse(NOT_ASKED);
    }

    Scale observers() {
        return observers.orElseThrow();
    }

    /** Forgets all answers, once this member does not lead any more. */
    void forget() {
        voters = Optional.empty();
        observers = Optional.empty();
    }
}
