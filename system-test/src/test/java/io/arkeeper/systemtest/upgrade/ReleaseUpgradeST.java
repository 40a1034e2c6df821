package io.arkeeper.systemtest.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.systemtest.disk.SmallVolumes;
import io.arkeeper.systemtest.harness.CheckedWrites;
import io.arkeeper.systemtest.harness.IdleWatcher;
import io.arkeeper.systemtest.harness.LocalShell;
import io.arkeeper.systemtest.harness.ReleasedMember;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.TestRelease;
import io.arkeeper.testing.SessionSocket;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Members of a released commit are replaced one after another, as a StatefulSet does it, while a client writes. */
@Tag("internet")
public // fetches the libraries of the released member
final class ReleaseUpgradeST {

    /** Has ZooKeeper 3.9.5; its volumes and the messages between its members have format 1. */
    private static final String FIRST = "5bb5195";

    /** Version 0.1.0, with ZooKeeper 3.9.6 and the backup's archive of format 1. */
    public static final String V0_1_0 = "a0b1b765";

    /** Version 0.2.0, with ZooKeeper 3.10.0. It holds connections through elections. */
    private static final String V0_2_0 = "15475cf4";

    /** Version 0.3.0. */
    private static final String V0_3_0 = "6bf0658b";

    /** Version 0.4.0. */
    private static final String V0_4_0 = "c8e06c98";

    /** Version 0.5.0. */
    private static final String V0_5_0 = "10f4d56e";

    /** Version 0.6.0, the previous release. */
    private static final String V0_6_0 = "81ff2ae6";

    @TempDir
    private Path root;

    @TempDir
    private Path home;

    private TestEnsemble ensemble;
    private CheckedWrites writes;

    @AfterEach
    void stop() throws Exception {
        if (writes != null) {
            writes.close();
        }
        if (ensemble != null) {
            ensemble.close();
        }
    }

    private List<String> versions() {
        return ensemble.names().stream()
                .map(pod -> ensemble.member(pod).requiredText("zookeeper"))
                .toList();
    }

    private void replace(String pod) {
        ensemble.stop(pod);
        ensemble.pods().start(pod);
        ensemble.awaitReady();
        writes.awaitMore(20);
    }

    private List<String> releases() {
        return ensemble.names().stream()
                .map(pod -> ensemble.member(pod).requiredText("version"))
                .toList();
    }

    @Test
    @Tag("long")
    void volumesThatTheEarlierReleaseHasFilledWithLogsComeBack() throws Exception {
        ReleasedMember member = ReleasedMember.of(V0_2_0, home);
        try (SmallVolumes volumes = new SmallVolumes("48m")) {
            ensemble = TestEnsemble.of(root, TestRelease.WITH_DEFAULT_TICKS.with("heap: 256M"), member.distribution());
            ensemble.mount(volumes);
            ensemble.pods().start();
            ensemble.awaitReady();
            byte[] data = new byte[500_000];
            new Random(1).nextBytes(data);
            int acknowledged = rewriteUntilFull(data);
            ensemble.stopAll();
            ensemble.names().forEach(pod -> SmallVolumes.fill(ensemble.pods().data(pod), 0));

            member.upgrade();
            ensemble.pods().start();
            ensemble.awaitReady();

            for (String pod : ensemble.names()) {
                try (ZooKeeper client = TestEnsemble.connect(ensemble.clientsOf(pod))) {
                    Stat stat = new Stat();
                    assertThat(client.getData("/large", false, stat)).isEqualTo(data);
                    assertThat(stat.getVersion()).isBetween(acknowledged, acknowledged + 1);
                }
            }
        }
    }

