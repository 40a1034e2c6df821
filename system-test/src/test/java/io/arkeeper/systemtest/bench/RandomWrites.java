package io.arkeeper.systemtest.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.util.ZxidUtils;

/** Threads that replace the data of random {@link Znodes}, which leaves garbage all over the servers' heaps. */
final class RandomWrites implements AutoCloseable {

    private static final int THREADS = 8;

    private final List<Thread> threads = new ArrayList<>();
    private final Set<Long> epochs = ConcurrentHashMap.newKeySet();
    private final LongAdder acknowledged = new LongAdder();
    private volatile boolean stopped;

    RandomWrites(ZooKeeper client, int znodes, int bytes) {
        while (threads.size() < THREADS) {
            threads.add(Thread.ofPlatform().daemon().start(() -> write(client, znodes, new RandomData(bytes))));
        }
    }

    private void write(ZooKeeper client, int znodes, RandomData data) {
        while (!stopped) {
            try {
                String path = Znodes.path(ThreadLocalRandom.current().nextInt(znodes));
                epochs.add(ZxidUtils.getEpochFromZxid(
                        client.setData(path, data.next(), -1).getMzxid()));
                acknowledged.increment();
            } catch (KeeperException e) {
                Server.pause(); // the library reconnects by itself
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    /** Of the leaders that made the writes. */
    Set<Long> epochs() {
        return Set.copyOf(epochs);
    }

    long acknowledged() {
        return acknowledged.sum();
    }

    @Override
    public void close() throws InterruptedException {
        stopped = true;
        for (Thread thread : threads) {
            thread.join();
        }
    }
}
