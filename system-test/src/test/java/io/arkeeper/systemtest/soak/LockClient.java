package io.arkeeper.systemtest.soak;

import io.arkeeper.systemtest.soak.LockCheck.FencedWrite;
import io.arkeeper.systemtest.soak.LockCheck.Hold;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/**
 * A client that takes a lock by ZooKeeper's recipe, keeps it for some seconds, and releases it by closing its session.
 * Like Curator's {@code LeaderLatch}, it gives the lock up when it is disconnected, and looks again when it is connected.
 *
 * <p>It seldom writes, so a member can keep its connection through an election. It keeps
 * reading, but no answer makes it give up the lock. Every second session knows only one member, so that some expire.
 */
final class LockClient implements Runnable {

    /** Members lower them to 20 ticks. */
    private static final int[] SESSION_SECONDS = {4, 6, 8, 12, 18, 27, 40};

    private static final Duration PAUSE = Duration.ofMillis(400);
    private static final int LOCKS = 3;
    private static final int MOST_READS = 60; // while it has the lock
    private static final int READS_A_WRITE = 8;

    private final Supplier<String> servers;
    private final String lock;
    private final Random random;
    private final History history;
    private final CountDownLatch stop;

    LockClient(Supplier<String> servers, String lock, long seed, History history, CountDownLatch stop) {
        this.servers = servers;
        this.lock = lock;
        this.random = new Random(seed);
        this.history = history;
        this.stop = stop;
    }

    /** The locks below a root. */
    static List<String> locks(String root) {
        return IntStream.range(0, LOCKS)
                .mapToObj(number -> root + "/lock" + number)
                .toList();
    }

    @Override
    public void run() {
        while (stop.getCount() > 0) {
            Belief belief = new Belief();
            try (Client client =
                    new Client(someServers(), SESSION_SECONDS[random.nextInt(SESSION_SECONDS.length)], belief)) {
                try {
                    contend(client, belief);
                } finally {
                    belief.giveUp();
                }
            } catch (KeeperException | IOException e) {
                // the next turn opens a new session
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    private String someServers() {
        String[] all = servers.get().split(",");
        return random.nextBoolean() ? String.join(",", all) : all[random.nextInt(all.length)];
    }

    private void contend(Client client, Belief belief) throws KeeperException, InterruptedException {
        String own =
                client.create(lock + "/", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
        int token = Integer.parseInt(own.substring(lock.length() + 1));
        int reads = 1 + random.nextInt(MOST_READS);
        for (int done = 0; done < reads && stop.getCount() > 0; ) {
            try {
                int disconnects = belief.disconnects();
                int lowest = client.getChildren(lock, false).stream()
                        .mapToInt(Integer::parseInt)
                        .min()
                        .orElse(-1);
                if (!belief.answered(disconnects, lowest == token, token, client)) {
                    // A holder has no watch: an event would hide from its library that its requests are not answered.
                    client.exists("%s/%010d".formatted(lock, lowest), lowest < token);
                } else if (done++ % READS_A_WRITE == 0) {
                    write(client, own, token);
                }
            } catch (KeeperException.ConnectionLossException e) {
                // the library reconnects by itself
            }
            belief.awaitEvent();
        }
    }

    private void write(ZooKeeper client, String own, int token) throws KeeperException, InterruptedException {
        List<OpResult> results = client.multi(List.of(Op.check(own, -1), Op.setData(lock, new byte[0], -1)));
        long zxid = ((OpResult.SetDataResult) results.getLast()).getStat().getMzxid();
        history.add(new FencedWrite(lock, token, zxid, System.nanoTime()));
    }

    /** Whether the application believes that it has the lock. */
    private final class Belief implements Watcher {

        private final Semaphore events = new Semaphore(0);
        private int disconnects;
        private Optional<Hold> hold = Optional.empty();

        @Override
        public void process(WatchedEvent event) {
            if (event.getState() != Event.KeeperState.SyncConnected) {
                giveUp();
            }
            events.release();
        }

        private void awaitEvent() throws InterruptedException {
            if (events.tryAcquire(PAUSE.toMillis(), TimeUnit.MILLISECONDS)) {
                events.drainPermits();
            }
        }

        private synchronized int disconnects() {
            return disconnects;
        }

        /** Returns whether it has the lock. An answer from before a disconnect does not count. */
        private synchronized boolean answered(int disconnectsBefore, boolean lowest, int token, Client client) {
            long now = System.nanoTime();
            if (disconnectsBefore == disconnects && lowest && hold.isEmpty()) {
                Duration timeout = Duration.ofMillis(client.getSessionTimeout());
                hold = Optional.of(new Hold(lock, token, client.getSessionId(), timeout, client.address(), now, now));
            }
            return hold.isPresent();
        }

        private synchronized void giveUp() {
            long now = System.nanoTime();
            disconnects++;
            hold.ifPresent(held -> history.add(
                    new Hold(lock, held.token(), held.session(), held.timeout(), held.address(), held.begin(), now)));
            hold = Optional.empty();
        }
    }

    /** ZooKeeper's client, which tells only a subclass where it is connected. */
    private static final class Client extends ZooKeeper {

        private Client(String servers, int seconds, Watcher watcher) throws IOException {
            super(servers, seconds * 1000, watcher);
        }

        private String address() {
            return testableRemoteSocketAddress() instanceof InetSocketAddress server
                    ? server.getAddress().getHostAddress()
                    : "no member";
        }
    }
}
