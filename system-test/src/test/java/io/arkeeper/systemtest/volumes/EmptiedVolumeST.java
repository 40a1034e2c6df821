package io.arkeeper.systemtest.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.core.Cause;
import io.arkeeper.core.io.Directories;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.systemtest.harness.Children;
import io.arkeeper.systemtest.harness.LocalShell;
import io.arkeeper.systemtest.harness.TestEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member with two volumes, of which one was replaced by an empty one. */
@Tag("long")
final class EmptiedVolumeST {

    @TempDir
    private Path root;

    @Test
    void aMemberHealsFromTheOthers_whicheverVolumeItHasLost() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 3, "txnLog: {storage: 1Gi}")) {
            String pod = ensemble.anyFollower();
            Children.create(ensemble.clientsOf(pod), "/first", 50);
            ensemble.stop(pod);
            empty(logVolume(pod));
            awaitHealed(ensemble, pod, "/first");

            Children.create(ensemble.clientsOf(pod), "/second", 50);
            ensemble.stop(pod);
            ensemble.wipe(pod);
            awaitHealed(ensemble, pod, "/second");
        }
    }

    /** Without the index, only the note on the data volume shows that there was a log. */
    @Test
    void aSingleMemberWaitsForRecover() throws Exception {
        try (LocalShell shell = new LocalShell(root)) {
            String values = " --set heap=128M,servers=1,txnLog.storage=1Gi";
            shell.run("arkeeper up -d --timeout 300" + values);
            Path volume = Path.of(shell.members().getFirst().disk().path());
            shell.run("arkeeper zk -- create /lost; arkeeper down");
            empty(logVolume(""));
            Files.delete(volume.resolve("data/version-2/logIndex"));

            shell.run("arkeeper up -d --timeout 1%s || true".formatted(values));
            await().atMost(TestEnsemble.DEADLINE)
                    .untilAsserted(() -> assertThat(shell.members())
                            .extracting(MemberReport::cause)
                            .containsExactly(Optional.of(Cause.DATABASE_UNREADABLE)));

            assertThat(shell.members().getFirst().reason()).contains("the transaction log's volume was empty");
            assertThat(shell.run(2, "arkeeper recover")).contains("--accept-loss");
            shell.run("arkeeper recover --accept-loss");
            assertThat(shell.run("arkeeper zk -- ls /")).contains("zookeeper").doesNotContain("lost");
        }
    }

    private static void awaitHealed(TestEnsemble ensemble, String pod, String parent) throws Exception {
        ensemble.pods().start(pod);
        ensemble.awaitHealing(pod, "has healed", found -> found.repairs().size() == 1);
        ensemble.awaitReady();
        assertThat(Children.at(ensemble.clientsOf(pod), parent)).isEqualTo(50);
    }

    private Path logVolume(String pod) throws IOException {
        try (Stream<Path> notes = Files.find(root, 8, (file, _) -> file.endsWith("member.json"))) {
            return notes.map(Path::getParent)
                    .filter(volume -> Files.isDirectory(volume.resolve("version-2")))
                    .filter(volume -> root.relativize(volume).toString().contains(pod))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static void empty(Path volume) throws IOException {
        for (Path entry : Directories.list(volume)) {
            Directories.delete(entry);
        }
    }
}
