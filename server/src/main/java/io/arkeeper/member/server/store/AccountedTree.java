package io.arkeeper.member.server.store;

import io.arkeeper.core.ZnodeCost;
import io.arkeeper.core.report.LoadReport.LargeZnode;
import io.arkeeper.member.internals.ZooKeeperFields;
import io.arkeeper.member.server.tree.ChildNames;
import io.arkeeper.member.storage.FuzzyTree;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.jute.BinaryInputArchive;
import org.apache.jute.InputArchive;
import org.apache.zookeeper.KeeperException.NoNodeException;
import org.apache.zookeeper.KeeperException.NodeExistsException;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.DataNode;
import org.apache.zookeeper.server.EphemeralType;
import org.apache.zookeeper.server.NodeHashMapImpl;
import org.apache.zookeeper.server.ServerAccess;

/**
 * A tree that knows how much heap it takes, by {@link ZnodeCost}, which of its znodes are too large for clients, and its
 * {@link AclSum}.
 *
 * <p>One thread at a time changes a znode. Any thread may read the figures, which follow a change within its transaction.
 */
@SuppressWarnings("this-escape") // its constructor reads only ZooKeeper's part and its own fields
public class AccountedTree extends CountingTree {

    public static final ZnodeCost COST = new ZnodeCost(Runtime.getRuntime().maxMemory());

    /** The default of the Java client, or the larger value that clients need for {@code limits.requestBytes}. */
    public static final int READABLE_BYTES = Math.max(BinaryInputArchive.maxBuffer, 0xfffff);

    private static final long LARGE_BYTES = READABLE_BYTES * 4L / 5;
    private static final int ACL_LIST = 272; // its entries in three maps, and in a fourth during a snapshot
    private static final int ACL_ENTRY = 120; // four objects and two arrays

    private final SubtreeUsage subtrees = new SubtreeUsage(this);
    private final SequenceCounters counters = new SequenceCounters();
    private final AclSum aclSum = new AclSum();
    private final AtomicLong znodeBytes = new AtomicLong();
    private final AtomicLong aclBytes = new AtomicLong();
    private final Map<Long, Long> closingBytes = new ConcurrentHashMap<>();
    private final Set<String> large = ConcurrentHashMap.newKeySet();
    private long loadedBytes; // of paths and data, while a snapshot is read; otherwise 0

    public AccountedTree() {
        for (Map.Entry<String, DataNode> entry : ZooKeeperFields.nodes(this).entrySet()) {
            if (!entry.getKey().equals("/")) { // the root also has the path ""
                count(entry.getKey(), entry.getValue(), 1);
                sumAcl(entry.getKey(), entry.getValue(), 1);
            }
        }
        countAcls();
    }

    public SubtreeUsage subtrees() {
        return subtrees;
    }

    public SequenceCounters sequenceCounters() {
        return counters;
    }

    /** Only for the thread that changes the tree. */
    public long aclSum() {
        return aclSum.get();
    }

    public long heapBytes() {
        return znodeBytes.get() + aclBytes.get();
    }

    /** About the size of an uncompressed snapshot. */
    public long storedBytes() {
        return cachedApproximateDataSize() + (long) ZnodeCost.STORED * getNodeCount() + aclBytes.get();
    }

    /** The sum of {@link ZnodeCost#ofClosing} over a session's ephemeral nodes. */
    public long closingBytes(long session) {
        return closingBytes.getOrDefault(session, 0L);
    }

    /** {@link ZnodeCost#ofListing} for a znode, 0 if it does not exist. */
    public long listingBytes(String path) {
        return children(getNode(path))
                .map(names -> ZnodeCost.ofListing(names.size(), names.nameBytes()))
                .orElse(0L);
    }

    /** What the tree grows by if a znode gets this ACL. Znodes with the same ACL share it. */
    public long growthByAcl(List<ACL> acl) {
        return ServerAccess.hasAcl(this, acl) ? 0 : cost(acl);
    }

    /** What the tree shrinks by if this znode gives up its ACL. */
    public long ownAclBytes(String path) {
        return ownAclBytes(getNode(path));
    }

