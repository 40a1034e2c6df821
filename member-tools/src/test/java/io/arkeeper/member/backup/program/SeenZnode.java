package io.arkeeper.member.backup.program;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.DataTree;

/**
 * What a client sees of a znode that is not ephemeral.
 *
 * @param content data and ACL
 * @param versions with zxids, times, and the number of the next sequential child
 */
record SeenZnode(String content, List<Number> versions) {
    private SeenZnode(byte[] data, List<ACL> acl, Stat stat) {
        this(
                Arrays.toString(data) + acl,
                List.of(
                        stat.getVersion(),
                        stat.getAversion(),
                        stat.getCzxid(),
                        stat.getMzxid(),
                        stat.getCtime(),
                        stat.getMtime(),
                        (stat.getCversion() + stat.getNumChildren()) / 2));
    }

    static Map<String, SeenZnode> below(String root, ZooKeeper session) throws KeeperException, InterruptedException {
        Map<String, SeenZnode> seen = new TreeMap<>();
        for (String path : ZKUtil.listSubTreeBFS(session, root)) {
            Stat stat = new Stat();
            byte[] data = session.getData(path, false, stat);
            if (stat.getEphemeralOwner() == 0) {
                seen.put(path, new SeenZnode(data, session.getACL(path, null), stat));
            }
        }
        return seen;
    }

    static Map<String, SeenZnode> below(String path, DataTree tree) throws KeeperException {
        Stat stat = new Stat();
        Map<String, SeenZnode> seen = new TreeMap<>(
                Map.of(path, new SeenZnode(tree.getData(path, stat, null), tree.getACL(path, null), stat)));
        for (String child : tree.getChildren(path, null, null)) {
            seen.putAll(below(path + "/" + child, tree));
        }
        return seen;
    }
}
