package org.apache.zookeeper.server;

import io.netty.channel.Channel;
import io.netty.channel.nio.AbstractNioChannel;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.zookeeper.Login;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.StatPersisted;
import org.apache.zookeeper.server.ServerCnxn.DisconnectReason;
import org.apache.zookeeper.server.ZooKeeperServer.ChangeRecord;

/** Opens what is package-private in ZooKeeper's server. It decides nothing, and uses no class of the member. */
public final class ServerAccess {

    private ServerAccess() {}

    public static ZooKeeperServer server(ServerCnxn connection) {
        return connection.zkServer;
    }

    /** As in ZooKeeper, {@code null} before the server has started. */
    public static RequestProcessor firstProcessor(ZooKeeperServer server) {
        return server.firstProcessor;
    }

    /** In milliseconds. */
    public static int sessionTimeout(ServerCnxn connection) {
        return connection.getSessionTimeout();
    }

    public static DisconnectReason disconnectReason(ServerCnxn connection) {
        return connection.disconnectReason;
    }

    public static void pauseReading(ServerCnxn connection) {
        connection.disableRecv(false);
    }

    public static void resumeReading(ServerCnxn connection) {
        connection.enableRecv();
    }

    public static boolean hasSasl(ServerCnxn connection) {
        return connection.zooKeeperSaslServer != null;
    }

    public static void beginSasl(ServerCnxn connection, Login login) {
        connection.zooKeeperSaslServer = new ZooKeeperSaslServer(login);
    }

    public static Channel channel(NettyServerCnxn connection) {
        return connection.getChannel();
    }

    /** Below TLS, if the connection has it. Members have no native library of Netty, so it uses Java's sockets too. */
    public static SocketChannel socket(ServerCnxn connection) {
        return connection instanceof NettyServerCnxn tls
                ? (SocketChannel)
                        ((AbstractNioChannel) tls.getChannel()).unsafe().ch()
                : ((NioConnection) connection).channel;
    }

    /** Whether this is the mark that ZooKeeper queues to close a connection. */
    @SuppressWarnings("ReferenceEquality") // as ZooKeeper recognises it
    public static boolean isCloseMark(ByteBuffer buffer) {
        return buffer == ServerCnxnFactory.closeConn;
    }

    public static Optional<ServerCnxn> connection(ServerCnxnFactory port, long session) {
        return Optional.ofNullable(port.sessionMap.get(session));
    }

    public static boolean isAt(ServerCnxnFactory port, ServerCnxn connection) {
        return port.cnxns.contains(connection);
    }

    /** Only the leader's thread that prepares requests may call it. */
    public static long nextZxid(ZooKeeperServer leader) {
        return leader.getNextZxid();
    }

    /** Whether a znode exists and has such a stat, once all changes that the leader has prepared are applied. */
    public static boolean hasPendingStat(ZooKeeperServer leader, String path, Predicate<StatPersisted> test) {
        synchronized (leader.outstandingChanges) {
            ChangeRecord change = leader.outstandingChangesForPath.get(path);
            if (change != null) {
                return change.stat != null && test.test(change.stat);
            }
            DataNode node = path == null ? null : leader.getZKDatabase().getNode(path);
            return node != null && test.test(node.stat);
        }
    }

    /** Sets a znode's data version in the leader's pending changes, right after its {@code setData} was prepared. */
    public static void setPendingVersion(ZooKeeperServer leader, String path, int version) {
        synchronized (leader.outstandingChanges) {
            leader.outstandingChangesForPath.get(path).stat.setVersion(version);
        }
    }

    /** Sets a parent's counter in the leader's pending changes, right after the creation of a child was prepared. */
    public static void setPendingCounter(ZooKeeperServer leader, String path, int counter) {
        synchronized (leader.outstandingChanges) {
            leader.outstandingChangesForPath.get(path).stat.setCversion(counter);
        }
    }

