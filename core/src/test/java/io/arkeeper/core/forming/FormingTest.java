package io.arkeeper.core.forming;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.Cause;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.Role;
import io.arkeeper.core.Verdict;
import io.arkeeper.core.disk.DiskContent;
import io.arkeeper.core.forming.FormingDecision.Form;
import io.arkeeper.core.forming.FormingDecision.Join;
import io.arkeeper.core.forming.FormingDecision.Wait;
import io.arkeeper.core.forming.PeerStatement.Answered;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Whether a member forms, joins or waits. */
final class FormingTest extends FormingFixture {

    // ---- forming

    @Test
    void formsWhenEveryOtherMemberSaysThatItsDiskIsEmpty() {
        hear(2, EMPTY);
        hear(3, EMPTY);

        assertThat(decide(1, NEW, 3)).isEqualTo(new Form(new NewEnsemble(THREE, FIRST)));
    }

    @Test
    void formsASingleServerAtOnce() {
        assertThat(decide(1, NEW, 1)).isEqualTo(new Form(new NewEnsemble(ONE, FIRST)));
    }

    @Test
    void formsTheEnsembleThatAnotherMemberStarted() {
        hear(2, started(THREE));
        hear(3, EMPTY);

        assertThat(decide(1, NEW, 3)).isEqualTo(new Form(new NewEnsemble(THREE, FIRST)));
    }

    @Test
    void formsTheEnsembleThatItStartedBeforeACrash() {
        hear(2, EMPTY);
        hear(3, EMPTY);

        assertThat(decide(1, BEGUN, 3)).isEqualTo(new Form(new NewEnsemble(THREE, FIRST)));
    }

    @Test
    void formsTheStartedEnsembleAlsoWhenMoreServersAreWantedNow() {
        for (int id = 2; id <= 5; id++) {
            hear(id, empty(5));
        }

        assertThat(decide(1, BEGUN, 5)).isEqualTo(new Form(new NewEnsemble(THREE, FIRST)));
    }

    // ---- waiting instead of forming

    @Test
    void waitsForMembersThatDoNotAnswerAndSaysWhy() {
        hear(2, UNRESOLVED);
        hear(3, REFUSING);

        assertThat(decide(1, NEW, 3))
                .isEqualTo(new Wait(
                        Cause.FORMING,
                        "a new ensemble of 3 is formed once every member reports an empty volume;"
                                + " waiting for zk-1: its name does not resolve, zk-2: it refuses connections"));
    }

    @Test
    void waitsAlsoWhenOnlyOneIsSilent() {
        hear(2, EMPTY);
        hear(3, UNRESOLVED);

        assertThat(decide(1, NEW, 3))
                .isEqualTo(new Wait(
                        Cause.FORMING,
                        "a new ensemble of 3 is formed once every member reports an empty volume;"
                                + " waiting for zk-2: its name does not resolve"));
    }

    @Test
    void waitsWhenAMemberWasNotAsked() {
        hear(2, EMPTY);

        assertThat(decide(1, NEW, 3))
                .isEqualTo(new Wait(
                        Cause.FORMING, "an ensemble of voters [1, 2, 3] is being formed, and [3] were not asked yet"));
    }

    @Test
    void waitsWhenAVoterOfTheStartedEnsembleWasNotAsked() {
        assertThat(decide(1, BEGUN, 1))
                .isEqualTo(new Wait(
                        Cause.FORMING,
                        "an ensemble of voters [1, 2, 3] is being formed, and [2, 3] were not asked yet"));
    }

    @Test
    void waitsUntilAllExpectTheSameNumber() {
        hear(2, empty(5));
        hear(3, empty(1));

        assertThat(decide(1, NEW, 3))
                .isEqualTo(new Wait(
                        Cause.FORMING,
                        "servers is 3 here, but zk-1 expects 5, zk-2 expects 1;"
                                + " waiting until all read the same ConfigMap"));
    }

    @Test
    void waitsWhenOneExpectsFewerServersThanTheStartedEnsembleHas() {
        hear(1, empty(1));
        hear(2, started(THREE));

        assertThat(decide(3, NEW, 3))
                .isEqualTo(new Wait(
                        Cause.FORMING,
                        "an ensemble of voters [1, 2, 3] is being formed, but zk-0 expects 1;"
                                + " waiting until all read the same ConfigMap"));
    }

