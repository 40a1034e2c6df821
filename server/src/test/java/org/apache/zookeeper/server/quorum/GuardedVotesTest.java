package org.apache.zookeeper.server.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.election.Progress;
import io.arkeeper.member.server.election.VoteGuard;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.server.quorum.FastLeaderElection.Notification;
import org.apache.zookeeper.server.quorum.QuorumPeer.ServerState;
import org.junit.jupiter.api.Test;

/** Server 1 elects, with a guard that counts candidates from a zxid on. */
final class GuardedVotesTest {

    private final List<MemberId> heard = new ArrayList<>();
    private long needed = 10;
    private final GuardedVotes inbox = new GuardedVotes(new FromZxid(), 1);

    @Test
    void theLastVoteOfEachServerWaitsUntilItCounts() {
        inbox.offer(vote(2, 2, 5, ServerState.LOOKING));
        inbox.offer(vote(2, 3, 6, ServerState.LOOKING));
        inbox.offer(vote(3, 3, 10, ServerState.LOOKING));
        assertThat(inbox).extracting(vote -> vote.zxid).containsExactly(10L);

        needed = 0;
        inbox.recount();

        assertThat(inbox).extracting(vote -> vote.zxid).containsExactly(10L, 6L);
    }

    /** Such a notification has the zxid of the leader's election, however far the leader has come since. */
    @Test
    void theNewsOfAnotherLeaderPassesAndIsNoAnswer() {
        inbox.offer(vote(2, 2, 5, ServerState.LEADING));
        inbox.offer(vote(3, 1, 5, ServerState.FOLLOWING));

        assertThat(inbox).extracting(vote -> vote.sid).containsExactly(2L);
        assertThat(heard).isEmpty();
    }

    @Test
    void aServerThatTakesItselfForAnObserverHasNotAnswered() {
        inbox.offer(vote(2, 3, Long.MIN_VALUE, ServerState.LOOKING));
        inbox.offer(vote(3, 3, -1, ServerState.LOOKING));

        assertThat(heard).containsExactly(new MemberId(3));
    }

    @Test
    void theAnswersOfOneElectionDoNotCountInTheNext() {
        inbox.offer(vote(2, 2, 5, ServerState.LOOKING));
        inbox.electsWith(Progress.EMPTY);
        assertThat(heard).containsExactly(new MemberId(2));

        inbox.electsWith(Progress.EMPTY);

        assertThat(heard).isEmpty();
    }

    private static Notification vote(long sid, long leader, long zxid, ServerState state) {
        Notification vote = new Notification();
        vote.sid = sid;
        vote.leader = leader;
        vote.zxid = zxid;
        vote.state = state;
        return vote;
    }

    private final class FromZxid implements VoteGuard {

        @Override
        public EnsembleConfig newestConfig() {
            return NONE.newestConfig();
        }

        @Override
        public void heard(MemberId voter, Progress candidate) {
            heard.add(voter);
        }

        @Override
        public void forgetVotes() {
            heard.clear();
        }

        @Override
        public boolean counts(Progress own, Progress candidate) {
            return candidate.zxid() >= needed;
        }

        @Override
        public Optional<Long> usedEpoch() {
            return Optional.empty();
        }
    }
}