    /** Sets a znode's stored {@code ephemeralOwner} in the leader's pending changes, right after its creation was prepared. */
    public static void setPendingOwner(ZooKeeperServer leader, String path, long owner) {
        synchronized (leader.outstandingChanges) {
            leader.outstandingChangesForPath.get(path).stat.setEphemeralOwner(owner);
        }
    }

    /** Sets a znode's ACL in the change that the leader has prepared last. */
    public static void setPendingAcl(ZooKeeperServer leader, long zxid, String path, List<ACL> acl) {
        synchronized (leader.outstandingChanges) {
            recordOf(leader, zxid, path).acl = acl;
        }
    }

    /** Counts one child less for a parent, in the change that the leader has prepared last. */
    public static void removePendingChild(ZooKeeperServer leader, long zxid, String parent) {
        synchronized (leader.outstandingChanges) {
            recordOf(leader, zxid, parent).childCount--;
        }
    }

    /** The last change's record of a znode that exists. It is added if that change has records only of other znodes. */
    private static ChangeRecord recordOf(ZooKeeperServer leader, long zxid, String path) {
        ChangeRecord known = leader.outstandingChangesForPath.get(path);
        if (known == null) {
            DataNode node = leader.getZKDatabase().getNode(path);
            known = new ChangeRecord(
                    -1,
                    path,
                    node.stat,
                    node.getChildren().size(),
                    leader.getZKDatabase().aclForNode(node));
            known.data = node.getData();
        }
        if (known.zxid == zxid) {
            return known;
        }
        ChangeRecord added = known.duplicate(zxid);
        added.precalculatedDigest = leader.outstandingChanges.getLast().precalculatedDigest; // ZooKeeper expects one
        leader.outstandingChanges.add(added);
        leader.outstandingChangesForPath.put(path, added);
        return added;
    }

    /** The paths that are deleted by the change that the leader has prepared last. */
    public static List<String> pendingDeletions(ZooKeeperServer leader, long zxid) {
        synchronized (leader.outstandingChanges) {
            return leader.outstandingChanges.reversed().stream()
                    .takeWhile(change -> change.zxid == zxid)
                    .filter(change -> change.stat == null)
                    .map(change -> change.path)
                    .toList();
        }
    }

    /** Whether the tree has the znode, or a pending change concerns it. */
    public static boolean isKnown(ZooKeeperServer leader, String path) {
        synchronized (leader.outstandingChanges) {
            return leader.outstandingChangesForPath.containsKey(path)
                    || leader.getZKDatabase().getNode(path) != null;
        }
    }

    /** The paths of all children for which {@link #isKnown} holds; some come twice. The root's path is empty. */
    public static Stream<String> knownChildren(ZooKeeperServer leader, String parent) {
        String prefix = parent + "/";
        List<String> pending;
        synchronized (leader.outstandingChanges) { // first, because a child moves from these into the tree
            pending = leader.outstandingChangesForPath.keySet().stream()
                    .filter(path -> path.startsWith(prefix) && path.lastIndexOf('/') == parent.length())
                    .toList();
        }
        DataNode node = leader.getZKDatabase().getNode(parent);
        Object[] names = node == null ? new Object[0] : node.getChildren().toArray();
        return Stream.concat(pending.stream(), Stream.of(names).map(name -> prefix + name));
    }

    /** What the znode adds to the tree's digest. */
    public static long digest(String path, DataNode node) {
        return new DigestCalculator().calculateDigest(path, node);
    }

    public static long digest(String path, byte[] data, StatPersisted stat) {
        return new DigestCalculator().calculateDigest(path, data, stat);
    }

    /**
     * The bits of a znode's digest that flip if its stat changes. The digest is a CRC that ends with the stat, so they do not
     * depend on the data.
     */
    public static long digestFlips(String path, StatPersisted from, StatPersisted to) {
        return digest(path, null, from) ^ digest(path, null, to);
    }

