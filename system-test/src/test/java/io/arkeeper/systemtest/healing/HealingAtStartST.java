package io.arkeeper.systemtest.healing;

import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.core.report.HealingReport;
import io.arkeeper.member.testing.VolumeFaults;
import io.arkeeper.systemtest.harness.Children;
import io.arkeeper.systemtest.harness.LogSentence;
import io.arkeeper.systemtest.harness.TestEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member whose files allow no start takes a full copy by itself, but only from a quorum, and not without end. */
final class HealingAtStartST {

    /** With the logs' usual padding, a member would delete its copies if this machine's disk is mostly full. */
    private static final String SMALL_COPIES = "extraConfig: {preAllocSize: 64}\n";

    @TempDir
    private Path root;

    @Test
    void aDamagedMemberReturns_keepsACopy_andSaysSo() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 3)) {
            Children.create(ensemble.clients(), "/app", 100);
            String pod = ensemble.anyFollower();
            Path log = restartDamaged(ensemble, pod);

            HealingReport healed = awaitRepairs(ensemble, pod, 1);

            assertThat(Children.at(ensemble.clientsOf(pod), "/app")).isEqualTo(100);
            assertThat(healed.repairs().getFirst().reason()).contains(log.getFileName() + " at byte");
            assertThat(ensemble.pods()
                            .data(pod)
                            .resolve("set-aside/log/version-2")
                            .resolve(log.getFileName()))
                    .exists();
            assertThat(ensemble.log(pod)).contains(LogSentence.REPAIRED.text());
            assertThat(ensemble.sum("arkeeper_repairs_total{kind=\"damaged-at-start\"}"))
                    .isEqualTo(1);
            assertThat(ensemble.sum("arkeeper_repairs_total")).isEqualTo(1);
        }
    }

    @Test
    void withoutASoundMajorityNoDataAreReplaced_untilTheMajorityIsBack() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 3)) {
            Children.create(ensemble.clients(), "/app", 100);
            String pod = ensemble.pod(0);
            ensemble.stop(pod); // first, so that no election gives it a newer log
            ensemble.stop(ensemble.pod(1));
            Path log = restartDamaged(ensemble, pod);

            HealingReport waiting =
                    ensemble.awaitHealing(pod, "waits", found -> found.waiting().isPresent());

            assertThat(waiting.holds()).isPresent();
            await().during(Duration.ofSeconds(3))
                    .untilAsserted(() -> assertThat(log).exists());
            assertThat(ensemble.healing(pod).repairs()).isEmpty();
            ensemble.pods().start(ensemble.pod(1));
            awaitRepairs(ensemble, pod, 1);
            assertThat(Children.at(ensemble.clientsOf(pod), "/app")).isEqualTo(100);
        }
    }

    @Test
    @Tag("long")
    void aMemberThatIsDamagedAgainAndAgainStopsTrying() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 3, SMALL_COPIES + "healing: {repairsPerWeek: 5}")) {
            String pod = ensemble.anyFollower();
            for (int repairs = 1; repairs <= 5; repairs++) {
                Children.create(ensemble.clientsOf(pod), "/round" + repairs, 20);
                restartDamaged(ensemble, pod);
                awaitRepairs(ensemble, pod, repairs);
            }
            Children.create(ensemble.clientsOf(pod), "/last", 20);
            Path log = restartDamaged(ensemble, pod);

            HealingReport report =
                    ensemble.awaitHealing(pod, "waits", found -> found.waiting().isPresent());

            assertThat(report.waiting().orElseThrow()).contains("its disk is suspect");
            assertThat(ensemble.sum("arkeeper_disk_suspect")).isEqualTo(1);
            assertThat(log).exists();
            assertThat(copies(ensemble, pod)).hasSize(3);
        }
    }

    @Test
    @Tag("long")
    void aCopyWithAUsersFileIsNeverDeleted() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 3, SMALL_COPIES + "healing: {repairsPerWeek: 9}")) {
            String pod = ensemble.anyFollower();
            ensemble.stop(pod);
            Files.writeString(ensemble.files(pod).snapshots().resolve("log.1.bak"), "mine");
            ensemble.pods().start(pod);
            awaitRepairs(ensemble, pod, 1);
            for (int repairs = 2; repairs <= 5; repairs++) {
                Children.create(ensemble.clientsOf(pod), "/round" + repairs, 20);
                restartDamaged(ensemble, pod);
                awaitRepairs(ensemble, pod, repairs);
            }

            assertThat(ensemble.pods().data(pod).resolve("set-aside-1/data/version-2/log.1.bak"))
                    .hasContent("mine");
            assertThat(copies(ensemble, pod)).hasSize(4);
        }
    }

    @Test
    @Tag("long")
    void anAcceptedEpochThatIsTooLateDoesNotLockAMemberOutForEver() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 3)) {
            String pod = ensemble.anyFollower();
            ensemble.stop(pod);
            Files.writeString(ensemble.files(pod).snapshots().resolve("acceptedEpoch"), "9");
            ensemble.pods().start(pod);

            assertThat(awaitRepairs(ensemble, pod, 1).repairs().getFirst().reason())
                    .contains("its accepted epoch 9");
        }
    }

    @Test
    @Tag("long")
    void aLoweredLimitIsNoDamage() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 3)) {
            try (ZooKeeper client = TestEnsemble.connect(ensemble.clients())) {
                client.create("/large", new byte[900_000], OPEN_ACL_UNSAFE, PERSISTENT);
            }
            String pod = ensemble.anyFollower();
            ensemble.changeMemberProperties(given -> {
                Map<String, String> lowered = new HashMap<>(given);
                assertThat(lowered.put("limits.requestBytes", "65536")).isNotNull();
                return lowered;
            });
            ensemble.pods().delete(pod);

            await().during(Duration.ofSeconds(10))
                    .atMost(TestEnsemble.DEADLINE)
                    .untilAsserted(() -> assertThat(copies(ensemble, pod)).isEmpty());
            assertThat(ensemble.log(pod)).doesNotContain("repair");
        }
    }

    private static Path restartDamaged(TestEnsemble ensemble, String pod) throws IOException {
        ensemble.stop(pod);
        Path log = ensemble.files(pod).listLogs().getLast().file();
        VolumeFaults.flipLength(log, 10);
        ensemble.pods().start(pod);
        return log;
    }

    private static HealingReport awaitRepairs(TestEnsemble ensemble, String pod, int count) {
        HealingReport report = ensemble.awaitHealing(
                pod,
                "has made %d repairs".formatted(count),
                found -> found.repairs().size() == count);
        ensemble.awaitReady();
        ensemble.awaitVoters(3);
        return report;
    }

    private static List<Path> copies(TestEnsemble ensemble, String pod) throws IOException {
        try (Stream<Path> entries = Files.list(ensemble.pods().data(pod))) {
            return entries.filter(entry -> entry.getFileName().toString().startsWith("set-aside"))
                    .toList();
        }
    }
}
