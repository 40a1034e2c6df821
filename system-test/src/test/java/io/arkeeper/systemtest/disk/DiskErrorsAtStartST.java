package io.arkeeper.systemtest.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.core.MemberExit;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.report.HealingReport;
import io.arkeeper.member.storage.DatabaseFiles;
import io.arkeeper.systemtest.harness.Children;
import io.arkeeper.systemtest.harness.TestEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An error of the operating system is no damage, and a member that waits looks at its files again. */
final class DiskErrorsAtStartST {

    private static final int PAGE = 4096;

    @TempDir
    private Path root;

    private FailingDisk disk;

    @BeforeEach
    void compile() throws IOException {
        disk = FailingDisk.compiledIn(root.resolve("library"));
    }

    @Test
    @Tag("long")
    void aMemberEndsIfItsVolumeFailsDuringTheLoad_andServesOnceItWorks() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 1, disk.values())) {
            String pod = ensemble.pod(0);
            Children.create(ensemble.clients(), "/app", 100);
            ensemble.pods().automaticRestarts(false);
            ensemble.stop(pod);

            disk.fill(ensemble.files(pod).snapshots());
            assertThat(lastMessage(ensemble, pod, MemberExit.DISK_FULL)).contains("no space left");
            disk.restore();
            disk.failReads(ensemble.files(pod).snapshots());
            assertThat(lastMessage(ensemble, pod, MemberExit.DISK_NOT_WRITABLE))
                    .contains("cannot be read", "Input/output error")
                    .doesNotContain("written", "volumePermissions");
            disk.restore();
            ensemble.pods().start(pod);

            ensemble.awaitReady();
            assertThat(Children.at(ensemble.clients(), "/app")).isEqualTo(100);
        }
    }

    @Test
    void membersWhoseReadsFailAtTheStartKeepTheirData_andServeOnceReadsWork() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 3, disk.values())) {
            Children.create(ensemble.clients(), "/app", 100);
            List<String> pods = ensemble.names();
            ensemble.stopAll();
            for (String pod : pods) {
                disk.failReads(ensemble.files(pod).logs());
                ensemble.pods().start(pod);
            }
            await().atMost(TestEnsemble.DEADLINE)
                    .untilAsserted(() ->
                            assertThat(pods).allMatch(pod -> ensemble.log(pod).contains("cannot be read further")));

            for (String pod : pods) {
                assertThat(ensemble.healing(pod).damage()).isEmpty();
            }
            disk.restore();

            ensemble.awaitReady();
            for (String pod : pods) {
                assertThat(Children.at(ensemble.clientsOf(pod), "/app")).isEqualTo(100);
                assertThat(ensemble.healing(pod).repairs()).isEmpty();
            }
        }
    }

    @Test
    @Tag("long")
    void aReadErrorThatStaysAtOnePlaceIsDamage() throws Exception {
        String values =
                "extraEnv: [{name: LD_PRELOAD, value: ':%s'}, {name: JDK_JAVA_OPTIONS, value: -Darkeeper.readErrorSeconds=2}]"
                        .formatted(disk.library());
        try (TestEnsemble ensemble = TestEnsemble.started(root, 3, values)) {
            Children.create(ensemble.clients(), "/app", 200);
            String pod = ensemble.pod(0);
            ensemble.stop(pod);
            ensemble.stop(ensemble.pod(1));
            Path log = ensemble.files(pod).listLogs().getLast().file();
            disk.failReads(log, 2 * PAGE, 3 * PAGE);
            ensemble.pods().start(pod);

            HealingReport waiting =
                    ensemble.awaitHealing(pod, "waits", found -> found.waiting().isPresent());
            assertThat(waiting.damage().orElseThrow()).containsPattern(log + " at byte 8\\d{3}: it cannot be read");

            ensemble.pods().start(ensemble.pod(1));
            ensemble.awaitHealing(pod, "has healed", found -> found.repairs().size() == 1);
            ensemble.awaitReady();
            assertThat(Children.at(ensemble.clientsOf(pod), "/app")).isEqualTo(200);
        }
    }

    @Test
    @Tag("long")
    void aMemberThatWaitsReportsWhatItsFilesHoldNow_andStartsOnceTheyAllowIt() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 1)) {
            String pod = ensemble.pod(0);
            Children.create(ensemble.clients(), "/app", 100);
            ensemble.stop(pod);
            DatabaseFiles files = ensemble.files(pod);
            Optional<String> last = Optional.of(Zxid.text(files.read().restorable()));
            Path log = files.listLogs().getLast().file();
            Path moved = Files.move(log, files.snapshots().resolve(log.getFileName()));
            Path stray = Files.createFile(files.snapshots().resolve("log.1.bak"));
            ensemble.pods().start(pod);
            ensemble.awaitHealing(pod, "waits", found -> found.waiting().isPresent());

            Files.move(moved, log);
            ensemble.awaitHealing(
                    pod, "has its log again", found -> found.holds().equals(last));
            Files.delete(stray);

            ensemble.awaitReady();
            assertThat(Children.at(ensemble.clients(), "/app")).isEqualTo(100);
        }
    }

    @Test
    @Tag("long")
    void aMemberKeepsFilesThatAreSoundAgainWhenItIsAboutToMoveThem() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 3, disk.values())) {
            String pod = ensemble.pod(0);
            Path volume = ensemble.pods().data(pod);
            ensemble.stop(pod);
            ensemble.stop(ensemble.pod(1));
            Path stray = Files.createFile(ensemble.files(pod).snapshots().resolve("log.1.bak"));
            ensemble.pods().start(pod);
            ensemble.awaitHealing(pod, "waits", found -> found.waiting().isPresent());
            ensemble.pods().automaticRestarts(false);
            disk.failReads(volume.resolve("data/myid")); // so its next process ends before it moves a file
            ensemble.pods().start(ensemble.pod(1));
            await().atMost(TestEnsemble.DEADLINE).until(() -> ensemble.log(pod).contains("myid cannot be read"));
            ensemble.stop(pod);
            assertThat(volume.resolve("recovery.json")).exists();

            Files.delete(stray);
            disk.restore();
            ensemble.pods().start(pod);

            ensemble.awaitReady();
            assertThat(ensemble.healing(pod).repairs()).isEmpty();
            assertThat(volume.resolve("set-aside")).doesNotExist();
        }
    }

    @Test
    @Tag("long")
    void aMemberWhoseLogIsCopiedBackWaitsForItsRestart() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 1)) {
            String pod = ensemble.pod(0);
            Children.create(ensemble.clients(), "/app", 200);
            ensemble.stop(pod);
            Optional<String> last =
                    Optional.of(Zxid.text(ensemble.files(pod).read().restorable()));
            Path log = ensemble.files(pod).listLogs().getLast().file();
            byte[] whole = Files.readAllBytes(log);
            Files.delete(log);
            ensemble.pods().start(pod);
            ensemble.awaitHealing(pod, "waits", found -> found.waiting().isPresent());

            Files.write(log, Arrays.copyOf(whole, 2 * PAGE));
            assertWaitsForRestart(ensemble, pod);
            Files.write(log, whole);
            ensemble.awaitHealing(
                    pod, "has its whole log", found -> found.holds().equals(last));

            ensemble.stop(pod);
            ensemble.pods().start(pod);
            ensemble.awaitReady();
            assertThat(Children.at(ensemble.clients(), "/app")).isEqualTo(200);
        }
    }

    @Test
    @Tag("long")
    void aHalfCopiedLogHasNoVoteAfterADroppedResync_untilAQuorumHasTheData() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 3, disk.values())) {
            String pod = ensemble.pod(0);
            Children.create(ensemble.clientsOf(pod), "/app", 200);
            ensemble.stop(pod);
            ensemble.stop(ensemble.pod(1));
            Path log = ensemble.files(pod).listLogs().getLast().file();
            byte[] whole = Files.readAllBytes(log);
            Files.delete(log);
            ensemble.pods().start(pod);
            ensemble.awaitHealing(pod, "waits", found -> found.waiting().isPresent());
            ensemble.pods().automaticRestarts(false);
            disk.failReads(ensemble.pods().data(pod).resolve("data/myid")); // as above
            ensemble.pods().start(ensemble.pod(1));
            await().atMost(TestEnsemble.DEADLINE).until(() -> ensemble.log(pod).contains("myid cannot be read"));
            ensemble.stop(pod);
            disk.restore();

            ensemble.stop(ensemble.pod(1));
            Files.write(log, Arrays.copyOf(whole, 2 * PAGE));
            ensemble.pods().automaticRestarts(true);
            ensemble.pods().start(pod);
            assertWaitsForRestart(ensemble, pod);

            ensemble.pods().start(ensemble.pod(1));
            ensemble.awaitReady();
            assertThat(Children.at(ensemble.clientsOf(pod), "/app")).isEqualTo(200);
        }
    }

    private static void assertWaitsForRestart(TestEnsemble ensemble, String pod) {
        String advice = "restart it once they are complete";
        await().atMost(TestEnsemble.DEADLINE)
                .until(() -> ensemble.ask(pod)
                        .filter(report -> report.reason().contains(advice)
                                || report.state().equals("RUNNING"))
                        .isPresent());
        assertThat(ensemble.ask(pod).orElseThrow().reason()).contains(advice);
    }

    @Test
    @Tag("long")
    void aMemberThatWaitsForAReadErrorCanBeStopped() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 1, disk.values())) {
            String pod = ensemble.pod(0);
            Children.create(ensemble.clients(), "/app", 30);
            ensemble.stop(pod);
            disk.failReads(ensemble.files(pod).logs());
            ensemble.pods().start(pod);
            await().atMost(TestEnsemble.DEADLINE).until(() -> ensemble.log(pod).contains("cannot be read further"));

            ensemble.stop(pod);

            assertThat(ensemble.pods().status(pod).lastExit()).hasValue(MemberExit.OK.number());
        }
    }

    private static String lastMessage(TestEnsemble ensemble, String pod, MemberExit expected) {
        ensemble.pods().start(pod);
        ensemble.awaitEnd(pod);
        assertThat(ensemble.pods().status(pod).lastExit()).hasValue(expected.number());
        return ensemble.log(pod).lines().toList().getLast();
    }
}
