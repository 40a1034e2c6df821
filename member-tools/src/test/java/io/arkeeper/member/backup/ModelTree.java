package io.arkeeper.member.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.DeleteTxn;
import org.apache.zookeeper.txn.SetACLTxn;
import org.apache.zookeeper.txn.SetDataTxn;

/** What clients have written below /app, kept apart from ZooKeeper's tree. Each change gives a new model. */
record ModelTree(NavigableMap<String, Znode> znodes) {
    private static final String APP = "/app";

    /** @param sequence the number of its next sequential child */
    record Znode(String data, int version, List<ACL> acl, int aclVersion, long czxid, int sequence) {}

    static ModelTree create(TestLeader leader) throws IOException {
        long zxid = leader.commit(
                ZooDefs.OpCode.create, new CreateTxn(APP, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, false, -1));
        return new ModelTree(new TreeMap<>(Map.of(APP, new Znode("", 0, ZooDefs.Ids.OPEN_ACL_UNSAFE, 0, zxid, 0))));
    }

    static ModelTree of(DataTree tree) throws Exception {
        NavigableMap<String, Znode> znodes = new TreeMap<>();
        add(APP, tree, znodes);
        return new ModelTree(znodes);
    }

    private static void add(String path, DataTree tree, Map<String, Znode> znodes) throws Exception {
        Stat stat = new Stat();
        String data = new String(tree.getData(path, stat, null), UTF_8);
        int sequence = (stat.getCversion() + stat.getNumChildren()) / 2;
        znodes.put(
                path,
                new Znode(
                        data,
                        stat.getVersion(),
                        tree.getACL(path, null),
                        stat.getAversion(),
                        stat.getCzxid(),
                        sequence));
        for (String child : tree.getChildren(path, null, null)) {
            add(path + "/" + child, tree, znodes);
        }
    }

    ModelTree change(TestLeader leader, Random random) throws IOException {
        NavigableMap<String, Znode> next = new TreeMap<>(znodes);
        String path = List.copyOf(znodes.keySet()).get(random.nextInt(znodes.size()));
        Znode old = znodes.get(path);
        String data = "é" + random.nextInt();
        int kind = random.nextInt(4);
        if (kind == 0
                && !path.equals(APP)
                && znodes.subMap(path + "/", path + "0").isEmpty()) {
            leader.commit(ZooDefs.OpCode.delete, new DeleteTxn(path));
            next.remove(path);
        } else if (kind == 1) {
            String child = "%s/q%010d".formatted(path, old.sequence);
            long zxid = leader.commit(
                    ZooDefs.OpCode.create,
                    new CreateTxn(child, data.getBytes(UTF_8), old.acl, false, old.sequence + 1));
            next.put(child, new Znode(data, 0, old.acl, 0, zxid, 0));
            next.put(path, new Znode(old.data, old.version, old.acl, old.aclVersion, old.czxid, old.sequence + 1));
        } else if (kind == 2) {
            List<ACL> acl = random.nextBoolean() ? ZooDefs.Ids.OPEN_ACL_UNSAFE : ZooDefs.Ids.READ_ACL_UNSAFE;
            leader.commit(ZooDefs.OpCode.setACL, new SetACLTxn(path, acl, old.aclVersion + 1));
            next.put(path, new Znode(old.data, old.version, acl, old.aclVersion + 1, old.czxid, old.sequence));
        } else {
            leader.commit(ZooDefs.OpCode.setData, new SetDataTxn(path, data.getBytes(UTF_8), old.version + 1));
            next.put(path, new Znode(data, old.version + 1, old.acl, old.aclVersion, old.czxid, old.sequence));
        }
        return new ModelTree(next);
    }
}
