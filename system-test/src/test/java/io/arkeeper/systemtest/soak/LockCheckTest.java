package io.arkeeper.systemtest.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.systemtest.soak.LockCheck.FencedWrite;
import io.arkeeper.systemtest.soak.LockCheck.Hold;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each violation is found, and what plain ZooKeeper does is none. Times are in milliseconds. */
final class LockCheckTest {

    private static final long MILLI = 1_000_000;
    private static final Hold NEXT = hold(2, 8_000, 20_000, 20_000);

    private static Hold hold(int token, long begin, long lastAnswer, long end) {
        return new Hold("/l", token, token, "zk-" + token, begin * MILLI, lastAnswer * MILLI, end * MILLI);
    }

    private static Freeze freeze(String member, long begin, long end) {
        return new Freeze(member, new Period(begin * MILLI, end * MILLI));
    }

    private static LockCheck.Result beforeNext(Hold first, Freeze... freezes) {
        return LockCheck.of(List.of(NEXT, first), List.of(), List.of(freezes));
    }

    @Test
    void holdersInTurnAndOfOtherLocksAreCorrect() {
        Hold other = new Hold("/other", 1, 7, "zk-1", 0, 9_000 * MILLI, 9_000 * MILLI);

        assertThat(LockCheck.of(
                        List.of(hold(1, 0, 10, 10), hold(1, 20, 7_000, 8_000), NEXT, other), List.of(), List.of()))
                .isEqualTo(new LockCheck.Result(List.of(), new LockCheck.Counts(4, 0, 0, 0)));
    }

    @Test
    void twoHoldersAreFound() {
        assertThat(beforeNext(hold(1, 0, 7_900, 8_001)).violations())
                .containsExactly(
                        "/l had two holders: counted from when number 2 got it at zk-2, number 1 at zk-1 got it at"
                                + " -8000 ms, was last answered at -100 ms and gave it up at 1 ms");
        assertThat(beforeNext(hold(1, 21_000, 22_000, 22_000)).violations())
                .as("an earlier one returns")
                .hasSize(1);
        assertThat(beforeNext(new Hold("/l", 2, 7, "zk-1", 0, MILLI, MILLI)).violations())
                .as("one number")
                .hasSize(1);
    }

    @Test
    void silenceExcusesOnlyAfterAnswersThatPlainZooKeeperMayGive() {
        assertThat(beforeNext(hold(1, 0, 4_000, 9_333)))
                .isEqualTo(new LockCheck.Result(List.of(), new LockCheck.Counts(2, 0, 0, 1)));
        assertThat(beforeNext(hold(1, 0, 7_000, 12_333)).violations())
                .as("answered for too long")
                .hasSize(1);
        assertThat(beforeNext(hold(1, 0, 5_500, 8_200)).violations())
                .as("closed too late")
                .hasSize(1);
        assertThat(beforeNext(hold(1, 0, 4_000, 12_000)).violations())
                .as("only pings were answered")
                .hasSize(1);
    }

    @Test
    void aFreezeExcusesOnlyItsMemberAndOnlyForSyncLimit() {
        Hold first = hold(1, 0, 8_200, 8_300);

        assertThat(beforeNext(first, freeze("zk-1", 1_000, 6_000)))
                .isEqualTo(new LockCheck.Result(List.of(), new LockCheck.Counts(2, 0, 0, 1)));
        assertThat(beforeNext(first, freeze("zk-3", 1_000, 6_000)).violations()).hasSize(1);
        assertThat(beforeNext(first, freeze("zk-1", 1_000, 5_000)).violations()).hasSize(1);
        assertThat(beforeNext(first, freeze("zk-1", 7_000, 8_000)).violations()).hasSize(1);
        assertThat(beforeNext(first, freeze("zk-1", 1_000, 9_000)).violations()).hasSize(1);
    }

    @Test
    void aWriteOfAnEarlierHolderIsFound() {
        List<FencedWrite> writes = List.of(
                new FencedWrite("/l", 1, 7, 0),
                new FencedWrite("/l", 2, 6, 0),
                new FencedWrite("/l", 1, 5, 0),
                new FencedWrite("/other", 1, 8, 0));

        assertThat(LockCheck.of(List.of(), writes, List.of()).violations())
                .containsExactly("/l: number 1 wrote at 0x7, after number 2");
    }

    @Test
    void onlyAHoldWithWritesUnderTwoLeadersOutlivedAnElection() {
        List<FencedWrite> writes =
                List.of(new FencedWrite("/l", 1, 5, MILLI), new FencedWrite("/l", 1, (1L << 32) + 1, 9 * MILLI));

        assertThat(LockCheck.of(List.of(hold(1, 0, 10, 10)), writes, List.of())
                        .counts()
                        .kept())
                .isOne();
        assertThat(LockCheck.of(List.of(hold(1, 0, 2, 2), hold(1, 8, 10, 10)), writes, List.of())
                        .counts()
                        .kept())
                .isZero();
    }
}
