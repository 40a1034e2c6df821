package io.arkeeper.member.server.peer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.application.Applications;
import io.arkeeper.core.database.DatabaseState;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.member.activity.Event;
import io.arkeeper.member.server.hold.AppliedRequest;
import io.arkeeper.member.server.limits.BytesByZxid;
import io.arkeeper.member.server.limits.HeapUse;
import io.arkeeper.member.server.store.CheckedTxnSnapLog;
import io.arkeeper.member.server.store.DigestComparison;
import io.arkeeper.member.server.store.DigestSamples;
import io.arkeeper.member.server.store.TxnSize;
import io.arkeeper.member.server.store.VolumeKeeper;
import io.arkeeper.member.server.watch.EventBatch;
import io.arkeeper.member.server.watch.WatchLimit;
import io.arkeeper.member.storage.DamagedDatabase;
import io.arkeeper.member.storage.DatabaseFiles;
import io.arkeeper.member.storage.NotApplied;
import io.arkeeper.member.storage.TreeReplay;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.apache.jute.Record;
import org.apache.zookeeper.KeeperException.NoNodeException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.DataNode;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.DataTree.ProcessTxnResult;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.TxnLogEntry;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.quorum.Leader.Proposal;
import org.apache.zookeeper.txn.TxnDigest;
import org.apache.zookeeper.txn.TxnHeader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * ZooKeeper's database, which tells the peer's parts what happens to its tree.
 *
 * <p>It reports each transaction that it fails to apply, in the thread that failed. ZooKeeper would elect a leader and serve
 * again, from a tree that holds a part of the transaction.
 */
public final class MemberDatabase extends ZKDatabase {

    static final int RECORD_BYTES = 64; // about: checksum, header and digest
    private static final Logger LOG = LoggerFactory.getLogger(MemberDatabase.class);

    private final PeerParts parts;
    private final HeapUse heap;
    private final WatchLimit watchLimit;
    private final DigestSamples digests = new DigestSamples();
    private final UnappliedTransactions unapplied = new UnappliedTransactions();
    private final Object treeLock = new Object(); // held while the tree is replaced, or saved for a repair
    private BytesByZxid recent = new BytesByZxid(); // of committedLog, and guarded by its lock
    private volatile long needsCopyBelow; // a zxid

    public MemberDatabase(FileTxnSnapLog files, PeerParts parts) {
        super(files);
        this.parts = parts;
        this.heap = parts.options().context().heap();
        heap.follow(() -> tree().heapBytes());
        this.watchLimit = new WatchLimit(
                this::getDataTree, heap, parts.options().context().overloads(), InstantSource.system());
    }

    public WatchLimit watchLimit() {
        return watchLimit;
    }

    public DigestSamples digests() {
        return digests;
    }

    /** See {@link DigestSamples#begin}. */
    public void beginTerm(long epoch, long sentUpTo) {
        digests.begin(((CheckedTxnSnapLog) snapLog).database().lineage().get().id(), epoch, sentUpTo, tree());
    }

    public DigestComparison tree() {
        return (DigestComparison) getDataTree();
    }

    /** Call it before a client is served, so that the paths of removed applications are protected from its first request on. */
    public void readApplications() {
        parts.options()
                .context()
                .confinement()
                .applications()
                .readStored(() -> Optional.ofNullable(getNode(Applications.ZNODE))
                        .map(DataNode::getData)
                        .orElse(new byte[0]));
    }

    /** Called for each database that is loaded or sent, and by the constructor of ZooKeeper's class. */
    @Override
    public DataTree createDataTree() {
        return new DigestComparison();
    }

    @Override
    public ProcessTxnResult processTxn(TxnHeader header, Record txn, TxnDigest digest) {
        watchLimit.check();
        if (header.getType() == OpCode.closeSession) {
            long session = header.getClientId();
            boolean expired = header.getCxid() == 0; // the leader's own request; clients count from 1
            Instant time = Instant.ofEpochMilli(header.getTime());
            parts.options().inbox().add(Event.Ended.of(session, time, expired, getEphemerals(session)));
        }
        try {
            ProcessTxnResult result = header.getType() == OpCode.multi
                            || header.getType() == OpCode.closeSession // can change many znodes
                    ? EventBatch.during(() -> super.processTxn(header, txn, digest))
                    : super.processTxn(header, txn, digest);
            unapplied.applied(header.getZxid());
            digests.applied(header.getZxid(), tree());
            return result;
        } catch (RuntimeException | StackOverflowError e) {
            throw reported(new NotApplied(List.of(header.getZxid()), e));
        }
    }

