package io.arkeeper.cli.command.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.ensemble.doctor.Diagnosis;
import io.arkeeper.cli.kube.doctor.Doctor;
import io.arkeeper.cli.kube.state.ClusterStatus;
import io.arkeeper.cli.kube.state.EnsembleSnapshot;
import io.arkeeper.cli.testing.Snapshots;
import io.arkeeper.testing.ManualPage;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The output that README.md shows is what the commands print. */
final class ReadmeOutputTest {

    private static final List<String> SHOWN = ManualPage.of("../README.md").blocks("console");

    @Test
    void status_ofAHealthyEnsemble() {
        String printed = new ClusterStatus(Snapshots.of(3).take()).report().table(Snapshots.NOW);

        assertThat(SHOWN).contains("$ arkeeper status -n zk\n" + printed);
    }

    @Test
    void doctor_afterAMemberWasKilledForItsMemory() {
        EnsembleSnapshot snapshot = Snapshots.of(3)
                .pod(0, pod -> Snapshots.ended(pod, 137, "OOMKilled", 1))
                .take();
        String printed =
                DoctorCommand.text(new Diagnosis(new ClusterStatus(snapshot).report(), Doctor.examine(snapshot)));

        assertThat(SHOWN).contains("$ arkeeper doctor -n zk\n" + printed);
    }
}
