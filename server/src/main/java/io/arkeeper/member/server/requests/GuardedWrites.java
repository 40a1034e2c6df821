package io.arkeeper.member.server.requests;

import io.arkeeper.core.Sha256;
import io.arkeeper.member.activity.Callers;
import java.nio.ByteBuffer;
import java.util.function.IntConsumer;
import java.util.function.ToIntFunction;
import org.apache.jute.Record;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.data.StatPersisted;
import org.apache.zookeeper.proto.CheckVersionRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.SetACLRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.ServerAccess;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.txn.SetDataTxn;

/**
 * Gives two meanings to an expected version below -1 in a request of the superuser, for the console, {@code import} and
 * {@code restore --path}. In a {@code setData} of a {@code multi} it is a {@link #raiseTo new data version}, and anywhere else
 * a {@link #condition} or {@link #sameZnode}. Other clients get {@code BadVersion} for both, and so does the superuser from plain ZooKeeper.
 *
 * <p>The transactions are ordinary ones: each states the znode's new version, so members of any version apply it.
 */
public final class GuardedWrites {

    public static final int ANY_VERSION = -1;

    private static final long ANY_ZXID = -1;

    private GuardedWrites() {}

    /**
     * The expected version with which a request succeeds only if the znode still has these fields of its stat. It is a
     * hash of 30 bits, so at most three changed znodes in a billion pass for unchanged.
     */
    public static int condition(long czxid, long mzxid, int aversion) {
        ByteBuffer stat = ByteBuffer.allocate(20).putLong(czxid).putLong(mzxid).putInt(aversion);
        return Integer.MIN_VALUE
                | (ByteBuffer.wrap(Sha256.create().digest(stat.array())).getInt() >>> 2);
    }

    /**
     * The expected version that acts like the given one, but only on the znode with this czxid. Leaders before 0.7.0 refuse it.
     *
     * @param version of the ACL for {@code setACL}, and otherwise of the data; or {@link #ANY_VERSION}
     */
    public static int sameZnode(long czxid, int version) {
        return condition(czxid, ANY_ZXID, version);
    }

    /** The expected version with which any znode gets this data version, or its next one if that is higher. */
    public static int raiseTo(int version) {
        return Integer.MIN_VALUE + Math.min(version, Integer.MAX_VALUE - 1);
    }

    /**
     * Call it before ZooKeeper prepares a change, or one operation of a {@code multi}.
     *
     * @return for {@link #after}: the data version that it asks for, or 0
     */
    static int before(ZooKeeperServer server, Request request, Record operation) {
        if (!Callers.isSuperuser(request.authInfo)) {
            return 0;
        }
        switch (operation) {
            case SetDataRequest set
            when request.type == OpCode.multi -> {
                int expected = set.getVersion();
                if (expected < ANY_VERSION && !hasOverflowed(server, set.getPath())) {
                    set.setVersion(ANY_VERSION);
                    return expected - Integer.MIN_VALUE;
                }
            }
            case SetDataRequest set -> check(server, set.getPath(), set.getVersion(), set::setVersion);
            case SetACLRequest set ->
                check(server, set.getPath(), set.getVersion(), StatPersisted::getAversion, set::setVersion);
            case DeleteRequest delete -> check(server, delete.getPath(), delete.getVersion(), delete::setVersion);
            case CheckVersionRequest check -> check(server, check.getPath(), check.getVersion(), check::setVersion);
            case null, default -> {}
        }
        return 0;
    }

    /** After 2^31 writes a negative version is an ordinary one. */
    private static boolean hasOverflowed(ZooKeeperServer server, String path) {
        return ServerAccess.hasPendingStat(server, path, stat -> stat.getVersion() < 0);
    }

    private static void check(ZooKeeperServer server, String path, int expected, IntConsumer replace) {
        check(server, path, expected, StatPersisted::getVersion, replace);
    }

    /** ZooKeeper itself refuses a condition that stays in the request. */
    private static void check(
            ZooKeeperServer server,
            String path,
            int expected,
            ToIntFunction<StatPersisted> version,
            IntConsumer replace) {
        if (expected < ANY_VERSION
                && ServerAccess.hasPendingStat(
                        server,
                        path,
                        stat -> expected == condition(stat.getCzxid(), stat.getMzxid(), stat.getAversion())
                                || expected == sameZnode(stat.getCzxid(), version.applyAsInt(stat))
                                || expected == sameZnode(stat.getCzxid(), ANY_VERSION))) {
            replace.accept(ANY_VERSION);
        }
    }

    /** Call it after ZooKeeper has prepared the same operation without an error. */
    static void after(ZooKeeperServer server, Request request, int version) {
        if (version > 0 && request.getTxn() instanceof SetDataTxn set && version > set.getVersion()) {
            set.setVersion(version);
            // This operation has just made the znode's record, so a multi that fails later takes it back.
            ServerAccess.setPendingVersion(server, set.getPath(), version);
        }
    }
}
