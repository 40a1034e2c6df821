package io.arkeeper.systemtest.soak;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The steps of a round. They depend only on the seed, so that a failed round can be repeated.
 *
 * @param servers the number of servers at its start
 * @param defaultTicks whether members have the chart's ticks instead of the tests' short ones. Only then can a session
 *     last 40 s, and {@link IdleHolders} keep locks through each step.
 */
record Schedule(int servers, boolean defaultTicks, List<Step> steps) {

    static final int MOST = 7;

    private static final int DEFAULT_TICKS_ONCE_IN = 4; // rounds
    private static final int STEPS_WITH_DEFAULT_TICKS = 5; // each takes half a minute
    private static final List<Fault> DAMAGE = List.of(Fault.DAMAGE_STOPPED, Fault.DAMAGE_RUNNING);
    private static final int DAMAGE_ONCE_IN = 5; // steps; as two kinds among all, an hour would have too few
    private static final List<Fault> STALE_MAJORITY = List.of(Fault.OLD_VOLUME, Fault.SCALE_TO_ONE);
    private static final int STALE_MAJORITY_ONCE_IN = 8; // steps, for the same reason
    private static final int[] SIZES = {1, 3, 5};
    private static final int MOST_ONCE_IN = 16; // changes of the size, because seven members start slowly
    private static final int[] SIZES_AT_FIRST = {3, 3, 5}; // a single one has no links to cut

    /**
     * @param possible the faults that this machine can cause; if some are missing, the same seed gives other steps
     * @param faults the minimum number of faults with short ticks
     */
    static Schedule of(long seed, Set<Fault> possible, int faults) {
        Random random = new Random(seed);
        int first = SIZES_AT_FIRST[random.nextInt(SIZES_AT_FIRST.length)];
        if (seed % DEFAULT_TICKS_ONCE_IN == 0 && possible.contains(Fault.STALL_TO_LEADER)) {
            return withDefaultTicks(random, possible, first);
        }
        List<Step> steps = new ArrayList<>();
        int servers = first;
        int planned = 0;
        while (planned < faults) {
            Step step = next(random, possible.stream().sorted().toList(), servers);
            steps.add(step);
            servers = step.servers();
            planned += step.faults();
        }
        return new Schedule(first, false, List.copyOf(steps));
    }

    /**
     * Silent faults that outlast {@code syncLimit} of 10 s. The first is the one in which a follower answers its clients
     * for longest while the leader does not hear of them.
     */
    private static Schedule withDefaultTicks(Random random, Set<Fault> possible, int servers) {
        List<Fault> silent = possible.stream()
                .filter(fault -> fault.isSilent() && fault != Fault.LOSE_PACKETS && fault != Fault.SLOW_DOWN)
                .sorted()
                .toList();
        List<Step> steps = new ArrayList<>();
        steps.add(outlasting(Fault.STALL_TO_LEADER, Optional.empty(), random.nextInt(17_000, 22_000), servers, random));
        while (steps.size() < STEPS_WITH_DEFAULT_TICKS) {
            Fault fault = any(random, silent, servers);
            Fault other = random.nextBoolean() ? Fault.KILL_LEADER : any(random, silent, servers);
            Optional<Fault> second = random.nextInt(10) < 3 && other != fault ? Optional.of(other) : Optional.empty();
            steps.add(outlasting(fault, second, random.nextInt(12_000, 22_000), servers, random));
        }
        return new Schedule(servers, true, List.copyOf(steps));
    }

    private static Step outlasting(Fault fault, Optional<Fault> second, int millis, int servers, Random random) {
        return new Step(
                Duration.ZERO,
                fault,
                second,
                Duration.ofMillis(millis),
                true,
                OptionalInt.empty(),
                servers,
                random.nextLong());
    }

    private static Step next(Random random, List<Fault> possible, int servers) {
        List<Fault> usable =
                possible.stream().filter(kind -> kind.servers() <= servers).toList();
        List<Fault> kinds = favoured(random, DAMAGE, DAMAGE_ONCE_IN, usable)
                .or(() -> favoured(random, STALE_MAJORITY, STALE_MAJORITY_ONCE_IN, usable))
                .orElse(usable);
        Fault fault = any(random, kinds, servers);
        OptionalInt abandoned =
                fault == Fault.RESCALE ? OptionalInt.of(otherSize(random, servers)) : OptionalInt.empty();
        int to = switch (fault) {
            case SCALE -> otherSize(random, servers);
            case RESCALE -> otherSize(random, abandoned.orElseThrow()); // may be the first size again
            default -> servers;
        };
        int fewest = Math.min(to, abandoned.orElse(to));
        boolean paired = random.nextInt(10) < 4 && !fault.leavesStaleMajority();
        Fault other = any(random, possible, Math.min(servers, fewest));
        boolean survivable = fewest > servers / 2; // those that stay are a majority without those that leave
        Optional<Fault> second =
                paired && survivable && !other.isOperation() && other != fault ? Optional.of(other) : Optional.empty();
        return new Step(
                Duration.ofMillis(100 + random.nextInt(500)),
                fault,
                second,
                Duration.ofMillis(lasts(random, fault, second)),
                random.nextBoolean() || fault.isOperation() || fault == Fault.NO_NAMES,
                abandoned,
                to,
                random.nextLong());
    }

    private static Optional<List<Fault>> favoured(Random random, List<Fault> kinds, int onceIn, List<Fault> usable) {
        List<Fault> left = kinds.stream().filter(usable::contains).toList();
        return !left.isEmpty() && random.nextInt(onceIn) == 0 ? Optional.of(left) : Optional.empty();
    }

    /**
     * Faults that members notice only by a timeout must sometimes last longer than that, than a member holds connections,
     * and than a session.
     */
    private static int lasts(Random random, Fault fault, Optional<Fault> second) {
        if (fault == Fault.RESCALE) {
            return 100 + random.nextInt(3_200); // so that it is interrupted at any point
        }
        if (fault.leavesStaleMajority()) {
            return 1_000 + random.nextInt(7_000); // often long enough for those members to start and to elect
        }
        if (!fault.isSilent() && !second.map(Fault::isSilent).orElse(false)) {
            return 100 + random.nextInt(900);
        }
        return random.nextBoolean() ? 100 + random.nextInt(1_900) : 2_000 + random.nextInt(10_001);
    }

    private static Fault any(Random random, List<Fault> possible, int servers) {
        List<Fault> candidates =
                possible.stream().filter(fault -> fault.servers() <= servers).toList();
        return candidates.get(random.nextInt(candidates.size()));
    }

    private static int otherSize(Random random, int servers) {
        if (servers != MOST && random.nextInt(MOST_ONCE_IN) == 0) {
            return MOST;
        }
        int[] others = IntStream.of(SIZES).filter(size -> size != servers).toArray();
        return others[random.nextInt(others.length)];
    }
}
