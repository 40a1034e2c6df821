package io.arkeeper.systemtest.limits;

import static io.arkeeper.systemtest.limits.FullEnsemble.HOME;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.harness.TestEnsemble;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.atomic.DistributedAtomicLong;
import org.apache.curator.framework.recipes.barriers.DistributedBarrier;
import org.apache.curator.framework.recipes.barriers.DistributedDoubleBarrier;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.cache.PathChildrenCache;
import org.apache.curator.framework.recipes.cache.TreeCache;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderSelector;
import org.apache.curator.framework.recipes.leader.LeaderSelectorListenerAdapter;
import org.apache.curator.framework.recipes.leader.Participant;
import org.apache.curator.framework.recipes.locks.InterProcessLock;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessReadWriteLock;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreV2;
import org.apache.curator.framework.recipes.nodes.PersistentNode;
import org.apache.curator.framework.recipes.queue.DistributedQueue;
import org.apache.curator.framework.recipes.queue.QueueBuilder;
import org.apache.curator.framework.recipes.queue.QueueSerializer;
import org.apache.curator.framework.recipes.shared.SharedCount;
import org.apache.curator.retry.RetryNTimes;
import org.apache.curator.x.discovery.ServiceDiscovery;
import org.apache.curator.x.discovery.ServiceDiscoveryBuilder;
import org.apache.curator.x.discovery.ServiceInstance;
import org.apache.curator.x.discovery.ServiceType;
import org.apache.curator.x.discovery.details.InstanceSerializer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.BadArgumentsException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each row of the table of recipes in {@code docs/limits.md}, with a full tree. */
final class RefusedRecipesST {

    private static final long DEADLINE = TestEnsemble.DEADLINE.toSeconds();
    private static final String LARGE = "x".repeat(5000); // more than the reserve for locks gives to one node

    private static FullEnsemble ensemble;

    @AutoClose
    private CuratorFramework client;

    @BeforeAll
    static void start(@TempDir Path root) throws Exception {
        ensemble = new FullEnsemble(root, FullEnsemble.Limit.TREE);
        try (CuratorFramework client = ensemble.client()) {
            client.create().forPath(HOME + "/queue");
            client.create().forPath(HOME + "/count", new byte[Integer.BYTES]);
            client.create().forPath(HOME + "/long", new byte[Long.BYTES]);
            client.create().creatingParentsIfNeeded().forPath(HOME + "/config/a", new byte[] {0});
        }
    }

    @AfterAll
    static void stop() throws InterruptedException {
        ensemble.close();
    }

    @BeforeEach
    void fill() throws Exception {
        ensemble.fill();
        client = ensemble.client();
    }

    private static void assertRefused(ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOf(BadArgumentsException.class);
    }

    private static void eventually(Callable<Boolean> condition) {
        await().atMost(TestEnsemble.DEADLINE).ignoreExceptions().until(condition);
    }

    @Test
    void locksAndSemaphoresWork_andThrowIfTheirNodeIsRefused() throws Exception {
        InterProcessReadWriteLock shared = new InterProcessReadWriteLock(client, HOME + "/shared");
        for (InterProcessLock lock :
                List.of(new InterProcessMutex(client, HOME + "/mutex"), shared.readLock(), shared.writeLock())) {
            assertThat(lock.acquire(DEADLINE, SECONDS)).isTrue();
            lock.release();
        }
        InterProcessSemaphoreV2 semaphore = new InterProcessSemaphoreV2(client, HOME + "/semaphore", 3);
        assertThat(semaphore.acquire(2, DEADLINE, SECONDS)).hasSize(2);

        semaphore.setNodeData(LARGE.getBytes(UTF_8));
        assertRefused(semaphore::acquire);
        assertRefused(
                new InterProcessReadWriteLock(client, HOME + "/shared", LARGE.getBytes(UTF_8)).writeLock()::acquire);
    }

    @Test
    void aLatchLeads_butOneThatWasRefusedStaysOutAlsoWhenThereIsRoom() throws Exception {
        String path = HOME + "/latch";
        try (LeaderLatch first = new LeaderLatch(client, path, "first");
                LeaderLatch refused = new LeaderLatch(client, path, LARGE);
                LeaderLatch last = new LeaderLatch(client, path, "last")) {
            first.start();
            assertThat(first.await(DEADLINE, SECONDS)).isTrue();
            refused.start();
            assertThat(refused.await(1, SECONDS)).isFalse();

            ensemble.makeRoom();
            last.start();

            eventually(() -> last.getOurPath() != null);
            assertThat(last.getParticipants()).extracting(Participant::getId).containsExactly("first", "last");
        }
    }

    private LeaderSelector selector(String id, CountDownLatch led) {
        LeaderSelector selector = new LeaderSelector(client, HOME + "/selector", new LeaderSelectorListenerAdapter() {
            @Override
            public void takeLeadership(CuratorFramework curator) {
                led.countDown();
            }
        });
        selector.setId(id);
        return selector;
    }

    private long lastZxid() throws Exception {
        return client.setData().forPath(HOME, new byte[0]).getMzxid();
    }

    /** A refusal is a transaction, too. */
    private void awaitHundredRefusals() throws Exception {
        long before = lastZxid();
        int[] own = {0};
        eventually(() -> lastZxid() - before - ++own[0] > 100);
    }

    @Test
    void aSelectorLeads_andOneThatIsRefusedRetriesWithAutoRequeue() throws Exception {
        CountDownLatch smallLed = new CountDownLatch(1);
        CountDownLatch largeLed = new CountDownLatch(1);
        try (LeaderSelector small = selector("small", smallLed);
                LeaderSelector large = selector(LARGE, largeLed)) {
            small.start();
            assertThat(smallLed.await(DEADLINE, SECONDS)).isTrue();

            large.autoRequeue();
            large.start();
            awaitHundredRefusals();
            assertThat(largeLed.getCount()).isOne();

            ensemble.makeRoom();
            assertThat(largeLed.await(DEADLINE, SECONDS)).isTrue();
        }
    }