    /** Called after each transaction, whether it came from the leader or from the log. */
    @Override
    public void addCommittedProposal(Request request) {
        if (request.getHdr() != null) {
            keep(request);
            parts.held().onApplied(request);
        }
        if (request instanceof AppliedRequest own) {
            own.applied();
        }
    }

    /** ZooKeeper keeps its last 500 transactions however large they are, each with the bytes of its request. */
    private void keep(Request request) {
        logLock.writeLock().lock();
        try {
            if (committedLog.isEmpty()) {
                recent = new BytesByZxid();
            }
            super.addCommittedProposal(new Request(request.getHdr(), request.getTxn(), request.getTxnDigest()));
            recent.add(request.getHdr().getZxid(), TxnSize.of(request.getTxn()));
            recent.removeUpTo(minCommittedLog - 1);
            while (recent.bytes() > heap.shares().recentTransactions() && committedLog.size() > 1) {
                recent.removeUpTo(committedLog.remove().getZxid());
                minCommittedLog = committedLog.element().getZxid();
            }
        } finally {
            logLock.writeLock().unlock();
        }
    }

    /** ZooKeeper compares the log with its last snapshot, which can be far smaller than the tree that it would send instead. */
    @Override
    public long calculateTxnLogSizeLimit() {
        return System.getProperty(SNAPSHOT_SIZE_FACTOR) == null
                ? (long) (DEFAULT_SNAPSHOT_SIZE_FACTOR * tree().storedBytes())
                : super.calculateTxnLogSizeLimit();
    }

    /** The leader sends a snapshot if there are none. */
    @Override
    public Iterator<Proposal> getProposalsFromTxnLog(long learnersZxid, long sizeLimit) {
        try {
            return new LoggedProposals(files(), heap.queues() / 4)
                    .read(learnersZxid, minCommittedLog, sizeLimit)
                    .iterator();
        } catch (IOException e) {
            LOG.warn(
                    "the log cannot be read after {} ({}); sending a full copy", Zxid.text(learnersZxid), e.toString());
            return Collections.emptyIterator();
        }
    }

    private DatabaseFiles files() {
        return new DatabaseFiles(
                snapLog.getSnapDir().toPath(), snapLog.getDataLogDir().toPath());
    }

    @Override
    public boolean append(Request request) throws IOException {
        if (snapLog instanceof CheckedTxnSnapLog checked && checked.needsSnapshot()) {
            snapLog.save(getDataTree(), getSessionWithTimeOuts(), false);
        }
        boolean beginsFile = request.getHdr() != null
                && volume().beforeAppend(
                                RECORD_BYTES + TxnSize.of(request.getTxn()),
                                () -> snapLog.save(getDataTree(), getSessionWithTimeOuts(), false));
        if (beginsFile) {
            snapLog.rollLog();
        }
        boolean isTransaction = super.append(request);
        if (isTransaction) {
            unapplied.logged(request); // first, because a commit can fail after it has synced the log
        }
        if (beginsFile) {
            snapLog.commit(); // only this closes the earlier files, and deleting an open file frees no space
        }
        return isTransaction;
    }

    public VolumeKeeper volume() {
        return parts.options().volume();
    }

    /** ZooKeeper asks after each transaction, and takes a snapshot if the answer exceeds {@code snapCount}. */
    @Override
    public int getTxnCount() {
        return volume().claimsSnapshot() ? Integer.MAX_VALUE : super.getTxnCount();
    }

    /**
     * Ends the sync, and asks for a full copy, unless the files give the tree at the cut. ZooKeeper clears the tree first, and would load a
     * snapshot again that holds proposals which the leader has dropped.
     *
     * <p>The log then stays as it is until the copy is durable, because the member may be elected before, and must have all that its
     * snapshot has parts of.
     */
    @Override
    public boolean truncateLog(long zxid) throws IOException {
        if (filesGiveTreeAt(zxid)) {
            boolean isCut = super.truncateLog(zxid); // it loads the database again
            if (!isCut
                    || (!needsCopy()
                            && getDataTreeLastProcessedZxid() <= zxid)) { // a snapshot may have ended meanwhile
                return isCut;
            }
        }
        needsCopyBelow = getDataTreeLastProcessedZxid() + 1;
        throw new IOException(
                "the leader has dropped the proposals after %s, but a snapshot holds some or a file is missing; asks for a full copy"
                        .formatted(Zxid.text(zxid)));
    }

