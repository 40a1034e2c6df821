package io.arkeeper.systemtest.limits;

import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.cli.local.MemberDistribution;
import io.arkeeper.systemtest.bench.PlainServers;
import io.arkeeper.systemtest.disk.SlowFsync;
import io.arkeeper.systemtest.harness.QuickMember;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.TestRelease;
import io.arkeeper.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.cache.TreeCache;
import org.apache.curator.framework.recipes.cache.TreeCacheEvent;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Well-behaved clients with many watches or large requests, at servers with a heap of 128 MiB. The system property {@code
 * large.member} names another distribution of the member.
 */
@SuppressWarnings("deprecation") // applications still use TreeCache
final class LargeClientsST {

    private static final String TLS = "tls: {enabled: true, extraNames: [127.0.211.1, 127.0.211.2, 127.0.211.3]}";

    @Nested
    final class Members extends Recipes {

        private TestEnsemble ensemble;

        @Override
        List<String> start() {
            start(3, "{}", QuickMember.DISTRIBUTION);
            String leader = ensemble.leader();
            return ensemble.names().stream()
                    .filter(pod -> !pod.equals(leader))
                    .map(ensemble::clientsOf)
                    .toList();
        }

        private void start(int servers, String values, MemberDistribution built) {
            MemberDistribution member = Optional.ofNullable(System.getProperty("large.member"))
                    .map(home -> new MemberDistribution(Path.of(home)))
                    .orElse(built);
            TestRelease release = TestRelease.WITH_DEFAULT_TICKS
                    .with("servers: " + servers)
                    .with(disks.values())
                    .with(values);
            ensemble = open(TestEnsemble.started(root.resolve("pods"), release, member));
        }

        @Test
        @Tag("long")
        void aClientWhoseWatchesFillTheHeapIsDisconnected_thenExpired_andOnlyThenLosesItsLock() throws Exception {
            start(1, "{}", QuickMember.DISTRIBUTION);
            List<Object> seen = new CopyOnWriteArrayList<>();
            ZooKeeper other = open(TestEnsemble.connect(ensemble.clients()));
            ZooKeeper leaking = open(new ZooKeeper(ensemble.clients(), 10_000, event -> seen.add(event.getState())));
            leaking.create("/lock", null, OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            other.exists("/lock", event -> seen.add(event.getType().name()));

            String prefix = "/" + "n".repeat(50_000);
            Code error = Code.OK;
            for (int i = 0; i < 5000 && error == Code.OK; i++) {
                try {
                    leaking.exists(prefix + i, true);
                } catch (KeeperException e) {
                    error = e.code();
                }
            }

            assertThat(error).isEqualTo(Code.CONNECTIONLOSS);
            await().atMost(TestEnsemble.DEADLINE).until(() -> seen.contains("NodeDeleted"));
            assertThat(seen.stream().distinct())
                    .containsExactly(
                            KeeperState.SyncConnected, KeeperState.Disconnected, KeeperState.Expired, "NodeDeleted");
            assertThat(ensemble.restarts().values()).containsOnly(0);
        }

        @Test
        @Tag("long")
        void aRequestThatWaitsLongerThanTheSessionTimeoutCostsNoConnection() throws Exception {
            start(1, "limits: {largeRequestBytes: 1048575}", QuickMember.DISTRIBUTION);
            waitBehindASlowWrite(ensemble.clients());
        }

        @Test
        @Tag("long")
        void theSameHoldsWithTls() throws Exception {
            start(1, "{limits: {largeRequestBytes: 1048575}, " + TLS + "}", new MemberDistribution(Checkout.member()));
            ensemble.clientFiles(Files.createDirectories(root.resolve("client")))
                    .properties()
                    .forEach(config::setProperty);
            String server = ensemble.pods().address(ensemble.pod(0)) + ":2281";
            waitBehindASlowWrite(server);
            writeAtOnce(server);
        }

        private void waitBehindASlowWrite(String server) throws Exception {
            List<Object> seen = new CopyOnWriteArrayList<>();
            ZooKeeper first = open(new ZooKeeper(server, 40_000, _ -> {}, config));
            first.create("/large", null, OPEN_ACL_UNSAFE, PERSISTENT);
            Duration timeout = Duration.ofSeconds(6);
            ZooKeeper second = open(new ZooKeeper(
                    server, Math.toIntExact(timeout.toMillis()), event -> seen.add(event.getState()), config));
            await().atMost(TestEnsemble.DEADLINE).until(() -> seen.contains(KeeperState.SyncConnected));
            seen.clear(); // a busy machine may have needed two attempts
            double logged = ensemble.sum("sync_processor_request_queued");
            disks.hang(ensemble.pod(0));
            first.setData("/large", new byte[900_000], -1, (_, _, _, _) -> {}, null);
            await("the first write waits for the disk")
                    .atMost(TestEnsemble.DEADLINE)
                    .pollDelay(Duration.ofSeconds(1))
                    .until(() -> ensemble.sum("sync_processor_request_queued") > logged);

            FutureTask<Stat> write = new FutureTask<>(() -> second.setData("/large", new byte[900_000], -1));
            Thread.ofVirtual().start(write);
            await("the second write waits for room")
                    .atMost(TestEnsemble.DEADLINE)
                    .until(() -> ensemble.sum("arkeeper_overloads_total{kind=\"flood\"}") > 0);
            Thread.sleep(timeout.plusSeconds(1));
            disks.restore();

            assertThat(write.get().getVersion()).isEqualTo(2);
            assertThat(seen).isEmpty();
        }
    }

