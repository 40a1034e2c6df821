package io.arkeeper.member.server.requests;

import io.arkeeper.member.server.term.SessionMoves;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.OptionalLong;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.RequestRecord;
import org.apache.zookeeper.txn.MultiTxn;

/**
 * Keeps the transactions of {@link SessionMoves} apart from the requests of clients, whose xids can overflow into those of moves. A move is
 * a {@code multi} without operations, and no client's request becomes one with such an xid.
 */
public final class MoveRequests {

    private MoveRequests() {}

    /** The member to which this request's transaction moves its session; empty for any other transaction. */
    public static OptionalLong destination(Request logged) {
        return logged.getTxn() instanceof MultiTxn multi && multi.getTxns().isEmpty()
                ? SessionMoves.destination(logged.getHdr().getCxid())
                : OptionalLong.empty();
    }

    /** A learner would take a move for the result of a waiting request with the same session and xid. Its transaction stays as it is. */
    public static Request ofLeader(Request logged) {
        if (destination(logged).isEmpty()) {
            return logged;
        }
        Request unmatched = new Request(0, -1, logged.type, logged.getHdr(), logged.getTxn(), logged.zxid);
        unmatched.setTxnDigest(logged.getTxnDigest());
        return unmatched;
    }

    /** An empty {@code multi} that would look like a move becomes an empty read, which has the same answer. The request must be readable. */
    public static Request ofClient(Request request) {
        if (request.type != OpCode.multi
                || SessionMoves.destination(request.cxid).isEmpty()
                || operationsOf(request).size() > 0) {
            return request;
        }
        Request read = new Request(
                request.cnxn,
                request.sessionId,
                request.cxid,
                OpCode.multiRead,
                RequestRecord.fromRecord(new MultiOperationRecord()),
                request.authInfo);
        read.setOwner(request.getOwner());
        read.setIsThrottled(request.isThrottled());
        return read;
    }

    private static MultiOperationRecord operationsOf(Request request) {
        try {
            return request.readRequestRecord(MultiOperationRecord::new);
        } catch (IOException e) {
            throw new UncheckedIOException(e); // it was read before
        }
    }
}
