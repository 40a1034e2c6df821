package io.arkeeper.systemtest.replication;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;

/** Idle clients of one server, each with an ephemeral znode as its lock, and a client of another that waits for them. */
final class LockHolders implements AutoCloseable {

    static final String DISCONNECTED = "the holder is disconnected";
    static final String FREE = "the lock is free";

    private final List<ZooKeeper> clients = new ArrayList<>();
    private final Map<Integer, String> firstSeen = new ConcurrentHashMap<>();
    private final Set<Integer> freed = ConcurrentHashMap.newKeySet();
    private final List<Integer> timeouts;

    /** @param timeouts of the holders' sessions, in seconds */
    LockHolders(String server, ZKClientConfig config, String waitersServer, List<Integer> timeouts)
            throws IOException, InterruptedException, KeeperException {
        this.timeouts = timeouts;
        ZooKeeper waiter = new ZooKeeper(waitersServer, 40_000, _ -> {}, config);
        clients.add(waiter);
        for (int seconds : timeouts) {
            Watcher holding = event -> {
                if (event.getState() == KeeperState.Disconnected) {
                    firstSeen.putIfAbsent(seconds, DISCONNECTED);
                }
            };
            ZooKeeper holder = new ZooKeeper(server, seconds * 1000, holding, config);
            clients.add(holder);
            String lock = holder.create("/lock-", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
            waiter.sync(lock);
            waiter.exists(lock, event -> {
                if (event.getType() == EventType.NodeDeleted) {
                    firstSeen.putIfAbsent(seconds, FREE);
                    freed.add(seconds);
                }
            });
        }
    }

    /** What has happened first so far, by timeout. */
    Map<Integer, String> firstSeen() {
        return new TreeMap<>(firstSeen);
    }

    /** The same, once all sessions have expired. */
    Map<Integer, String> awaitExpiry() {
        await("all locks are free").atMost(Duration.ofSeconds(50)).until(() -> freed.containsAll(timeouts));
        return firstSeen();
    }

    @Override
    public void close() {
        try (ExecutorService closing = Executors.newVirtualThreadPerTaskExecutor()) {
            for (ZooKeeper client : clients) {
                var _ = closing.submit(() -> client.close(0));
            }
        }
    }
}