    @Nested
    @Tag("long")
    final class Plain extends Recipes {

        @Override
        List<String> start() throws IOException {
            PlainServers.Setup setup = new PlainServers.Setup(
                    Checkout.member(),
                    root.resolve("plain"),
                    ordinal -> "127.0.211." + (ordinal + 1),
                    Optional.empty(),
                    "",
                    "");
            PlainServers servers = open(new PlainServers(
                    setup, (command, ordinal) -> command.environment().putAll(disks.environment(pod(ordinal)))));
            servers.awaitServing();
            int leader = servers.awaitLeader();
            return IntStream.of(leader + 1, leader + 2)
                    .mapToObj(ordinal -> setup.addresses().apply(ordinal % 3) + ":2181")
                    .toList();
        }
    }

    abstract static class Recipes {

        private static final int FOLDER = 100; // znodes

        @TempDir
        Path root;

        SlowFsync disks;
        final ZKClientConfig config = new ZKClientConfig();
        private final Deque<AutoCloseable> opened = new ArrayDeque<>();

        /** Starts three servers, and returns the addresses of the followers. */
        abstract List<String> start() throws IOException;

        @BeforeEach
        void prepare() throws IOException {
            disks = SlowFsync.compiledIn(root);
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

        private CuratorFramework curator(String server) {
            CuratorFramework curator = open(CuratorFrameworkFactory.builder()
                    .connectString(server)
                    .ensembleTracker(false)
                    .zkClientConfig(config)
                    .retryPolicy(new RetryOneTime(100))
                    .build());
            curator.start();
            return curator;
        }

        @Test
        @Tag("long")
        void aTreeCacheWhoseWatchesTakeAFifthOfTheHeapIsComplete_andSeesEachUpdate() throws Exception {
            assertCachesFollow(start().getFirst(), List.of("/" + "c".repeat(8000)), 1600);
        }

        @Test
        @Tag("long")
        @Tag("alone")
        void aTreeCacheOf45000ZnodesIsComplete_andSeesEachUpdate() throws Exception {
            assertCachesFollow(start().getFirst(), List.of("/cache"), 45_000);
        }

        @Test
        @Tag("long")
        @Tag("alone")
        void twoTreeCachesOf22000ZnodesAtOneServerSeeEachUpdate() throws Exception {
            assertCachesFollow(start().getFirst(), List.of("/first", "/second"), 22_000);
        }

        private static String znode(String cache, int number) {
            return "%s/folder-%03d/a-znode-number-%06d".formatted(cache, number / FOLDER, number);
        }

        private void assertCachesFollow(String server, List<String> caches, int znodes) throws Exception {
            ZooKeeper writer = open(TestEnsemble.connect(server));
            AtomicInteger updates = new AtomicInteger();
            for (String cache : caches) {
                createTree(writer, cache, znodes);
                List<TreeCacheEvent.Type> events = new CopyOnWriteArrayList<>();
                AtomicInteger added = new AtomicInteger();
                TreeCache tree = open(new TreeCache(curator(server), cache));
                tree.getListenable().addListener((_, event) -> {
                    switch (event.getType()) {
                        case NODE_ADDED -> added.incrementAndGet();
                        case NODE_UPDATED -> updates.incrementAndGet();
                        default -> events.add(event.getType());
                    }
                });
                tree.start();
                await().atMost(TestEnsemble.DEADLINE).until(() -> !events.isEmpty());
                assertThat(events).containsExactly(TreeCacheEvent.Type.INITIALIZED);
                assertThat(added).hasValue(1 + znodes / FOLDER + znodes);
            }
            for (int round = 1; round <= 2; round++) { // the second needs the watches that were set again
                for (String cache : caches) {
                    for (int update = 0; update < 100; update++) {
                        writer.setData(znode(cache, update * znodes / 100), new byte[round], -1);
                    }
                }
                int expected = round * 100 * caches.size();
                await().atMost(TestEnsemble.DEADLINE)
                        .untilAsserted(() -> assertThat(updates).hasValue(expected));
            }
        }

        private static void createTree(ZooKeeper writer, String cache, int znodes) throws Exception {
            writer.create(cache, null, OPEN_ACL_UNSAFE, PERSISTENT);
            for (int from = 0; from < znodes; from += FOLDER) {
                String first = znode(cache, from);
                writer.create(first.substring(0, first.lastIndexOf('/')), null, OPEN_ACL_UNSAFE, PERSISTENT);
                writer.multi(IntStream.range(from, from + FOLDER)
                        .mapToObj(number -> Op.create(znode(cache, number), null, OPEN_ACL_UNSAFE, PERSISTENT))
                        .toList());
            }
        }

        @Test
        @Tag("long")
        void fiftyLeadersThatWrite200KbAtOnceKeepTheirLeadership() throws Exception {
            writeAtOnce(start().getFirst());
        }

        void writeAtOnce(String server) throws Exception {
            List<CuratorFramework> clients = new ArrayList<>();
            List<LeaderLatch> latches = new ArrayList<>();
            for (int i = 0; i < 50; i++) {
                clients.add(curator(server));
                latches.add(open(new LeaderLatch(clients.getLast(), "/latch-" + i)));
                latches.getLast().start();
                clients.getLast().create().forPath("/state-" + i);
            }
            await().atMost(TestEnsemble.DEADLINE).until(() -> latches.stream().allMatch(LeaderLatch::hasLeadership));
            List<ConnectionState> changes = new CopyOnWriteArrayList<>();
            clients.forEach(
                    client -> client.getConnectionStateListenable().addListener((_, state) -> changes.add(state)));
            for (int ordinal = 0; ordinal < 3; ordinal++) {
                disks.delay(pod(ordinal), Duration.ofMillis(200));
            }

            List<Code> results = new CopyOnWriteArrayList<>();
            byte[] data = new byte[200_000];
            for (int i = 0; i < clients.size(); i++) {
                clients.get(i)
                        .getZookeeperClient()
                        .getZooKeeper()
                        .setData("/state-" + i, data, -1, (code, _, _, _) -> results.add(Code.get(code)), null);
            }

            await().atMost(TestEnsemble.DEADLINE).until(() -> results.size() == clients.size());
            disks.restore();
            assertThat(results).containsOnly(Code.OK);
            // Curator announces the first connection in a thread of its own, which can be late.
            assertThat(changes)
                    .filteredOn(state -> state != ConnectionState.CONNECTED)
                    .isEmpty();
            assertThat(latches).allMatch(LeaderLatch::hasLeadership);
        }
    }
}
