package io.arkeeper.systemtest.soak;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.soak.RegisterOperation.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/** Clients that work while faults happen, and the check of all their results. */
public final class CheckedWorkload {

    static final int CLIENTS = 16;
    private static final int CHANGE_CLIENTS = 4;
    private static final int CLIENTS_A_LOCK = 2;
    private static final List<Duration> WATCH_PAUSES =
            List.of(Duration.ofMillis(300), Duration.ofSeconds(5)); // 5 s: it pings
    private static final Duration CALM = Duration.ofSeconds(90);
    private static final int SYNC_SECONDS = 20;

    private final String root;
    private final long seed;
    private final Duration pause;
    private final Supplier<String> servers;
    private final BooleanSupplier refusesGrowth;
    private final History history = new History();
    private final CountDownLatch stop = new CountDownLatch(1);
    private final List<Thread> clients = new ArrayList<>();
    private final EphemeralWatch watch;
    private WatchCheck.Counts watches = WatchCheck.Counts.NOTHING;
    private LockCheck.Counts locks = LockCheck.Counts.NOTHING;

    /**
     * @param root the path below which they work, which no other client uses
     * @param seed decides what each does
     * @param pause of each between two operations, on average
     * @param servers the connect string, requested for each session
     */
    public CheckedWorkload(String root, long seed, Duration pause, Supplier<String> servers) {
        this(root, seed, pause, servers, () -> false);
    }

    /** @param refusesGrowth whether a refused change is no violation */
    CheckedWorkload(String root, long seed, Duration pause, Supplier<String> servers, BooleanSupplier refusesGrowth) {
        this.refusesGrowth = refusesGrowth;
        this.root = root;
        this.seed = seed;
        this.pause = pause;
        this.servers = servers;
        this.watch = new EphemeralWatch(servers, root, history, stop);
    }

    public void start() {
        history.begin();
        for (int number = 0; number < CLIENTS; number++) {
            start(
                    "client",
                    new WorkloadClient(servers, root, number, seed + number + 1, history, stop, pause, refusesGrowth));
        }
        start("ephemerals", watch);
        Random seeds = new Random(seed);
        for (int number = 0; number < CHANGE_CLIENTS; number++) {
            start("changes", new ChangeClient(servers, root, seeds.nextLong(), stop));
        }
        for (Watch each : WatchClient.watches(root)) {
            Duration between = WATCH_PAUSES.get(clients.size() % WATCH_PAUSES.size());
            start("watch", new WatchClient(servers, root, each, between, history, stop));
        }
        for (String lock : LockClient.locks(root)) {
            for (int number = 0; number < CLIENTS_A_LOCK; number++) {
                start("lock", new LockClient(servers, lock, seeds.nextLong(), history, stop));
            }
        }
    }

    private void start(String name, Runnable client) {
        clients.add(Thread.ofPlatform()
                .daemon()
                .name("soak-%s-%d".formatted(name, clients.size()))
                .start(client));
    }

    /** More clients, whose locks are checked with the others. */
    IdleHolders idleHolders(long seedOfStep) {
        return new IdleHolders(root + "/idle", history, seedOfStep);
    }

    public void stop() throws InterruptedException {
        stop.countDown();
        for (Thread client : clients) {
            client.join();
        }
    }

    /** The operations on registers so far. */
    List<RegisterOperation> registers() {
        return history.registers();
    }

    /** Results that no client may ever get, found while the clients work. */
    List<String> surprises() {
        return history.surprises();
    }

    /**
     * All violations of ZooKeeper's guarantees. Call it after {@link #stop()}.
     *
     * @param members the connect string of each member, by its name
     */
    public List<String> violations(Map<String, String> members) throws Exception {
        List<String> violations = new ArrayList<>(surprises());
        for (Map.Entry<String, String> member : members.entrySet()) {
            violations.addAll(inOneConnection(() -> lastLook(member.getKey(), member.getValue())));
        }
        violations.addAll(RegisterCheck.violations(history.registers()));
        violations.addAll(SequenceCheck.violations(history.sequences()));
        List<Change> committed = inOneConnection(() -> {
            try (ZooKeeper client = TestEnsemble.connect(String.join(",", members.values()))) {
                return ChangeClient.committed(client, root);
            }
        });
        WatchCheck.Result watched = WatchCheck.of(committed, history.watchingSessions());
        watches = watched.counts();
        violations.addAll(watched.violations());
        LockCheck.Result locked = LockCheck.of(history.holds(), history.fencedWrites());
        locks = locked.counts();
        violations.addAll(locked.violations());
        return violations;
    }

    /** Reads again after a lost connection: a member restarts if the last writes have filled its volume. */
    private static <T> T inOneConnection(Callable<T> reading) {
        return await("the final state is read")
                .atMost(CALM.plus(EphemeralCheck.ALLOWED))
                .ignoreException(KeeperException.ConnectionLossException.class)
                .until(reading, _ -> true);
    }

