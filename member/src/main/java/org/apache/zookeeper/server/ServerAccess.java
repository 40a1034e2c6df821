package org.apache.zookeeper.server;

import io.netty.channel.Channel;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.zookeeper.server.ServerCnxn.DisconnectReason;
import org.apache.zookeeper.server.ZooKeeperServer.ChangeRecord;
import org.apache.zookeeper.server.ZooKeeperServer.PrecalculatedDigest;

/** Opens what is package-private in ZooKeeper's server. It decides nothing, and uses no class of the member. */
public final class ServerAccess {

    private ServerAccess() {}

    public static ZooKeeperServer server(ServerCnxn connection) {
        return connection.zkServer;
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

    public static Channel channel(NettyServerCnxn connection) {
        return connection.getChannel();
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

    /**
     * Sets a parent's counter in the leader's pending changes, right after the creation of the child was prepared. The counter
     * is part of the parent's digest, and each record has the sum for the whole tree.
     */
    public static void setPendingCounter(ZooKeeperServer leader, String parentPath, String childPath, int counter) {
        synchronized (leader.outstandingChanges) {
            ChangeRecord parent = leader.outstandingChangesForPath.get(parentPath);
            ChangeRecord child = leader.outstandingChangesForPath.get(childPath);
            parent.stat.setCversion(counter);
            if (parent.precalculatedDigest != null) {
                long digest = new DigestCalculator().calculateDigest(parent.path, parent.data, parent.stat);
                long change = digest - parent.precalculatedDigest.nodeDigest;
                parent.precalculatedDigest =
                        new PrecalculatedDigest(digest, parent.precalculatedDigest.treeDigest + change);
                child.precalculatedDigest = new PrecalculatedDigest(
                        child.precalculatedDigest.nodeDigest, child.precalculatedDigest.treeDigest + change);
            }
        }
    }
}
