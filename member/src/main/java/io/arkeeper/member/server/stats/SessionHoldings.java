package io.arkeeper.member.server.stats;

import io.arkeeper.member.activity.Holdings;
import io.arkeeper.member.activity.Holdings.Holder;
import io.arkeeper.member.server.internals.PrivateField;
import io.arkeeper.member.server.requests.Callers;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.ServerCnxn;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.watch.CompactWatchManager;
import org.apache.zookeeper.server.watch.IWatchManager;
import org.apache.zookeeper.server.watch.WatchManager;

/**
 * Reads how many watches and ephemeral nodes each connected session has, in a time that grows with the sessions only.
 * ZooKeeper's own reports copy each path while requests wait, and leave out the watches of children.
 */
public final class SessionHoldings {
    private static final VarHandle DATA_WATCHES = PrivateField.of(DataTree.class, "dataWatches", IWatchManager.class);
    private static final VarHandle CHILD_WATCHES = PrivateField.of(DataTree.class, "childWatches", IWatchManager.class);
    private static final VarHandle EPHEMERALS = PrivateField.of(DataTree.class, "ephemerals", Map.class);
    private static final VarHandle WATCHED = PrivateField.of(WatchManager.class, "watch2Paths", Map.class);

    private SessionHoldings() {}

    public static Holdings of(ZooKeeperServer server) {
        DataTree tree = server.getZKDatabase().getDataTree();
        List<ServerCnxn> connections = new ArrayList<>();
        Stream.of(server.getServerCnxnFactory(), server.getSecureServerCnxnFactory())
                .filter(Objects::nonNull)
                .map(ServerCnxnFactory::getConnections)
                .forEach(ofPort -> ofPort.forEach(connections::add));
        Optional<List<Holder>> watchers = watches(DATA_WATCHES.get(tree)).flatMap(data -> watches(
                        CHILD_WATCHES.get(tree))
                .map(children -> holders(connections, each -> data.applyAsInt(each) + children.applyAsInt(each))));
        return new Holdings(
                connections.size(),
                tree.getNodeCount(),
                watchers.map(all -> all.stream().mapToLong(Holder::count).sum())
                        .orElseGet(() -> (long) tree.getWatchCount()),
                watchers,
                holders(connections, each -> ephemerals(tree, each.getSessionId())));
    }

    private static List<Holder> holders(List<ServerCnxn> connections, ToIntFunction<ServerCnxn> count) {
        return connections.stream()
                .map(each -> new Holder(Callers.of(each.getAuthInfo()), each.getSessionId(), count.applyAsInt(each)))
                .toList();
    }

    /** Empty for a manager that cannot count the watches of a connection. */
    private static Optional<ToIntFunction<ServerCnxn>> watches(Object manager) {
        return switch (manager) {
            case CompactWatchManager compact -> Optional.of(compact::size);
            case WatchManager plain -> Optional.of(connection -> watches(plain, connection));
            default -> Optional.empty();
        };
    }

    private static int watches(WatchManager manager, ServerCnxn connection) {
        synchronized (manager) {
            return ((Map<?, ?>) WATCHED.get(manager)).get(connection) instanceof Map<?, ?> paths ? paths.size() : 0;
        }
    }

    private static int ephemerals(DataTree tree, long session) {
        if (((Map<?, ?>) EPHEMERALS.get(tree)).get(session) instanceof Set<?> paths) {
            synchronized (paths) {
                return paths.size();
            }
        }
        return 0;
    }
}