    @Test
    void aSmallEphemeralPersistentNodeIsCreated_andOthersRetryUntilThereIsRoom() throws Exception {
        try (PersistentNode small =
                        new PersistentNode(client, CreateMode.EPHEMERAL, false, HOME + "/small", new byte[100]);
                PersistentNode large = new PersistentNode(
                        client, CreateMode.EPHEMERAL, false, HOME + "/large", LARGE.getBytes(UTF_8));
                PersistentNode lasting =
                        new PersistentNode(client, CreateMode.PERSISTENT, false, HOME + "/lasting", new byte[100])) {
            small.start();
            assertThat(small.waitForInitialCreate(DEADLINE, SECONDS)).isTrue();

            large.start();
            lasting.start();
            awaitHundredRefusals();
            assertThat(large.waitForInitialCreate(0, SECONDS)).isFalse();
            assertThat(lasting.waitForInitialCreate(0, SECONDS)).isFalse();

            ensemble.makeRoom();
            assertThat(large.waitForInitialCreate(DEADLINE, SECONDS)).isTrue();
            assertThat(lasting.waitForInitialCreate(DEADLINE, SECONDS)).isTrue();
        }
    }

    private static ServiceInstance<String> instance(String payload) {
        return new ServiceInstance<>("web", "1", "web-1", 80, null, payload, 0, ServiceType.DYNAMIC, null, true);
    }

    @Test
    void aServiceRegisters_andALargerInstanceThrows() throws Exception {
        InstanceSerializer<String> payloads = new InstanceSerializer<>() {
            @Override
            public byte[] serialize(ServiceInstance<String> instance) {
                return instance.getPayload().getBytes(UTF_8);
            }

            @Override
            public ServiceInstance<String> deserialize(byte[] bytes) {
                return instance(new String(bytes, UTF_8));
            }
        };
        try (ServiceDiscovery<String> discovery = ServiceDiscoveryBuilder.builder(String.class)
                .client(client)
                .basePath(HOME + "/services")
                .serializer(payloads)
                .build()) {
            discovery.start();
            assertRefused(() -> discovery.registerService(instance(LARGE)));
            discovery.registerService(instance("small"));

            assertRefused(() -> discovery.updateService(instance("larger".repeat(100))));
            assertThat(discovery.queryForInstances("web")).containsExactly(instance("small"));
        }
    }

    @Test
    @SuppressWarnings("deprecation") // many applications still use the two older caches
    void cachesFollowChanges() throws Exception {
        String path = HOME + "/config/a";
        try (CuratorCache cache = CuratorCache.build(client, HOME + "/config");
                TreeCache tree = new TreeCache(client, HOME + "/config");
                PathChildrenCache children = new PathChildrenCache(client, HOME + "/config", true)) {
            cache.start();
            tree.start();
            children.start();

            for (byte value : new byte[] {1, 2}) {
                client.setData().forPath(path, new byte[] {value});
                eventually(() -> cache.get(path).orElseThrow().getData()[0] == value
                        && tree.getCurrentData(path).getData()[0] == value
                        && children.getCurrentData(path).getData()[0] == value);
            }
        }
    }

    private DistributedQueue<String> queue(boolean inBackground) throws Exception {
        QueueSerializer<String> text = new QueueSerializer<>() {
            @Override
            public byte[] serialize(String message) {
                return message.getBytes(UTF_8);
            }

            @Override
            public String deserialize(byte[] bytes) {
                return new String(bytes, UTF_8);
            }
        };
        DistributedQueue<String> queue = QueueBuilder.builder(client, null, text, HOME + "/queue")
                .putInBackground(inBackground)
                .finalFlushTime(0, SECONDS)
                .buildQueue();
        queue.start();
        return queue;
    }

    @Test
    void aQueueLosesMessagesWithoutAnError_unlessItPutsInTheForeground() throws Exception {
        List<Throwable> errors = new CopyOnWriteArrayList<>();
        client.getUnhandledErrorListenable().addListener((_, error) -> errors.add(error));
        try (DistributedQueue<String> background = queue(true);
                DistributedQueue<String> foreground = queue(false)) {
            background.put("lost");
            assertRefused(() -> foreground.put("refused"));

            ensemble.makeRoom();
            foreground.put("stored");

            assertThat(background.flushPuts(1, SECONDS)).isFalse();
            assertThat(client.getChildren().forPath(HOME + "/queue")).hasSize(1);
            assertThat(errors).isEmpty();
        }
    }

    @Test
    void countersThatExistCount_andNewOnesThrow() throws Exception {
        try (SharedCount count = new SharedCount(client, HOME + "/count", 0);
                SharedCount fresh = new SharedCount(client, HOME + "/new-count", 0)) {
            count.start();
            assertThat(count.trySetCount(count.getVersionedValue(), 7)).isTrue();
            assertRefused(fresh::start);
        }
        RetryNTimes once = new RetryNTimes(0, 0);
        assertThat(new DistributedAtomicLong(client, HOME + "/long", once)
                        .increment()
                        .postValue())
                .isOne();
        assertRefused(new DistributedAtomicLong(client, HOME + "/new-long", once)::increment);
    }

    @Test
    void barriersThrow() {
        assertRefused(new DistributedBarrier(client, HOME + "/barrier")::setBarrier);
        assertRefused(new DistributedDoubleBarrier(client, HOME + "/double-barrier", 1)::enter);
    }
}
