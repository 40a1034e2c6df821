package io.arkeeper.member.healing;

import io.arkeeper.core.Cause;
import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.Obstacle;
import io.arkeeper.core.healing.ProvenDifference;
import io.arkeeper.core.healing.TreeGroups;
import io.arkeeper.member.server.LiveDatabase;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps clients away from the member while a {@link ProvenDifference} holds.
 *
 * <p>Only the thread that compares the trees changes it. Any thread may ask for the {@link #obstacle}.
 */
final class ClientRefusal {

    private static final Logger LOG = LoggerFactory.getLogger(ClientRefusal.class);

    private final MemberIdentity self;
    private volatile Optional<ProvenDifference> proof = Optional.empty();

    ClientRefusal(MemberIdentity self) {
        this.self = self;
    }

    void onConfirmed(TreeGroups comparison, EnsembleConfig config, LiveDatabase live) {
        set(ProvenDifference.of(self.id(), comparison, config, System.nanoTime()), live);
    }

    /** Call it regularly, also between terms. */
    void expire(EnsembleConfig config, LiveDatabase live) {
        set(proof.filter(last -> last.holdsAt(System.nanoTime(), config)), live);
    }

    private void set(Optional<ProvenDifference> next, LiveDatabase live) {
        if (next.isPresent() != proof.isPresent()) {
            live.refuseClients(next.isPresent());
            next.ifPresentOrElse(
                    found -> LOG.error("{}", sentence(found)),
                    () -> LOG.warn("accepts clients again, because no quorum shows another tree now"));
        }
        proof = next;
    }

    Optional<Obstacle> obstacle() {
        return proof.map(found -> new Obstacle(Cause.DATA_DIFFER, sentence(found)));
    }

    private String sentence(ProvenDifference found) {
        return "refuses clients, because its data differ from those of a quorum (%s); run 'arkeeper doctor'"
                .formatted(found.agreeing().stream().map(self::podName).collect(Collectors.joining(", ")));
    }
}
