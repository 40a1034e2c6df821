package io.arkeeper.cli.kube.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.ensemble.doctor.Finding;
import io.arkeeper.cli.ensemble.doctor.Severity;
import io.arkeeper.cli.ensemble.health.EnsembleHealth;
import io.arkeeper.cli.testing.Snapshots;
import io.arkeeper.cli.testing.Views;
import io.arkeeper.core.report.LostWrites;
import io.arkeeper.core.report.MemberReport;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What {@code doctor} says after a volume was emptied or went back in time. */
final class SplitAndLossTest {

    private static final MemberReport ALONE = Views.with(Views.leads(1, 1, 2), "configVersion", "0x1");
    private static final String SPLIT = "More than one member leads a quorum of its own: myzk-zookeeper-0 (alone),"
            + " myzk-zookeeper-2 (with myzk-zookeeper-1). Their clients see different data, and a lock can have two holders.";

    private static List<Finding> found(String code, Snapshots snapshots) {
        return Doctor.examine(snapshots.take()).stream()
                .filter(finding -> finding.code().label().equals(code))
                .toList();
    }

    @Test
    void aLeaderWithAnOlderConfigurationIsToBeRestartedAndResynced() {
        assertThat(found("two-leaders", Snapshots.of(3).member(0, ALONE)))
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.severity()).isEqualTo(Severity.CRITICAL);
                    assertThat(finding.sentence()).isEqualTo(SPLIT);
                    assertThat(finding.advice())
                            .contains("restart myzk-zookeeper-0,")
                            .contains("`arkeeper member resync POD myzk -n prod` for myzk-zookeeper-0 ");
                });
    }

    @Test
    void ofTwoEnsemblesTheAdministratorChoosesOne() {
        assertThat(found("two-leaders", Snapshots.of(3).member(0, Views.belongingTo("00000000000000f2", ALONE))))
                .singleElement()
                .satisfies(finding -> assertThat(finding.advice())
                        .contains("`arkeeper member resync POD myzk -n prod` for each member of the wrong one")
                        .doesNotContain("restart"));
    }

    @Test
    void twoLeadersAreNotHealthy() {
        EnsembleHealth health = Snapshots.of(3).member(0, ALONE).take().health();

        assertThat(health.sentence()).isEqualTo(SPLIT);
        assertThat(health.canLose()).isZero();
    }

    @Test
    void aLeaderThatWasJustReplacedIsNoSecondLeader() {
        Snapshots replaced = Snapshots.of(3).member(0, Views.with(Views.leads(1, 3, 0), "leader", 1));

        assertThat(found("two-leaders", replaced)).isEmpty();
        assertThat(replaced.take().health().canLose()).isEqualTo(1);
    }

    @Test
    void lostWritesAreReportedOnce() {
        LostWrites loss = new LostWrites(0x100000005L, 0x200000064L);
        Snapshots lost = Snapshots.of(3)
                .member(0, Views.with(Views.follows(1, 3), "lostWrites", loss.toMap()))
                .member(1, Views.with(Views.follows(2, 3), "lostWrites", loss.toMap()));

        assertThat(found("writes-lost", lost)).singleElement().satisfies(finding -> {
            assertThat(finding.severity()).isEqualTo(Severity.WARNING);
            assertThat(finding.pod()).isEmpty();
            assertThat(finding.sentence()).contains("after 0x100000005", "up to 0x200000064");
            assertThat(finding.advice()).contains("`arkeeper backup list myzk -n prod`");
        });
    }

    @Test
    void aLeaderThatRefusesClientsStillHasItsQuorum() {
        Snapshots ensemble = Snapshots.of(3).refusingClients(Snapshots.pod(2));

        assertThat(ensemble.take().sentence())
                .isEqualTo("myzk-zookeeper-2 leads in epoch 1; 3 of 3 voters serve, so the ensemble can lose one."
                        + " myzk-zookeeper-2 counts as serving, but refuses clients because its data differ.");
        assertThat(found("no-quorum", ensemble)).isEmpty();
        assertThat(found("member-not-serving", ensemble))
                .singleElement()
                .satisfies(finding -> assertThat(finding.advice()).startsWith("keep its volume"));
    }
}
