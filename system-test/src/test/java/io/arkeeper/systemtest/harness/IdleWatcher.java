package io.arkeeper.systemtest.harness;

import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;

/** A stock client of one member that notes each change of its connection, and each event below {@code /watched}. */
public final class IdleWatcher implements AutoCloseable {

    public static final String ROOT = "/watched";

    private final List<String> seen = new CopyOnWriteArrayList<>();
    private final ZooKeeper client;

    public IdleWatcher(String server) throws Exception {
        this(server, new ZKClientConfig());
    }

    public IdleWatcher(String server, ZKClientConfig config) throws Exception {
        client = new ZooKeeper(server, 30_000, this::note, config);
        await().atMost(TestEnsemble.DEADLINE).until(() -> seen.contains("SyncConnected"));
        client.addWatch(ROOT, AddWatchMode.PERSISTENT_RECURSIVE);
        seen.clear();
    }

    private void note(WatchedEvent event) {
        seen.add(event.getType() == EventType.None ? event.getState().name() : event.getType() + " " + event.getPath());
    }

    public ZooKeeper client() {
        return client;
    }

    /** Since it was connected. */
    public List<String> seen() {
        return List.copyOf(seen);
    }

    public void awaitSeen(String what) {
        await(what).atMost(TestEnsemble.DEADLINE).until(this::seen, all -> all.contains(what));
    }

    @Override
    public void close() throws InterruptedException {
        client.close();
    }
}
