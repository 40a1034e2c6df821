package io.arkeeper.systemtest.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;

/** The model of a subtree with all kinds of znodes, ACLs, names and data, and with a queue that no request can hold. */
final class RandomTree {
    static final String OWNER = "owner:password";
    static final String QUEUE = "/queue";
    static final int ITEMS = 3000;

    private static final long DAY = 86_400_000;
    private static final List<String> NAMES =
            List.of("a", "配置", "é ", "\"\\", "%2F", "`$x'", "...", "n-0000000001", "zookeeper");
    private static final List<CreateMode> KINDS =
            List.of(CreateMode.PERSISTENT, CreateMode.CONTAINER, CreateMode.PERSISTENT_WITH_TTL);
    private static final List<Id> IDS =
            List.of(ZooDefs.Ids.ANYONE_ID_UNSAFE, new Id("ip", "10.0.0.0/8"), new Id("digest", "other:aGFzaA=="));

    /**
     * @param data Base64, or {@code null} as a text
     * @param counter the number of its next sequential child
     */
    record Znode(CreateMode kind, long ttl, String data, List<ACL> acl, int version, int counter) {
        byte[] bytes() {
            return data.equals("null") ? null : Base64.getDecoder().decode(data);
        }
    }

    private final Random random;
    private final NavigableMap<String, Znode> znodes = new TreeMap<>();

    RandomTree(Random random) {
        this.random = random;
        List<String> paths = new ArrayList<>(List.of(""));
        for (int i = 0; i < 40; i++) {
            String path = any(paths) + "/" + any(NAMES);
            if (!paths.contains(path)) {
                paths.add(path);
            }
        }
        for (int i = 0; i < ITEMS; i++) {
            znodes.put(
                    "%s/item-%010d".formatted(QUEUE, i),
                    new Znode(CreateMode.PERSISTENT, -1, data(), ZooDefs.Ids.OPEN_ACL_UNSAFE, 0, 0));
        }
        znodes.put(QUEUE, new Znode(CreateMode.PERSISTENT, -1, data(), acl(), 0, ITEMS));
        for (String path : paths.reversed()) {
            CreateMode kind = path.isEmpty() ? CreateMode.PERSISTENT : any(KINDS);
            int children = children(path);
            int deleted = children == 0 && kind.isContainer() ? 0 : random.nextInt(3); // ZooKeeper would delete it
            long ttl = kind.isTTL() ? DAY + random.nextInt(1000) : -1;
            znodes.put(path, new Znode(kind, ttl, data(), acl(), random.nextInt(4) * 3, children + deleted));
        }
    }

    /** By the paths below the top, which is the empty path. */
    NavigableMap<String, Znode> znodes() {
        return znodes;
    }

    private int children(String path) {
        return (int) znodes.subMap(path + "/", path + "0").keySet().stream()
                .filter(each -> each.lastIndexOf('/') == path.length())
                .count();
    }

    private <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    static String text(byte[] data) {
        return data == null ? "null" : Base64.getEncoder().encodeToString(data);
    }

    private String data() {
        byte[] data = new byte[random.nextBoolean() ? 0 : 4 + random.nextInt(100)];
        random.nextBytes(data);
        return text(random.nextInt(4) == 0 ? null : data);
    }

    /** The owner may do everything. */
    List<ACL> acl() {
        List<ACL> acl = new ArrayList<>();
        try {
            acl.add(new ACL(ZooDefs.Perms.ALL, new Id("digest", DigestAuthenticationProvider.generateDigest(OWNER))));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
        IDS.stream().filter(_ -> random.nextBoolean()).forEach(id -> acl.add(new ACL(random.nextInt(32), id)));
        return acl;
    }

    /** With the requests of an ordinary client. */
    void create(ZooKeeper client, String top) throws KeeperException, InterruptedException {
        List<Op> operations = new ArrayList<>();
        for (Map.Entry<String, Znode> entry : znodes.entrySet()) {
            String path = top + entry.getKey();
            Znode znode = entry.getValue();
            operations.add(Op.create(path, znode.bytes(), znode.acl(), znode.kind(), znode.ttl()));
            for (int i = 0; i < znode.version(); i++) {
                operations.add(Op.setData(path, znode.bytes(), i));
            }
            for (int i = children(entry.getKey()); i < znode.counter(); i++) {
                operations.add(Op.create(path + "/gone", null, znode.acl(), CreateMode.PERSISTENT));
                operations.add(Op.delete(path + "/gone", -1));
            }
        }
        client.multi(operations);
    }

    /** Some of its paths, as persistent znodes with other data, ACLs and versions. */
    void createOthers(ZooKeeper client, String top) throws KeeperException, InterruptedException {
        for (String path : znodes.keySet()) {
            if (path.isEmpty()
                    || (!path.startsWith(QUEUE)
                            && client.exists(top + path.substring(0, path.lastIndexOf('/')), false) != null
                            && random.nextInt(3) > 0)) {
                client.create(top + path, "old".getBytes(UTF_8), acl(), CreateMode.PERSISTENT);
                for (int left = random.nextInt(6); left > 0; left--) {
                    client.setData(top + path, "old".getBytes(UTF_8), -1);
                }
            }
        }
    }
}
