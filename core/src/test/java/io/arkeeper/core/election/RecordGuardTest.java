package io.arkeeper.core.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.Cause;
import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.Obstacle;
import io.arkeeper.core.Ports;
import io.arkeeper.core.Topology;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.report.LostWrites;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RecordGuardTest {

    private static final EnsembleId OURS = new EnsembleId("00000000000000f1");
    private static final EnsembleConfig THREE = new Topology(
                    "ns", "zk", "zk-headless", "cluster.local", Ports.DEFAULT, 3)
            .initialConfig()
            .atVersion(0x100000000L);
    private static final EnsembleRecord RECORD = new EnsembleRecord(OURS, THREE, 2, 0x200000064L);
    private static final Progress OLD = new Progress(1, 0x100000005L);
    private static final Progress LESS_OLD = new Progress(2, 0x200000001L);

    private static RecordGuard hearing(Progress... votes) {
        Map<MemberId, Progress> heard = new HashMap<>();
        for (Progress vote : votes) {
            heard.put(MemberId.ofOrdinal(heard.size()), vote);
        }
        return new RecordGuard(RECORD, heard);
    }

    @Test
    void aQuorumOfOldVolumesWaitsForTheSilentVoter() {
        RecordGuard guard = hearing(OLD, LESS_OLD);

        assertThat(guard.counts(OLD, LESS_OLD)).isFalse();
        assertThat(guard.obstacle(THREE))
                .contains(new Obstacle(
                        Cause.BEHIND_RECORD,
                        "the voters that answer are behind the ensemble's record (epoch 2, transaction 0x200000064), so a"
                                + " volume has gone back in time; waiting for zk-2, which may hold the missing writes. If"
                                + " that data is permanently lost, run 'arkeeper recover --lost zk-2 --accept-loss'"));
    }

    @Test
    void aMemberThatWasOnlyDownMeetsNoObstacle() {
        RecordGuard guard = hearing(OLD, RECORD.progress());

        assertThat(guard.counts(OLD, RECORD.progress())).isTrue();
        assertThat(guard.obstacle(THREE)).isEmpty();
        assertThat(hearing(OLD, Progress.EMPTY).obstacle(THREE)).isEmpty();
    }

    @Test
    void aMemberThatHasReachedTheRecordCountsEachVote() {
        assertThat(hearing().counts(RECORD.progress(), OLD)).isTrue();
    }

    @Test
    void onceAllHaveAnsweredTheBestOfThemLeadsInALaterEpoch() {
        RecordGuard guard = hearing(OLD, LESS_OLD, new Progress(9, -1));

        assertThat(guard.counts(OLD, LESS_OLD)).isTrue();
        assertThat(guard.counts(OLD, OLD)).isFalse();
        assertThat(guard.usedEpoch()).contains(2L);
    }

    @Test
    void aForgottenElectionIsNoLoss() {
        EnsembleRecord idle = new EnsembleRecord(OURS, THREE, 2, OLD.zxid());
        RecordGuard guard = new RecordGuard(idle, hearing(OLD, OLD, OLD).votes());

        assertThat(guard.usedEpoch()).contains(2L);
        assertThat(idle.lostBy(OURS, THREE, OLD.zxid())).isEmpty();
    }

    @Test
    void aLeaderThatWasElectedBehindTheRecordHasLostWrites() {
        assertThat(RECORD.lostBy(OURS, THREE, LESS_OLD.zxid())).contains(new LostWrites(0x200000001L, 0x200000064L));
        assertThat(RECORD.lostBy(OURS, THREE, RECORD.zxid())).isEmpty();
    }

    @Test
    void aRecoveredOrAnotherEnsembleHasLostNoWrites() {
        assertThat(RECORD.lostBy(OURS, THREE.atVersion(Zxid.endOf(2)), LESS_OLD.zxid()))
                .isEmpty();
        assertThat(RECORD.lostBy(new EnsembleId("fedcba9876543210"), THREE, LESS_OLD.zxid()))
                .isEmpty();
    }

    @Test
    void theStartingNumberOfATermIsNeverRecorded() {
        EnsembleRecord idle = EnsembleRecord.ofTerm(OURS, THREE, 3, 0x200000000L);

        assertThat(new Progress(3, OLD.zxid()).reaches(idle.progress())).isTrue();
        assertThat(idle.zxid()).isZero();
    }

    @Test
    void anIdleTermKeepsTheRecordedTransactionOnlyIfItsLeaderHasIt() {
        EnsembleRecord idle = new EnsembleRecord(OURS, THREE, 4, 0);
        EnsembleRecord recovered = new EnsembleRecord(OURS, THREE.atVersion(Zxid.endOf(2)), 4, 0);

        assertThat(idle.replacing(RECORD, 0x300000000L)).isEqualTo(new EnsembleRecord(OURS, THREE, 4, RECORD.zxid()));
        assertThat(idle.replacing(RECORD, 0x200000000L)).isEqualTo(idle);
        assertThat(recovered.replacing(RECORD, 0x300000000L)).isEqualTo(recovered);
    }

    @Test
    void itConcernsOnlyVolumesOfItsEnsembleThatWereNotRecoveredSince() {
        assertThat(RECORD.concerns(Optional.of(OURS), THREE.atVersion(Zxid.endOf(1))))
                .isTrue();
        assertThat(RECORD.concerns(Optional.of(OURS), THREE.atVersion(Zxid.endOf(2))))
                .isFalse();
        assertThat(RECORD.concerns(Optional.of(new EnsembleId("00000000000000f2")), THREE))
                .isFalse();
        assertThat(RECORD.concerns(Optional.of(OURS), THREE.atVersion(Zxid.endOf(3))))
                .isFalse();
        assertThat(RECORD.concerns(Optional.of(OURS), THREE.atVersion(0x300000001L)))
                .isTrue();
        assertThat(RECORD.concerns(Optional.empty(), THREE)).isFalse();
    }
}
