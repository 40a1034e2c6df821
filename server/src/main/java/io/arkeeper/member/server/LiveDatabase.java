package io.arkeeper.member.server;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.Verdict;
import io.arkeeper.core.database.Finding;
import io.arkeeper.core.healing.TreeDigests;
import io.arkeeper.member.server.clients.RefusingPort;
import io.arkeeper.member.server.peer.MemberDatabase;
import io.arkeeper.member.server.peer.SnapshotFromMemory;
import io.arkeeper.member.server.store.DigestComparison;
import io.arkeeper.member.storage.LineageFile;
import io.arkeeper.member.storage.WritableDatabase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.quorum.GuardedPeer;
import org.apache.zookeeper.server.quorum.QuorumAccess;
import org.apache.zookeeper.server.quorum.QuorumPeer.SyncMode;
import org.apache.zookeeper.server.quorum.QuorumPeer.ZabState;

/** The database of a running server, for the member's own repairs. Any thread may use it. */
public final class LiveDatabase {

    private final GuardedPeer peer;
    private final MemberDatabase database;
    private final SnapshotFromMemory snapshot;

    LiveDatabase(GuardedPeer peer) {
        this.peer = peer;
        this.database = peer.database().orElseThrow();
        this.snapshot = peer.snapshotFromMemory();
    }

    /** The last transaction of the tree; -1 for none. */
    public long applied() {
        return database.getDataTreeLastProcessedZxid();
    }

    /** The last transaction that is durable in the log. */
    public long flushed() {
        return peer.files().lastSynced();
    }

    /** Nothing is applied any more then. */
    public boolean hasEnded() {
        return !peer.isAlive();
    }

    /** The committed configuration, also after the server has ended. */
    public EnsembleConfig config() {
        return ServerViews.config(peer.getQuorumVerifier());
    }

    public long acceptedEpoch() throws IOException {
        return peer.getAcceptedEpoch();
    }

    public long currentEpoch() throws IOException {
        return peer.getCurrentEpoch();
    }

    /** See {@link VolumeKeeper#archivedZxid}. */
    public long archived() {
        return database.volume().archivedZxid();
    }

    /** Empty unless it serves and has caught up. */
    public Optional<TreeDigests> digests() {
        return database.digests().get();
    }

    /** See {@link DigestComparison#agreedAt}. */
    public void agreedAt(long zxid) {
        database.tree().agreedAt(zxid);
    }

    /** See {@link RefusingPort}. It lasts through elections. */
    public void refuseClients(boolean refuses) {
        for (ServerCnxnFactory port : QuorumAccess.clientPorts(peer)) {
            if (port instanceof RefusingPort own) {
                own.refuseClients(refuses);
            } else if (refuses) { // extraConfig has chosen ZooKeeper's class, which accepts new connections
                port.closeAll(RefusingPort.REFUSED);
            }
        }
    }

    public LineageFile lineage() {
        return peer.files().database().lineage();
    }

    /** See {@link WritableDatabase#missingFiles}. */
    public List<Path> missingFiles() throws IOException {
        return peer.files().database().missingFiles();
    }

    /** Whether a snapshot of the tree may replace the files now. Once the server has ended, it may take the volume's last room. */
    public Verdict maySave() {
        Verdict ofTree = snapshot.ofTree();
        if (!ofTree.yes() || !peer.isAlive()) {
            return ofTree;
        }
        if (peer.getZabState() == ZabState.SYNCHRONIZATION && peer.getSyncMode() == SyncMode.TRUNC) {
            return Verdict.no("the leader has cut its log, and still sends transactions");
        }
        return database.volume().takesSnapshot() ? ofTree : Verdict.no("its volume has no room for a snapshot");
    }

    /** Ends the log's file, and returns its last transaction. */
    public long rollLog() throws IOException {
        return peer.files().endLog();
    }

    /** See {@link SnapshotFromMemory#replaceDamaged}. */
    public boolean replace(List<Finding> damage, long rolledAt) throws IOException {
        return snapshot.replaceDamaged(damage, rolledAt);
    }

    /** See {@link SnapshotFromMemory#replaceMissing}. */
    public boolean replaceMissing(long rolledAt) throws IOException {
        return snapshot.replaceMissing(rolledAt);
    }
}
