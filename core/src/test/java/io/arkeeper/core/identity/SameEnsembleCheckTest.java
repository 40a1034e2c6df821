package io.arkeeper.core.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.Ports;
import io.arkeeper.core.Topology;
import io.arkeeper.core.disk.DiskContent;
import io.arkeeper.core.disk.DiskFinding;
import io.arkeeper.core.forming.PeerStatement;
import io.arkeeper.core.forming.PeerStatement.Answered;
import io.arkeeper.core.forming.PeerStatement.Silent;
import io.arkeeper.core.identity.SameEnsembleDecision.SetAside;
import io.arkeeper.core.identity.SameEnsembleDecision.Start;
import io.arkeeper.core.identity.SameEnsembleDecision.Wait;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SameEnsembleCheckTest {

    private static final Optional<EnsembleId> OURS = Optional.of(new EnsembleId("00000000000000f1"));
    private static final Optional<EnsembleId> THEIRS = Optional.of(new EnsembleId("00000000000000f2"));
    private static final Optional<EnsembleId> UNKNOWN = Optional.empty();

    private static final EnsembleConfig THREE = config(3, 0x500000000L);
    private static final EnsembleConfig FIVE = config(5, 0x400000000L);

    private final SortedMap<MemberId, PeerStatement> peers = new TreeMap<>();

    @Test
    void startsInSilence() {
        hear(1, new Silent("its name does not resolve"));

        assertThat(judge(3, THREE)).isEqualTo(new Start("no member of another ensemble answers"));
    }

    @Test
    void startsAmongMembersOfItsEnsembleAndNewOnes() {
        hear(1, data(OURS, THREE));
        hear(2, new Answered(DiskContent.EMPTY, 3, Optional.empty(), false, THEIRS));
        hear(4, data(UNKNOWN, FIVE));

        assertThat(judge(3, THREE)).isEqualTo(new Start("no member of another ensemble answers"));
    }

    @Test
    void startsWithADiskThatDoesNotSayWhereItBelongs() {
        hear(1, serving(THEIRS, THREE));

        assertThat(SameEnsembleCheck.judge(self(3), disk(UNKNOWN, THREE), peers))
                .isEqualTo(new Start("the volume does not say to which ensemble it belongs"));
    }

    /** Such as a claim of plain ZooKeeper in a scale-up, or the volume of a member that missed a restore. */
    @Test
    void putsDataWithoutAnIdentityAsideWhereTheEnsembleThatServesKnowsNoSuchMember() {
        hear(1, serving(UNKNOWN, THREE));
        assertThat(SameEnsembleCheck.judge(self(4), disk(UNKNOWN, FIVE), peers)).isInstanceOf(Start.class);

        hear(2, serving(THEIRS, THREE));
        assertThat(SameEnsembleCheck.judge(self(4), disk(UNKNOWN, FIVE), peers))
                .isEqualTo(new SetAside("this volume holds data without an identity, and ensemble 00000000000000f2,"
                        + " which serves, has no member zk-3"));
    }

    /** The claims that were kept when the release was scaled down, before it was installed again. */
    @Test
    void putsTheDataOfAnEarlierEnsembleAsideWhereTheNewOneKnowsNoSuchMember() {
        for (int id = 1; id <= 3; id++) {
            hear(id, serving(THEIRS, config(3, 0x100000000L)));
        }

        SetAside expected = new SetAside("this volume holds data of ensemble 00000000000000f1, but zk-0 (serving),"
                + " zk-1 (serving), zk-2 (serving) belong to 00000000000000f2, which has no member zk-3");
        hear(5, data(OURS, THREE));
        assertThat(judge(4, FIVE)).isEqualTo(expected);
        assertThat(judge(4, THREE)).isEqualTo(expected);
    }

    /** That member may have formed the new ensemble only because it had lost its volume. */
    @Test
    void aVoterNeverGivesWayToAMemberOfItsOwnConfiguration() {
        hear(1, serving(THEIRS, config(1, 0x100000000L)));

        assertThat(judge(3, THREE)).isInstanceOf(Wait.class);
    }

    @Test
    void aVoterThatWasDownDuringARestoreMovesItsDataAside() {
        List<String> replaced = List.of(OURS.orElseThrow().value());
        hear(1, new Answered(DiskContent.DATA, 3, Optional.of(config(1, 0x900000000L)), true, THEIRS, replaced));

        assertThat(judge(3, THREE)).isInstanceOf(SetAside.class);
    }

    @Test
    void aMajorityWaitsBesideAnotherEnsembleThatHasOneToo() {
        hear(1, data(THEIRS, config(1, 0x100000000L)));
        hear(2, data(OURS, THREE));

        assertThat(judge(3, THREE))
                .isEqualTo(new Wait("this volume belongs to ensemble 00000000000000f1, but zk-0 belongs to"
                        + " 00000000000000f2. Each has a majority of its voters, and only one may serve. Run 'arkeeper"
                        + " member resync POD' for the members of the wrong one, which moves their data aside"));
        assertThat(SameEnsembleCheck.hasRival(self(3), OURS.orElseThrow(), peers))
                .isTrue();
    }

    @Test
    void waitsWhereTheEnsembleThatServesHasASeatForIt() {
        hear(1, serving(THEIRS, config(3, 0x100000000L)));
        hear(2, serving(THEIRS, config(3, 0x100000000L)));

        assertThat(judge(3, THREE))
                .isEqualTo(new Wait("this volume belongs to ensemble 00000000000000f1, but zk-0 (serving), zk-1"
                        + " (serving)"
                        + " belong to 00000000000000f2. If that is the right ensemble, run 'arkeeper member resync"
                        + " zk-2', which moves the data on this volume aside; otherwise bring back 1 of the"
                        + " volumes of zk-0, zk-1 that belong to 00000000000000f1"));
    }

    @Test
    void waitsWhileNoMemberServesAndItsEnsembleHasNoMajority() {
        hear(1, data(OURS, FIVE));
        hear(2, data(THEIRS, FIVE));

        assertThat(judge(3, FIVE))
                .isEqualTo(new Wait("this volume belongs to ensemble 00000000000000f1, but zk-1"
                        + " belongs to 00000000000000f2. If that is the right ensemble, bring back its other volumes"
                        + " and"
                        + " run 'arkeeper member resync zk-2', which moves the data on this volume aside; otherwise"
                        + " bring back 1 of the volumes of zk-1, zk-3, zk-4 that belong to 00000000000000f1"));
    }

    @Test
    void aStrayDiskNeverHoldsUpAMajority() {
        hear(1, data(OURS, THREE));
        hear(2, data(THEIRS, FIVE.atVersion(0x900000000L)));

        assertThat(judge(3, THREE)).isEqualTo(new Start("a majority of its ensemble answers"));
    }

    /** Otherwise the two would wait for each other: the other one is a majority only together with this one. */
    @Test
    void aMajorityIsOneOfTheNewestConfigurationThatItsEnsembleKnows() {
        hear(2, data(OURS, THREE));
        hear(4, data(THEIRS, FIVE));

        assertThat(judge(3, FIVE)).isEqualTo(new Start("a majority of its ensemble answers"));
    }

    @Test
    void emptiedDisksMakeNoMajority() {
        hear(1, new Answered(DiskContent.AWAITING_SYNC, 3, Optional.of(THREE), false, OURS));
        hear(2, data(THEIRS, FIVE));

        assertThat(judge(3, THREE)).isInstanceOf(Wait.class);
    }

    @Test
    void startsWhereItsEnsembleServesWhateverOthersDo() {
        hear(1, serving(OURS, FIVE));
        hear(2, serving(THEIRS, config(3, 0x900000000L)));

        assertThat(judge(4, FIVE)).isEqualTo(new Start("its ensemble serves"));
    }

    @Test
    void waitsWhereTwoOthersServe() {
        hear(1, serving(THEIRS, config(1, 0x900000000L)));
        hear(2, serving(Optional.of(new EnsembleId("00000000000000f3")), config(1, 0x900000000L)));

        assertThat(judge(4, FIVE)).isInstanceOf(Wait.class);
    }

    private void hear(int id, PeerStatement statement) {
        peers.put(new MemberId(id), statement);
    }

    private SameEnsembleDecision judge(int id, EnsembleConfig config) {
        return SameEnsembleCheck.judge(self(id), disk(OURS, config), peers);
    }

    private static MemberIdentity self(int id) {
        return new MemberIdentity("ns", "zk", id - 1);
    }

    private static DiskFinding disk(Optional<EnsembleId> ensemble, EnsembleConfig config) {
        return new DiskFinding(DiskContent.DATA, Optional.empty(), Optional.empty(), Optional.of(config), ensemble);
    }

    private static Answered data(Optional<EnsembleId> ensemble, EnsembleConfig config) {
        return new Answered(DiskContent.DATA, 5, Optional.of(config), false, ensemble);
    }

    private static Answered serving(Optional<EnsembleId> ensemble, EnsembleConfig config) {
        return new Answered(DiskContent.DATA, 5, Optional.of(config), true, ensemble);
    }

    private static EnsembleConfig config(int servers, long version) {
        return new Topology("ns", "zk", "zk-headless", "cluster.local", Ports.DEFAULT, servers)
                .initialConfig()
                .atVersion(version);
    }
}
