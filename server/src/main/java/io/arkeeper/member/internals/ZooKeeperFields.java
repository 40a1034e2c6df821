package io.arkeeper.member.internals;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.bootstrap.ServerBootstrapConfig;
import io.netty.util.concurrent.EventExecutor;
import java.io.DataOutput;
import java.io.OutputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.jute.BinaryOutputArchive;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.ExpiryQueue;
import org.apache.zookeeper.server.NIOServerCnxn;
import org.apache.zookeeper.server.NIOServerCnxnFactory;
import org.apache.zookeeper.server.NettyServerCnxnFactory;
import org.apache.zookeeper.server.NodeHashMap;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.RequestRecord;
import org.apache.zookeeper.server.RequestThrottler;
import org.apache.zookeeper.server.ServerCnxn;
import org.apache.zookeeper.server.SessionTrackerImpl;
import org.apache.zookeeper.server.WorkerService.WorkRequest;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.quorum.LeaderSessionTracker;
import org.apache.zookeeper.server.watch.IWatchManager;

/** All fields of ZooKeeper that the member reaches by reflection, because they have no getter or are final. */
public final class ZooKeeperFields {

    private static final VarHandle NODES = handle(DataTree.class, "nodes", NodeHashMap.class);
    private static final VarHandle DATA_WATCHES = handle(DataTree.class, "dataWatches", IWatchManager.class);
    private static final VarHandle CHILD_WATCHES = handle(DataTree.class, "childWatches", IWatchManager.class);
    private static final VarHandle EPHEMERALS = handle(DataTree.class, "ephemerals", Map.class);
    private static final VarHandle RECORD = handle(Request.class, "request", RequestRecord.class);
    private static final VarHandle ANSWERS = handle(NIOServerCnxn.class, "outgoingBuffers", Queue.class);
    private static final VarHandle READY = handle(nioClass("IOWorkRequest"), "cnxn", NIOServerCnxn.class);
    private static final VarHandle OUTPUT = handle(BinaryOutputArchive.class, "out", DataOutput.class);
    private static final VarHandle GLOBAL_SESSIONS =
            handle(LeaderSessionTracker.class, "globalSessionTracker", SessionTrackerImpl.class);
    private static final VarHandle THROTTLER =
            handle(ZooKeeperServer.class, "requestThrottler", RequestThrottler.class);
    private static final VarHandle EXPIRER =
            handle(NIOServerCnxnFactory.class, "expirerThread", nioClass("ConnectionExpirerThread"));
    private static final Field SERVER = finalField(ServerCnxn.class, "zkServer");
    private static final Field EXPIRY_QUEUE = finalField(SessionTrackerImpl.class, "sessionExpiryQueue");

    private ZooKeeperFields() {}

    /** Called at the start, so that a changed ZooKeeper stops the member there, and not in an election. */
    public static void resolve() {} // the call initializes the class

    public static NodeHashMap nodes(DataTree tree) {
        return (NodeHashMap) NODES.get(tree);
    }

    /** Those for data and for children. */
    public static List<IWatchManager> watchManagers(DataTree tree) {
        return List.of((IWatchManager) DATA_WATCHES.get(tree), (IWatchManager) CHILD_WATCHES.get(tree));
    }

    /** The tree's own set of paths. ZooKeeper changes it while it holds the set's lock. */
    public static Optional<Set<?>> ephemerals(DataTree tree, long session) {
        return Optional.ofNullable((Set<?>) ((Map<?, ?>) EPHEMERALS.get(tree)).get(session));
    }

    /** The bytes of a request behind its header. */
    public static int length(Request request) {
        return RECORD.get(request) instanceof RequestRecord record ? record.limit() : 0;
    }

    /** ZooKeeper adds to this queue while it holds the queue's lock, and removes a message once it is written completely. */
    public static Queue<?> unsentAnswers(NIOServerCnxn connection) {
        return (Queue<?>) ANSWERS.get(connection);
    }

    /** @param work that a selector has scheduled */
    public static NIOServerCnxn readyConnection(WorkRequest work) {
        return (NIOServerCnxn) READY.get(work);
    }

    /** The archive buffers nothing, so both can be written in turn. ZooKeeper writes snapshots only to streams. */
    public static OutputStream output(BinaryOutputArchive archive) {
        return (OutputStream) OUTPUT.get(archive);
    }

    /** The tracker, and thread, that expires the sessions of all members. */
    public static SessionTrackerImpl globalSessions(LeaderSessionTracker tracker) {
        return (SessionTrackerImpl) GLOBAL_SESSIONS.get(tracker);
    }

    /** Empty before the server has started. */
    public static Optional<Thread> throttler(ZooKeeperServer server) {
        return Optional.ofNullable((Thread) THROTTLER.get(server));
    }

    /** The thread that closes silent connections of a configured port. */
    public static Thread expirer(NIOServerCnxnFactory port) {
        return (Thread) EXPIRER.get(port);
    }

    /** Those that accept connections, and those that serve them. */
    public static Stream<EventExecutor> eventLoops(NettyServerCnxnFactory port) {
        ServerBootstrapConfig config = ((ServerBootstrap) Netty.BOOTSTRAP.get(port)).config();
        return Stream.of(config.group(), config.childGroup())
                .flatMap(group -> StreamSupport.stream(group.spliterator(), false));
    }

    /** A member without TLS does not load these classes. */
    private static final class Netty {
        static final VarHandle BOOTSTRAP = handle(NettyServerCnxnFactory.class, "bootstrap", ServerBootstrap.class);
    }

    public static void setServer(ServerCnxn connection, ZooKeeperServer server) {
        set(SERVER, connection, server);
    }

    /** Call it before the tracker starts. */
    public static void setExpiryQueue(SessionTrackerImpl tracker, ExpiryQueue<SessionTrackerImpl.SessionImpl> queue) {
        set(EXPIRY_QUEUE, tracker, queue);
    }

    private static void set(Field field, Object owner, Object value) {
        try {
            field.set(owner, value);
        } catch (IllegalAccessException e) {
            throw changed(field.getDeclaringClass(), e);
        }
    }

    private static VarHandle handle(Class<?> owner, String name, Class<?> type) {
        try {
            return MethodHandles.privateLookupIn(owner, MethodHandles.lookup()).findVarHandle(owner, name, type);
        } catch (ReflectiveOperationException e) {
            throw changed(owner, e);
        }
    }

    private static Field finalField(Class<?> owner, String name) {
        try {
            Field field = owner.getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException e) {
            throw changed(owner, e);
        }
    }

    private static Class<?> nioClass(String name) {
        try {
            return Class.forName(NIOServerCnxnFactory.class.getName() + "$" + name);
        } catch (ClassNotFoundException e) {
            throw changed(NIOServerCnxnFactory.class, e);
        }
    }

    private static LinkageError changed(Class<?> owner, Exception cause) {
        return new LinkageError("ZooKeeper's %s has changed".formatted(owner.getSimpleName()), cause);
    }
}
