package io.arkeeper.member.server.stats;

import io.arkeeper.core.report.ActivityApi.Holder;
import io.arkeeper.member.activity.Holdings;
import io.arkeeper.member.internals.ZooKeeperFields;
import io.arkeeper.member.server.applications.Confinement;
import io.arkeeper.member.server.watch.CompactWatchManager;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.ServerCnxn;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.watch.IWatchManager;
import org.apache.zookeeper.server.watch.WatchAccess;
import org.apache.zookeeper.server.watch.WatchManager;

/**
 * Reads how many watches and ephemeral nodes each connected session has, in a time that grows with the sessions only.
 * ZooKeeper's own reports copy each path while requests wait, and leave out the watches of children.
 */
public final class SessionHoldings {

    private SessionHoldings() {}

    public static Holdings of(ZooKeeperServer server, Confinement confinement) {
        DataTree tree = server.getZKDatabase().getDataTree();
        List<ServerCnxn> connections = new ArrayList<>();
        Stream.of(server.getServerCnxnFactory(), server.getSecureServerCnxnFactory())
                .filter(Objects::nonNull)
                .map(ServerCnxnFactory::getConnections)
                .forEach(ofPort -> ofPort.forEach(connections::add));
        List<IWatchManager> managers = ZooKeeperFields.watchManagers(tree);
        Optional<List<Holder>> watchers = watches(managers.getFirst())
                .flatMap(data -> watches(managers.getLast())
                        .map(children -> holders(
                                connections, confinement, each -> data.applyAsInt(each) + children.applyAsInt(each))));
        return new Holdings(
                connections.size(),
                tree.getNodeCount(),
                watchers.map(all -> all.stream().mapToLong(Holder::count).sum())
                        .orElseGet(() -> (long) tree.getWatchCount()),
                watchers,
                holders(connections, confinement, each -> ephemerals(tree, each.getSessionId())));
    }

    private static List<Holder> holders(
            List<ServerCnxn> connections, Confinement confinement, ToIntFunction<ServerCnxn> count) {
        return connections.stream()
                .map(each -> new Holder(
                        confinement.caller(each.getAuthInfo()),
                        "0x" + Long.toHexString(each.getSessionId()),
                        count.applyAsInt(each)))
                .toList();
    }

    /** Empty for a manager that cannot count the watches of a connection. */
    private static Optional<ToIntFunction<ServerCnxn>> watches(IWatchManager manager) {
        return switch (manager) {
            case CompactWatchManager compact -> Optional.of(compact::size);
            case WatchManager plain -> Optional.of(connection -> WatchAccess.size(plain, connection));
            default -> Optional.empty();
        };
    }

    private static int ephemerals(DataTree tree, long session) {
        Set<?> paths = ZooKeeperFields.ephemerals(tree, session).orElseGet(HashSet::new);
        synchronized (paths) {
            return paths.size();
        }
    }
}
