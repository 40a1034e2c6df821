package io.arkeeper.cli.kube.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.ensemble.doctor.Finding;
import io.arkeeper.cli.kube.change.ScaleCheck;
import io.arkeeper.cli.testing.Snapshots;
import io.arkeeper.cli.testing.Views;
import org.junit.jupiter.api.Test;

final class UnfinishedChangesTest {

    private final Snapshots onePodOfThree =
            Snapshots.of(3).votersAsked(1).withoutPod(1).withoutPod(2).member(0, Views.looks(1, 3));

    @Test
    void whatAKilledUpgradeHasLeftIsNamed() {
        Snapshots held = Snapshots.of(3).held();

        assertThat(Doctor.examine(held.take()))
                .map(Finding::sentence)
                .containsExactly(
                        "An upgrade started and has not finished; the StatefulSet still has the update strategy OnDelete.");
        assertThat(Doctor.examine(
                        held.pod(2, pod -> Snapshots.ofRevision(pod, "rev-0")).take()))
                .map(Finding::sentence)
                .containsExactly("An upgrade started and has not finished; still to be restarted: myzk-zookeeper-2.");
    }

    @Test
    void theClaimOfAVoterIsNeverUnused() {
        assertThat(onePodOfThree.take().unusedClaims()).isEmpty();
        assertThat(onePodOfThree.silent(0).take().unusedClaims()).isEmpty();
        assertThat(onePodOfThree.member(0, Views.leads(1, 1)).take().unusedClaims())
                .hasSize(2);
    }

    @Test
    void votersWithoutPodsComeBackByScaling() {
        assertThat(Doctor.examine(onePodOfThree.take()))
                .map(Finding::advice)
                .contains(
                        "run `arkeeper scale 3 myzk -n prod`, and keep their volume claims, which may alone hold acknowledged writes");
        assertThat(ScaleCheck.bringsVotersBack(onePodOfThree.take(), 3)).isTrue();
        assertThat(ScaleCheck.bringsVotersBack(onePodOfThree.votersAsked(3).take(), 5))
                .isFalse();
    }
}
