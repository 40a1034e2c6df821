package io.arkeeper.member.storage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.jute.Record;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.RequestRecord;
import org.apache.zookeeper.txn.CheckVersionTxn;
import org.apache.zookeeper.txn.CreateContainerTxn;
import org.apache.zookeeper.txn.CreateTTLTxn;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.DeleteTxn;
import org.apache.zookeeper.txn.MultiTxn;
import org.apache.zookeeper.txn.SetDataTxn;
import org.apache.zookeeper.txn.Txn;
import org.apache.zookeeper.txn.TxnHeader;

/**
 * A transaction, or one operation of a {@code multi}.
 *
 * @param type its {@link OpCode}
 */
public record TxnOperation(int type, Record txn) {

    private static final Map<Integer, Supplier<Record>> PARTS = Map.of(
            OpCode.create, CreateTxn::new,
            OpCode.create2, CreateTxn::new,
            OpCode.createContainer, CreateContainerTxn::new,
            OpCode.createTTL, CreateTTLTxn::new,
            OpCode.delete, DeleteTxn::new,
            OpCode.deleteContainer, DeleteTxn::new,
            OpCode.setData, SetDataTxn::new,
            OpCode.check, CheckVersionTxn::new);

    /**
     * Those that a tree applies: none of a {@code multi} that failed, and none from an unreadable one on.
     *
     * @param txn as ZooKeeper passes it, which is {@code null} for some ends of sessions
     */
    public static List<TxnOperation> of(TxnHeader header, Record txn) {
        if (!(txn instanceof MultiTxn multi)) {
            return txn == null ? List.of() : List.of(new TxnOperation(header.getType(), txn));
        }
        if (multi.getTxns().stream().anyMatch(part -> part.getType() == OpCode.error)) {
            return List.of();
        }
        List<TxnOperation> operations = new ArrayList<>();
        try {
            for (Txn part : multi.getTxns()) {
                Supplier<Record> empty = PARTS.get(part.getType());
                if (empty == null) {
                    break;
                }
                operations.add(new TxnOperation(
                        part.getType(), RequestRecord.fromBytes(part.getData()).readRecord(empty)));
            }
            return List.copyOf(operations);
        } catch (IOException e) {
            return List.copyOf(operations);
        }
    }
}