    private int rewriteUntilFull(byte[] data) throws Exception {
        int version = 0;
        try (ZooKeeper client = TestEnsemble.connect(ensemble.clients())) {
            client.create("/large", data, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            while (true) {
                version = client.setData("/large", data, version).getVersion();
            }
        } catch (KeeperException.ConnectionLossException e) {
            assertThat(version).isGreaterThan(80);
            return version;
        }
    }

    @Test
    void aRollingUpgradeAndARollbackLoseNoAcknowledgedWriteAndNoSession() throws Exception {
        upgradeAndRollBack(V0_6_0, "0.6.0");
    }

    @ParameterizedTest
    @CsvSource({V0_5_0 + ", 0.5.0", V0_4_0 + ", 0.4.0", V0_3_0 + ", 0.3.0", V0_2_0 + ", 0.2.0"})
    @Tag("long")
    void theSameHoldsForOlderReleases(String commit, String version) throws Exception {
        upgradeAndRollBack(commit, version);
    }

    private void upgradeAndRollBack(String commit, String version) throws Exception {
        ReleasedMember member = ReleasedMember.of(commit, home);
        ensemble = TestEnsemble.started(root, TestRelease.WITH_DEFAULT_TICKS, member.distribution());
        assertThat(releases()).containsOnly(version);
        writes = CheckedWrites.to(ensemble);
        try (ZooKeeper holder = new ZooKeeper(ensemble.clients(), 40_000, _ -> {})) {
            holder.create("/held", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);

            member.upgrade();
            ensemble.names().reversed().forEach(this::replace);
            assertThat(releases()).hasSize(3).doesNotContain(version);

            member.rollBack();
            ensemble.names().reversed().forEach(this::replace);
            assertThat(releases()).containsOnly(version);

            await().atMost(TestEnsemble.DEADLINE)
                    .ignoreException(KeeperException.ConnectionLossException.class)
                    .until(() -> holder.exists("/held", false).getEphemeralOwner() == holder.getSessionId());
        }
        writes.stopAndCheck(ensemble);
    }

    @Test
    @Tag("long")
    void aRollingUpgradeOfZooKeeperAndARollbackLoseNoAcknowledgedWrite() throws Exception {
        ReleasedMember member = upgradeFrom(V0_1_0, "3.9.6");

        member.rollBack();
        ensemble.names().reversed().forEach(this::replace);

        assertThat(versions()).containsOnly("3.9.6");
        writes.stopAndCheck(ensemble);
    }

    /** A released leader would serve on after a pause, and does not record the moves of sessions. */
    @Test
    @Tag("long")
    void underAReleasedLeaderFollowersWaitAsBefore_andReleasedFollowersKeepANewLeader() throws Exception {
        ReleasedMember member = ReleasedMember.of(V0_1_0, home);
        ensemble = TestEnsemble.started(root, TestRelease.WITH_DEFAULT_TICKS, member.distribution());
        writes = CheckedWrites.to(ensemble);
        String released = ensemble.leader();
        List<String> upgraded =
                ensemble.names().stream().filter(pod -> !pod.equals(released)).toList();
        member.upgrade();
        upgraded.forEach(this::replace);
        member.rollBack();

        try (IdleWatcher watcher = new IdleWatcher(ensemble.clientsOf(upgraded.getFirst()))) {
            pauseBeyondOneTick(released);
            assertThat(ensemble.leader()).isEqualTo(released);
            assertThat(watcher.seen()).isEmpty();
            replace(released);
            watcher.awaitSeen("Disconnected");
        }

        String leader = ensemble.leader();
        String follower =
                upgraded.stream().filter(pod -> !pod.equals(leader)).findFirst().orElseThrow();
        Optional<Long> epoch = ensemble.ask(leader).orElseThrow().epoch();
        try (SessionSocket first = new SessionSocket(ensemble.clientsOf(follower));
                SessionSocket moved = first.moveTo(ensemble.clientsOf(released))) {
            moved.create(1, "/moved");
            assertThat(List.of(moved.read(), first.read())).containsExactly("1 OK", "closed");
        }
        pauseBeyondOneTick(follower); // the released follower alone gives the leader its majority
        assertThat(upgraded).contains(leader);
        assertThat(ensemble.ask(leader).orElseThrow().epoch()).isEqualTo(epoch);
        writes.awaitMore(20);
        writes.stopAndCheck(ensemble);
    }

    private void pauseBeyondOneTick(String pod) throws InterruptedException {
        ensemble.pods().pause(pod);
        Thread.sleep(Duration.ofSeconds(4));
        ensemble.pods().resume(pod);
        writes.awaitMore(20);
    }

    /** CVE-2026-100300: the released members log the transaction, and never start again. */
    @Test
    @Tag("long")
    void volumesAndBackupsWithAQuotaThatTheReleasedMembersCannotApplyOpen() throws Exception {
        ReleasedMember member = ReleasedMember.of(V0_1_0, home);
        try (LocalShell shell = new LocalShell(root, home)) {
            shell.up("");
            shell.run(
                    "arkeeper zk -- create /before 1; arkeeper zk -- create /zookeeper/quota/zookeeper_limits '' || true");
            await().atMost(LocalShell.TIMEOUT)
                    .ignoreExceptionsInstanceOf(AssertionError.class)
                    .until(() -> shell.run("arkeeper zk -- create /after 2 || arkeeper zk -- get /after"), _ -> true);
            long moment;
            try (ZooKeeper client = shell.connect()) {
                moment = client.exists("/after", false).getCzxid();
            }
            await().atMost(LocalShell.TIMEOUT)
                    .until(() -> shell.leader()
                            .flatMap(MemberReport::backup)
                            .filter(backup -> backup.hasArchived(moment))
                            .isPresent());
            shell.run("arkeeper down");

            member.upgrade();
            shell.up("");

            String all = "arkeeper zk -- ls -R /";
            assertThat(shell.run(all)).contains("/before", "/after", "/zookeeper/quota/zookeeper_limits");
            shell.run(
                    "arkeeper zk -- delete /after; arkeeper backup verify; arkeeper restore --at " + Zxid.text(moment));
            assertThat(shell.run(all)).contains("/before", "/after", "/zookeeper/quota/zookeeper_limits");
        }
    }

    private ReleasedMember upgradeFrom(String commit, String zooKeeper) throws IOException {
        ReleasedMember member = ReleasedMember.of(commit, home);
        ensemble = TestEnsemble.started(root, TestRelease.of(3), member.distribution());
        assertThat(versions()).containsOnly(zooKeeper);
        writes = CheckedWrites.to(ensemble);

        member.upgrade();
        ensemble.names().reversed().forEach(this::replace);

        assertThat(versions()).hasSize(3).doesNotContain(zooKeeper);
        return member;
    }

    @Test
    @Tag("long")
    void aRollingUpgradeFromTheFirstReleaseAndARestartOfAllLoseNoAcknowledgedWrite() throws Exception {
        upgradeFrom(FIRST, "3.9.5");
        ensemble.stopAll();
        ensemble.pods().start();
        ensemble.awaitReady();
        writes.awaitMore(20);
        writes.stopAndCheck(ensemble);
    }
}
