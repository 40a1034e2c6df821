package io.arkeeper.member.server.hold;

import java.util.List;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.RequestRecord;

/** A request of the member itself, with what is to be done once it is applied. The database calls {@link #applied}. */
public final class AppliedRequest extends Request {

    private Runnable then;

    /** A {@code multi} without operations, which every version of ZooKeeper commits and applies without a change. */
    AppliedRequest(long session, int cxid, Runnable then) {
        super(null, session, cxid, OpCode.multi, RequestRecord.fromRecord(new MultiOperationRecord()), List.of());
        this.then = then;
    }

    /** One that is never proposed. It only waits behind the transactions that are committed already. */
    static AppliedRequest barrier(Runnable then) {
        return new AppliedRequest(0, -1, then);
    }

    public void applied() {
        then.run();
        then = () -> {}; // the log of recent transactions keeps this request, and must not keep the term's server
    }
}
