package io.arkeeper.member.healing;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.Obstacle;
import io.arkeeper.core.Verdict;
import io.arkeeper.core.healing.ProvenDifference;
import io.arkeeper.core.healing.RepairKind;
import io.arkeeper.core.healing.SelfResync;
import io.arkeeper.core.healing.TreeGroups;
import io.arkeeper.member.common.Loop;
import io.arkeeper.member.config.Versions;
import io.arkeeper.member.disk.DiskOrder.OwnRepair;
import io.arkeeper.member.disk.MemberDisk;
import io.arkeeper.member.server.LiveDatabase;
import io.arkeeper.member.server.ServerView;
import io.arkeeper.member.status.MemberContext;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the member's tree with those of the voters again and again. It tells the {@link ClientRefusal} each confirmed result, and
 * orders a resync where {@link SelfResync} allows it.
 */
public final class TreeComparison implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(TreeComparison.class);
    private static final Duration QUICK_INTERVAL = Duration.ofMillis(500);
    private static final Duration USUAL_INTERVAL = Duration.ofSeconds(10);
    private static final Duration REFUSING_INTERVAL = ProvenDifference.VALID_FOR.dividedBy(5);
    private static final int QUICK_TURNS = 30; // after a term has begun or the result has changed, until all agree
    private static final int REPETITIONS = 3;

    private final Healing healing;
    private final MemberContext context;
    private final OwnResync resync;
    private final ClientRefusal refusal;
    private final Supplier<Optional<LiveDatabase>> database;
    private final Loop loop = new Loop("tree-comparison", QUICK_INTERVAL, this::turn);

    // Only the loop's thread uses these.
    private long epoch = -1;
    private int quickTurns;
    private long nextNanos = System.nanoTime();
    private Optional<TreeGroups> last = Optional.empty();
    private int repeated;

    public TreeComparison(Healing healing, MemberDisk disk, Supplier<Optional<LiveDatabase>> database) {
        this.healing = healing;
        this.context = healing.context();
        this.resync = new OwnResync(healing, disk);
        this.refusal = new ClientRefusal(context.self());
        this.database = database;
    }

    public void start() {
        loop.start();
    }

    /** Present while the member refuses clients. Any thread may ask. */
    public Optional<Obstacle> refusal() {
        return refusal.obstacle();
    }

    private void turn() {
        Optional<LiveDatabase> live = database.get();
        live.ifPresent(running -> context.status().get().config().ifPresent(config -> refusal.expire(config, running)));
        Optional<ServerView> view = context.status().get().server().filter(ServerView::serving);
        if (live.isEmpty() || view.isEmpty() || context.stop().isGiven()) {
            return;
        }
        if (view.get().epoch().orElse(-1) != epoch) {
            epoch = view.get().epoch().orElse(-1);
            quickTurns = QUICK_TURNS;
        }
        if (quickTurns > 0 || System.nanoTime() - nextNanos >= 0) {
            quickTurns = Math.max(0, quickTurns - 1);
            compare(live.get(), view.get().config());
            nextNanos = System.nanoTime() + (refusal().isPresent() ? REFUSING_INTERVAL : USUAL_INTERVAL).toNanos();
        }
    }

    private void compare(LiveDatabase live, EnsembleConfig config) {
        Set<MemberId> voters = config.voters();
        MemberId self = context.self().id();
        SelfResync decision = resync.ask();
        Optional<TreeGroups> found =
                live.digests().flatMap(own -> TreeGroups.of(self, Versions.arkeeper(), own, voters, decision.peers()));
        if (found.isEmpty()) {
            if (voters.equals(Set.of(self))) {
                quickTurns = 0;
                healing.compared(Optional.empty());
            }
            return;
        }
        TreeGroups comparison = found.get();
        repeated = last.filter(comparison::repeats).isPresent() ? repeated + 1 : 1;
        last = found;
        if (!comparison.differs()) {
            healing.compared(found);
            refusal.onConfirmed(comparison, config, live);
            live.lineage().compared(comparison, self, voters);
            if (comparison.allAgree(voters)) {
                live.agreedAt(Long.decode(comparison.zxid()));
                quickTurns = 0;
            }
        } else if (repeated < REPETITIONS) {
            quickTurns = Math.max(quickTurns, REPETITIONS);
        } else {
            refusal.onConfirmed(comparison, config, live);
            differs(comparison, decision, live);
        }
    }

    private void differs(TreeGroups comparison, SelfResync decision, LiveDatabase live) {
        String groups = comparison.groups().stream()
                .map(group -> group.stream().map(context.self()::podName).collect(Collectors.joining(", ")))
                .collect(Collectors.joining(" | "));
        if (repeated == REPETITIONS) {
            LOG.error(
                    "the members' trees differ at transaction {}; those that agree are: {}", comparison.zxid(), groups);
        }
        healing.compared(Optional.of(comparison));
        if (comparison.groups().getFirst().contains(context.self().id())) {
            return;
        }
        Map<MemberId, String> majority = comparison.largestGroup();
        String reason =
                "its tree differed from that of a majority at transaction %s (%s)".formatted(comparison.zxid(), groups);
        Verdict verdict = decision.afterDifference(comparison, live.lineage().get());
        if (resync.order(new OwnRepair(RepairKind.DATA_DIFFERED, reason, majority, false, false), decision, verdict)) {
            close();
        }
    }

    @Override
    public void close() {
        loop.close();
    }
}
