package io.arkeeper.core.life;

import io.arkeeper.core.life.Event.Kind;
import io.arkeeper.core.life.Members.Step;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Tries long random histories of all events, steps, writes and recoveries. It shortens one that breaks a promise. */
final class SeededSearch {

    private record Move(Supplier<String> text, Consumer<Life> make) {}

    private record Failure(int seed, int servers, List<Move> moves, String violation) {}

    private static final int MOST_MOVES = 800;
    private static final int MOST_ENTRIES = 28; // the end of the faults needs some more

    private final Members members;
    private final Administrator administrator;
    private final int pods;

    SeededSearch(Rules rules, int pods) {
        this.members = new Members(rules);
        this.administrator = new Administrator(members);
        this.pods = pods;
    }

    /** The first history that breaks a promise, with that promise last; or nothing. */
    List<String> trySeeds(int seeds) {
        return firstFailure(seeds).map(this::history).orElse(List.of());
    }

    /** Only the broken promise, which takes less time. */
    Optional<String> violation(int seeds) {
        return firstFailure(seeds).map(Failure::violation);
    }

    private Optional<Failure> firstFailure(int seeds) {
        for (int seed = 0; seed < seeds; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            int servers = 1 + 2 * random.nextInt(pods / 2 + 1);
            List<Move> moves = new ArrayList<>();
            try {
                walk(random, Life.installed(servers, pods), moves);
            } catch (Violation violation) {
                return Optional.of(new Failure(seed, servers, moves, violation.getMessage()));
            }
        }
        return Optional.empty();
    }

    private List<String> history(Failure failure) {
        List<Move> shortest = shortened(failure.servers(), failure.moves());
        String violation = replay(failure.servers(), shortest).orElseThrow(); // also names each step
        List<String> history =
                new ArrayList<>(List.of("seed " + failure.seed(), "install with servers=" + failure.servers()));
        shortest.forEach(move -> history.add(move.text().get()));
        history.add(violation);
        return history;
    }

    private void walk(SplittableRandom random, Life life, List<Move> moves) {
        Set<Kind> kinds = EnumSet.allOf(Kind.class);
        kinds.removeIf(_ -> random.nextInt(3) == 0);
        int calm = random.nextInt(4, 40);
        while (moves.size() < MOST_MOVES && life.promises.entries() < MOST_ENTRIES) {
            List<Event> events = random.nextInt(calm) == 0 ? Event.possible(life, kinds) : List.of();
            Move move = events.isEmpty() ? anyStep(random) : anyEvent(random, events);
            moves.add(move);
            move.make().accept(life);
            life.copyVolumes();
        }
        administrator.requireServiceAfterTheFaults(life);
    }

    /** It chooses the kind first. Otherwise nearly each event would put back one of the many earlier volumes. */
    private static Move anyEvent(SplittableRandom random, List<Event> events) {
        List<Kind> kinds = events.stream().map(Event::kind).distinct().toList();
        Kind kind = kinds.get(random.nextInt(kinds.size()));
        List<Event> ofKind =
                events.stream().filter(event -> event.kind() == kind).toList();
        Event event = ofKind.get(random.nextInt(ofKind.size()));
        return new Move(event.text(), event.happen());
    }

    /** The first step that a pod can take, from a random one on. */
    private Move anyStep(SplittableRandom random) {
        int pod = random.nextInt(pods);
        if (random.nextInt(12) == 0) {
            return new Move(
                    () -> "zk-" + pod + " proposes a write",
                    life -> members.quorum().write(life, life.pod(pod)));
        }
        if (random.nextInt(300) == 0) {
            return new Move(() -> "recover", administrator::recover);
        }
        List<Step> steps = members.steps();
        int first = random.nextInt(steps.size());
        boolean isInGracePeriod = random.nextInt(4) > 0;
        Step[] taken = {steps.get(first)};
        return new Move(() -> "zk-" + pod + " " + taken[0].text(), life -> {
            for (int offset = 0; offset < steps.size(); offset++) {
                taken[0] = steps.get((first + offset) % steps.size());
                if (!(isInGracePeriod && taken[0].equals(steps.getLast()))
                        && taken[0].take().test(life, life.pod(pod))) {
                    return;
                }
            }
        });
    }

    private List<Move> shortened(int servers, List<Move> moves) {
        List<Move> shortest = moves;
        for (int length = moves.size() / 2; length > 0; length = length * 2 / 3) {
            for (int from = shortest.size() - length; from >= 0; from = Math.min(from - 1, shortest.size() - length)) {
                List<Move> without = new ArrayList<>(shortest);
                without.subList(from, from + length).clear();
                if (replay(servers, without).isPresent()) {
                    shortest = without;
                }
            }
        }
        return shortest;
    }

    private Optional<String> replay(int servers, List<Move> moves) {
        Life life = Life.installed(servers, pods);
        try {
            for (Move move : moves) {
                move.make().accept(life);
                life.copyVolumes();
            }
            administrator.requireServiceAfterTheFaults(life);
            return Optional.empty();
        } catch (Violation violation) {
            return Optional.of(violation.getMessage());
        }
    }
}
