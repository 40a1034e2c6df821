package io.arkeeper.systemtest.soak;

import io.arkeeper.systemtest.soak.LockCheck.Hold;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/**
 * Clients of every member that keep a lock through one fault and only ping, with sessions from 4 to 40 s. Each lock is
 * an ephemeral znode, and a client of every member creates it as soon as it is deleted.
 */
final class IdleHolders implements AutoCloseable {

    private static final int MAX_SESSION_SECONDS = 40;

    /** Enough to aim at sessions of up to 24 s. A longer session outlasts {@code syncLimit} from any moment. */
    private static final Duration AIMING = Duration.ofSeconds(8);

    private final String parent;
    private final History history;
    private final Random random;
    private final List<Holder> holders = new ArrayList<>();
    private final List<ZooKeeper> sessions = new ArrayList<>();
    private int takeovers;

    IdleHolders(String parent, History history, long seed) {
        this.parent = parent;
        this.history = history;
        this.random = new Random(seed);
    }

    /** @param members the connect string of each member, by its address */
    void takeLocks(Map<String, String> members) throws IOException, InterruptedException {
        for (Map.Entry<String, String> member : members.entrySet()) {
            for (int seconds : List.of(4, random.nextInt(5, 17), 17, 18, random.nextInt(19, 25), MAX_SESSION_SECONDS)) {
                Holder holder = new Holder(member.getKey(), member.getValue(), seconds);
                try {
                    holder.take();
                    holders.add(holder);
                } catch (KeeperException e) {
                    // an election after the last fault has disconnected it
                }
            }
        }
        for (Map.Entry<String, String> member : members.entrySet()) {
            ZooKeeper waiter = open(member.getValue(), MAX_SESSION_SECONDS, _ -> {});
            Watcher takingOver = event -> {
                if (event.getType() == Watcher.Event.EventType.NodeDeleted) {
                    takeOver(waiter, member.getKey(), event.getPath());
                }
            };
            holders.forEach(holder -> waiter.exists(holder.lock, takingOver, (_, _, _, _) -> {}, null));
        }
    }

    /**
     * Returns a moment just before a ping of the holders, when the leader has heard of them least recently. The library
     * pings a third of the session timeout after its last request, so one request sets the time.
     */
    long aim() {
        long ping = AIMING.toMillis() + random.nextInt(400, 800); // a fault takes time to begin
        for (Holder holder : holders) {
            CompletableFuture.delayedExecutor(ping - holder.timeout.toMillis() / 3, TimeUnit.MILLISECONDS)
                    .execute(() -> holder.client.exists(holder.lock, false, (_, _, _, _) -> {}, null));
        }
        return System.nanoTime() + AIMING.toNanos();
    }

    private ZooKeeper open(String server, int seconds, Watcher watcher) throws IOException {
        ZooKeeper session = new ZooKeeper(server, seconds * 1000, watcher);
        sessions.add(session);
        return session;
    }

    private void takeOver(ZooKeeper waiter, String address, String lock) {
        waiter.create(
                lock,
                new byte[0],
                ZooDefs.Ids.OPEN_ACL_UNSAFE,
                CreateMode.EPHEMERAL,
                (code, _, _, _) -> {
                    if (code == KeeperException.Code.OK.intValue()) {
                        tookOver(waiter, address, lock);
                    }
                },
                null);
    }

    private synchronized void tookOver(ZooKeeper waiter, String address, String lock) {
        long now = System.nanoTime();
        Duration timeout = Duration.ofMillis(waiter.getSessionTimeout());
        history.add(new Hold(lock, ++takeovers, waiter.getSessionId(), timeout, address, now, now));
    }

    @Override
    public void close() {
        holders.forEach(Holder::giveUp);
        try (ExecutorService closing = Executors.newVirtualThreadPerTaskExecutor()) {
            for (ZooKeeper session : sessions) {
                var _ = closing.submit(() -> session.close(0));
            }
        }
    }

    private final class Holder implements Watcher {

        private final String address;
        private final ZooKeeper client;
        private String lock = "";
        private Duration timeout = Duration.ZERO;
        private Optional<Long> since = Optional.empty();
        private boolean disconnected;

        private Holder(String address, String server, int seconds) throws IOException {
            this.address = address;
            this.client = open(server, seconds, this);
        }

        private void take() throws KeeperException, InterruptedException {
            String created = client.create(
                    parent + "/", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
            synchronized (this) {
                lock = created;
                timeout = Duration.ofMillis(client.getSessionTimeout());
                since = disconnected ? Optional.empty() : Optional.of(System.nanoTime());
            }
        }

        @Override
        public void process(WatchedEvent event) {
            if (event.getState() != Event.KeeperState.SyncConnected) {
                giveUp();
            }
        }

        private synchronized void giveUp() {
            long now = System.nanoTime();
            since.ifPresent(
                    begin -> history.add(new Hold(lock, 0, client.getSessionId(), timeout, address, begin, now)));
            since = Optional.empty();
            disconnected = true;
        }
    }
}