    @Test
    void waitsWhenOthersFormWithoutIt() {
        hear(1, started(ONE));
        hear(3, EMPTY);

        assertThat(decide(2, NEW, 3))
                .isEqualTo(new Wait(Cause.FORMING, "an ensemble of voters [1] is being formed; joining it afterwards"));
    }

    @Test
    void theFirstLeadersNewVersionOfTheConfigurationIsNoOtherEnsemble() {
        hear(1, started(THREE));
        hear(2, started(THREE.atVersion(0x100000000L)));
        hear(3, started(THREE));

        assertThat(decide(4, NEW, 3))
                .isEqualTo(new Wait(
                        Cause.FORMING, "an ensemble of voters [1, 2, 3] is being formed; joining it afterwards"));
    }

    @Test
    void ofSeveralSizesThatWereStartedThatOfTheFirstMemberCounts() {
        hear(1, started(THREE));
        hear(3, started(FIVE));

        assertThat(decide(2, disk(DiskContent.FORMING, FIVE), 5)).isEqualTo(new Form(new NewEnsemble(THREE, FIRST)));
    }

    @Test
    void theFirstMemberChoosesTheSmallestSizeThatWasStarted() {
        hear(2, started(FIVE));
        hear(3, started(THREE));

        assertThat(decide(1, NEW, 5)).isEqualTo(new Form(new NewEnsemble(THREE, FIRST)));
    }

    @Test
    void waitsWhenDifferentEnsemblesWereStarted() {
        hear(1, started(ONE, SECOND));
        hear(3, EMPTY);

        assertThat(decide(2, BEGUN, 3))
                .isEqualTo(new Wait(
                        Cause.MIXED_ENSEMBLES,
                        "members started to form different ensembles (voters [1, 2, 3] of 00000000000000f1"
                                + " and voters [1] of 00000000000000f2); empty the volumes of one of them"));
    }

    @Test
    void waitsBeyondTheWantedOrdinals() {
        hear(1, EMPTY);
        hear(2, EMPTY);
        hear(3, EMPTY);

        assertThat(decide(4, NEW, 3))
                .isEqualTo(new Wait(Cause.FORMING, "ordinal 3 is beyond servers=3; waiting for an ensemble to join"));
    }

    @Test
    void waitsWhenItsDiskBelongedToAnEnsemble() {
        hear(2, EMPTY);
        hear(3, UNRESOLVED);

        assertThat(decide(1, LOST, 3))
                .isEqualTo(new Wait(
                        Cause.EMPTY_VOLUME,
                        "this volume belonged to an ensemble and has lost its data; no new ensemble is formed;"
                                + " waiting for zk-2: its name does not resolve"));
    }

    @Test
    void waitsWhenNoOtherMemberKnowsTheEnsembleOfItsVolume() {
        hear(2, EMPTY);
        hear(3, EMPTY);

        assertThat(decide(1, LOST, 3))
                .isEqualTo(new Wait(
                        Cause.EMPTY_VOLUME,
                        "this volume belonged to an ensemble and has lost its data; no new ensemble is formed"));
    }

    @Test
    void waitsWhenNoMemberKnowsTheConfigurationOfAnExistingEnsemble() {
        hear(2, new Answered(DiskContent.AWAITING_SYNC, 3, Optional.empty(), false, FIRST));
        hear(3, UNRESOLVED);

        assertThat(decide(1, NEW, 3))
                .isEqualTo(new Wait(
                        Cause.EMPTY_VOLUME,
                        "an ensemble exists, but no member that answers knows its configuration;"
                                + " waiting for zk-1: its volume state is AWAITING_SYNC, zk-2: its name does not"
                                + " resolve"));
    }

    // ---- joining

    @Test
    void joinsAsTheVoterItAlreadyIs() {
        hear(2, with(THREE.atVersion(0x100000000L)));
        hear(3, UNRESOLVED);

        assertThat(decide(1, NEW, 3)).isEqualTo(new Join(THREE.atVersion(0x100000000L), FIRST));
    }

    @Test
    void joinsAlsoWhereItIsNew() {
        hear(1, with(ONE.atVersion(0x100000000L)));
        hear(3, EMPTY);

        assertThat(decide(2, NEW, 3)).isEqualTo(new Join(ONE.atVersion(0x100000000L), FIRST));
    }

