package io.arkeeper.systemtest.soak;

import io.arkeeper.systemtest.soak.Observation.Disconnected;
import io.arkeeper.systemtest.soak.Observation.Read;
import io.arkeeper.systemtest.soak.Observation.Watching;
import io.arkeeper.systemtest.soak.Watch.Kind;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/**
 * A client that keeps one watch set, and now and then reads how far its server is. It never writes, so a member can keep
 * its connection through an election. All requests are asynchronous: only then do answers and events keep their order.
 */
final class WatchClient implements Runnable {

    private static final int SESSION_MILLIS = 8_000;

    private final Supplier<String> servers;
    private final String root;
    private final Watch watch;
    private final Duration pause;
    private final History history;
    private final CountDownLatch stop;

    /** @param pause between two reads */
    WatchClient(
            Supplier<String> servers, String root, Watch watch, Duration pause, History history, CountDownLatch stop) {
        this.servers = servers;
        this.root = root;
        this.watch = watch;
        this.pause = pause;
        this.history = history;
        this.stop = stop;
    }

    /** One of each kind, and more of those that lose the most with a connection. */
    static List<Watch> watches(String root) {
        String parent = root + ChangeClient.WATCHED;
        String first = parent + "/" + ChangeClient.NAMES.getFirst();
        return List.of(
                new Watch(Kind.DATA, first),
                new Watch(Kind.DATA, parent + "/" + ChangeClient.NAMES.getLast()),
                new Watch(Kind.CHILDREN, parent),
                new Watch(Kind.CHILDREN, parent),
                new Watch(Kind.PERSISTENT, first),
                new Watch(Kind.PERSISTENT, parent),
                new Watch(Kind.RECURSIVE, parent),
                new Watch(Kind.RECURSIVE, parent),
                new Watch(Kind.RECURSIVE, parent),
                new Watch(Kind.RECURSIVE, parent));
    }

    @Override
    public void run() {
        while (stop.getCount() > 0) {
            try (ZooKeeper client = new ZooKeeper(servers.get(), SESSION_MILLIS, event -> {})) {
                Session session = new Session(client);
                client.register(session);
                session.set();
                while (client.getState().isAlive() && !stop.await(pause.toMillis(), TimeUnit.MILLISECONDS)) {
                    session.read();
                }
                session.read(); // shows the events that are missing at the end; closing waits for its answer
            } catch (IOException e) {
                // the next turn opens a new session
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    private final class Session implements Watcher {

        private final ZooKeeper client;
        private final Queue<Observation> observed = history.newWatchingSession();

        private Session(ZooKeeper client) {
            this.client = client;
        }

        @Override
        public void process(WatchedEvent event) {
            if (event.getType() != Event.EventType.None) {
                observed.add(new Observation.Event(event.getType(), event.getPath(), event.getZxid()));
                if (!watch.isPersistent()) {
                    set();
                }
            } else if (event.getState() == Event.KeeperState.SyncConnected) {
                read(); // from its answer on, a persistent watch must not miss anything
            } else {
                observed.add(new Disconnected());
            }
        }

        private void set() {
            String path = watch.path();
            switch (watch.kind()) {
                case DATA, EXISTS -> client.getData(path, this, (code, _, _, _, stat) -> gotData(code, stat), null);
                case CHILDREN ->
                    client.getChildren(
                            path, this, (code, _, _, _, stat) -> answered(code, () -> at(stat.getPzxid())), null);
                case PERSISTENT -> add(AddWatchMode.PERSISTENT);
                case RECURSIVE -> add(AddWatchMode.PERSISTENT_RECURSIVE);
            }
        }

        private void add(AddWatchMode mode) {
            client.addWatch(watch.path(), this, mode, (code, _, _) -> answered(code, () -> withoutZxid(watch)), null);
        }

        private void gotData(int code, Stat stat) {
            if (code == Code.NONODE.intValue()) {
                client.exists(watch.path(), this, (result, _, _, found) -> gotExists(result, found), null);
            } else {
                answered(code, () -> at(stat.getMzxid()));
            }
        }

        private void gotExists(int code, Stat stat) {
            if (code == Code.NONODE.intValue()) {
                withoutZxid(new Watch(Kind.EXISTS, watch.path()));
            } else {
                answered(code, () -> at(stat.getMzxid()));
            }
        }

        private void answered(int code, Runnable success) {
            if (code == Code.OK.intValue()) {
                success.run();
            } else if (client.getState().isAlive() && stop.getCount() > 0) {
                set();
            }
        }

        private void at(long zxid) {
            observed.add(new Watching(watch, OptionalLong.of(zxid)));
        }

        private void withoutZxid(Watch which) {
            observed.add(new Watching(which, OptionalLong.empty()));
            read();
        }

        private void read() {
            client.exists(
                    root + ChangeClient.JOURNAL,
                    false,
                    (code, _, _, stat) -> {
                        if (code == Code.OK.intValue() && stat.getNumChildren() > 0) {
                            observed.add(new Read(stat.getPzxid()));
                        }
                    },
                    null);
        }
    }
}
