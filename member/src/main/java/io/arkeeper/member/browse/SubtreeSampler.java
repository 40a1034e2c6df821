package io.arkeeper.member.browse;

import io.arkeeper.member.common.Loop;
import io.arkeeper.member.server.StoredTree;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/** Takes a {@link Census} from time to time: the longer one takes, the less often. An unchanged tree is not walked. */
public final class SubtreeSampler implements AutoCloseable {

    private static final Duration UNTIL_SERVING = Duration.ofSeconds(1);
    private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(10);
    private static final int PAUSE_PER_WORK = 200; // half a percent of a processor
    private static final int SMALL_TREE = 20_000; // znodes; such a tree is sampled for each request too

    private final Supplier<Optional<StoredTree>> trees;
    private final InstantSource clock;
    private final SampleHistory history = new SampleHistory();
    private final ReentrantLock sampling = new ReentrantLock();
    private final Loop loop;
    private Optional<Census> last = Optional.empty();
    private List<Census.Sampled> lastSample = List.of();
    private Instant lastAt = Instant.EPOCH;
    private volatile Duration pause = UNTIL_SERVING;

    /** @param trees empty while the member does not serve */
    public SubtreeSampler(Supplier<Optional<StoredTree>> trees, InstantSource clock) {
        this.trees = trees;
        this.clock = clock;
        this.loop = new Loop("subtrees", () -> pause, () -> trees.get().ifPresent(this::sample));
    }

    public void start() {
        loop.start();
    }

    Map<String, Object> between(Instant from, Instant to) {
        trees.get().filter(tree -> tree.size() <= SMALL_TREE).ifPresent(this::sample);
        return history.between(from, to);
    }

    void sample(StoredTree tree) {
        sampling.lock();
        try {
            Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
            if (last.filter(census -> census.zxid() == tree.zxid()).isEmpty()) {
                Pace pace = new Pace();
                Census census =
                        Census.take(tree, last, Duration.between(lastAt, now).abs(), pace);
                if (!tree.isServed()) {
                    return; // the tree may have been emptied during the walk
                }
                last = Optional.of(census);
                lastSample = census.sample();
                lastAt = now;
                pause = Duration.ofMillis(Math.clamp(
                        pace.worked().multipliedBy(PAUSE_PER_WORK).toMillis(),
                        SHORTEST_PAUSE.toMillis(),
                        SampleHistory.LONGEST_PAUSE.toMillis()));
            }
            history.add(now, lastSample);
        } finally {
            sampling.unlock();
        }
    }

    @Override
    public void close() {
        loop.close();
    }
}
