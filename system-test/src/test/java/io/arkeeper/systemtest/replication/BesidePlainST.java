package io.arkeeper.systemtest.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import io.arkeeper.core.MemberId;
import io.arkeeper.systemtest.bench.PlainServers;
import io.arkeeper.systemtest.disk.SlowFsync;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.TestRelease;
import io.arkeeper.systemtest.network.Link;
import io.arkeeper.systemtest.network.NamespaceNetwork;
import io.arkeeper.systemtest.network.NetworkUnavailable;
import io.arkeeper.testing.Checkout;
import io.arkeeper.testing.SessionSocket;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Faults under which holding connections could harm clients. Members pass every test that plain ZooKeeper passes. */
final class BesidePlainST {

    @Nested
    final class Members extends Faults {

        @Override
        int start() {
            TestEnsemble ensemble = open(TestEnsemble.started(
                    root.resolve("pods"),
                    TestRelease.WITH_DEFAULT_TICKS.with(disks.values()).in(network)));
            return ensemble.names().indexOf(ensemble.leader());
        }

        @Override
        int transactionsForReconnects() {
            return 2; // the first move, and one for all that follow before it is committed
        }

        @Test
        void aFollowerThatCannotWriteDisconnectsItsClientsInTime() throws Exception {
            assertThat(firstSeenWhenAcknowledgementsFillTheFollowersSendBuffer())
                    .isEqualTo("the holder is disconnected");
        }
    }

    @Nested
    @Tag("long")
    final class Plain extends Faults {

        @Override
        int start() throws IOException {
            PlainServers.Setup setup = new PlainServers.Setup(
                    Checkout.member(),
                    root.resolve("plain"),
                    ordinal -> network.address(MemberId.ofOrdinal(ordinal)),
                    Optional.empty(),
                    "",
                    "");
            PlainServers servers = open(new PlainServers(setup, (command, ordinal) -> {
                command.command().addAll(0, network.enter(MemberId.ofOrdinal(ordinal)));
                command.environment().putAll(disks.environment(pod(ordinal)));
            }));
            servers.awaitServing();
            return servers.awaitLeader();
        }

        @Override
        int transactionsForReconnects() {
            return 0;
        }

        @Test
        void aFollowerThatCannotWriteKeepsClientsWhoseSessionsHaveEnded() throws Exception {
            assertThat(firstSeenWhenAcknowledgementsFillTheFollowersSendBuffer())
                    .isEqualTo("the lock is free");
        }
    }

    abstract static class Faults {

        @TempDir
        Path root;

        NamespaceNetwork network;
        SlowFsync disks;
        private final Deque<AutoCloseable> opened = new ArrayDeque<>();

        /** Starts three servers, and returns the leader's ordinal. */
        abstract int start() throws IOException;

        abstract int transactionsForReconnects();

        @BeforeEach
        void prepare() {
            try {
                network = open(NamespaceNetwork.of(3));
                disks = SlowFsync.compiledIn(root);
            } catch (NetworkUnavailable | IOException e) {
                abort(e.getMessage());
            }
        }

        @AfterEach
        void close() throws Exception {
            for (AutoCloseable newest : opened) {
                newest.close();
            }
        }

        <T extends AutoCloseable> T open(T closeable) {
            opened.push(closeable);
            return closeable;
        }

        static String pod(int ordinal) {
            return "zk-zookeeper-" + ordinal;
        }

        private String server(int ordinal) {
            return network.address(MemberId.ofOrdinal(ordinal % 3)) + ":2181";
        }

        /** With 16 s, the session expires 12 to 14 s after the fault, and the leader drops the follower after 10 s. */
        @Test
        void aHolderIsDisconnectedBeforeItsLockIsFree_whenTheLeaderStopsHearingItsFollower() throws Exception {
            assertThat(firstSeenWhenTheLeaderStopsHearingAFollower(0)).isEqualTo("the holder is disconnected");
        }

        String firstSeenWhenAcknowledgementsFillTheFollowersSendBuffer() throws Exception {
            IntStream.range(0, 3).forEach(network::shrinkSendBuffers);
            return firstSeenWhenTheLeaderStopsHearingAFollower(1_000);
        }

