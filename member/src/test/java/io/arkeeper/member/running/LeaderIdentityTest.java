package io.arkeeper.member.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.Ports;
import io.arkeeper.core.ServerRole;
import io.arkeeper.core.Topology;
import io.arkeeper.core.disk.DiskContent;
import io.arkeeper.core.forming.PeerStatement.Answered;
import io.arkeeper.member.peers.PeerReport;
import io.arkeeper.member.server.ServerView;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class LeaderIdentityTest {

    private static final MemberId SELF = new MemberId(1);
    private static final Optional<EnsembleId> AGREED = Optional.of(new EnsembleId("00000000000000f1"));
    private static final Optional<EnsembleId> RECORDED = Optional.of(new EnsembleId("00000000000000f2"));
    private static final EnsembleConfig THREE =
            new Topology("test", "zk", "zk-headless", "cluster.local", Ports.DEFAULT, 3).initialConfig();

    private final SortedMap<MemberId, PeerReport> peers = new TreeMap<>();

    private void answers(int id, Optional<MemberId> leader, Optional<EnsembleId> ensemble) {
        Answered answer = new Answered(DiskContent.DATA, 3, Optional.of(THREE), leader.isPresent(), ensemble);
        peers.put(
                new MemberId(id),
                new PeerReport(
                        answer,
                        leader,
                        OptionalLong.empty(),
                        OptionalLong.empty(),
                        false,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Set.of(),
                        0,
                        Optional.empty()));
    }

    private Optional<EnsembleId> findAs(ServerRole role) {
        OptionalLong none = OptionalLong.empty();
        ServerView view =
                new ServerView(role, Optional.of(SELF), true, none, none, THREE, Optional.empty(), 0, 0, none);
        return new LeaderIdentity(SELF, () -> Optional.of(view), () -> peers, AGREED::orElseThrow).find();
    }

    @Test
    void theIdentityOfAFollowerIsKept() {
        answers(2, Optional.of(SELF), Optional.empty());
        answers(3, Optional.of(SELF), RECORDED);

        assertThat(findAs(ServerRole.LEADER)).isEqualTo(RECORDED);
    }

    @Test
    void aNewOneNeedsAMajorityWithoutOne_andMembersThatDoNotFollowHaveNoSay() {
        answers(3, Optional.empty(), RECORDED);
        assertThat(findAs(ServerRole.LEADER)).isEmpty();

        answers(2, Optional.of(SELF), Optional.empty());
        assertThat(findAs(ServerRole.LEADER)).isEqualTo(AGREED);
    }

    /** The leader of an old ensemble can have the id of the member that follows it. */
    @Test
    void aFollowerProposesNothing() {
        answers(2, Optional.of(SELF), Optional.empty());

        assertThat(findAs(ServerRole.FOLLOWER)).isEmpty();
    }
}
