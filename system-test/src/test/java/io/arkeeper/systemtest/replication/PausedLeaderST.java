package io.arkeeper.systemtest.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.core.Cause;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.systemtest.disk.SlowFsync;
import io.arkeeper.systemtest.harness.IdleWatcher;
import io.arkeeper.systemtest.harness.LogSentence;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.TestRelease;
import io.arkeeper.testing.SessionSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leader whose process or disk stands still for a while costs no client its connection. */
final class PausedLeaderST {

    @TempDir
    private Path root;

    private SlowFsync disks;
    private TestEnsemble ensemble;
    private String leader;
    private List<String> followers;

    private void start(String values) throws Exception {
        disks = SlowFsync.compiledIn(root);
        ensemble = TestEnsemble.started(
                root.resolve("pods"),
                TestRelease.WITH_DEFAULT_TICKS.with(disks.values()).with(values));
        leader = ensemble.leader();
        followers = ensemble.names().stream().filter(pod -> !pod.equals(leader)).toList();
        SilentLeaderST.awaitPromise(ensemble);
        HeldConnectionsST.awaitHolding(ensemble, ensemble.names());
    }

    @AfterEach
    void stop() throws Exception {
        if (ensemble != null) {
            disks.restore();
            ensemble.close();
        }
    }

    private Optional<Long> epoch() {
        return ensemble.ask(leader).flatMap(MemberReport::epoch);
    }

    private static void write(IdleWatcher through, String path) throws Exception {
        through.client().create(path, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    private void awaitStalledDisk() {
        await().atMost(TestEnsemble.DEADLINE)
                .until(
                        () -> ensemble.ask(leader).flatMap(MemberReport::cause),
                        Optional.of(Cause.DISK_STALLED)::equals);
    }

    /** The longer {@code syncTicks} leave a busy machine the time for these steps. */
    @Test
    void aLeaderThatWakesLogsNoWaitingWrite_andTheNextLeaderCommitsIt() throws Exception {
        start("{syncTicks: 10}");
        try (SessionSocket writer = new SessionSocket(ensemble.clientsOf(leader))) {
            writer.create(1, "/before");
            assertThat(writer.read()).isEqualTo("1 OK");
            int logged = ensemble.log(leader).length();

            ensemble.pods().pause(leader);
            writer.create(2, "/meanwhile");
            ensemble.awaitLeaderByProbes(followers);
            ensemble.pods().resume(leader);

            assertThat(writer.read()).isEqualTo("2 OK");
            assertThat(ensemble.log(leader).substring(logged))
                    .contains("continues ")
                    .doesNotContain(LogSentence.TRUNCATION.text(), LogSentence.FULL_COPY.text());
        }
    }

    @Test
    @Tag("long")
    void aLeaderThatWakesAnswersNoSyncWithWhatItsSuccessorHasOverwritten() throws Exception {
        start("{syncTicks: 10}");
        try (SessionSocket reader = new SessionSocket(ensemble.clientsOf(leader));
                SessionSocket writer = new SessionSocket(ensemble.clientsOf(followers.getFirst()))) {
            ensemble.pods().pause(leader);
            ensemble.awaitLeaderByProbes(followers);
            writer.create(1, "/meanwhile");
            assertThat(writer.read()).isEqualTo("1 OK");

            reader.sync(1);
            reader.getData(2, "/meanwhile");
            ensemble.pods().resume(leader);

            assertThat(List.of(reader.read(), reader.read())).containsExactly("1 OK", "2 OK");
        }
    }

    @Test
    @Tag("long")
    void followersStayWithAPausedLeader_whileTheirDisksCouldNotHoldAnElection() throws Exception {
        start("{syncTicks: 10}");
        Optional<Long> before = epoch();
        try (IdleWatcher client = new IdleWatcher(ensemble.clientsOf(followers.getFirst()))) {
            for (String pod : ensemble.names()) {
                disks.hang(pod);
            }
            ensemble.pods().pause(leader);
            Thread.sleep(Duration.ofSeconds(6)); // the silence limit is 4 s, and half of syncTicks 10 s
            ensemble.pods().resume(leader);
            assertThat(client.client().exists("/", false)).isNotNull();
            disks.restore();

            write(client, "/after");

            assertThat(epoch()).isEqualTo(before);
            assertThat(client.seen()).isEmpty();
        }
    }

    @Test
    @Tag("long")
    void aLeaderWhoseDiskStallsServesOn_untilItsBacklogIsFull() throws Exception {
        start("{syncTicks: 10}");
        Optional<Long> before = epoch();
        try (IdleWatcher client = new IdleWatcher(ensemble.clientsOf(leader))) {
            disks.hang(leader);
            write(client, "/first");
            awaitStalledDisk();
            Thread.sleep(Duration.ofSeconds(2)); // several looks at its disk

            write(client, "/second");
            assertThat(epoch()).isEqualTo(before);
            assertThat(client.seen()).isEmpty();

            for (int i = 0; i < 100; i++) {
                client.client().setData("/first", new byte[500_000], -1, (_, _, _, _) -> {}, null);
            }
            await("well before the 60 s after which it steps down anyway")
                    .atMost(Duration.ofSeconds(25))
                    .until(() -> ensemble.log(leader).contains("stops leading: its disk is stalled"));
            assertThat(ensemble.leaderOtherThan(leader)).isNotEqualTo(leader);
        }
    }
}
