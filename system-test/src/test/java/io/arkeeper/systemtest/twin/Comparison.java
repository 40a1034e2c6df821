package io.arkeeper.systemtest.twin;

import io.arkeeper.systemtest.twin.Disturbance.With;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides whether members are worse than plain servers. Sessions and connections depend on timing, and decide nothing. */
record Comparison(Disturbance disturbance, Outcome members, Outcome plain) {

    boolean isFinding() {
        return losesMore() || servesLess();
    }

    /** Without {@code fsync}, chance decides how many writes a server loses. */
    boolean losesMore() {
        return disturbance.with() != With.NO_FORCE_SYNC && members.lostWrites() > plain.lostWrites();
    }

    boolean servesLess() {
        return hasMoreDown() && excuse().isEmpty();
    }

    Optional<Excuse> excuse() {
        return Stream.of(Excuse.values())
                .filter(excuse -> hasMoreDown() && excuse.applies(this))
                .findFirst();
    }

    private boolean hasMoreDown() {
        return members.down().size() > plain.down().size();
    }

    String inWords() {
        String verdict = isFinding()
                ? "WORSE"
                : excuse().map(excuse -> "excused, because " + excuse.reason()).orElse("not worse");
        return "%s; members: %s; plain: %s".formatted(verdict, members.inWords(), plain.inWords());
    }
}
