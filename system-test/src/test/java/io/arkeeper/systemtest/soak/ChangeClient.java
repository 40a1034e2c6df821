package io.arkeeper.systemtest.soak;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/**
 * A client that creates, changes and deletes the watched znodes. The same transaction adds a znode to a journal, so
 * that it is known afterwards which changes were committed, also those of unknown outcome.
 */
final class ChangeClient implements Runnable {

    static final String WATCHED = "/watched";
    static final String JOURNAL = "/journal";
    static final List<String> NAMES = List.of("a", "b");

    private static final int SESSION_MILLIS = 8_000;
    private static final int LONGEST_PAUSE_MILLIS = 250;

    private final Supplier<String> servers;
    private final String root;
    private final Random random;
    private final CountDownLatch stop;

    /** @param root below which {@link #WATCHED} and {@link #JOURNAL} exist */
    ChangeClient(Supplier<String> servers, String root, long seed, CountDownLatch stop) {
        this.servers = servers;
        this.root = root;
        this.random = new Random(seed);
        this.stop = stop;
    }

    @Override
    public void run() {
        while (stop.getCount() > 0) {
            try (ZooKeeper session = new ZooKeeper(servers.get(), SESSION_MILLIS, event -> {})) {
                while (!stop.await(random.nextInt(LONGEST_PAUSE_MILLIS), TimeUnit.MILLISECONDS)) {
                    change(session, NAMES.get(random.nextInt(NAMES.size())));
                }
            } catch (KeeperException | IOException e) {
                // the next turn opens a new session
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    private void change(ZooKeeper session, String name) throws KeeperException, InterruptedException {
        String path = root + WATCHED + "/" + name;
        try {
            if (session.exists(path, false) == null) {
                session.multi(List.of(create(path, CreateMode.PERSISTENT), entry(EventType.NodeCreated, name)));
            } else if (random.nextBoolean()) {
                session.multi(List.of(Op.setData(path, new byte[0], -1), entry(EventType.NodeDataChanged, name)));
            } else {
                session.multi(List.of(Op.delete(path, -1), entry(EventType.NodeDeleted, name)));
            }
        } catch (KeeperException.NoNodeException
                | KeeperException.NodeExistsException
                | KeeperException.ConnectionLossException e) {
            // the journal tells whether it was committed
        }
    }

    private Op entry(EventType type, String name) {
        return create("%s%s/%s-%s-".formatted(root, JOURNAL, type, name), CreateMode.PERSISTENT_SEQUENTIAL);
    }

    private static Op create(String path, CreateMode mode) {
        return Op.create(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, mode);
    }

    /** Reads the journal. The write before it makes the server apply all that was committed. */
    static List<Change> committed(ZooKeeper client, String root) throws KeeperException, InterruptedException {
        client.setData(root + JOURNAL, new byte[0], -1);
        List<Change> changes = new ArrayList<>();
        for (String entry : client.getChildren(root + JOURNAL, false)) {
            String[] parts = entry.split("-");
            long zxid = client.exists(root + JOURNAL + "/" + entry, false).getCzxid();
            changes.add(new Change(zxid, EventType.valueOf(parts[0]), root + WATCHED + "/" + parts[1]));
        }
        return changes;
    }
}