    @Test
    void joinsWithTheNewestConfiguration() {
        hear(1, with(THREE.atVersion(0x100000000L)));
        hear(2, with(FIVE.atVersion(0x200000000L)));

        assertThat(decide(3, LOST, 3)).isEqualTo(new Join(FIVE.atVersion(0x200000000L), FIRST));
    }

    @Test
    void joinsAnEnsembleThatServesAlthoughItsDiskIsNew() {
        hear(1, new Answered(DiskContent.FORMING, 3, Optional.of(THREE), true, FIRST));
        hear(2, UNRESOLVED);

        assertThat(decide(3, NEW, 3)).isEqualTo(new Join(THREE, FIRST));
    }

    @Test
    void joinsAlsoWhenItHadStartedToFormAnother() {
        hear(1, with(ONE.atVersion(0x100000000L)));
        hear(2, EMPTY);

        assertThat(decide(3, BEGUN, 3)).isEqualTo(new Join(ONE.atVersion(0x100000000L), FIRST));
    }

    @Test
    void joinsWhenOthersOnlyRememberTheEnsemble() {
        hear(1, new Answered(DiskContent.AWAITING_SYNC, 3, Optional.of(THREE), false, FIRST));
        hear(2, UNRESOLVED);

        assertThat(decide(3, NEW, 3)).isEqualTo(new Join(THREE, Optional.empty()));
    }

    // ---- electing

    @Test
    void electsOnceAllHaveStartedToFormTheSame() {
        hear(2, started(THREE));
        hear(3, started(THREE));

        assertThat(Forming.mayElect(new NewEnsemble(THREE, FIRST), self(1), peers))
                .isEqualTo(Verdict.yes("all members of the new ensemble have started to form it"));
        assertThat(Forming.mayElect(new NewEnsemble(ONE, FIRST), self(1), new TreeMap<>())
                        .yes())
                .isTrue();
    }

    @Test
    void electsNoLeaderWhileOneMemberHasNotStarted() {
        hear(2, EMPTY);
        hear(3, UNRESOLVED);
        hear(4, started(ONE));

        assertThat(Forming.mayElect(new NewEnsemble(FIVE, FIRST), self(1), peers))
                .isEqualTo(Verdict.no("a leader is elected once all members have started to form the new ensemble;"
                        + " waiting for zk-1: its volume state is EMPTY, zk-2: its name does not resolve,"
                        + " zk-3: its volume state is FORMING, zk-4: not asked yet"));
    }

    // ---- observers

    @Test
    void anObserverNeverForms() {
        MemberIdentity observer = new MemberIdentity("ns", "zk-observer", 0, Role.OBSERVER);
        hear(1, EMPTY);
        hear(2, EMPTY);
        hear(3, EMPTY);

        assertThat(Forming.decide(observer, NEW, topology(3), peers))
                .isEqualTo(new Wait(Cause.FORMING, "an observer never forms an ensemble; waiting for one to join"));
    }

    @Test
    void anObserverJoinsToo() {
        MemberIdentity observer = new MemberIdentity("ns", "zk-observer", 0, Role.OBSERVER);
        hear(1, with(THREE.atVersion(0x100000000L)));

        assertThat(Forming.decide(observer, NEW, topology(3), peers))
                .isEqualTo(new Join(THREE.atVersion(0x100000000L), FIRST));
    }

    @Test
    void anObserverThatDoesNotAnswerDelaysNoForming() {
        hear(2, EMPTY);
        hear(3, EMPTY);
        hear(101, UNRESOLVED);

        assertThat(decide(1, NEW, 3)).isEqualTo(new Form(new NewEnsemble(THREE, FIRST)));
    }

    @Test
    void anObserverThatHoldsTheDataOfLostVotersPreventsANewEnsemble() {
        hear(2, EMPTY);
        hear(3, EMPTY);
        hear(101, new Answered(DiskContent.DATA, 3, Optional.of(THREE.atVersion(0x100000000L)), false, FIRST));

        assertThat(decide(1, NEW, 3)).isEqualTo(new Join(THREE.atVersion(0x100000000L), Optional.empty()));
    }
}
