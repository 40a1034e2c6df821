package io.arkeeper.systemtest.recipes;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryUntilElapsed;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.HostProvider;

/** Clients of Curator that try the servers in a known order. Their sessions outlast each fault of the tests. */
public final class Clients implements AutoCloseable {

    private static final int PORT = 2181;
    private static final Duration SESSION = Duration.ofSeconds(40);
    private static final int RETRY_MILLIS = 200;

    private final List<String> addresses;
    private final Random random;
    private final List<CuratorFramework> started = new ArrayList<>();
    private final AtomicInteger lostSessions = new AtomicInteger();

    /** @param addresses of the servers, by their ordinals */
    public Clients(List<String> addresses, Random random) {
        this.addresses = addresses;
        this.random = random;
    }

    public CuratorFramework anywhere() {
        return at(random.nextInt(addresses.size()));
    }

    public List<CuratorFramework> anywhere(int count) {
        return IntStream.range(0, count).mapToObj(_ -> anywhere()).toList();
    }

    /** A client that tries these servers first, and then the others. */
    public CuratorFramework at(int... ordinals) {
        return at(SESSION, ordinals);
    }

    /** The same with another session timeout. */
    public CuratorFramework at(Duration session, int... ordinals) {
        List<String> order = IntStream.concat(IntStream.of(ordinals), IntStream.range(0, addresses.size()))
                .distinct()
                .mapToObj(addresses::get)
                .toList();
        CuratorFramework client = CuratorFrameworkFactory.builder()
                .connectString(order.stream().map(host -> host + ":" + PORT).collect(Collectors.joining(",")))
                .zookeeperFactory((servers, timeout, watcher, readOnly) ->
                        new ZooKeeper(servers, timeout, watcher, readOnly, new OrderedHosts(order)))
                .ensembleTracker(false)
                .sessionTimeoutMs(Math.toIntExact(session.toMillis()))
                .retryPolicy(new RetryUntilElapsed(Math.toIntExact(Recipe.DEADLINE.toMillis()), RETRY_MILLIS))
                .build();
        client.getConnectionStateListenable().addListener((_, state) -> {
            if (state == ConnectionState.LOST) {
                lostSessions.incrementAndGet();
            }
        });
        started.add(client);
        client.start();
        Recipe.eventually()
                .pollInterval(Duration.ofMillis(10))
                .alias("a session with one of " + order)
                .until(client.getZookeeperClient()::isConnected);
        return client;
    }

    int lostSessions() {
        return lostSessions.get();
    }

    @Override
    public void close() {
        try (ExecutorService closing = Executors.newCachedThreadPool()) { // each takes 0.1 s
            started.forEach(client -> closing.execute(client::close));
        }
    }

    /** ZooKeeper's own provider shuffles the servers. Its client waits up to a second before each further attempt. */
    private static final class OrderedHosts implements HostProvider {

        private final List<String> order;
        private int attempts;

        OrderedHosts(List<String> order) {
            this.order = order;
        }

        @Override
        public int size() {
            return order.size();
        }

        @Override
        public InetSocketAddress next(long spinDelay) {
            return new InetSocketAddress(order.get(attempts++ % order.size()), PORT);
        }

        @Override
        public void onConnected() {}

        @Override
        public boolean updateServerList(Collection<InetSocketAddress> servers, InetSocketAddress current) {
            return false;
        }
    }
}