        /** @param writes at the leader during the fault, each of which the follower tries to acknowledge */
        private String firstSeenWhenTheLeaderStopsHearingAFollower(int writes) throws Exception {
            int leader = start();
            int follower = (leader + 1) % 3;
            List<String> seen = new CopyOnWriteArrayList<>();
            ZooKeeper waiter = open(TestEnsemble.connect(server(leader)));
            ZooKeeper holder = open(new ZooKeeper(server(follower), 16_000, event -> {
                if (event.getState() == KeeperState.Disconnected) {
                    seen.add("the holder is disconnected");
                }
            }));
            holder.create("/lock", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            waiter.sync("/lock");
            waiter.exists("/lock", event -> {
                if (event.getType() == EventType.NodeDeleted) {
                    seen.add("the lock is free");
                }
            });
            ZooKeeper writer = open(TestEnsemble.connect(server(leader)));
            writer.create("/written", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            holder.exists("/lock", false);
            await("just before the holder's next ping")
                    .pollDelay(Duration.ofSeconds(4))
                    .until(seen::isEmpty);

            network.stall(Set.of(new Link(follower, leader)));
            for (int write = 0; write < writes; write++) {
                writer.setData("/written", new byte[0], -1, (_, _, _, _) -> {}, null);
            }

            await().atMost(TestEnsemble.DEADLINE).until(() -> !seen.isEmpty());
            network.restore();
            return seen.getFirst();
        }

        @ParameterizedTest
        @Tag("long")
        @CsvSource({"0, 15", "1, 30"})
        void aBurstOfWritesDisturbsNoClientWhileOneDiskHangs(int afterLeader, int megabytes) throws Exception {
            int leader = start();
            int slow = (leader + afterLeader) % 3;
            List<KeeperState> states = new CopyOnWriteArrayList<>();
            ZooKeeper reader = open(new ZooKeeper(server(slow), 4_000, event -> states.add(event.getState())));
            ZooKeeper writer = open(TestEnsemble.connect(server(leader)));
            writer.create("/burst", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            reader.sync("/burst");
            ScheduledExecutorService reading = open(Executors.newSingleThreadScheduledExecutor());
            var _ = reading.scheduleWithFixedDelay(
                    () -> reader.exists("/", false, (_, _, _, _) -> {}, null), 0, 200, TimeUnit.MILLISECONDS);

            disks.delay(pod(slow), Duration.ofSeconds(7));
            for (int write = 0; write < megabytes; write++) {
                writer.setData("/burst", new byte[1_000_000], -1);
            }
            disks.restore();

            await("it reads the last write for longer than its timeout")
                    .during(Duration.ofSeconds(5))
                    .atMost(TestEnsemble.DEADLINE)
                    .until(() -> reader.exists("/burst", false).getVersion() == megabytes);
            assertThat(states).containsExactly(KeeperState.SyncConnected);
        }

        @Test
        void reconnectsAndReadsDoNotWaitForASlowDisk_andDoNotPileUpTransactions() throws Exception {
            int leader = start();
            ZooKeeper counter = open(TestEnsemble.connect(server(leader)));
            SessionSocket writer = open(new SessionSocket(server(leader)));
            SessionSocket moving = open(new SessionSocket(server(leader)));
            long before = zxidOfAWrite(counter, "/before");
            for (int ordinal = 0; ordinal < 3; ordinal++) {
                disks.delay(pod(ordinal), Duration.ofSeconds(8));
            }
            writer.create(1, "/slow");

            for (int move = 1; move <= 30; move++) {
                moving = open(moving.moveTo(server(leader + move)));
                moving.exists(move, "/slow");
                assertThat(moving.read()).as("while the write waits").isEqualTo(move + " NONODE");
            }

            disks.restore();
            assertThat(writer.read()).isEqualTo("1 OK");
            moving.exists(31, "/later");
            moving.sync(32);
            assertThat(List.of(moving.read(), moving.read(), moving.read())).contains("31 NONODE", "32 OK");
            assertThat(zxidOfAWrite(counter, "/after") - before).isEqualTo(2 + transactionsForReconnects());
        }

        private static long zxidOfAWrite(ZooKeeper client, String path) throws Exception {
            Stat stat = new Stat();
            client.create(path, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT, stat);
            return stat.getCzxid();
        }
    }
}
