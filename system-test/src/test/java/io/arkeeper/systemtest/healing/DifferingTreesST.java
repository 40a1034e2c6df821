package io.arkeeper.systemtest.healing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.CreateMode.EPHEMERAL;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.core.report.HealingReport;
import io.arkeeper.member.testing.VolumeFaults;
import io.arkeeper.systemtest.harness.Children;
import io.arkeeper.systemtest.harness.LogSentence;
import io.arkeeper.systemtest.harness.TestEnsemble;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Damage that a volume hides, because its checksums are sound, shows only when members compare their trees. */
final class DifferingTreesST {

    private static final String PATH = "/value";
    private static final int SESSION_MS = 120_000; // its client knows only one member, which restarts twice

    @TempDir
    private Path root;

    @Test
    void aMemberThatDiffersFromAnIndependentMajorityTakesTheirData_andItsClientKeepsItsSession() throws Exception {
        try (TestEnsemble ensemble = agreeing()) {
            String pod = ensemble.anyFollower();
            try (ZooKeeper client = new ZooKeeper(ensemble.clientsOf(pod), SESSION_MS, _ -> {})) {
                client.create("/mine", null, OPEN_ACL_UNSAFE, EPHEMERAL);
                long session = client.getSessionId();
                restartWithWrongValue(ensemble, pod);

                ensemble.awaitHealing(
                        pod, "repairs itself", found -> !found.repairs().isEmpty());

                await().atMost(TestEnsemble.DEADLINE)
                        .ignoreExceptions()
                        .until(() -> new String(client.getData(PATH, false, null), UTF_8), "right"::equals);
                assertThat(client.exists("/mine", false).getEphemeralOwner()).isEqualTo(session);
            }
            assertThat(ensemble.pods().data(pod).resolve("set-aside"))
                    .isDirectory()
                    .isDirectoryNotContaining("glob:**/disposable");
            assertThat(ensemble.sum("arkeeper_repairs_total{kind=\"data-differed\"}"))
                    .isEqualTo(1);
            await().atMost(TestEnsemble.DEADLINE).until(() -> ensemble.sum("arkeeper_trees_differ") == 0);
        }
    }

    /** It may have acknowledged writes that only its tree could apply. */
    @Test
    @Tag("long")
    void aMemberThatHasLedSinceAllAgreedKeepsItsData() throws Exception {
        try (TestEnsemble ensemble = agreeing()) {
            String former = ensemble.leader();
            ensemble.stop(former);
            ensemble.leaderOtherThan(former);
            restartWithWrongValue(ensemble, former);

            assertThat(awaitWaiting(ensemble, former)).contains("it has led");
            assertOnlyTheQuorumServes(ensemble, former, "right");
        }
    }

    /** The majority is wrong here: one of its members only repeats the other. */
    @Test
    @Tag("long")
    void aMajorityWithAFullCopyOverrulesNobody() throws Exception {
        try (TestEnsemble ensemble = agreeing()) {
            String wrong = ensemble.pod(2); // among equal logs, the highest id wins
            boolean firstLeads = ensemble.leader().equals(ensemble.pod(0));
            String right = ensemble.pod(firstLeads ? 1 : 0);
            String refilled = ensemble.pod(firstLeads ? 0 : 1);
            Children.create(ensemble.clientsOf(right), "/last", 20);
            assertThat(Children.at(ensemble.clientsOf(wrong), "/last")).isEqualTo(20); // so its log is not behind
            ensemble.stop(right);
            ensemble.stop(refilled);
            ensemble.wipe(refilled);
            ensemble.stop(wrong);
            VolumeFaults.changeValue(ensemble.files(wrong), PATH, "wrong", 10);
            ensemble.pods().start(wrong);
            ensemble.pods().start(right);
            assertThat(ensemble.leader()).isEqualTo(wrong);
            ensemble.pods().start(refilled);

            ensemble.awaitHealing(
                    right,
                    "sees that two agree",
                    found -> found.groups().stream()
                            .anyMatch(group -> group.pods().size() == 2));
            ensemble.awaitHealing(
                    right,
                    "distrusts the copy",
                    found -> found.waiting().orElse("").contains("got a full copy"));
            assertOnlyTheQuorumServes(ensemble, right, "wrong");
        }
    }

    private TestEnsemble agreeing() throws Exception {
        TestEnsemble ensemble =
                TestEnsemble.started(root, 3, "extraConfig: {maxSessionTimeout: %d}".formatted(SESSION_MS));
        try (ZooKeeper client = TestEnsemble.connect(ensemble.clients())) {
            client.create(PATH, "right".getBytes(UTF_8), OPEN_ACL_UNSAFE, PERSISTENT);
            String leader = ensemble.leader();
            for (String pod : ensemble.names()) {
                Path lineage = ensemble.files(pod).snapshots().resolve("lineage");
                await().atMost(TestEnsemble.DEADLINE)
                        .until(() ->
                                pod.equals(leader) || Files.readString(lineage).contains("agreed"));
            }
            return ensemble;
        } catch (Exception e) {
            ensemble.close();
            throw e;
        }
    }

    private static void restartWithWrongValue(TestEnsemble ensemble, String pod) throws Exception {
        ensemble.stop(pod);
        VolumeFaults.changeValue(ensemble.files(pod), PATH, "wrong");
        ensemble.pods().start(pod);
    }

    private static String awaitWaiting(TestEnsemble ensemble, String pod) {
        return ensemble.awaitHealing(pod, "waits", found -> found.waiting().isPresent())
                .waiting()
                .orElseThrow();
    }

    private static void assertOnlyTheQuorumServes(TestEnsemble ensemble, String alone, String quorumsValue)
            throws Exception {
        ensemble.awaitReason(alone, "refuses clients");
        await().atMost(TestEnsemble.DEADLINE)
                .until(() -> ensemble.log(alone).contains(LogSentence.REFUSES_CLIENTS.text()));
        await().atMost(TestEnsemble.DEADLINE).until(() -> ensemble.sum("arkeeper_trees_differ") == 3);
        assertThat(ensemble.healing(alone).groups())
                .hasSize(2)
                .last()
                .isEqualTo(new HealingReport.Group(List.of(alone)));
        assertThat(ensemble.sum("arkeeper_repairs_total")).isZero();
        assertThat(ensemble.pods().data(alone).resolve("set-aside")).doesNotExist();
        assertThat(ensemble.sum("arkeeper_ready")).isEqualTo(2);
        for (String pod : ensemble.healing(alone).groups().getFirst().pods()) {
            try (ZooKeeper client = TestEnsemble.connect(ensemble.clientsOf(pod))) {
                assertThat(client.getData(PATH, false, null)).asString(UTF_8).isEqualTo(quorumsValue);
            }
        }
    }
}
