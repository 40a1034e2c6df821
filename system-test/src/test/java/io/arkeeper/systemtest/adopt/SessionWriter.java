package io.arkeeper.systemtest.adopt;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/**
 * ZooKeeper's client with one session. It changes its ephemeral znode all the time, and names the version that it
 * expects. So the next write fails once an acknowledged one is lost, or the session is.
 */
public final class SessionWriter implements AutoCloseable {

    private static final int SESSION_MILLIS = 120_000;

    private final ZooKeeper client;
    private final String path = "/writer-" + UUID.randomUUID();
    private final AtomicInteger version = new AtomicInteger();
    private final AtomicLong longestGap = new AtomicLong();
    private final Thread thread = Thread.ofPlatform().daemon().unstarted(this::run);
    private volatile Optional<Exception> failure = Optional.empty();

    private volatile Duration pause = Duration.ofMillis(25);

    public SessionWriter(String servers) throws IOException {
        client = new ZooKeeper(servers, SESSION_MILLIS, _ -> {});
        thread.start();
    }

    private void run() {
        try {
            create();
            long last = System.nanoTime();
            while (true) {
                if (write()) {
                    long now = System.nanoTime();
                    longestGap.accumulateAndGet(now - last, Math::max);
                    last = now;
                }
                Thread.sleep(pause);
            }
        } catch (KeeperException | InterruptedException | IllegalStateException e) {
            failure = Optional.of(e);
        }
    }

    private void create() throws KeeperException, InterruptedException {
        try {
            if (client.exists(path, false) == null) {
                client.create(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            }
        } catch (KeeperException.ConnectionLossException e) {
            create();
        }
    }

    private boolean write() throws KeeperException, InterruptedException {
        try {
            return change();
        } catch (KeeperException.ConnectionLossException | KeeperException.SessionMovedException e) {
            return false;
        }
    }

    private boolean change() throws KeeperException, InterruptedException {
        try {
            client.multi(changes(version.get()));
            version.incrementAndGet();
            return true;
        } catch (KeeperException.BadVersionException e) {
            int found = client.exists(path, false).getVersion();
            if (found != version.get() + 1) { // one write may have lost its answer
                throw new IllegalStateException(
                        "version %s was acknowledged, and %d is there".formatted(version, found), e);
            }
            version.set(found);
            return false;
        }
    }

    /** Znodes also come and go, so that each member gets another snapshot from the old leader. */
    private List<Op> changes(int expected) {
        return List.of(
                Op.setData(path, new byte[0], expected),
                expected % 2 == 0
                        ? Op.create(path + "-odd", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT)
                        : Op.delete(path + "-odd", 0));
    }

    public void writeWithoutPause() {
        pause = Duration.ZERO;
    }

    /** Keeps the session. */
    public void moveTo(String servers) throws IOException {
        client.updateServerList(servers);
    }

    public int acknowledged() {
        return version.get();
    }

    /** @throws IllegalStateException if a write or the session was lost */
    public void awaitMore() {
        int goal = acknowledged() + 20;
        await("writes are acknowledged")
                .atMost(OldEnsemble.DEADLINE)
                .until(() -> acknowledged() >= goal || failure.isPresent());
        if (failure.isPresent()) {
            throw new IllegalStateException("a write or the session is lost", failure.get());
        }
    }

    /** Between two acknowledged writes. */
    public Duration longestGap() {
        return Duration.ofNanos(longestGap.get());
    }

    @Override
    public void close() throws InterruptedException {
        thread.interrupt();
        thread.join();
        client.close();
    }
}
