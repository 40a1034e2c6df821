package io.arkeeper.cli.kube.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.kube.release.HelmRelease;
import io.arkeeper.cli.testing.Snapshots;
import org.junit.jupiter.api.Test;

final class ReleaseUseTest {

    private static Snapshots waiting() {
        return Snapshots.of(1).silent(0).pod(0, Snapshots::pending);
    }

    @Test
    void aMemberThatServesIsInUse_asReportedByTheKubeletOrByItself() {
        assertThat(ReleaseUse.of(Snapshots.of(3).take())).contains("myzk-zookeeper-0 serves");
        assertThat(ReleaseUse.of(Snapshots.of(1).silent(0).take())).contains("myzk-zookeeper-0 serves");
    }

    @Test
    void aMemberThatHasRunMayHaveServed() {
        Snapshots crashing =
                Snapshots.of(1).silent(0).pod(0, pod -> Snapshots.ended(Snapshots.pending(pod), 1, "Error", 3));

        assertThat(ReleaseUse.of(crashing.take())).contains("myzk-zookeeper-0 has run");
        assertThat(ReleaseUse.serving(crashing.take())).isEmpty();
    }

    @Test
    void volumesOfMissingPodsMayHoldData() {
        assertThat(ReleaseUse.of(Snapshots.of(1).withoutPod(0).take()))
                .contains("its pods are down and there may be data in datadir-myzk-zookeeper-0");
        assertThat(ReleaseUse.of(Snapshots.of(1).withoutPod(0).withoutClaims().take()))
                .isEmpty();
    }

    @Test
    void aPodThatNeverFoundANodeHasServedNoClient() {
        assertThat(ReleaseUse.of(waiting().take())).isEmpty();
    }

    @Test
    void onlyAnUnusedReleaseIsInstalledAgain() {
        HelmRelease failed = Snapshots.release("failed", 1, "timed out waiting for the condition");

        assertThat(ReleaseUse.remedy(failed, Snapshots.of(3).take())).isEqualTo(HelmRelease.Remedy.UPGRADE);
        assertThat(ReleaseUse.remedy(failed, waiting().take())).isEqualTo(HelmRelease.Remedy.INSTALL);
    }
}