    private boolean filesGiveTreeAt(long zxid) {
        try {
            if (!files().snapshotsAfter(zxid).isEmpty()) {
                return false;
            }
            DatabaseState state = files().readForStart();
            return state.starts() && state.restorable() >= zxid && !state.hasPartsAfter(zxid);
        } catch (IOException e) {
            LOG.warn("its files cannot be read ({})", e.toString());
            return false;
        }
    }

    /** Whether the tree is the result of its last transaction, without parts of later ones or of a copy. */
    boolean hasWholeTree() {
        return isInitialized()
                && tree().hasCaughtUp()
                && getDataTreeLastProcessedZxid() >= 0
                && !(needsCopy() && tree().getDigestFromLoadedSnapshot() != null);
    }

    /** While a thread holds it, the tree and its sessions are not replaced. */
    Object treeLock() {
        return treeLock;
    }

    /**
     * Whether only a leader's full copy can bring the tree to that leader's history. The need ends once the member applies a later
     * transaction, which it does if it is elected first.
     */
    public boolean needsCopy() {
        return getDataTreeLastProcessedZxid() < needsCopyBelow;
    }

    private long lastSynced() {
        return ((CheckedTxnSnapLog) snapLog).lastSynced();
    }

    /** The last transaction that has left the queues of the server. */
    long lastDone(boolean isLogged) {
        return Math.min(getDataTreeLastProcessedZxid(), isLogged ? lastSynced() : Long.MAX_VALUE);
    }

    /** Called before a snapshot of the leader is read, and before the log is cut. */
    @Override
    public void clear() {
        parts.held().onDataReplaced();
        clearTree();
    }

    private void clearTree() {
        synchronized (treeLock) {
            needsCopyBelow = 0;
            unapplied.clear();
            super.clear();
        }
    }

    /** Called at the start, and again after the leader has cut the log. */
    @Override
    public long loadDataBase() throws IOException {
        try {
            clearTree(); // for a fresh tree
            long zxid = super.loadDataBase();
            var endOfSnapshot = tree().getDigestFromLoadedSnapshot();
            needsCopyBelow = endOfSnapshot == null ? 0 : endOfSnapshot.getZxid();
            tree().caughtUp();
            volume().loaded(() -> tree().storedBytes());
            return zxid;
        } catch (NotApplied e) {
            throw reported(e);
        } catch (DamagedDatabase e) {
            parts.options().failures().damageFound(e);
            throw e;
        }
    }

    /**
     * Applies what was logged and not committed, at the end of each term. ZooKeeper would read it from the log, and clear the tree
     * if that fails.
     */
    @Override
    public long fastForwardDataBase() {
        TreeReplay replay = new TreeReplay(dataTree, sessionsWithTimeouts);
        for (TxnLogEntry entry : unapplied.between(getDataTreeLastProcessedZxid(), lastSynced())) {
            long zxid = entry.getHeader().getZxid();
            try {
                replay.apply(entry);
            } catch (RuntimeException | StackOverflowError e) {
                throw reported(new NotApplied(List.of(zxid), e));
            }
            unapplied.applied(zxid);
            addCommittedProposal(new Request(entry.getHeader(), entry.getTxn(), entry.getDigest()));
        }
        return getDataTreeLastProcessedZxid();
    }

    private NotApplied reported(NotApplied failure) {
        parts.options().failures().applyFailed(failure);
        return failure;
    }

    /**
     * Shows clients {@code /zookeeper/config} without client addresses; ZooKeeper itself does not call this method.
     *
     * <p>Curator connects to the addresses that it reads there, in place of those that it was given. Members cannot know
     * addresses that all clients reach: with TLS the port is another one, and outside the cluster so is the name.
     */
    @Override
    public byte[] getData(String path, Stat stat, Watcher watcher) throws NoNodeException {
        byte[] data = super.getData(path, stat, watcher);
        if (!path.equals(ZooDefs.CONFIG_NODE) || data == null) {
            return data;
        }
        byte[] shown =
                EnsembleConfig.withoutClientAddresses(new String(data, UTF_8)).getBytes(UTF_8);
        stat.setDataLength(shown.length);
        return shown;
    }
}
