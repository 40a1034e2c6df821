package io.arkeeper.systemtest.healing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.arkeeper.core.Cause;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.member.storage.DatabaseFiles;
import io.arkeeper.member.storage.Layout;
import io.arkeeper.member.testing.VolumeFaults;
import io.arkeeper.systemtest.harness.Children;
import io.arkeeper.systemtest.harness.LocalShell;
import io.arkeeper.systemtest.harness.TestEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A damaged file of a stopped member never reaches the clients, and the command always finds a way on. */
final class DamagedMemberST {

    private static final int PAGE = 4096;

    @TempDir
    private Path root;

    /** ZooKeeper takes the wrong length for the end of the log, and serves without the later znodes. */
    @Test
    void aFlippedBitInALengthStopsThatMember_andTheOthersKeepTheZnodes() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 3, "healing: {enabled: false}")) {
            try (ZooKeeper client = TestEnsemble.connect(ensemble.clients())) {
                Children.create(client, "/other", 200);
                Children.create(client, "/app", 100);
            }
            String follower = ensemble.anyFollower();
            String leader = ensemble.leader();
            ensemble.stop(follower);
            Path log = ensemble.files(follower).listLogs().getFirst().file();
            VolumeFaults.flipLength(log, 101);
            ensemble.pods().start(follower);

            assertThat(ensemble.awaitReason(follower, "cannot be read"))
                    .contains(log + " at byte", "sound records are behind it", "'arkeeper member resync'");
            ensemble.pods().delete(leader);
            ensemble.leader();
            try (ZooKeeper client = TestEnsemble.connect(ensemble.clientsOf(leader))) {
                assertThatThrownBy(() -> client.create("/app", null, OPEN_ACL_UNSAFE, PERSISTENT))
                        .isInstanceOf(KeeperException.NodeExistsException.class);
                assertThat(client.getChildren("/app", false)).hasSize(100);
            }
            assertThat(ensemble.ask(follower).orElseThrow().ready()).isFalse();
            assertThat(ensemble.healing(follower).waiting()).contains("healing.enabled is false");
        }
    }

    @Test
    void aLogAmongTheSnapshotsIsNamed_andIsNoCrashLoop() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 1)) {
            String pod = ensemble.pod(0);
            ensemble.stop(pod);
            Path stray = Files.createFile(ensemble.files(pod).snapshots().resolve("log.1.bak"));
            ensemble.pods().start(pod);

            assertThat(ensemble.awaitReason(pod, "cannot be read")).contains(stray.toString(), "move that file");
            assertThat(ensemble.restarts()).containsEntry(pod, 0);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    @Tag("long")
    void recoverPassesALastWriteThatIsDamagedOnEveryMember(int servers) throws Exception {
        try (LocalShell shell = new LocalShell(root)) {
            shell.run("arkeeper up -d --timeout 300 --set heap=128M,servers=" + servers);
            List<MemberReport> members = shell.members();
            try (ZooKeeper client = shell.connect()) {
                Children.create(client, "/kept", 3);
                client.create("/last", "x".repeat(5 * PAGE).getBytes(UTF_8), OPEN_ACL_UNSAFE, PERSISTENT);
                shell.run("arkeeper down");
            }
            for (MemberReport member : members) {
                zeroMiddlePageOfLastWrite(
                        Layout.MEMBER.below(Path.of(member.disk().path())).files());
            }
            shell.run("arkeeper up -d --timeout 1 --set heap=128M,servers=%d || true".formatted(servers));
            await().atMost(LocalShell.TIMEOUT)
                    .untilAsserted(() -> assertThat(shell.members())
                            .extracting(MemberReport::cause)
                            .isEqualTo(Collections.nCopies(servers, Optional.of(Cause.DATABASE_UNREADABLE))));

            assertThat(shell.run(4, "arkeeper doctor")).contains("arkeeper recover");
            assertThat(shell.run(2, "arkeeper recover")).contains("behind damage", "--accept-loss");
            assertThat(shell.run("arkeeper recover --accept-loss")).contains("LOST: ", "checksum does not match");

            assertThat(shell.run("arkeeper zk -- ls -R /")).contains("/kept/2").doesNotContain("/last");
            assertThat(shell.run("arkeeper member copies")).contains("backup");
        }
    }

    private static void zeroMiddlePageOfLastWrite(DatabaseFiles files) throws IOException {
        Path log = files.listLogs().getLast().file();
        byte[] bytes = Files.readAllBytes(log);
        int page = (new String(bytes, ISO_8859_1).indexOf("/last") / PAGE + 2) * PAGE;
        Arrays.fill(bytes, page, page + PAGE, (byte) 0);
        Files.write(log, bytes);
    }
}
