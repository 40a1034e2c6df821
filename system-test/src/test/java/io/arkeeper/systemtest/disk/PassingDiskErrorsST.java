package io.arkeeper.systemtest.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.core.report.HealingReport;
import io.arkeeper.member.storage.DatabaseFiles;
import io.arkeeper.member.storage.SnapshotWriter;
import io.arkeeper.member.testing.VolumeFaults;
import io.arkeeper.systemtest.harness.Children;
import io.arkeeper.systemtest.harness.TestEnsemble;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Errors of a disk that pass while a member checks or repairs its files leave nothing behind. */
final class PassingDiskErrorsST {

    private static final Duration SEVERAL_CHECKS = Duration.ofSeconds(6);

    @TempDir
    private Path root;

    private FailingDisk disk;
    private TestEnsemble ensemble;
    private String pod;
    private DatabaseFiles files;

    /** @param errorSeconds after which a read error at one place is damage */
    private void start(int errorSeconds) throws Exception {
        disk = FailingDisk.compiledIn(root.resolve("disk"));
        String values = """
                healing: {checkSeconds: 1, repairsPerWeek: 2}
                extraEnv:
                  - {name: LD_PRELOAD, value: ':%s'}
                  - {name: JDK_JAVA_OPTIONS, value: -Darkeeper.readErrorSeconds=%d}
                """.formatted(disk.library(), errorSeconds);
        ensemble = TestEnsemble.started(root, 1, values);
        pod = ensemble.pod(0);
        files = ensemble.files(pod);
        Children.create(ensemble.clients(), "/app", 30);
    }

    @AfterEach
    void stop() throws IOException {
        disk.restore();
        ensemble.close();
    }

    @Test
    void readErrorsOfSomeSecondsAreNoDamage() throws Exception {
        start(120);
        disk.failReads(files.listLogs().getLast().file());
        disk.failReads(files.listSnapshots().getLast().file());

        await().during(SEVERAL_CHECKS).atMost(SEVERAL_CHECKS.multipliedBy(2)).until(() -> {
            HealingReport report = ensemble.healing(pod);
            return report.repairs().isEmpty() && report.damage().isEmpty();
        });

        assertThat(ensemble.log(pod)).contains("reads it again");
    }

    @Test
    @Tag("long")
    void aRepairWhoseSnapshotFailsKeepsTheMemberAndItsFiles_andCountsOnceWhenItSucceeds() throws Exception {
        start(120);
        Path log = files.listLogs().getLast().file();
        Path unfinished = SnapshotWriter.unfinished(files.snapshots());
        disk.failWrites(unfinished);
        VolumeFaults.flipLength(log, 10);
        awaitFailedRepair("Input/output error");
        ensemble.pods().pause(pod);
        disk.restore();
        disk.failReads(unfinished);
        ensemble.pods().resume(pod);
        awaitFailedRepair("cannot be read");
        assertThat(log).exists();

        disk.restore();

        HealingReport report = ensemble.awaitHealing(
                pod,
                "repairs",
                found -> !found.repairs().isEmpty() && found.damage().isEmpty());
        assertThat(report.repairs()).hasSize(1);
        assertThat(report.suspect()).isFalse();
        assertThat(ensemble.restarts()).containsEntry(pod, 0);
    }

    @Test
    @Tag("long")
    void aBlockThatStaysUnreadableTakesOneRepair() throws Exception {
        start(2);
        Path log = files.listLogs().getLast().file();

        disk.failReads(log, 512, 1024);

        HealingReport report = ensemble.awaitHealing(
                pod,
                "repairs",
                found -> !found.repairs().isEmpty() && found.damage().isEmpty());
        assertThat(report.repairs()).hasSize(1);
        assertThat(log).doesNotExist();
    }

    private void awaitFailedRepair(String words) {
        ensemble.awaitHealing(
                pod,
                "says why it waits",
                found ->
                        found.waiting().filter(reason -> reason.contains(words)).isPresent());
    }
}
