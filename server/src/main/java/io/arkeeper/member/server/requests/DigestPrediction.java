package io.arkeeper.member.server.requests;

import io.arkeeper.member.storage.TxnOperation;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.jute.Record;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.data.StatPersisted;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.EphemeralType;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.RequestProcessor;
import org.apache.zookeeper.server.ServerAccess;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.txn.CloseSessionTxn;
import org.apache.zookeeper.txn.CreateContainerTxn;
import org.apache.zookeeper.txn.CreateTTLTxn;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.DeleteTxn;
import org.apache.zookeeper.txn.SetACLTxn;
import org.apache.zookeeper.txn.SetDataTxn;
import org.apache.zookeeper.txn.TxnDigest;
import org.apache.zookeeper.txn.TxnHeader;

/**
 * Gives each prepared transaction the digest that the tree will have after it.
 *
 * <p>ZooKeeper predicts it from the records with which it checks requests, and these follow other rules than the tree. This
 * class applies the finished transaction, by the rules of {@link DataTree}, to copies of the stats.
 *
 * <p><b>Invariant:</b> {@code pending} has each znode that a transaction changes, until the tree has applied that transaction.
 * So no thread changes a znode that this class reads from the tree, and it needs no lock. It lives for one term, and all
 * transactions come from the thread that prepares requests.
 */
final class DigestPrediction implements RequestProcessor {

    private record Znode(long digest, StatPersisted stat) {}

    /** @param znode empty after a deletion */
    private record Change(long zxid, Optional<Znode> znode) {}

    private final ZooKeeperServer server;
    private final RequestProcessor next;
    private final SequencedMap<String, Change> pending = new LinkedHashMap<>(); // in the order of their zxids
    private long treeDigest;

    DigestPrediction(ZooKeeperServer server, RequestProcessor next) {
        this.server = server;
        this.next = next;
    }

    @Override
    public void processRequest(Request request) throws RequestProcessorException {
        TxnDigest predicted = request.getTxnDigest(); // each transaction that changes a znode has one, or none has
        if (request.getHdr() != null && predicted != null) {
            request.setTxnDigest(new TxnDigest(predicted.getVersion(), after(request.getHdr(), request.getTxn())));
        }
        next.processRequest(request);
    }

    @Override
    public void shutdown() {
        next.shutdown();
    }

    private long after(TxnHeader header, Record txn) {
        long applied = tree().lastProcessedZxid;
        while (!pending.isEmpty() && pending.firstEntry().getValue().zxid() <= applied) {
            pending.pollFirstEntry();
        }
        if (pending.isEmpty()) {
            treeDigest = tree().getTreeDigest();
        }
        TxnOperation.of(header, txn).forEach(operation -> apply(header, operation));
        if (header.getType() == OpCode.closeSession) {
            deleteEphemerals(header);
        }
        return treeDigest;
    }

    private void apply(TxnHeader header, TxnOperation operation) {
        switch (operation.txn()) {
            case CreateTxn it -> {
                long owner = it.getEphemeral() ? header.getClientId() : 0;
                if (!create(header, it.getPath(), it.getData(), owner, it.getParentCVersion())
                        && operation.type() == OpCode.create) {
                    countChild(header, it.getPath(), it.getParentCVersion());
                }
            }
            case CreateContainerTxn it -> {
                long owner = EphemeralType.CONTAINER_EPHEMERAL_OWNER;
                create(header, it.getPath(), it.getData(), owner, it.getParentCVersion());
            }
            case CreateTTLTxn it -> {
                long owner = EphemeralType.TTL.toEphemeralOwner(it.getTtl());
                create(header, it.getPath(), it.getData(), owner, it.getParentCVersion());
            }
            case DeleteTxn it -> delete(header, it.getPath());
            case CloseSessionTxn it -> it.getPaths2Delete().forEach(path -> delete(header, path));
            case SetDataTxn it -> setData(header, key(it.getPath()), it);
            case SetACLTxn it -> changeStat(header, key(it.getPath()), stat -> stat.setAversion(it.getVersion()));
            default -> {}
        }
    }

    /** Returns whether the znode is new. */
    private boolean create(TxnHeader header, String path, byte[] data, long owner, int counter) {
        if (znode(parent(path)).isEmpty() || znode(path).isPresent()) {
            return false;
        }
        countChild(header, path, counter);
        StatPersisted stat = DataTree.createStat(header.getZxid(), header.getTime(), owner);
        put(header, path, Optional.of(new Znode(ServerAccess.digest(path, data, stat), stat)));
        return true;
    }

    /** The tree ignores a counter that has overflowed, and takes -1 for the next one. */
    private void countChild(TxnHeader header, String path, int counter) {
        changeStat(header, parent(path), stat -> {
            int wanted = counter == -1 ? stat.getCversion() + 1 : counter;
            if (wanted > stat.getCversion()) {
                stat.setCversion(wanted);
                stat.setPzxid(header.getZxid());
            }
        });
    }

    private void delete(TxnHeader header, String path) {
        if (znode(parent(path)).isPresent()) {
            changeStat(header, parent(path), stat -> stat.setPzxid(Math.max(stat.getPzxid(), header.getZxid())));
            put(header, path, Optional.empty());
        }
    }

    /** The tree also deletes those that the transaction does not name. */
    private void deleteEphemerals(TxnHeader header) {
        Set<String> paths = new HashSet<>(tree().getEphemerals(header.getClientId()));
        pending.forEach((path, change) -> {
            if (change.znode().isPresent() && change.znode().get().stat().getEphemeralOwner() == header.getClientId()) {
                paths.add(path);
            } else {
                paths.remove(path);
            }
        });
        paths.forEach(path -> delete(header, path));
    }

    private void setData(TxnHeader header, String path, SetDataTxn set) {
        znode(path).ifPresent(before -> {
            StatPersisted stat = copy(before.stat());
            stat.setVersion(set.getVersion());
            stat.setMzxid(header.getZxid());
            stat.setMtime(header.getTime());
            put(header, path, Optional.of(new Znode(ServerAccess.digest(path, set.getData(), stat), stat)));
        });
    }

    private void changeStat(TxnHeader header, String path, Consumer<StatPersisted> change) {
        znode(path).ifPresent(before -> {
            StatPersisted stat = copy(before.stat());
            change.accept(stat);
            long digest = before.digest() ^ ServerAccess.digestFlips(path, before.stat(), stat);
            put(header, path, Optional.of(new Znode(digest, stat)));
        });
    }

    private void put(TxnHeader header, String path, Optional<Znode> znode) {
        treeDigest += znode.map(Znode::digest).orElse(0L)
                - znode(path).map(Znode::digest).orElse(0L);
        pending.putLast(path, new Change(header.getZxid(), znode));
    }

    private Optional<Znode> znode(String path) {
        Change change = pending.get(path);
        return change != null
                ? change.znode()
                : Optional.ofNullable(tree().getNode(path))
                        .map(node -> new Znode(ServerAccess.digest(path, node), node.stat));
    }

    private DataTree tree() {
        return server.getZKDatabase().getDataTree();
    }

    private static StatPersisted copy(StatPersisted stat) {
        StatPersisted copy = new StatPersisted();
        copy.copyFrom(stat);
        return copy;
    }

    private static String parent(String path) {
        return path.substring(0, path.lastIndexOf('/'));
    }

    /** The root has the paths "" and "/". */
    private static String key(String path) {
        return path.equals("/") ? "" : path;
    }
}
