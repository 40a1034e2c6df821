package io.arkeeper.member.server.store;

import io.arkeeper.member.server.files.NotApplied;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.apache.jute.Record;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.DataTree.ProcessTxnResult;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.watch.EventBatch;
import org.apache.zookeeper.txn.TxnDigest;
import org.apache.zookeeper.txn.TxnHeader;

/**
 * A member's database that reports each transaction which it fails to apply.
 *
 * <p>After such a failure ZooKeeper elects a leader and serves again, from a tree that holds a part of the transaction.
 */
public class WatchedDatabase extends DatabaseForClients {

    private final Consumer<NotApplied> failed;

    /** @param failed is told in the thread that failed, before ZooKeeper sees the exception */
    public WatchedDatabase(FileTxnSnapLog files, Consumer<NotApplied> failed) {
        super(files);
        this.failed = failed;
    }

    @Override
    public ProcessTxnResult processTxn(TxnHeader header, Record txn, TxnDigest digest) {
        try {
            return header.getType() == OpCode.multi || header.getType() == OpCode.closeSession // can change many znodes
                    ? EventBatch.during(() -> super.processTxn(header, txn, digest))
                    : super.processTxn(header, txn, digest);
        } catch (RuntimeException | StackOverflowError e) {
            throw told(new NotApplied(List.of(header.getZxid()), e));
        }
    }

    /** Called at the start, and again after the leader has cut the log. */
    @Override
    public long loadDataBase() throws IOException {
        try {
            return super.loadDataBase();
        } catch (NotApplied e) {
            throw told(e);
        }
    }

    /** Called before each election. */
    @Override
    public long fastForwardDataBase() throws IOException {
        try {
            return super.fastForwardDataBase();
        } catch (NotApplied e) {
            throw told(e);
        }
    }

    private NotApplied told(NotApplied failure) {
        failed.accept(failure);
        return failure;
    }
}
