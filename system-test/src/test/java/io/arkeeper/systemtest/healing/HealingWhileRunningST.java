package io.arkeeper.systemtest.healing;

import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.core.report.HealingReport;
import io.arkeeper.member.storage.DatabaseFiles;
import io.arkeeper.member.storage.DatabaseFiles.Named;
import io.arkeeper.member.testing.VolumeFaults;
import io.arkeeper.systemtest.harness.Children;
import io.arkeeper.systemtest.harness.LogSentence;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.testing.FileDamage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Damage to the files of a running member is found and repaired before a start needs them. */
final class HealingWhileRunningST {

    private static final String OFTEN = "healing: {checkSeconds: 1, repairsPerWeek: 9}";

    @TempDir
    private Path root;

    enum Fault {
        BIT_IN_LOG,
        LOG_DELETED,
        BIT_IN_SNAPSHOT,
        EPOCH_EMPTIED;

        void hit(DatabaseFiles files) throws IOException {
            switch (this) {
                case BIT_IN_LOG ->
                    VolumeFaults.flipLength(files.listLogs().getLast().file(), 10);
                case LOG_DELETED -> Files.delete(files.listLogs().getLast().file());
                case BIT_IN_SNAPSHOT ->
                    VolumeFaults.flipBit(files.listSnapshots().getLast().file(), 100);
                case EPOCH_EMPTIED -> Files.write(files.snapshots().resolve("currentEpoch"), new byte[0]);
            }
        }
    }

