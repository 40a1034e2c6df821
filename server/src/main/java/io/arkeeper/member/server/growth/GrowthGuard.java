package io.arkeeper.member.server.growth;

import io.arkeeper.core.HeapShares;
import io.arkeeper.core.application.Application;
import io.arkeeper.core.report.Overload.Kind;
import io.arkeeper.member.activity.Callers;
import io.arkeeper.member.server.store.AccountedTree;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import org.apache.jute.Record;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.BadArgumentsException;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.ServerAccess;
import org.apache.zookeeper.server.ServerAccess.PendingZnode;
import org.apache.zookeeper.server.ZooKeeperServer;

/**
 * Refuses a change that would bring an {@link Account} above its limit. All members hold the same znodes, so a tree that
 * is too large for one member ends all of them.
 *
 * <p>It decides after ZooKeeper has prepared the change, and for a {@code multi} after its last operation. So a request
 * that fails anyway gets ZooKeeper's own error, and only the sum of a {@code multi} counts. The refusal is {@code
 * BadArguments}: older clients do not know {@code QuotaExceeded}, and some lose their session over it.
 *
 * <p>It lives for one term. Only the thread that prepares requests calls it.
 */
public final class GrowthGuard {

    /** ZooKeeper's own preparation of an operation. */
    public interface Preparation<E extends Exception> {
        void run() throws KeeperException, IOException, E;
    }

    private final ZooKeeperServer server;
    private final GrowthLimits limits;
    private final HeapShares shares;
    private final PendingGrowth pending = new PendingGrowth();
    private final ContainerSweep sweep;
    private final LockReserve reserve;
    private final Quotas quotas;

    // of the request that is being prepared
    private long zxid = -1;
    private Growth growth;
    private int operations;
    private long aclBytes;

    public GrowthGuard(ZooKeeperServer server, GrowthLimits limits, InstantSource clock) {
        this.server = server;
        this.limits = limits;
        this.shares = limits.shares();
        this.sweep = new ContainerSweep(server, clock);
        this.reserve = newReserve(shares.lockReserve());
        this.quotas = new Quotas(limits.confinement(), shares.lockReserve(), this::newReserve);
    }

    private LockReserve newReserve(long bytes) {
        return new LockReserve(bytes, path -> ServerAccess.pendingZnode(server, path), sweep);
    }

    public ContainerSweep sweep() {
        return sweep;
    }

    /** Prepares a request that has its header, or the next operation of a {@code multi}. The caller takes a refused one back. */
    public <E extends Exception> void prepare(Request request, Record operation, Preparation<E> preparation)
            throws KeeperException, IOException, E {
        if (request.getHdr().getZxid() != zxid) {
            zxid = request.getHdr().getZxid();
            growth = new Growth(tree(), request.sessionId, quotas);
            operations = 0;
            aclBytes = 0;
        }
        checkAcl(request, operation);
        Optional<PendingZnode> before =
                changedZnode(operation).flatMap(path -> ServerAccess.pendingZnode(server, path));
        preparation.run();
        growth.add(request.getTxn(), before);
        if (request.type != OpCode.multi
                || ++operations
                        == request.readRequestRecord(MultiOperationRecord::new).size()) {
            decide(request);
        }
    }

    private void checkAcl(Request request, Record operation) throws BadArgumentsException {
        Optional<AclLimit.Asked> acl = AclLimit.of(operation, request.authInfo);
        if (acl.isPresent() && shares.refuses()) {
            aclBytes += acl.get().bytes();
            if ((acl.get().entries() > AclLimit.MAX_ENTRIES || aclBytes > shares.aclsOfRequest())
                    && !Callers.isSuperuser(request.authInfo)) {
                throw refusal(Kind.ACL, request, acl.get().path(), 0);
            }
        }
    }

    private static Optional<String> changedZnode(Record operation) {
        return Optional.ofNullable(
                switch (operation) {
                    case SetDataRequest set -> set.getPath();
                    case DeleteRequest delete -> delete.getPath();
                    case null, default -> null;
                });
    }

    private void decide(Request request) throws BadArgumentsException {
        if (growth.accounts().isEmpty()) {
            return;
        }
        pending.applied(tree().lastProcessedZxid);
        if (!Callers.isSuperuser(request.authInfo)) {
            checkAccounts(request);
        }
        pending.add(zxid, growth);
        if (tree().heapBytes() > shares.tree() / 2
                || tree().storedBytes() > limits.maxStoredBytes().getAsLong() / 2) {
            limits.byPath().add(growth.path(), Callers.of(request.authInfo), growth.ofTree());
        } else {
            limits.byPath().clear();
        }
    }

    private void checkAccounts(Request request) throws BadArgumentsException {
        for (Application application : growth.applications()) {
            if (!quotas.allow(request, application, growth, pending, tree().subtrees())) {
                throw new BadArgumentsException(growth.path());
            }
        }
        for (Map.Entry<Account, Long> entry : growth.accounts().entrySet()) {
            long bytes = entry.getValue();
            long more = pending.of(entry.getKey()) + bytes;
            switch (entry.getKey()) {
                case Account.Children(String parent)
                when bytes > 0 && tree().listingBytes(parent) + more > shares.listing() ->
                    throw refusal(Kind.CHILDREN, request, parent.isEmpty() ? "/" : parent, bytes);
                case Account.Ephemerals(long session)
                when bytes > 0 && tree().closingBytes(session) + more > shares.closing() ->
                    throw refusal(Kind.EPHEMERALS, request, growth.path(), bytes);
                default -> {}
            }
        }
        Optional<Kind> full = growth.ofTree() > 0 ? full(pending.of(Account.TREE) + growth.ofTree()) : Optional.empty();
        if (full.isPresent() && !reserve.takes(request, growth)) {
            throw refusal(full.get(), request, growth.path(), growth.ofTree());
        }
    }

    /** A znode takes less of a snapshot than of the heap, so the same growth serves for both. */
    private Optional<Kind> full(long more) {
        if (tree().heapBytes() + more > shares.tree()) {
            return Optional.of(Kind.TREE);
        }
        return Optional.of(Kind.VOLUME)
                .filter(_ ->
                        tree().storedBytes() + more > limits.maxStoredBytes().getAsLong());
    }

    private BadArgumentsException refusal(Kind kind, Request request, String path, long bytes) {
        limits.overloads().add(kind, Callers.of(request.authInfo), Optional.of(path), bytes);
        return new BadArgumentsException(path);
    }

    private AccountedTree tree() {
        return (AccountedTree) server.getZKDatabase().getDataTree();
    }
}
