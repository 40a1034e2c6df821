package io.arkeeper.systemtest.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.systemtest.harness.Children;
import io.arkeeper.systemtest.harness.TestEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The size changed during the first start, so members have written different first configurations. */
@Tag("long")
final class FormingSizesST {

    private static final String WRITTEN = "/written";

    @TempDir
    private Path root;

    @Test
    void membersThatBeganWithDifferentSizesFormOneEnsemble() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 5)) {
            EnsembleConfig five = ensemble.ask(ensemble.leader())
                    .flatMap(MemberReport::config)
                    .orElseThrow()
                    .atVersion(0);
            EnsembleConfig three = five.without(MemberId.ofOrdinal(3)).without(MemberId.ofOrdinal(4));
            ensemble.stopAll();
            ensemble.recordFile().delete();
            for (String pod : ensemble.names()) {
                turnBackToForming(ensemble, pod, pod.equals(ensemble.pod(0)) ? three : five);
            }

            ensemble.pods().start();

            ensemble.awaitVoters(5);
            Children.create(ensemble.clients(), WRITTEN, 3);
            for (String pod : ensemble.names()) {
                assertThat(Children.at(ensemble.clientsOf(pod), WRITTEN)).isEqualTo(3);
            }
        }
    }

    /** Leaves what a volume holds before the first election: the ensemble's id and a first configuration. */
    private static void turnBackToForming(TestEnsemble ensemble, String pod, EnsembleConfig first) throws IOException {
        Path volume = ensemble.pods().data(pod);
        Path note = volume.resolve("member.json");
        String forming = Files.readString(note).replace("\"member\"", "\"forming\"");
        assertThat(forming).contains("\"forming\"");
        ensemble.wipe(pod);
        Files.createDirectories(note.getParent());
        Files.writeString(note, forming);
        Files.writeString(Files.createDirectories(volume.resolve("conf")).resolve("zoo.cfg.dynamic.0"), first.text());
    }
}
