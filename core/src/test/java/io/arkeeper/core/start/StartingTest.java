package io.arkeeper.core.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.Ports;
import io.arkeeper.core.Role;
import io.arkeeper.core.Topology;
import io.arkeeper.core.disk.DiskContent;
import io.arkeeper.core.disk.DiskFinding;
import io.arkeeper.core.forming.PeerStatement;
import io.arkeeper.core.forming.PeerStatement.Answered;
import io.arkeeper.core.forming.PeerStatement.Silent;
import io.arkeeper.core.membership.Scale;
import io.arkeeper.core.start.StartDecision.Join;
import io.arkeeper.core.start.StartDecision.ServerConfig;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StartingTest {

    private static final Optional<EnsembleId> OURS = Optional.of(new EnsembleId("00000000000000f1"));
    private static final Optional<EnsembleId> THEIRS = Optional.of(new EnsembleId("00000000000000f2"));
    private static final EnsembleConfig THREE = topology(3).initialConfig().atVersion(0x100000000L);
    private static final EnsembleConfig ONE = topology(1).initialConfig().atVersion(0x100000009L);
    private static final MemberId SECOND = MemberId.ofOrdinal(1);
    private static final MemberId THIRD = MemberId.ofOrdinal(2);

    private static Topology topology(int servers) {
        return new Topology("ns", "zk", "zk-headless", "cluster.local", Ports.DEFAULT, servers);
    }

    private static Starting withDataOfOneVoter(int ordinal, int servers, int replicas) {
        return new Starting(
                new MemberIdentity("ns", "zk", ordinal),
                DiskFinding.NOTHING.holding(DiskContent.DATA, ONE, OURS),
                true,
                topology(servers),
                new Scale.Replicas(replicas));
    }

    @Test
    void aRemovedMemberSeatsItselfWithoutAVote_andKeepsItsNewerConfiguration() {
        PeerStatement wasDown = new Answered(DiskContent.DATA, 3, Optional.of(THREE), false, OURS);
        EnsembleConfig seated =
                ONE.with(topology(3).seat(SECOND, Role.OBSERVER)).atVersion(0);

        assertThat(withDataOfOneVoter(1, 3, 3).decide(new TreeMap<>(Map.of(THIRD, wasDown))))
                .isEqualTo(new Join(new ServerConfig(seated, ONE), OURS));
    }

    @ParameterizedTest(name = "servers={0}, replicas={1}: {2}")
    @CsvSource({"3, 3, Wait", "1, 3, Wait", "3, 1, Restart", "1, 1, Restart"})
    void aSilentRivalCountsAsLongAsItsPodsExist(int servers, int replicas, String decision) {
        Starting starting = withDataOfOneVoter(0, servers, replicas);
        PeerStatement rival = new Answered(DiskContent.DATA, 3, Optional.of(THREE), true, THEIRS);
        PeerStatement silent = new Silent("no answer");

        SortedMap<MemberId, PeerStatement> answers = starting.remembering(
                new TreeMap<>(Map.of(SECOND, rival, THIRD, rival)),
                new TreeMap<>(Map.of(SECOND, silent, THIRD, silent)));

        assertThat(starting.decide(answers).getClass().getSimpleName()).isEqualTo(decision);
    }
}