    /** The number of checked operations. Call it after {@code violations}. */
    CheckedCounts checked() {
        return new CheckedCounts(
                history.heard(),
                history.unheard(),
                history.compareAndSets(),
                history.refused(),
                watch.gone(),
                watches,
                locks);
    }

    /** The number of operations with a known outcome, all of them checked. */
    public long heard() {
        return history.heard();
    }

    /** The number of operations with an unknown outcome. */
    public long unheard() {
        return history.unheard();
    }

    /** The longest time without an acknowledged write. */
    public Duration longestPause() {
        return history.longestPause();
    }

    /** Creates the znodes below which the clients work. */
    public void prepare() {
        await("a root for the round").atMost(CALM).ignoreExceptions().until(() -> {
            try (ZooKeeper client = TestEnsemble.connect(servers.get())) {
                make(client, root);
                make(client, root + "/unique");
                make(client, root + "/queue");
                make(client, root + "/alive");
                make(client, root + "/barrier");
                make(client, root + "/watch");
                make(client, root + "/idle");
                make(client, root + ChangeClient.WATCHED);
                make(client, root + ChangeClient.JOURNAL);
                for (String lock : LockClient.locks(root)) {
                    make(client, lock);
                }
                for (String register : WorkloadClient.registers(root)) {
                    make(client, register);
                }
                return true;
            }
        });
    }

    /** Deletes all that was written, through one member. */
    public void remove(String member) {
        await("the round's znodes are removed").atMost(CALM).ignoreExceptions().until(() -> {
            try (ZooKeeper client = TestEnsemble.connect(member)) {
                if (client.exists(root, false) != null) {
                    remove(client, List.of(root));
                }
                return true;
            }
        });
    }

    /** Lists only parents. ZooKeeper's own recursive deletion asks for the children of each leaf, one after the other. */
    private static void remove(ZooKeeper client, List<String> paths) throws KeeperException, InterruptedException {
        for (List<String> batch :
                paths.stream().gather(Gatherers.windowFixed(500)).toList()) {
            List<Op> deletions = batch.stream().map(path -> Op.delete(path, -1)).toList();
            try {
                client.multi(deletions);
            } catch (KeeperException.NotEmptyException e) {
                for (String parent : batch) {
                    remove(
                            client,
                            client.getChildren(parent, false).stream()
                                    .map(name -> parent + "/" + name)
                                    .toList());
                }
                client.multi(deletions);
            }
        }
    }

    private static void make(ZooKeeper client, String path) throws KeeperException, InterruptedException {
        if (client.exists(path, false) == null) {
            client.create(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
    }

    /** Checks the final state of one member, and adds the last values of the registers to the history. */
    private List<String> lastLook(String member, String server) throws Exception {
        Set<String> found = foundOnceSessionsAreOver(server);
        List<String> violations = NodeCheck.violations(
                history.acknowledged(), history.endedEphemerals().keySet(), found, member);
        try (ZooKeeper client = TestEnsemble.connect(server)) {
            for (String register : WorkloadClient.registers(root)) {
                Stat stat = new Stat();
                long invoked = System.nanoTime();
                sync(client, server);
                String value = new String(client.getData(register, false, stat), UTF_8);
                history.add(RegisterOperation.read(
                        register, Kind.SYNCED_READ, stat.getVersion(), value, invoked, System.nanoTime()));
            }
        } catch (KeeperException.NoNodeException e) {
            violations.add("register %s is not there at %s".formatted(e.getPath(), member));
        }
        return violations;
    }

    /** If the request to close a session was lost, the session ends by its timeout. This waits until then. */
    private Set<String> foundOnceSessionsAreOver(String server) throws Exception {
        long deadline = System.nanoTime() + EphemeralCheck.ALLOWED.toNanos();
        Set<String> found = found(server);
        while (System.nanoTime() < deadline
                && history.endedEphemerals().keySet().stream().anyMatch(found::contains)) {
            TimeUnit.MILLISECONDS.sleep(100);
            found = found(server);
        }
        return found;
    }

    private Set<String> found(String server) throws Exception {
        Set<String> found = new HashSet<>();
        try (ZooKeeper client = TestEnsemble.connect(server)) {
            sync(client, server);
            for (String parent : List.of(root + "/unique", root + "/queue", root + "/alive")) {
                client.getChildren(parent, false).forEach(child -> found.add(parent + "/" + child));
            }
        }
        return found;
    }

    private void sync(ZooKeeper client, String server) throws KeeperException, InterruptedException {
        BlockingQueue<KeeperException.Code> answer = new ArrayBlockingQueue<>(1);
        client.sync(root, (code, path, context) -> answer.add(KeeperException.Code.get(code)), null);
        KeeperException.Code code = answer.poll(SYNC_SECONDS, TimeUnit.SECONDS);
        if (code == null) {
            throw new IllegalStateException(server + " does not sync");
        }
        if (code != KeeperException.Code.OK) {
            throw KeeperException.create(code, root);
        }
    }
}
