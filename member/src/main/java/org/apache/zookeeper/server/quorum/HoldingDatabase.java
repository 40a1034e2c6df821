package org.apache.zookeeper.server.quorum;

import io.arkeeper.member.activity.Event;
import io.arkeeper.member.server.files.NotApplied;
import io.arkeeper.member.server.store.WatchedDatabase;
import java.time.Instant;
import java.util.function.Consumer;
import org.apache.jute.Record;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.DataTree.ProcessTxnResult;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.txn.TxnDigest;
import org.apache.zookeeper.txn.TxnHeader;

/** A member's database that tells {@link HeldConnections} and {@link SessionMoves} what happens to its tree, and
 * reports the sessions that end. */
final class HoldingDatabase extends WatchedDatabase {

    private final GuardedPeer peer;

    HoldingDatabase(GuardedPeer peer, Consumer<NotApplied> failed) {
        super(peer.getTxnFactory(), failed);
        this.peer = peer;
    }

    /** The leader ends an expired session with a request of its own, which has the xid 0. Clients begin with 1. */
    @Override
    public ProcessTxnResult processTxn(TxnHeader header, Record txn, TxnDigest digest) {
        if (header.getType() == OpCode.closeSession) {
            long session = header.getClientId();
            peer.inbox()
                    .add(Event.Ended.of(
                            session,
                            Instant.ofEpochMilli(header.getTime()),
                            header.getCxid() == 0,
                            getEphemerals(session)));
        }
        return super.processTxn(header, txn, digest);
    }

    /** Called before a snapshot of the leader is read, and before the log is cut. */
    @Override
    public void clear() {
        peer.held().dataReplaced();
        super.clear();
    }

    /** Called after each transaction, whether it came from the leader or from the log. */
    @Override
    public void addCommittedProposal(Request request) {
        if (request.getHdr() != null) {
            super.addCommittedProposal(request);
            SessionMoves.destination(request.getHdr())
                    .ifPresent(member -> peer.connectionOf(request.getHdr().getClientId())
                            .ifPresent(connection -> connection.sessionMoved(member != peer.getMyId())));
        }
        if (request instanceof AppliedRequest own) {
            own.applied();
        }
    }
}