    public static long cost(List<ACL> acl) {
        long bytes = ACL_LIST;
        for (ACL entry : acl) {
            bytes += cost(entry.getId().getScheme(), entry.getId().getId());
        }
        return bytes;
    }

    /** Of one entry of an ACL. A client may leave out either text. */
    public static long cost(String scheme, String id) {
        return ACL_ENTRY + textBytes(scheme) + textBytes(id);
    }

    private static long textBytes(String text) {
        return text == null
                ? 0
                : COST.ofArray(ZnodeCost.utf8Length(text) == text.length() ? text.length() : 2L * text.length());
    }

    /** The znodes whose data or list of children are near {@link #READABLE_BYTES} or above, the largest first. */
    public List<LargeZnode> largeZnodes(int most) {
        return large.stream()
                .flatMap(path -> Optional.ofNullable(getNode(path)).stream()
                        .map(node -> new LargeZnode(
                                path.isEmpty() ? "/" : path,
                                dataBytes(node),
                                node.getChildren().size(),
                                listBytes(node))))
                .sorted(Comparator.comparingLong((LargeZnode each) -> -Math.max(each.dataBytes(), each.listBytes()))
                        .thenComparing(LargeZnode::path))
                .limit(most)
                .toList();
    }

    @Override
    public void createNode(
            String path, byte[] data, List<ACL> acl, long owner, int parentVersion, long zxid, long time, Stat shown)
            throws NoNodeException, NodeExistsException {
        if (getNode(path) != null) {
            FuzzyTree.deleteLaterZnode(this, path, zxid);
            sumAcl(path, getNode(path), -1); // ZooKeeper gives a znode that exists the new ACL, and then fails
        }
        DataNode node;
        try {
            synchronized (subtrees) {
                super.createNode(path, data, acl, owner, parentVersion, zxid, time, shown);
                subtrees.changed(path, 1, data == null ? 0 : data.length);
            }
        } finally {
            node = getNode(path);
            sumAcl(path, node, 1);
        }
        count(path, node, 1);
        aclBytes.addAndGet(ownAclBytes(node));
        childrenChanged(path, 1);
    }

    @Override
    public void deleteNode(String path, long zxid) throws NoNodeException {
        FuzzyTree.deleteLaterChildren(this, path, zxid);
        DataNode node = getNode(path);
        long ofAcl = ownAclBytes(node);
        List<ACL> acl = node == null ? List.of() : getACL(node);
        synchronized (subtrees) {
            super.deleteNode(path, zxid);
            subtrees.changed(path, -1, dataBytes(node));
        }
        count(path, node, -1);
        aclSum.count(path, acl, -1);
        counters.forget(path, node.stat.getCversion());
        aclBytes.addAndGet(-ofAcl);
        childrenChanged(path, -1);
    }

    @Override
    public Stat setData(String path, byte[] data, int version, long zxid, long time) throws NoNodeException {
        DataNode node = getNode(path);
        int before = node == null ? 0 : dataBytes(node);
        Stat stat;
        synchronized (subtrees) {
            stat = super.setData(path, data, version, zxid, time);
            subtrees.changed(path, 0, stat.getDataLength() - before);
        }
        znodeBytes.addAndGet(COST.ofArray(stat.getDataLength()) - COST.ofArray(before));
        if (Math.max(before, stat.getDataLength()) >= LARGE_BYTES) {
            noteSize(path.equals("/") ? "" : path, node);
        }
        return stat;
    }

    @Override
    public Stat setACL(String path, List<ACL> acl, int version) throws NoNodeException {
        if (aclBytes == null) { // ZooKeeper's constructor calls this too
            return super.setACL(path, acl, version);
        }
        DataNode node = getNode(path);
        long before = ownAclBytes(node);
        sumAcl(path, node, -1);
        Stat stat = super.setACL(path, acl, version);
        sumAcl(path, node, 1);
        aclBytes.addAndGet(ownAclBytes(node) - before);
        return stat;
    }

