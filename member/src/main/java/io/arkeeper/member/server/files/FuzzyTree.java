package io.arkeeper.member.server.files;

import io.arkeeper.member.server.internals.ZooKeeperFields;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.jute.InputArchive;
import org.apache.zookeeper.KeeperException.NoNodeException;
import org.apache.zookeeper.KeeperException.NodeExistsException;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.DataNode;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.ServerAccess;

/**
 * A snapshot may hold a later znode of the same path than a transaction means. ZooKeeper keeps its children without
 * a parent then, and never links them again. Here they go, and later transactions create them anew.
 */
public final class FuzzyTree extends DataTree {

    /** Stands for an unknown ACL until a transaction sets it. ZooKeeper fails on one, or gives its number to another. */
    public static final List<ACL> LOST_ACL = List.of(new ACL(0, new Id("digest", "lost-acl:x")));

    /** Call it before a deletion. A leader commits none of a znode with children, so these come from later transactions. */
    public static void deleteChildren(DataTree tree, String path, long zxid) throws NoNodeException {
        DataNode node = tree.getNode(path);
        for (String child : node == null ? List.<String>of() : List.copyOf(node.getChildren())) {
            tree.deleteNode(path + "/" + child, zxid);
        }
    }

    @Override
    public void deserialize(InputArchive in, String tag) throws IOException {
        super.deserialize(in, tag);
        List<DataNode> unknown = ZooKeeperFields.nodes(this).entrySet().stream()
                .map(Map.Entry::getValue)
                .filter(node -> ServerAccess.hasUnknownAcl(this, node))
                .toList();
        ServerAccess.replaceAcls(this, unknown, LOST_ACL);
    }

    @Override
    public void createNode(
            String path, byte[] data, List<ACL> acl, long owner, int parentCVersion, long zxid, long time, Stat stat)
            throws NoNodeException, NodeExistsException {
        if (zxid > lastProcessedZxid && getNode(path) != null) { // not where a log repeats an earlier transaction
            deleteNode(path, 0);
        }
        super.createNode(path, data, acl, owner, parentCVersion, zxid, time, stat);
    }

    @Override
    public void deleteNode(String path, long zxid) throws NoNodeException {
        deleteChildren(this, path, zxid);
        super.deleteNode(path, zxid);
    }
}
