package io.arkeeper.member.storage;

import io.arkeeper.core.history.Position;
import io.arkeeper.member.server.requests.ClientRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.jute.Record;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.server.EphemeralType;
import org.apache.zookeeper.server.RequestRecord;
import org.apache.zookeeper.server.TxnLogEntry;
import org.apache.zookeeper.server.util.SerializeUtils;
import org.apache.zookeeper.txn.CheckVersionTxn;
import org.apache.zookeeper.txn.CreateContainerTxn;
import org.apache.zookeeper.txn.CreateTTLTxn;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.DeleteTxn;
import org.apache.zookeeper.txn.MultiTxn;
import org.apache.zookeeper.txn.SetACLTxn;
import org.apache.zookeeper.txn.SetDataTxn;
import org.apache.zookeeper.txn.Txn;
import org.apache.zookeeper.txn.TxnHeader;

/**
 * What a transaction does.
 *
 * @param steps none if it failed
 */
public record LoggedTransaction(Position position, long session, List<Step> steps) {
    public sealed interface Step {}

    public record Create(String path, StoredZnode znode) implements Step {}

    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record SetData(String path, byte[] data) implements Step {
        public SetData {
            data = data == null ? new byte[0] : data;
        }
    }

    public record SetAcl(String path, List<ACL> acl) implements Step {}

    /** @param isCleanup whether the leader deletes a container or a znode with a TTL */
    public record Delete(String path, boolean isCleanup) implements Step {}

    /** Deletes the session's ephemeral nodes. */
    public record EndSession(boolean hasExpired) implements Step {}

    public record NameClient(ClientRecord record) implements Step {}

    /** The record that was read last. */
    public static LoggedTransaction of(LogRecords record) throws IOException {
        TxnLogEntry entry = SerializeUtils.deserializeTxn(record.transaction());
        TxnHeader header = entry.getHeader();
        List<Step> steps = new ArrayList<>(1);
        if (header.getType() == OpCode.closeSession) {
            steps.add(new EndSession(header.getCxid() == 0)); // clients number their requests from 1
        } else if (entry.getTxn() instanceof MultiTxn multi) {
            if (multi.getTxns().stream().noneMatch(part -> part.getType() == OpCode.error)) {
                for (Txn part : multi.getTxns()) {
                    step(header, part.getType(), read(part)).ifPresent(steps::add);
                }
            }
        } else {
            step(header, header.getType(), entry.getTxn()).ifPresent(steps::add);
        }
        return new LoggedTransaction(record.position(), header.getClientId(), steps);
    }

    static Record read(Txn part) throws IOException {
        Record record = switch (part.getType()) {
            case OpCode.create, OpCode.create2 -> new CreateTxn();
            case OpCode.createContainer -> new CreateContainerTxn();
            case OpCode.createTTL -> new CreateTTLTxn();
            case OpCode.delete, OpCode.deleteContainer -> new DeleteTxn();
            case OpCode.setData -> new SetDataTxn();
            case OpCode.check -> new CheckVersionTxn();
            default -> throw new IOException("a multi has an operation of the unknown type " + part.getType());
        };
        return RequestRecord.fromBytes(part.getData()).readRecord(() -> record);
    }

    private static Optional<Step> step(TxnHeader header, int type, Record transaction) {
        return switch (transaction) {
            case CreateTxn it ->
                create(it.getPath(), it.getData(), it.getAcl(), it.getEphemeral() ? header.getClientId() : 0);
            case CreateContainerTxn it ->
                create(it.getPath(), it.getData(), it.getAcl(), EphemeralType.CONTAINER_EPHEMERAL_OWNER);
            case CreateTTLTxn it ->
                create(it.getPath(), it.getData(), it.getAcl(), EphemeralType.TTL.toEphemeralOwner(it.getTtl()));
            case SetDataTxn it -> Optional.of(new SetData(it.getPath(), it.getData()));
            case SetACLTxn it -> Optional.of(new SetAcl(it.getPath(), it.getAcl()));
            case DeleteTxn it -> Optional.of(new Delete(it.getPath(), type == OpCode.deleteContainer));
            case CheckVersionTxn it -> ClientRecord.of(it).map(NameClient::new);
            default -> Optional.empty();
        };
    }

    private static Optional<Step> create(String path, byte[] data, List<ACL> acl, long owner) {
        return Optional.of(new Create(path, new StoredZnode(data, acl, owner)));
    }
}
