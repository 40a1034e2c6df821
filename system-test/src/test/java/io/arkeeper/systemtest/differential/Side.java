package io.arkeeper.systemtest.differential;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.client.ZooKeeperBuilder;
import org.apache.zookeeper.data.Stat;

/** One of the two ensembles with its sessions. After each step it waits until all effects have reached all sessions. */
final class Side implements AutoCloseable {

    static final int SESSIONS = 5;

    private static final Duration LONG_SESSION = Duration.ofSeconds(60);
    private static final Duration SHORT_SESSION = Duration.ofSeconds(3);

    private final Servers servers;
    private final ZKClientConfig config;
    private final Normalizer normalizer = new Normalizer();
    private final List<Session> sessions = new ArrayList<>();

    /** One for each server. They may read everything, and watch the whole tree. */
    private final List<Session> inspectors = new ArrayList<>();

    Side(Servers servers, ZKClientConfig config) {
        this.servers = servers;
        this.config = config;
    }

    /** The first step. */
    String begin() throws IOException, InterruptedException, KeeperException {
        for (int server = 0; server < Servers.COUNT; server++) {
            inspectors.add(open(server, LONG_SESSION));
            inspectors.getLast().client().addAuthInfo("digest", RandomRequests.ADMIN.getBytes(UTF_8));
            Session.Recorder watcher = inspectors.getLast().watchers().getFirst();
            inspectors.getLast().client().addWatch(RandomRequests.ROOT, watcher, AddWatchMode.PERSISTENT_RECURSIVE);
        }
        for (int number = 0; number < SESSIONS; number++) {
            sessions.add(open(number % Servers.COUNT, LONG_SESSION));
        }
        inspector().create(Session.BARRIER, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        return inspector().create(RandomRequests.ROOT, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    private Session open(int server, Duration timeout) throws IOException, InterruptedException {
        Session session = new Session(builder(timeout), servers.clientAddress(server), config);
        session.awaitHandshake();
        normalizer.opened(session.client().getSessionId());
        return session;
    }

    /** A session does not use the connect string. */
    private static ZooKeeperBuilder builder(Duration timeout) {
        return new ZooKeeperBuilder("127.0.0.1", timeout);
    }

    private ZooKeeper inspector() {
        return inspectors.getFirst().client();
    }

    Session session(int number) {
        return sessions.get(number);
    }

    /** The answer, and then the events of each watcher. */
    List<String> take(Step step) throws Exception {
        Object answer;
        try {
            answer = step.action().on(this);
        } catch (KeeperException e) {
            answer = e;
        }
        inspectors.getFirst().barrier().join();
        awaitServers("an empty container or an expired znode is deleted", this::hasNothingToDelete);
        List<Session> all =
                Stream.concat(sessions.stream(), inspectors.stream()).toList();
        List<CompletableFuture<Long>> barriers =
                all.stream().map(Session::barrier).toList();
        normalizer.stepEnded(
                barriers.stream().mapToLong(CompletableFuture::join).max().orElseThrow());
        List<String> lines = new ArrayList<>(List.of(normalizer.text(answer)));
        for (int number = 0; number < all.size(); number++) {
            List<Session.Recorder> watchers = all.get(number).watchers();
            for (int watcher = 0; watcher < watchers.size(); watcher++) {
                List<WatchedEvent> events = watchers.get(watcher).take();
                if (!step.ordered()) {
                    events.sort(Comparator.comparing(WatchedEvent::getPath));
                }
                for (WatchedEvent event : events) {
                    lines.add("session %d, watcher %d: %s".formatted(number, watcher, normalizer.text(event)));
                }
            }
        }
        return lines;
    }

    private boolean hasNothingToDelete() throws KeeperException, InterruptedException {
        Stat container = inspector().exists(RandomRequests.CONTAINER, false);
        return (container == null || container.getNumChildren() > 0 || container.getCversion() == 0)
                && inspector().exists(RandomRequests.SHORT_LIVED, false) == null;
    }

    private static void awaitServers(String what, Callable<Boolean> done) {
        await(what)
                .atMost(Session.DEADLINE)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(10))
                .until(done);
    }

    /** All znodes as one server has them, by path. */
    Map<String, String> tree(int server) throws KeeperException, InterruptedException {
        inspectors.get(server).barrier().join();
        Map<String, String> tree = new TreeMap<>();
        read(inspectors.get(server).client(), RandomRequests.ROOT, tree);
        return tree;
    }

    private void read(ZooKeeper client, String path, Map<String, String> tree)
            throws KeeperException, InterruptedException {
        Stat stat = new Stat();
        String data = normalizer.text(client.getData(path, false, stat));
        tree.put(path, data + " " + normalizer.text(List.of(stat, client.getACL(path, null))));
        for (String child : client.getChildren(path, false)) {
            read(client, path + "/" + child, tree);
        }
    }

    Object move(int number, int server) throws IOException, InterruptedException {
        return sessions.get(number).moveTo(servers.clientAddress(server));
    }

    /** Closes a session, and opens another in its place. Returns the answer to continuing the closed one. */
    Object replace(int number, int server) throws IOException, InterruptedException {
        ZooKeeper closed = sessions.get(number).client();
        closed.close();
        sessions.set(number, open(server, LONG_SESSION));
        return resume(closed, server);
    }

    /** A further session writes, and its client ends without a word. Returns the answer to continuing it afterwards. */
    Object expire(int server, List<Op> writes) throws IOException, InterruptedException, KeeperException {
        ZooKeeper client = open(server, SHORT_SESSION).client();
        String alive = client.create("/alive", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        List<Object> answers = new ArrayList<>();
        for (Op write : writes) {
            try {
                answers.add(client.multi(List.of(write)));
            } catch (KeeperException e) {
                answers.add(e);
            }
        }
        inspectors.getFirst().barrier().join();
        client.getTestable().injectSessionExpiration();
        awaitServers("the session expires", () -> inspector().exists(alive, false) == null);
        answers.add(resume(client, (server + 1) % Servers.COUNT));
        return answers;
    }

    private Object resume(ZooKeeper ended, int server) throws IOException, InterruptedException {
        ZooKeeperBuilder builder = builder(LONG_SESSION).withSession(ended.getSessionId(), ended.getSessionPasswd());
        Session again = new Session(builder, servers.clientAddress(server), config);
        try {
            return again.awaitHandshake();
        } finally {
            again.client().close();
        }
    }

    /** Returns when all sessions are served again. */
    void loseLeader(boolean frozen) throws IOException, InterruptedException {
        if (frozen) {
            servers.freezeLeader();
        } else {
            servers.killLeader();
        }
        inspectors.forEach(Session::awaitServed);
        sessions.forEach(Session::awaitServed);
    }

    @Override
    public void close() {
        inspectors.forEach(session -> session.client().getTestable().injectSessionExpiration());
        sessions.forEach(session -> session.client().getTestable().injectSessionExpiration());
    }
}
