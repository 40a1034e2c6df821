package io.arkeeper.member.server;

import static org.awaitility.Awaitility.await;

import io.arkeeper.member.server.peer.PeerOptions;
import io.arkeeper.member.testing.NoForeignEnsembles;
import io.arkeeper.member.testing.TestPeers;
import io.arkeeper.testing.SessionSocket;
import io.arkeeper.testing.SnapshotThreads;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.metrics.impl.DefaultMetricsProvider;
import org.apache.zookeeper.server.quorum.GuardedPeer;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

/** One of three members' servers in this process, without the member around it. */
public final class EmbeddedPeer extends QuorumPeerMain {

    private static final int SERVERS = 3;

    private final Path data;
    private final int id;
    private final String furtherKeys;
    private GuardedPeer peer;
    private volatile boolean fencesAll;

    private EmbeddedPeer(Path data, int id, String furtherKeys) {
        this.data = data;
        this.id = id;
        this.furtherKeys = furtherKeys;
    }

    /** Starts all three, and waits until they serve. */
    static List<EmbeddedPeer> startAll(Path root) throws Exception {
        return startAll(root, "");
    }

    /** The same, whose configuration can be changed, as that of every member. */
    public static List<EmbeddedPeer> startAllForChanges(Path root) throws Exception {
        return startAll(root, "standaloneEnabled=false\nreconfigEnabled=true\n");
    }

    /** The same, whose term outlasts a test that stops a part of them. */
    public static List<EmbeddedPeer> startAllWithLongTicks(Path root) throws Exception {
        return startAll(root, "tickTime=15000\n");
    }

    /** The same, of which the last one is an observer. */
    static List<EmbeddedPeer> startAllWithObserver(Path root) throws Exception {
        return startAll(root, "server.%d=%s:2888:3888:observer;%2$s:2181\n".formatted(SERVERS, address(SERVERS)));
    }

    private static List<EmbeddedPeer> startAll(Path root, String furtherKeys) throws Exception {
        List<EmbeddedPeer> servers = IntStream.rangeClosed(1, SERVERS)
                .mapToObj(id -> new EmbeddedPeer(root.resolve("" + id), id, furtherKeys))
                .toList();
        for (EmbeddedPeer server : servers) {
            server.start();
        }
        await().atMost(Duration.ofSeconds(60))
                .until(() -> servers.stream().anyMatch(EmbeddedPeer::leads)
                        && servers.stream().allMatch(EmbeddedPeer::serves));
        return servers;
    }

    public static EmbeddedPeer leader(List<EmbeddedPeer> servers) {
        return servers.stream().filter(EmbeddedPeer::leads).findFirst().orElseThrow();
    }

    public static List<EmbeddedPeer> followers(List<EmbeddedPeer> servers) {
        return servers.stream().filter(server -> !server.leads()).toList();
    }

    /** The first one alone, whose election has not ended. */
    static EmbeddedPeer startFirst(Path root) throws Exception {
        EmbeddedPeer server = new EmbeddedPeer(root.resolve("1"), 1, "");
        server.start();
        return server;
    }

    public static String address(int id) {
        return "127.0.78." + id;
    }

    /**
     * ZooKeeper keeps db.autocreate as a property of the process, and a member that ran in it before has left it false.
     */
    void start() throws Exception {
        Files.createDirectories(data);
        Files.writeString(data.resolve("myid"), "" + id);
        Path zooCfg = Files.writeString(
                data.resolve("zoo.cfg"),
                "dataDir=%s\ntickTime=2000\ninitLimit=10\nsyncLimit=10\nadmin.enableServer=false\ndb.autocreate=true\n%s%s"
                        .formatted(data, serverLines(), furtherKeys));
        PeerOptions options = TestPeers.options(new NoForeignEnsembles(), _ -> fencesAll);
        options.context().install();
        EmbeddedConfig config = new EmbeddedConfig(
                new InetSocketAddress(address(id), 2181),
                new MetricsOptions(DefaultMetricsProvider.class, new Properties()));
        config.parse(zooCfg.toString());
        peer = new GuardedPeer(options);
        Thread.ofPlatform().daemon().name("server-" + id).start(() -> {
            try {
                runFromConfig(config);
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        });
    }

    /** The server lines of a configuration. */
    static String serverLines() {
        return IntStream.rangeClosed(1, SERVERS)
                .mapToObj(id -> "server.%d=%s:2888:3888;%s:2181\n".formatted(id, address(id), address(id)))
                .collect(Collectors.joining());
    }

    public int id() {
        return id;
    }

    /** What ZooKeeper knows as the server. */
    public QuorumPeer peer() {
        return peer;
    }

    @Override
    protected QuorumPeer getQuorumPeer() {
        return peer;
    }

    void fenceAll(boolean all) {
        fencesAll = all;
    }

    boolean leads() {
        return peer.leader != null;
    }

    boolean serves() {
        return peer.getActiveServer() != null && peer.getActiveServer().isRunning();
    }

    boolean canHold() {
        return peer.parts().held().canHold();
    }

    ZooKeeper client() throws IOException, InterruptedException {
        CountDownLatch connected = new CountDownLatch(1);
        ZooKeeper client = new ZooKeeper(clients(), 60_000, event -> {
            if (event.getState() == KeeperState.SyncConnected) {
                connected.countDown();
            }
        });
        connected.await();
        return client;
    }

    public SessionSocket session() throws IOException {
        return new SessionSocket(clients());
    }

    String clients() {
        return address(id) + ":2181";
    }

    public void stop() throws InterruptedException {
        peer.shutdown();
        peer.join(30_000);
        SnapshotThreads.awaitEnd();
    }
}
