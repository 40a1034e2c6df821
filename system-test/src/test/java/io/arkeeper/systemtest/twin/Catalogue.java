package io.arkeeper.systemtest.twin;

import io.arkeeper.systemtest.twin.Disturbance.Cause;
import io.arkeeper.systemtest.twin.Disturbance.What;
import io.arkeeper.systemtest.twin.Disturbance.When;
import io.arkeeper.systemtest.twin.Disturbance.Where;
import io.arkeeper.systemtest.twin.Disturbance.With;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Draws a disturbance from a seed. */
final class Catalogue {

    /** Mostly short, so that an hour sees many cases. 12 s exceed {@code syncLimit}, and 40 s fail a liveness probe. */
    private static final List<Integer> SECONDS = List.of(3, 3, 3, 3, 12, 12, 12, 12, 12, 40);

    private static final List<With> SETUPS = List.of(
            With.DEFAULTS, With.DEFAULTS, With.DEFAULTS, With.NO_FORCE_SYNC, With.LOG_VOLUME, With.SINGLE_SERVER);

    private Catalogue() {}

    static Disturbance draw(long seed) {
        RandomGenerator random = new SplittableRandom(seed); // unlike Random, it differs at once for consecutive seeds
        With with = any(SETUPS, random);
        boolean isSingle = with == With.SINGLE_SERVER;
        When when = any(
                Stream.of(When.values())
                        .filter(moment -> !(isSingle && moment.needsPeers()))
                        .toList(),
                random);
        List<What> whats = Stream.generate(() -> any(List.of(What.values()), random))
                .filter(what -> !(isSingle && what == What.LOST_PACKETS)) // only packets of peers are lost
                .distinct()
                .limit(random.nextInt(4) == 0 ? 1 : 2)
                .toList();
        List<Cause> causes = whats.stream()
                .map(what -> new Cause(what, isSingle ? Where.LEADER : any(List.of(Where.values()), random)))
                .toList();
        boolean inTurn = causes.size() > 1 && random.nextInt(4) == 0;
        boolean waitsUntilNoticed = inTurn && whats.getFirst().deletesFiles() && random.nextBoolean();
        Duration duration = waitsUntilNoticed ? Disturbance.UNTIL_NOTICED : Duration.ofSeconds(any(SECONDS, random));
        return new Disturbance(causes, inTurn, when, with, duration);
    }

    private static <T> T any(List<T> candidates, RandomGenerator random) {
        return candidates.get(random.nextInt(candidates.size()));
    }
}