    /** @param owner the stored {@code ephemeralOwner}, which also marks containers and TTLs */
    public record PendingZnode(
            int dataBytes, long owner, int children, int cversion, long czxid, long pzxid, long mtime) {

        public boolean isContainer() {
            return owner == EphemeralType.CONTAINER_EPHEMERAL_OWNER;
        }
    }

    /** A znode as it is once all changes that the leader has prepared are applied. */
    public static Optional<PendingZnode> pendingZnode(ZooKeeperServer leader, String path) {
        synchronized (leader.outstandingChanges) {
            ChangeRecord change = leader.outstandingChangesForPath.get(path);
            if (change != null) {
                return Optional.ofNullable(change.stat).map(stat -> pending(change.data, stat, change.childCount));
            }
            return Optional.ofNullable(leader.getZKDatabase().getNode(path))
                    .map(node -> pending(
                            node.getData(), node.stat, node.getChildren().size()));
        }
    }

    private static PendingZnode pending(byte[] data, StatPersisted stat, int children) {
        return new PendingZnode(
                data == null ? 0 : data.length,
                stat.getEphemeralOwner(),
                children,
                stat.getCversion(),
                stat.getCzxid(),
                stat.getPzxid(),
                stat.getMtime());
    }

    /** The number of the leader's records of changes that are not applied yet; it takes no lock, and can be late. */
    public static int pendingChanges(ZooKeeperServer leader) {
        return leader.outstandingChanges.size();
    }

    /** Removes the records of the change that the leader has prepared last, and restores the earlier ones of its znodes. */
    public static void takeBack(ZooKeeperServer leader, Request change) {
        synchronized (leader.outstandingChanges) {
            Set<String> paths = new HashSet<>();
            while (!leader.outstandingChanges.isEmpty()
                    && leader.outstandingChanges.getLast().zxid
                            == change.getHdr().getZxid()) {
                paths.add(leader.outstandingChanges.removeLast().path);
            }
            if (paths.isEmpty()) {
                return;
            }
            paths.forEach(leader.outstandingChangesForPath::remove);
            for (ChangeRecord earlier : leader.outstandingChanges) {
                if (paths.contains(earlier.path)) {
                    leader.outstandingChangesForPath.put(earlier.path, earlier);
                }
            }
        }
        change.setTxnDigest(null);
    }

    /** Each different ACL of the tree. */
    public static List<List<ACL>> acls(DataTree tree) {
        ReferenceCountedACLCache cache = tree.getReferenceCountedAclCache();
        synchronized (cache) {
            return List.copyOf(cache.longKeyMap.values());
        }
    }

    /** A snapshot lists its ACLs before its znodes, so a znode can have the number of a later one. */
    public static boolean hasUnknownAcl(DataTree tree, DataNode node) {
        return node.acl != -1 && !tree.getReferenceCountedAclCache().longKeyMap.containsKey(node.acl);
    }

    public static void replaceAcls(DataTree tree, List<DataNode> nodes, List<ACL> acl) {
        nodes.forEach(node -> node.acl = tree.getReferenceCountedAclCache().convertAcls(acl));
    }

    public static boolean hasAcl(DataTree tree, List<ACL> acl) {
        ReferenceCountedACLCache cache = tree.getReferenceCountedAclCache();
        synchronized (cache) {
            return cache.aclKeyMap.containsKey(acl);
        }
    }

    /** The znode's ACL, if no other znode has it. */
    public static Optional<List<ACL>> aclOfOnly(DataTree tree, DataNode node) {
        ReferenceCountedACLCache cache = tree.getReferenceCountedAclCache();
        synchronized (cache) {
            Map<Long, ? extends AtomicLong> users = cache.referenceCounter;
            AtomicLong count = users.get(node.acl);
            return Optional.ofNullable(count != null && count.get() == 1 ? cache.longKeyMap.get(node.acl) : null);
        }
    }
}
