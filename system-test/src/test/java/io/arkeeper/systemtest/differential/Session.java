package io.arkeeper.systemtest.differential;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.client.ZooKeeperBuilder;

/** A session of ZooKeeper's library that stays with one server until it is moved, and two watchers. */
final class Session {

    static final Duration DEADLINE = Duration.ofSeconds(60);
    static final String BARRIER = "/barrier";

    /** Keeps events of znodes. Those of the connection differ by design: members keep it through an election. */
    static final class Recorder implements Watcher {

        private final Queue<WatchedEvent> events = new ConcurrentLinkedQueue<>();

        @Override
        public void process(WatchedEvent event) {
            if (event.getType() != EventType.None) {
                events.add(event);
            }
        }

        List<WatchedEvent> take() {
            List<WatchedEvent> taken = new ArrayList<>();
            while (!events.isEmpty()) {
                taken.add(events.remove());
            }
            return taken;
        }
    }

    private final List<Recorder> watchers = List.of(new Recorder(), new Recorder());
    private final BlockingQueue<KeeperState> states = new LinkedBlockingQueue<>();
    private final ZooKeeper client;
    private volatile InetSocketAddress server;

    /** @param builder has the timeout, and the id if the session is not new */
    Session(ZooKeeperBuilder builder, InetSocketAddress server, ZKClientConfig config) throws IOException {
        this.server = server;
        this.client = builder.withClientConfig(config)
                .withHostProvider(_ -> new OneServer())
                .withDefaultWatcher(event -> states.add(event.getState()))
                .build();
    }

    ZooKeeper client() {
        return client;
    }

    List<Recorder> watchers() {
        return watchers;
    }

    /** The answer to the next attempt to connect that gets one. */
    KeeperState awaitHandshake() throws InterruptedException {
        KeeperState state = KeeperState.Disconnected;
        while (state == KeeperState.Disconnected) {
            state = states.poll(DEADLINE.toSeconds(), TimeUnit.SECONDS);
        }
        if (state == null) {
            throw new IllegalStateException(server + " accepts no session");
        }
        return state;
    }

    KeeperState moveTo(InetSocketAddress other) throws IOException, InterruptedException {
        states.clear();
        server = other;
        client.getTestable().closeSocket();
        return awaitHandshake();
    }

    /**
     * Writes, and gives the zxid once the watchers have the events of all earlier transactions. A {@code sync} would not
     * do: plain ZooKeeper's leader does not order it.
     */
    CompletableFuture<Long> barrier() {
        CompletableFuture<Long> zxid = new CompletableFuture<>();
        client.setData(
                BARRIER,
                new byte[0],
                -1,
                (code, path, _, stat) -> {
                    if (code == Code.OK.intValue()) {
                        zxid.complete(stat.getMzxid());
                    } else {
                        zxid.completeExceptionally(KeeperException.create(Code.get(code), path));
                    }
                },
                null);
        return zxid.orTimeout(DEADLINE.toSeconds(), TimeUnit.SECONDS);
    }

    void awaitServed() {
        await("a session at " + server + " is served")
                .atMost(DEADLINE)
                .pollDelay(Duration.ZERO)
                .ignoreExceptionsMatching(e -> e.getCause() instanceof KeeperException.ConnectionLossException)
                .until(() -> barrier().join() > 0);
    }

    private final class OneServer implements HostProvider {

        @Override
        public int size() {
            return 1;
        }

        @Override
        public InetSocketAddress next(long spinDelay) {
            return server;
        }

        @Override
        public void onConnected() {}

        @Override
        public boolean updateServerList(Collection<InetSocketAddress> servers, InetSocketAddress current) {
            throw new UnsupportedOperationException("use moveTo");
        }
    }
}
