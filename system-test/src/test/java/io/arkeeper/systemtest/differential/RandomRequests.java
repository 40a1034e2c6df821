package io.arkeeper.systemtest.differential;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.ZooDefs.Ids.ANYONE_ID_UNSAFE;
import static org.apache.zookeeper.ZooDefs.Ids.AUTH_IDS;

import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.WatcherType;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;

/** Requests of all kinds to a small tree, so that they often meet each other's znodes and watches, and often fail. */
final class RandomRequests {

    static final String ROOT = "/r";

    /** Each ACL allows everything to this login. */
    static final String ADMIN = "admin:a";

    /** Servers delete these two by a timer, so a step ends only when they have. */
    static final String CONTAINER = "/r/a/c";

    static final String SHORT_LIVED = "/r/a/ttl";

    /**
     * Only here can an ACL forbid reading. A server then removes a one-time watch without an event, and the library sets
     * it again at its next connection. So only {@link #RECONNECTING} sessions have such watches here.
     */
    private static final String SECRET = "/r/b";

    /** The sessions that connect again after each election, also to members. */
    static final List<Integer> RECONNECTING = List.of(3, 4);

    private static final List<String> NAMES = List.of("a", "b", "c");
    private static final List<String> LOGINS = List.of("ann:1", "bob:2", "bob:wrong", ADMIN);
    private static final long DAY_MILLIS = 86_400_000;

    private interface Request {
        Object send(ZooKeeper client, Watcher watcher) throws Exception;
    }

    private record Described<T>(String text, T value) {}

    private record Create(String path, List<ACL> acl, CreateMode mode, long ttl, Op op) {

        String text() {
            return "create %s %s %s".formatted(path, mode, new Normalizer().text(acl));
        }
    }

    private final Random random;
    private List<String> existing = List.of(ROOT);

    RandomRequests(Random random) {
        this.random = random;
    }

    /** Half of the next requests are for these paths. */
    void aimAt(Collection<String> paths) {
        existing = List.copyOf(paths);
    }

    Step next() {
        int session = random.nextInt(Side.SESSIONS);
        int watcher = random.nextInt(2);
        int kind = random.nextInt(100);
        Described<Request> request =
                kind < 45 ? write() : kind < 70 ? read(session) : kind < 88 ? persistentWatchOrRemoval() : other();
        return new Step("session %d, watcher %d: %s".formatted(session, watcher, request.text()), true, side -> {
            Session own = side.session(session);
            return request.value().send(own.client(), own.watchers().get(watcher));
        });
    }

    /** Ephemeral znodes for a session that will expire. */
    List<Op> ephemerals() {
        return Stream.generate(() -> Op.create(
                        any(existing) + "/e", data(), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL))
                .limit(5)
                .toList();
    }

    private static Described<Request> request(String text, Request request) {
        return new Described<>(text, request);
    }

    private Described<Request> write() {
        String path = belowRoot();
        int version = version();
        byte[] data = data();
        Create create = create();
        List<ACL> acl = acl(path);
        return switch (random.nextInt(16)) {
            case 0, 1, 2 ->
                request(
                        create.text(),
                        (client, _) -> create.mode().isTTL()
                                ? client.create(create.path(), data, create.acl(), create.mode(), null, create.ttl())
                                : client.create(create.path(), data, create.acl(), create.mode()));
            case 3, 4, 5 ->
                request(create.text() + " with its Stat", (client, _) -> {
                    Stat stat = new Stat();
                    return List.of(
                            client.create(create.path(), data, create.acl(), create.mode(), stat, create.ttl()), stat);
                });
            case 6, 7 ->
                request("setData %s %d".formatted(path, version), (client, _) -> client.setData(path, data, version));
            case 8, 9, 10 ->
                request("delete %s %d".formatted(path, version), (client, _) -> {
                    client.delete(path, version);
                    return "deleted";
                });
            case 11 ->
                request(
                        "setACL %s %d %s".formatted(path, version, new Normalizer().text(acl)),
                        (client, _) -> client.setACL(path, acl, version));
            case 12 -> request("pipeline " + path, (client, _) -> pipeline(client, path));
            default -> multi(this::writeInMulti);
        };
    }

