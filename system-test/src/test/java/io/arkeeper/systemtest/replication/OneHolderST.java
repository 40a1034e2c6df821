package io.arkeeper.systemtest.replication;

import static io.arkeeper.systemtest.replication.LockHolders.DISCONNECTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import io.arkeeper.cli.ensemble.doctor.MemberAdvice;
import io.arkeeper.core.Cause;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.ServerRole;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.systemtest.disk.SlowFsync;
import io.arkeeper.systemtest.harness.HeavyWrites;
import io.arkeeper.systemtest.harness.LogSentence;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.TestRelease;
import io.arkeeper.systemtest.network.Link;
import io.arkeeper.systemtest.network.NamespaceNetwork;
import io.arkeeper.systemtest.network.NetworkUnavailable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The holder of a lock is disconnected before the lock is free, whatever stalls. */
final class OneHolderST {

    private static final List<Integer> SECONDS = List.of(4, 6, 10, 20);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path root;

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private NamespaceNetwork network;
    private SlowFsync disks;
    private TestEnsemble ensemble;
    private final ZKClientConfig config = new ZKClientConfig();
    private String leader;
    private String follower;

    @BeforeEach
    void prepare() {
        try {
            network = open(NamespaceNetwork.of(4));
            disks = SlowFsync.compiledIn(root);
        } catch (NetworkUnavailable | IOException e) {
            abort(e.getMessage());
        }
    }

    @AfterEach
    void close() throws Exception {
        if (disks != null) {
            network.restore();
            disks.restore();
        }
        for (AutoCloseable newest : opened) {
            newest.close();
        }
    }

    private <T extends AutoCloseable> T open(T closeable) {
        opened.push(closeable);
        return closeable;
    }

    private void start(String values) {
        TestRelease release = TestRelease.WITH_DEFAULT_TICKS.with(disks.values());
        ensemble = open(
                TestEnsemble.started(root.resolve("pods"), release.with(values).in(network)));
        leader = ensemble.awaitLeaderByProbes(ensemble.names());
        follower = ensemble.pod((ordinal(leader) + 1) % 3);
    }

    private LockHolders holders(String pod, String waitersPod, List<Integer> seconds) throws Exception {
        return open(new LockHolders(ensemble.clientsOf(pod), config, ensemble.clientsOf(waitersPod), seconds));
    }

    private Link link(String from, String to) {
        return new Link(ordinal(from), ordinal(to));
    }

    private int ordinal(String pod) {
        return ensemble.names().indexOf(pod);
    }

    private static void assertAllDisconnectedFirst(LockHolders holders) {
        assertThat(holders.awaitExpiry())
                .allSatisfy((seconds, first) ->
                        assertThat(first).as("with a session of %d s", seconds).isEqualTo(DISCONNECTED));
    }

    private MemberReport awaitStalledDisk(String pod) {
        return await("it says that its disk is stalled")
                .atMost(TestEnsemble.DEADLINE)
                .until(
                        () -> ensemble.ask(pod),
                        report -> report.flatMap(MemberReport::cause)
                                .filter(Cause.DISK_STALLED::equals)
                                .isPresent())
                .orElseThrow();
    }

    @Test
    void whenTheLeaderStopsHearingAFollowerAndAnObserver() throws Exception {
        network.place(MemberId.ofObserver(0), 3);
        start("{observers: 1}");
        String observer = "zk-zookeeper-observer-0";
        ensemble.awaitObservers(observer);
        LockHolders ofFollower = holders(follower, leader, List.of(4, 6));
        LockHolders ofObserver = holders(observer, leader, List.of(4, 6));
        LockHolders ofLeader = holders(leader, leader, List.of(4, 6));

        network.stall(Set.of(link(follower, leader), new Link(3, ordinal(leader))));

        assertAllDisconnectedFirst(ofFollower);
        assertAllDisconnectedFirst(ofObserver);
        assertThat(ofLeader.firstSeen()).isEmpty();
    }

    @Test
    @Tag("long")
    void alsoWithTls() throws Exception {
        start("{tls: {enabled: true}}");
        ensemble.clientFiles(root.resolve("client")).properties().forEach(config::setProperty);
        config.setProperty("zookeeper.ssl.hostnameVerification", "false");
        LockHolders holders = open(new LockHolders(
                ensemble.pods().address(follower) + ":2281",
                config,
                ensemble.pods().address(leader) + ":2281",
                SECONDS));

        network.stall(Set.of(link(follower, leader)));

        assertAllDisconnectedFirst(holders);
    }

    /** Without {@code detectSilence} the leader serves on for 10 s. Its followers restart, and elect at once. */
    @Test
    @Tag("long")
    void whenTheFollowersLeaveALeaderThatWaitsForThem() throws Exception {
        start("{failover: {detectSilence: false}}");
        List<String> followers =
                ensemble.names().stream().filter(pod -> !pod.equals(leader)).toList();
        LockHolders holders = holders(leader, follower, List.of(4, 6));

        network.cut(Link.split(Set.of(ordinal(leader)), 3));
        followers.forEach(ensemble.pods()::kill);
        followers.forEach(ensemble.pods()::start);

        assertAllDisconnectedFirst(holders);
    }

