package io.arkeeper.member.server.growth;

import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedSet;
import org.apache.zookeeper.DeleteContainerRequest;
import org.apache.zookeeper.KeeperException.BadVersionException;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.EphemeralType;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.RequestRecord;
import org.apache.zookeeper.server.ServerAccess;
import org.apache.zookeeper.server.ServerAccess.PendingZnode;
import org.apache.zookeeper.server.ZooKeeperServer;

/**
 * Decides which containers and TTL nodes the leader may delete, and deletes some containers ahead of ZooKeeper's periodic sweep.
 * It allows only what plain ZooKeeper could pick at that moment.
 */
public final class ContainerSweep {

    private static final String NEVER_USED = "znode.container.maxNeverUsedIntervalMs";
    private static final Duration NEVER_USED_DEFAULT = Duration.ofMinutes(5); // of ZooKeeper 3.10

    /** Makes room for locks. */
    private static final class EarlyDeletion extends Request {

        EarlyDeletion(String path) {
            super(null, 0, 0, OpCode.deleteContainer, RequestRecord.fromRecord(new DeleteContainerRequest(path)), null);
        }
    }

    private final long earlyNeverUsedMillis = Long.getLong(NEVER_USED, NEVER_USED_DEFAULT.toMillis());
    private final long periodicNeverUsedMillis = neverUsedMillis();
    private final ZooKeeperServer server;
    private final InstantSource clock;
    private final SequencedSet<String> early = new LinkedHashSet<>();

    ContainerSweep(ZooKeeperServer server, InstantSource clock) {
        this.server = server;
        this.clock = clock;
    }

    /**
     * The age at which the periodic sweep deletes a container that never had a child; 0 keeps it. ZooKeeper's default would
     * delete stored ones after five minutes.
     */
    public static long neverUsedMillis() {
        return Long.getLong(NEVER_USED, 0);
    }

    /**
     * Call it before ZooKeeper prepares the deletion. Its sweep picks all paths first, and then deletes each one, whatever has
     * happened to it since (ZOOKEEPER-5129). ZooKeeper itself refuses a path that is missing or has children.
     */
    public void requireDue(Request request, String path) throws BadVersionException {
        long neverUsedMillis = request instanceof EarlyDeletion ? earlyNeverUsedMillis : periodicNeverUsedMillis;
        if (ServerAccess.pendingZnode(server, path)
                .filter(znode -> znode.children() == 0 && !isDue(znode, neverUsedMillis))
                .isPresent()) {
            throw new BadVersionException(path);
        }
    }

    private boolean isDue(PendingZnode empty, long neverUsedMillis) {
        return switch (EphemeralType.get(empty.owner())) {
            case CONTAINER -> empty.cversion() > 0 || isOlder(empty, neverUsedMillis);
            case TTL -> isOlder(empty, EphemeralType.TTL.getValue(empty.owner()));
            case VOID, NORMAL -> false;
        };
    }

    private boolean isOlder(PendingZnode znode, long millis) {
        return millis != 0 && clock.millis() - znode.mtime() > millis;
    }

    boolean mayDelete(PendingZnode znode) {
        return znode.isContainer() && znode.children() == 0 && isDue(znode, earlyNeverUsedMillis);
    }

    void delete(String container) {
        early.add(container);
    }

    /** A deletion of an empty container that makes room for locks. Prepare all of them before the next request. */
    public Optional<Request> nextDeletion() {
        return early.isEmpty() ? Optional.empty() : Optional.of(new EarlyDeletion(early.removeFirst()));
    }
}
