package io.arkeeper.systemtest.soak;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.zookeeper.server.util.ZxidUtils;

/**
 * Checks the lock recipe: a client has given up a lock before the next one believes that it has it, and writes that check
 * the lock's znode are committed in the order of the holders.
 *
 * <p>The first rests on time, also in plain ZooKeeper. A session expires one timeout after the leader last heard of it,
 * and a member that the leader does not hear keeps answering pings until it notices that. So two holders are counted,
 * and are no violation, only if the next one has the lock before plain ZooKeeper would have disconnected the first:
 *
 * <ul>
 *   <li>A follower that is cut from its leader closes its connections after {@code syncLimit}, or after twice that
 *       time if its packets are dropped. An idle session can end after two thirds of its timeout, so with a
 *       {@code syncLimit} of 10 s this concerns sessions below about 16 s.
 *   <li>A member that was frozen answers for another {@code syncLimit} when it continues.
 *   <li>If such a member falls silent instead of closing, its client waits for two thirds of the session timeout.
 * </ul>
 *
 * <p>A leader that is cut from its majority also answers for {@code syncLimit}, but that excuses nothing. It commits no
 * end of a session, and plain ZooKeeper elects its successor only after the same time. Nothing excuses the order of
 * writes.
 */
final class LockCheck {

    /** For a busy machine to notice a timeout and to close a connection. */
    private static final long CLOSING = Duration.ofSeconds(1).toNanos();

    /**
     * A time in which a client believed that it had a lock, on one connection.
     *
     * @param token grows from one holder of the lock to the next
     * @param timeout of its session
     * @param address of its member
     */
    record Hold(String lock, int token, long session, Duration timeout, String address, long begin, long end) {

        /** The silence after which ZooKeeper's library disconnects. */
        long readTimeout() {
            return timeout.toNanos() * 2 / 3;
        }
    }

    /** An acknowledged write in one transaction with a check that the holder's znode exists. */
    record FencedWrite(String lock, int token, long zxid, long acknowledged) {}

    /**
     * @param kept the holds with writes under more than one leader, which therefore outlived an election
     * @param excused the times that there were two holders, as plain ZooKeeper allows
     */
    record Counts(long holds, long kept, long writes, long excused) {

        static final Counts NOTHING = new Counts(0, 0, 0, 0);

        Counts plus(Counts other) {
            return new Counts(holds + other.holds, kept + other.kept, writes + other.writes, excused + other.excused);
        }
    }

    record Result(List<String> violations, Counts counts) {}

    private final List<Outage> outages;
    private final long syncLimit;

    LockCheck(List<Outage> outages, Duration syncLimit) {
        this.outages = outages;
        this.syncLimit = syncLimit.toNanos();
    }

    Result of(List<Hold> holds, List<FencedWrite> writes) {
        List<String> violations = new ArrayList<>();
        long excused = 0;
        for (Hold first : holds) {
            for (Hold next : holds) {
                if (!overlap(first, next)) {
                    continue;
                }
                if (plainZooKeeperAllows(first, next)) {
                    excused++;
                } else {
                    violations.add(twoHolders(first, next));
                }
            }
        }
        violations.addAll(outOfOrder(writes));
        long kept = holds.stream().filter(hold -> epochs(hold, writes) > 1).count();
        return new Result(violations, new Counts(holds.size(), kept, writes.size(), excused));
    }

    private static boolean overlap(Hold first, Hold next) {
        return first.lock().equals(next.lock())
                && first.session() != next.session()
                && first.token() <= next.token()
                && first.end() > next.begin();
    }

    private boolean plainZooKeeperAllows(Hold first, Hold next) {
        long bothSince = Math.max(first.begin(), next.begin());
        return outagesOf(first)
                .flatMap(outage -> answersUnheard(outage, first).stream())
                .anyMatch(
                        unheard -> unheard.begin() <= bothSince && bothSince <= disconnected(first, unheard) + CLOSING);
    }

    private Stream<Outage> outagesOf(Hold hold) {
        return outages.stream().filter(outage -> outage.address().equals(hold.address()));
    }

    /** From when the leader may not hear of a client until plain ZooKeeper closes the client's connection. */
    private Optional<Period> answersUnheard(Outage outage, Hold hold) {
        long begin = outage.period().begin();
        Period untilNoticedAfterwards = new Period(begin, outage.period().end() + syncLimit);
        return switch (outage.kind()) {
            case CUT_FROM_LEADER -> Optional.of(new Period(begin, begin + syncLimit));
            case DROPPED_TO_LEADER -> Optional.of(new Period(begin, begin + 2 * syncLimit));
            case FROZEN -> Optional.of(untilNoticedAfterwards);
            // like dropped packets, from any moment of the fault on
            case LOSSY -> Optional.of(untilNoticedAfterwards).filter(_ -> hold.readTimeout() <= 2 * syncLimit);
            case SILENT -> Optional.empty();
        };
    }

    /** When a client of plain ZooKeeper is disconnected at the latest. */
    private long disconnected(Hold hold, Period unheard) {
        return outagesOf(hold)
                .filter(outage -> outage.kind() == Outage.Kind.SILENT || outage.kind() == Outage.Kind.FROZEN)
                .map(Outage::period)
                .filter(silent -> silent.begin() >= hold.begin() && silent.begin() <= unheard.end())
                .filter(silent -> silent.end() >= unheard.begin())
                .mapToLong(silent -> {
                    long timedOut = silent.begin() + hold.readTimeout();
                    return timedOut <= silent.end() ? timedOut : Math.max(timedOut, unheard.end());
                })
                .max()
                .orElse(unheard.end());
    }

    private String twoHolders(Hold first, Hold next) {
        List<String> faults = outagesOf(first)
                .filter(outage -> outage.period().begin() <= first.end()
                        && outage.period().end() >= first.begin())
                .map(outage -> "%s at %d ms"
                        .formatted(
                                outage.kind(), millisAfter(next, outage.period().begin())))
                .toList();
        return ("%s had two holders: counted from when number %d got it at %s, number %d at %s, with a session of %d s,"
                        + " got it at %d ms and gave it up at %d ms; faults of its member: %s")
                .formatted(
                        first.lock(),
                        next.token(),
                        next.address(),
                        first.token(),
                        first.address(),
                        first.timeout().toSeconds(),
                        millisAfter(next, first.begin()),
                        millisAfter(next, first.end()),
                        faults);
    }

    private static long millisAfter(Hold hold, long time) {
        return Duration.ofNanos(time - hold.begin()).toMillis();
    }

    private static List<String> outOfOrder(List<FencedWrite> writes) {
        List<String> violations = new ArrayList<>();
        Map<String, Integer> highest = new HashMap<>();
        for (FencedWrite write : writes.stream()
                .sorted(Comparator.comparingLong(FencedWrite::zxid))
                .toList()) {
            int latest = highest.merge(write.lock(), write.token(), Math::max);
            if (write.token() < latest) {
                violations.add("%s: number %d wrote at 0x%x, after number %d"
                        .formatted(write.lock(), write.token(), write.zxid(), latest));
            }
        }
        return violations;
    }

    private static long epochs(Hold hold, List<FencedWrite> writes) {
        return writes.stream()
                .filter(write -> write.lock().equals(hold.lock()) && write.token() == hold.token())
                .filter(write -> write.acknowledged() >= hold.begin() && write.acknowledged() <= hold.end())
                .map(write -> ZxidUtils.getEpochFromZxid(write.zxid()))
                .distinct()
                .count();
    }
}
