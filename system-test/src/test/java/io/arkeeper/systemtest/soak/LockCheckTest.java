package io.arkeeper.systemtest.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.systemtest.soak.LockCheck.FencedWrite;
import io.arkeeper.systemtest.soak.LockCheck.Hold;
import io.arkeeper.systemtest.soak.Outage.Kind;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each violation is found, and what plain ZooKeeper does is none. Times are in milliseconds. */
final class LockCheckTest {

    private static final long MILLI = 1_000_000;
    private static final Duration SESSION = Duration.ofSeconds(18);
    private static final Duration SYNC_LIMIT = Duration.ofSeconds(10);
    private static final LockCheck WITHOUT_FAULTS = new LockCheck(List.of(), SYNC_LIMIT);
    private static final Hold NEXT = hold(2, 8_000, 20_000);

    private static Hold hold(int token, long begin, long end) {
        return new Hold("/l", token, token, SESSION, "zk-" + token, begin * MILLI, end * MILLI);
    }

    private static Outage outage(Kind kind, long begin, long end) {
        return new Outage("zk-1", kind, new Period(begin * MILLI, end * MILLI));
    }

    private static List<String> beforeNext(Hold first) {
        return WITHOUT_FAULTS.of(List.of(NEXT, first), List.of()).violations();
    }

    /** Whether the next holder may get the lock at this time, while a client of zk-1 keeps it. */
    private static boolean isExcused(long next, Outage... outages) {
        LockCheck.Result result = new LockCheck(List.of(outages), SYNC_LIMIT)
                .of(List.of(hold(1, -5_000, 60_000), hold(2, next, next)), List.of());
        assertThat(result.violations().size() + result.counts().excused()).isOne();
        return result.violations().isEmpty();
    }

    @Test
    void holdersInTurnAndOfOtherLocksAreCorrect() {
        Hold other = new Hold("/other", 1, 7, SESSION, "zk-1", 0, 9_000 * MILLI);

        assertThat(WITHOUT_FAULTS.of(List.of(hold(1, 0, 10), hold(1, 20, 8_000), NEXT, other), List.of()))
                .isEqualTo(new LockCheck.Result(List.of(), new LockCheck.Counts(4, 0, 0, 0)));
    }

    @Test
    void twoHoldersAreFound() {
        assertThat(beforeNext(hold(1, 0, 8_001)))
                .containsExactly(
                        "/l had two holders: counted from when number 2 got it at zk-2, number 1 at zk-1, with a session"
                                + " of 18 s, got it at -8000 ms and gave it up at 1 ms; faults of its member: []");
        assertThat(beforeNext(hold(1, 21_000, 22_000)))
                .as("an earlier one returns")
                .hasSize(1);
        assertThat(beforeNext(new Hold("/l", 2, 7, SESSION, "zk-1", 0, MILLI)))
                .as("one number")
                .hasSize(1);
    }

    @Test
    void aCutExcusesOnlyItsFollowerAndOnlyUntilPlainZooKeeperCloses() {
        Outage cut = outage(Kind.CUT_FROM_LEADER, 0, 30_000);
        Outage dropped = outage(Kind.DROPPED_TO_LEADER, 0, 30_000);

        assertThat(isExcused(9_000, cut)).isTrue();
        assertThat(isExcused(12_000, cut)).isFalse();
        assertThat(isExcused(-1, cut)).isFalse();
        assertThat(isExcused(9_000, new Outage("zk-3", cut.kind(), cut.period())))
                .isFalse();
        assertThat(isExcused(19_000, dropped)).isTrue();
        assertThat(isExcused(22_000, dropped)).isFalse();
    }

    @Test
    void silenceExcusesOnlyAfterAnswersThatPlainZooKeeperMayGive() {
        Outage cut = outage(Kind.CUT_FROM_LEADER, 0, 30_000);

        assertThat(isExcused(20_000, cut, outage(Kind.SILENT, 9_000, 30_000))).isTrue();
        assertThat(isExcused(23_000, cut, outage(Kind.SILENT, 9_000, 30_000))).isFalse();
        assertThat(isExcused(20_000, cut, outage(Kind.SILENT, 12_000, 30_000))).isFalse();
        assertThat(isExcused(10_000, outage(Kind.SILENT, 9_000, 30_000))).isFalse();
    }

    @Test
    void aFreezeExcusesForSyncLimitIfTheClientOutlastsIt() {
        assertThat(isExcused(17_000, outage(Kind.FROZEN, 0, 8_000))).isTrue();
        assertThat(isExcused(20_000, outage(Kind.FROZEN, 0, 8_000))).isFalse();
        assertThat(isExcused(17_000, outage(Kind.FROZEN, 0, 15_000))).isFalse();
    }

    @Test
    void aWriteOfAnEarlierHolderIsFound() {
        List<FencedWrite> writes = List.of(
                new FencedWrite("/l", 1, 7, 0),
                new FencedWrite("/l", 2, 6, 0),
                new FencedWrite("/l", 1, 5, 0),
                new FencedWrite("/other", 1, 8, 0));

        assertThat(WITHOUT_FAULTS.of(List.of(), writes).violations())
                .containsExactly("/l: number 1 wrote at 0x7, after number 2");
    }

    @Test
    void onlyAHoldWithWritesUnderTwoLeadersOutlivedAnElection() {
        List<FencedWrite> writes =
                List.of(new FencedWrite("/l", 1, 5, MILLI), new FencedWrite("/l", 1, (1L << 32) + 1, 9 * MILLI));

        assertThat(WITHOUT_FAULTS.of(List.of(hold(1, 0, 10)), writes).counts().kept())
                .isOne();
        assertThat(WITHOUT_FAULTS
                        .of(List.of(hold(1, 0, 2), hold(1, 8, 10)), writes)
                        .counts()
                        .kept())
                .isZero();
    }
}