    @Test
    void aSingleMemberRepairsEachFaultFromItsMemory_andItsClientNoticesNothing() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 1, OFTEN)) {
            String pod = ensemble.pod(0);
            int repairs = 0;
            for (Fault fault : Fault.values()) {
                try (ZooKeeper client = TestEnsemble.connect(ensemble.clients())) {
                    Children.create(client, "/before-" + fault, 30);
                    fault.hit(ensemble.files(pod));
                    int expected = ++repairs;
                    ensemble.awaitHealing(
                            pod,
                            "repairs " + fault,
                            found -> found.repairs().size() == expected
                                    && found.damage().isEmpty());
                    Children.create(client, "/after-" + fault, 30);
                }
                ensemble.pods().kill(pod);
                ensemble.pods()
                        .await(
                                "it starts again",
                                TestEnsemble.DEADLINE,
                                all -> all.getFirst().restarts() > 0);
                ensemble.leader();

                assertThat(Children.at(ensemble.clients(), "/before-" + fault)).isEqualTo(30);
                assertThat(Children.at(ensemble.clients(), "/after-" + fault)).isEqualTo(30);
            }
            assertThat(ensemble.sum("arkeeper_repairs_total{kind=\"damaged-while-running\"}"))
                    .isEqualTo(repairs - 1);
            assertThat(ensemble.sum("arkeeper_repairs_total{kind=\"files-missing\"}"))
                    .isEqualTo(1);
        }
    }

    @Test
    @Tag("long")
    void allMembersRepairTheirLogsDuringWrites_andStartAgainTogether() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 3, OFTEN)) {
            AtomicInteger written = new AtomicInteger();
            try (ZooKeeper client = TestEnsemble.connect(ensemble.clients())) {
                Children.create(client, "/early", 50);
                Children.create(client, "/app", 0);
                for (String pod : ensemble.names()) {
                    Fault.BIT_IN_LOG.hit(ensemble.files(pod));
                }
                await().atMost(TestEnsemble.DEADLINE)
                        .pollInterval(Duration.ofMillis(1))
                        .until(() -> {
                            for (int i = 0; i < 50; i++) {
                                client.create("/app/" + written.getAndIncrement(), null, OPEN_ACL_UNSAFE, PERSISTENT);
                            }
                            return ensemble.sum("arkeeper_repairs_total") == 3
                                    && ensemble.sum("arkeeper_files_damaged") == 0;
                        });
            }
            ensemble.stopAll();
            ensemble.pods().start();
            ensemble.awaitReady();

            for (String pod : ensemble.names()) {
                assertThat(Children.at(ensemble.clientsOf(pod), "/app")).isEqualTo(written.get());
                assertThat(ensemble.healing(pod).repairs()).hasSize(1);
            }
        }
    }

    @Test
    @Tag("long")
    void damagedLogsThatHideEachOtherTakeOneRepair_andAStrayFileNone() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 1, OFTEN)) {
            String pod = ensemble.pod(0);
            DatabaseFiles files = ensemble.files(pod);
            for (int term = 0; term < 3; term++) {
                ensemble.stop(pod);
                ensemble.pods().start(pod);
                ensemble.leader();
                Children.create(ensemble.clients(), "/term" + term, 20);
            }
            Map<Path, Integer> ends = new HashMap<>();
            for (Named log : files.listLogs()) {
                ends.put(log.file(), FileDamage.usedBytes(Files.readAllBytes(log.file())));
            }
            ensemble.pods().pause(pod); // or it could repair the first log before the last one is damaged
            for (Map.Entry<Path, Integer> end : ends.entrySet()) {
                VolumeFaults.flipBit(end.getKey(), end.getValue() - 5L);
            }
            ensemble.pods().resume(pod);
            ensemble.awaitHealing(
                    pod,
                    "repairs",
                    found -> !found.repairs().isEmpty() && found.damage().isEmpty());

            Path own = files.newestSnapshot().orElseThrow();
            Path stray = Files.copy(own, files.logs().resolve(own.getFileName()));
            HealingReport report = ensemble.awaitHealing(
                    pod, "reports it", found -> found.waiting().isPresent());

            assertThat(report.damage().orElseThrow()).startsWith(stray.toString());
            assertThat(report.repairs()).hasSize(1);
            Files.delete(stray);
            assertThat(files.readForStart().starts()).isTrue();
        }
    }

    @Test
    @Tag("long")
    void damageBehindAStrayFileIsRepairedOnceThatFileIsGone_andNotAtTheNextCheck() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 1, "healing: {checkSeconds: 30}")) {
            String pod = ensemble.pod(0);
            DatabaseFiles files = ensemble.files(pod);
            Children.create(ensemble.clients(), "/app", 20);
            Path own = files.newestSnapshot().orElseThrow();
            Path stray = Files.copy(own, files.logs().resolve(own.getFileName()));
            Fault.BIT_IN_LOG.hit(files);
            ensemble.awaitHealing(pod, "reports it", found -> found.waiting().isPresent());

            Files.delete(stray);

            await().atMost(Duration.ofSeconds(20))
                    .untilAsserted(
                            () -> assertThat(ensemble.healing(pod).repairs()).hasSize(1));
        }
    }

    @Test
    @Tag("long")
    void snapshotsPurgesAndElectionsAreNoDamage() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 3, OFTEN + "\nextraConfig: {snapCount: 50}")) {
            for (int round = 0; round < 3; round++) {
                Children.create(ensemble.clients(), "/round" + round, 1500);
                ensemble.loseLeader();
            }

            for (String pod : ensemble.names()) {
                assertThat(ensemble.files(pod).listSnapshots()).hasSizeGreaterThan(2);
                assertThat(ensemble.log(pod))
                        .doesNotContain(
                                LogSentence.FILE_DAMAGED.text(),
                                LogSentence.REPAIRED.text(),
                                LogSentence.TREES_DIFFER.text());
            }
        }
    }

    /** The leader keeps only the last 500 transactions in its memory, and reads earlier ones from its log. */
    @Test
    @Tag("long")
    void aLeaderSendsNoLogAcrossDamage_alsoWithoutHealing() throws Exception {
        String values =
                "healing: {enabled: false, checkSeconds: 1}\nextraEnv: [{name: SERVER_JVMFLAGS, value: -Dzookeeper.snapshotSizeFactor=100000}]";
        try (TestEnsemble ensemble = TestEnsemble.started(root, 3, values)) {
            String leader = ensemble.leader();
            String behind = ensemble.anyFollower();
            Children.create(ensemble.clientsOf(behind), "/early", 10);
            ensemble.stop(behind);
            Children.create(ensemble.clientsOf(leader), "/app", 1000);
            VolumeFaults.flipLength(ensemble.files(leader).listLogs().getLast().file(), 200);

            ensemble.pods().start(behind);
            ensemble.awaitReady();

            assertThat(Children.at(ensemble.clientsOf(behind), "/app")).isEqualTo(1000);
            HealingReport report = ensemble.awaitHealing(
                    leader, "finds the damage", found -> found.waiting().isPresent());
            assertThat(report.damage().orElseThrow()).contains("log.");
            assertThat(report.repairs()).isEmpty();
        }
    }
}