    /** Each read sees the write before it, and not the one behind it. */
    private static List<Object> pipeline(ZooKeeper client, String path) {
        List<CompletableFuture<Object>> answers = new ArrayList<>();
        for (int number = 0; number < 5; number++) {
            CompletableFuture<Object> written = new CompletableFuture<>();
            CompletableFuture<Object> read = new CompletableFuture<>();
            byte[] value = Integer.toString(number).getBytes(UTF_8);
            client.setData(path, value, -1, (code, _, _, stat) -> written.complete(Arrays.asList(code, stat)), null);
            client.getData(path, false, (code, _, _, data, _) -> read.complete(Arrays.asList(code, data)), null);
            answers.addAll(List.of(written, read));
        }
        return answers.stream().map(CompletableFuture::join).toList();
    }

    private Described<Request> multi(Supplier<Described<Op>> kind) {
        List<Described<Op>> ops =
                Stream.generate(kind).limit(random.nextInt(1, 4)).toList();
        return request(
                "multi " + ops.stream().map(Described::text).toList(),
                (client, _) -> client.multi(ops.stream().map(Described::value).toList()));
    }

    private Described<Op> writeInMulti() {
        String path = belowRoot();
        int version = version();
        Create create = create();
        return switch (random.nextInt(5)) {
            case 0 -> new Described<>("check %s %d".formatted(path, version), Op.check(path, version));
            case 1 -> new Described<>("delete %s %d".formatted(path, version), Op.delete(path, version));
            case 2 -> new Described<>("setData %s %d".formatted(path, version), Op.setData(path, data(), version));
            default -> new Described<>(create.text(), create.op());
        };
    }

    private Described<Op> readInMulti() {
        String path = path();
        return random.nextBoolean()
                ? new Described<>("getData " + path, Op.getData(path))
                : new Described<>("getChildren " + path, Op.getChildren(path));
    }

    private Described<Request> read(int session) {
        String path = path();
        boolean watches = random.nextInt(4) > 0 && (!path.startsWith(SECRET) || RECONNECTING.contains(session));
        String what = path + (watches ? " with a watch" : "");
        return switch (random.nextInt(4)) {
            case 0 -> request("exists " + what, (client, watcher) -> client.exists(path, watches ? watcher : null));
            case 1 ->
                request("getData " + what, (client, watcher) -> {
                    Stat stat = new Stat();
                    return Arrays.asList(client.getData(path, watches ? watcher : null, stat), stat);
                });
            case 2 ->
                request(
                        "getChildren " + what,
                        (client, watcher) -> sorted(client.getChildren(path, watches ? watcher : null)));
            default ->
                request("getChildren2 " + what, (client, watcher) -> {
                    Stat stat = new Stat();
                    return List.of(sorted(client.getChildren(path, watches ? watcher : null, stat)), stat);
                });
        };
    }

    private Described<Request> persistentWatchOrRemoval() {
        String path = path();
        AddWatchMode mode = any(List.of(AddWatchMode.values()));
        WatcherType type = random.nextBoolean() ? WatcherType.Any : any(List.of(WatcherType.values()));
        return switch (random.nextInt(4)) {
            case 0 ->
                request("addWatch %s %s".formatted(path, mode), (client, watcher) -> {
                    client.addWatch(path, watcher, mode);
                    return "added";
                });
            case 1, 2 ->
                request("removeAllWatches %s %s".formatted(path, type), (client, _) -> {
                    client.removeAllWatches(path, type, false);
                    return "removed";
                });
            default ->
                request("removeWatches %s %s".formatted(path, type), (client, watcher) -> {
                    client.removeWatches(path, watcher, type, false);
                    return "removed";
                });
        };
    }

