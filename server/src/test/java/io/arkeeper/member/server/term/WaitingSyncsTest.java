package io.arkeeper.member.server.term;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class WaitingSyncsTest {

    private final List<String> answered = new ArrayList<>();
    private final WaitingSyncs<String> syncs = new WaitingSyncs<>(answered::add);

    private void arriveWithNothingOutstanding(long now, String sync, boolean isConfirmed) {
        syncs.onArrived(now, sync, isConfirmed);
        syncs.onOrdered();
    }

    @Test
    void aHeartbeatFromBeforeTheRequestProvesNothing() {
        arriveWithNothingOutstanding(10, "a", false);

        syncs.advance(11, 9);
        assertThat(answered).isEmpty();

        syncs.advance(12, 11);
        assertThat(answered).containsExactly("a");
    }

    @Test
    void thoseThatArriveDuringAHeartbeatShareTheNextOne() {
        arriveWithNothingOutstanding(10, "a", false);
        assertThat(syncs.advance(10, 0)).isTrue();
        arriveWithNothingOutstanding(11, "b", false);
        assertThat(syncs.advance(11, 0)).isFalse();
        arriveWithNothingOutstanding(12, "c", false);
        assertThat(syncs.advance(12, 0)).isFalse();

        assertThat(syncs.advance(13, 10)).isTrue();
        assertThat(answered).containsExactly("a");

        assertThat(syncs.advance(14, 13)).isFalse();
        assertThat(answered).containsExactly("a", "b", "c");
    }

    @Test
    void aConfirmedOneNeedsNoHeartbeat_butKeepsItsPlace() {
        arriveWithNothingOutstanding(10, "a", true);
        assertThat(syncs.advance(10, 0)).isFalse();
        arriveWithNothingOutstanding(11, "b", false);
        arriveWithNothingOutstanding(12, "c", true);

        syncs.advance(12, 0);
        assertThat(answered).containsExactly("a");

        syncs.advance(13, 12);
        assertThat(answered).containsExactly("a", "b", "c");
    }

    @Test
    void neitherAHeartbeatNorTheCommitOfAnEarlierProposalAnswersItBeforeThatCommit() {
        syncs.onArrived(10, "a", false);

        syncs.advance(12, 11);
        syncs.beforeCommit();
        assertThat(answered).isEmpty();

        syncs.onOrdered();
        syncs.advance(13, 11);
        assertThat(answered).containsExactly("a");
    }

    @Test
    void theCommitOfALaterProposalAnswersItWithoutAHeartbeat() {
        arriveWithNothingOutstanding(10, "a", false);
        syncs.onArrived(11, "behind that proposal", false);

        syncs.beforeCommit();

        assertThat(answered).containsExactly("a");
    }
}