    @Test
    @Tag("long")
    void whenAFollowersDiskHangsUnderHeavyWrites_andItSaysSo() throws Exception {
        start("{tickTimeMs: 1000}");
        LockHolders holders = holders(follower, leader, List.of(2, 4, 8));

        disks.hang(follower);
        HeavyWrites.through(ensemble.clientsOf(leader));

        assertAllDisconnectedFirst(holders);
        MemberReport report = awaitStalledDisk(follower);
        assertThat(report.ready()).isFalse();
        assertThat(report.reason())
                .isEqualTo("its disk is stalled: a write of the transaction log has not ended within 5000 ms");
        assertThat(new MemberAdvice("zk", follower, "", true).about(report.cause()))
                .contains("check the storage");
        disks.restore();
        ensemble.awaitReady();
    }

    @ParameterizedTest
    @Tag("long")
    @ValueSource(strings = {"{}", "{stockZooKeeper: true}", "{failover: {holdConnections: false}}"})
    void whenAFollowersDiskHangs_withTheDefaultTicks(String values) throws Exception {
        start(values);
        LockHolders holders = holders(follower, leader, SECONDS);

        disks.hang(follower);
        HeavyWrites.through(ensemble.clientsOf(leader));

        assertAllDisconnectedFirst(holders);
        awaitStalledDisk(follower);
    }

    @Test
    @Tag("long")
    void aLeaderWhoseDiskHangsStepsDown_andTheOthersKeepTheirClients() throws Exception {
        start("{}");
        LockHolders ofLeader = holders(leader, follower, SECONDS);
        LockHolders ofFollower = holders(follower, follower, List.of(10, 20));
        ZooKeeper writer = open(TestEnsemble.connect(ensemble.clientsOf(follower)));

        disks.hang(leader);
        writer.create("/written", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);

        awaitStalledDisk(leader);
        await("it says that it no longer leads")
                .atMost(TestEnsemble.DEADLINE)
                .until(() -> ensemble.ask(leader).map(MemberReport::role), Optional.of(ServerRole.LOOKING)::equals);
        assertAllDisconnectedFirst(ofLeader);
        assertThat(ofFollower.firstSeen()).isEmpty();
        assertThat(ensemble.leaderOtherThan(leader)).isNotEqualTo(leader);
        Thread.sleep(Duration.ofSeconds(62)); // the fault outlasts the liveness probe's limit
        assertThat(ensemble.liveness(leader)).startsWith("its disk is stalled");
        disks.restore();
        ensemble.awaitReady();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTermThatEndsBeforeTheDiskCountsAsStalledEndsForAllMembers(boolean leads) throws Exception {
        start("{syncTicks: 15, initTicks: 15}");
        String hung = leads ? leader : follower;
        String healthy = ensemble.pod((ordinal(leader) + 2) % 3);
        ZooKeeper writer = open(TestEnsemble.connect(ensemble.clientsOf(healthy)));
        SilentLeaderST.awaitPromise(ensemble);
        disks.hang(hung);
        writer.create("/before", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);

        network.stall(leads ? Set.of(link(follower, leader), link(healthy, leader)) : Set.of(link(leader, follower)));
        await("it says that its term has ended")
                .atMost(TestEnsemble.DEADLINE)
                .until(() -> ensemble.ask(hung).map(MemberReport::role), Optional.of(ServerRole.LOOKING)::equals);
        network.restore();
        assertThat(ensemble.leaderOtherThan(hung)).isNotEqualTo(hung);
        assertThat(ensemble.log(healthy)).doesNotContain(LogSentence.LEADER_SILENT.text());

        MemberReport report = ensemble.ask(hung).orElseThrow();
        assertThat(report.ready()).isFalse();
        assertThat(report.cause()).isNotEqualTo(Optional.of(Cause.DISK_STALLED));
        awaitStalledDisk(hung);
        disks.restore();
        ensemble.awaitReady();
    }

    @Test
    @Tag("long")
    void aSingleMemberWhoseDiskHangsGoesOnAnsweringReads() throws Exception {
        TestRelease release = TestRelease.of(1).with(disks.values());
        ensemble = open(TestEnsemble.started(root.resolve("pods"), release.in(network)));
        String only = ensemble.pod(0);
        LockHolders holders = holders(only, only, List.of(4));
        ZooKeeper reader = open(TestEnsemble.connect(ensemble.clientsOf(only)));
        ZooKeeper writer = open(TestEnsemble.connect(ensemble.clientsOf(only)));
        reader.exists("/", false);
        writer.exists("/", false);

        disks.hang(only);
        writer.create("/waits", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT, (_, _, _, _) -> {}, null);
        awaitStalledDisk(only);

        assertThat(reader.exists("/waits", false)).isNull();
        assertThat(holders.firstSeen()).isEmpty();
    }
}