    /** Counts each znode while it is read. A second pass would fetch them all from memory again. */
    @Override
    public void deserialize(InputArchive in, String tag) throws IOException {
        NodeHashMapImpl nodes = (NodeHashMapImpl) ZooKeeperFields.nodes(this);
        znodeBytes.set(0);
        aclSum.clear();
        closingBytes.clear();
        large.clear();
        counters.clear();
        subtrees.keepOnly(List.of());
        List<DataNode> withUnknownAcl = new ArrayList<>();
        nodes.afterEachPut((path, node) -> {
            if (ServerAccess.hasUnknownAcl(this, node)) {
                withUnknownAcl.add(node);
                aclSum.count(path, FuzzyTree.LOST_ACL, 1);
            } else {
                sumAcl(path, node, 1);
            }
            count(path, node, 1);
            counters.note(path, node.stat.getCversion());
            loadedBytes += path.length() + dataBytes(node);
            if (path.isEmpty()) {
                loadedBytes += 1 + dataBytes(node); // the root also has the path "/"
            } else if (path.indexOf('/') >= 0) {
                childrenChanged(path, 1);
            }
        });
        try {
            super.deserialize(in, tag);
        } finally {
            nodes.afterEachPut((_, _) -> {});
            loadedBytes = 0;
        }
        ServerAccess.replaceAcls(this, withUnknownAcl, FuzzyTree.LOST_ACL);
        countAcls();
    }

    /** ZooKeeper asks at the end of {@link #deserialize}. */
    @Override
    public long approximateDataSize() {
        return loadedBytes > 0 ? loadedBytes : super.approximateDataSize();
    }

    private void countAcls() {
        aclBytes.set(
                ServerAccess.acls(this).stream().mapToLong(AccountedTree::cost).sum());
    }

    private void sumAcl(String path, DataNode node, int sign) {
        if (node != null) {
            aclSum.count(path, getACL(node), sign);
        }
    }

    private void count(String path, DataNode node, int sign) {
        long owner = node.stat.getEphemeralOwner();
        long asParent = node.getChildren().isEmpty() ? 0 : ZnodeCost.PARENT;
        znodeBytes.addAndGet(sign * (COST.ofZnode(path, dataBytes(node), owner != 0) + asParent));
        if (EphemeralType.get(owner) == EphemeralType.NORMAL) {
            closingBytes.merge(
                    owner, sign * ZnodeCost.ofClosing(path), (sum, more) -> sum + more == 0 ? null : sum + more);
        }
        if (isLarge(node)) {
            boolean _ = sign > 0 ? large.add(path) : large.remove(path);
        }
    }

    private void childrenChanged(String child, int sign) {
        String path = child.substring(0, child.lastIndexOf('/'));
        DataNode parent = getNode(path);
        if (parent == null) {
            return; // ZooKeeper refuses such a snapshot
        }
        if (parent.getChildren().size() == Math.max(sign, 0)) { // its first child has come, or its last one has gone
            znodeBytes.addAndGet((long) sign * ZnodeCost.PARENT);
        }
        noteSize(path, parent);
        counters.note(path, parent.stat.getCversion());
    }

    private void noteSize(String path, DataNode node) {
        if (isLarge(node)) {
            large.add(path);
        } else if (!large.isEmpty()) {
            large.remove(path);
        }
    }

    private long ownAclBytes(DataNode node) {
        return node == null
                ? 0
                : ServerAccess.aclOfOnly(this, node).map(AccountedTree::cost).orElse(0L);
    }

    private static boolean isLarge(DataNode node) {
        return dataBytes(node) >= LARGE_BYTES || listBytes(node) >= LARGE_BYTES;
    }

    private static int dataBytes(DataNode node) {
        byte[] data = node.getData();
        return data == null ? 0 : data.length;
    }

    private static long listBytes(DataNode node) {
        return children(node)
                .map(names -> (long) Integer.BYTES * names.size() + names.nameBytes())
                .orElse(0L);
    }

    private static Optional<ChildNames> children(DataNode node) {
        return node != null && node.getChildren() instanceof ChildNames names ? Optional.of(names) : Optional.empty();
    }
}
