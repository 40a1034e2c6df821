package io.arkeeper.systemtest.soak;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.server.util.ZxidUtils;

/**
 * Checks the lock recipe: a client has given up a lock before the next one believes that it has it, and writes that check
 * the lock's znode are committed in the order of the holders.
 *
 * <p>The first rests on time, also in plain ZooKeeper. A session expires one timeout after the leader last heard of it.
 * A member that the leader does not hear answers for up to twice {@code syncLimit}: the leader waits once, and then the
 * member. It then closes its connections, which is in time for {@link LockClient#SESSION}. So plain ZooKeeper allows two
 * holders in only two cases, which are counted and are no violation:
 *
 * <ul>
 *   <li>The member falls silent instead of closing. The client waits two thirds of the timeout from its last answer.
 *   <li>The member was frozen, and answers for another {@code syncLimit} when it continues.
 * </ul>
 *
 * Nothing excuses the order of writes.
 */
final class LockCheck {

    /** These two are the longest that {@link Setting} leads to. */
    private static final long TICK = Duration.ofMillis(500).toNanos();

    private static final long SYNC_LIMIT = 5 * TICK;
    private static final long SESSION = LockClient.SESSION.toNanos();
    private static final long READ_TIMEOUT = SESSION * 2 / 3;

    /** From a client's last answer to the earliest end of its session. A member reports its clients within a tick. */
    private static final long SAFE = SESSION - 2 * SYNC_LIMIT - TICK - LockClient.PAUSE.toNanos();

    /**
     * A time in which a client believed that it had a lock, on one connection.
     *
     * @param token the sequence number of its znode
     * @param address of its member
     * @param lastAnswer when its member last answered
     */
    record Hold(String lock, int token, long session, String address, long begin, long lastAnswer, long end) {}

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

    private LockCheck() {}

    static Result of(List<Hold> holds, List<FencedWrite> writes, List<Freeze> freezes) {
        List<String> violations = new ArrayList<>();
        long excused = 0;
        for (Hold first : holds) {
            for (Hold next : holds) {
                if (!overlap(first, next)) {
                    continue;
                }
                if (fellSilent(first, next) || wasFrozen(first, next, freezes)) {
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

    private static boolean fellSilent(Hold first, Hold next) {
        long silence = first.end() - first.lastAnswer();
        return Math.abs(silence - READ_TIMEOUT) <= TICK && next.begin() - first.lastAnswer() >= SAFE;
    }

    /** The session cannot end earlier than if the member had stopped answering when it froze. */
    private static boolean wasFrozen(Hold first, Hold next, List<Freeze> freezes) {
        return freezes.stream()
                .filter(freeze -> freeze.address().equals(first.address()))
                .map(Freeze::period)
                .anyMatch(frozen -> first.begin() <= frozen.end()
                        && first.lastAnswer() >= frozen.end()
                        && first.end() <= frozen.end() + SYNC_LIMIT + TICK
                        && next.begin() - frozen.begin() >= SAFE);
    }

    private static String twoHolders(Hold first, Hold next) {
        return ("%s had two holders: counted from when number %d got it at %s, number %d at %s got it at %d ms, was last"
                        + " answered at %d ms and gave it up at %d ms")
                .formatted(
                        first.lock(),
                        next.token(),
                        next.address(),
                        first.token(),
                        first.address(),
                        Duration.ofNanos(first.begin() - next.begin()).toMillis(),
                        Duration.ofNanos(first.lastAnswer() - next.begin()).toMillis(),
                        Duration.ofNanos(first.end() - next.begin()).toMillis());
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