    private Described<Request> other() {
        String path = path();
        String login = any(LOGINS);
        return switch (random.nextInt(7)) {
            case 0 ->
                request("getACL " + path, (client, _) -> {
                    Stat stat = new Stat();
                    return List.of(client.getACL(path, stat), stat);
                });
            case 1 -> request("getEphemerals " + path, (client, _) -> sorted(client.getEphemerals(path)));
            case 2 -> request("getAllChildrenNumber " + path, (client, _) -> client.getAllChildrenNumber(path));
            case 3 ->
                request("sync " + path, (client, _) -> {
                    client.sync(path);
                    return "synced";
                });
            case 4 ->
                request("log in as " + login, (client, _) -> {
                    client.addAuthInfo("digest", login.getBytes(UTF_8));
                    return sorted(client.whoAmI().stream()
                            .map(identity -> identity.getAuthScheme() + ":" + identity.getUser())
                            .toList());
                });
            case 5 ->
                request(
                        "create %s with a TTL of 1 ms".formatted(SHORT_LIVED),
                        (client, _) -> client.create(
                                SHORT_LIVED,
                                new byte[0],
                                ZooDefs.Ids.OPEN_ACL_UNSAFE,
                                CreateMode.PERSISTENT_WITH_TTL,
                                null,
                                1));
            default -> multi(this::readInMulti);
        };
    }

    private Create create() {
        String path = random.nextInt(5) > 0 ? any(existing) + "/" + any(NAMES) : belowRoot();
        List<CreateMode> modes = Stream.of(CreateMode.values())
                .filter(mode -> !mode.isContainer())
                .toList();
        CreateMode mode = path.equals(CONTAINER)
                ? CreateMode.CONTAINER
                : random.nextBoolean() || path.lastIndexOf('/') == ROOT.length() ? CreateMode.PERSISTENT : any(modes);
        byte[] data = data();
        List<ACL> acl = acl(path);
        long ttl = mode.isTTL() ? DAY_MILLIS : -1;
        return new Create(path, acl, mode, ttl, Op.create(path, data, acl, mode, ttl));
    }

    private String path() {
        return random.nextInt(10) == 0 ? ROOT : belowRoot();
    }

    private String belowRoot() {
        String known = any(existing);
        if (random.nextBoolean() && !known.equals(ROOT)) {
            return known;
        }
        StringBuilder path = new StringBuilder(ROOT);
        for (int depth = random.nextInt(1, 4); depth > 0; depth--) {
            path.append('/').append(any(NAMES));
        }
        return path.toString();
    }

    private int version() {
        return random.nextInt(4) > 0 ? -1 : random.nextInt(3);
    }

    /** Also {@code null}, which ZooKeeper tells from no bytes, and more than fits into one packet. */
    private byte[] data() {
        return switch (random.nextInt(20)) {
            case 0 -> null;
            case 1 -> new byte[0];
            case 2 -> Long.toString(random.nextLong()).repeat(5_000).getBytes(UTF_8);
            default -> Integer.toString(random.nextInt(1_000)).getBytes(UTF_8);
        };
    }

    /** An ArrayList, because the library asks whether it contains {@code null}. */
    private List<ACL> acl(String path) {
        if (random.nextInt(4) > 0) {
            return ZooDefs.Ids.OPEN_ACL_UNSAFE;
        }
        Id id = any(List.of(
                AUTH_IDS,
                digest(any(LOGINS)),
                new Id("ip", "127.0.0.0/8"),
                new Id("ip", "192.0.2.1"),
                new Id("ip", "no address"),
                new Id("no scheme", "x")));
        int everyone = random.nextInt(Perms.ALL + 1) | (path.startsWith(SECRET) ? 0 : Perms.READ);
        return new ArrayList<>(List.of(
                new ACL(everyone, ANYONE_ID_UNSAFE),
                new ACL(random.nextInt(Perms.ALL + 1), id),
                new ACL(Perms.ALL, digest(ADMIN))));
    }

    private static Id digest(String login) {
        try {
            return new Id("digest", DigestAuthenticationProvider.generateDigest(login));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** ZooKeeper promises no order of names. */
    private static List<String> sorted(List<String> names) {
        return names.stream().sorted().toList();
    }

    private <T> T any(List<T> candidates) {
        return candidates.get(random.nextInt(candidates.size()));
    }
}
