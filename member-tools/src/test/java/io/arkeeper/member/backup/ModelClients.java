package io.arkeeper.member.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.core.history.RecordedClient;
import io.arkeeper.member.server.requests.ClientRecord;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.txn.CreateContainerTxn;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.DeleteTxn;
import org.apache.zookeeper.txn.MultiTxn;
import org.apache.zookeeper.txn.SetDataTxn;
import org.apache.zookeeper.txn.Txn;

/** Sessions of one address that write through a {@link TestLeader}, and the tree that they expect. */
final class ModelClients {
    static final long LEADER = 0;

    /** @param owner the session of an ephemeral node, or 0 */
    record Znode(String data, long owner) {}

    record Op(int type, String path) {
        static Op create(String path) {
            return new Op(OpCode.create, path);
        }

        static Op set(String path) {
            return new Op(OpCode.setData, path);
        }

        static Op delete(String path) {
            return new Op(OpCode.delete, path);
        }
    }

    private final TestLeader leader;
    private final NavigableMap<String, Znode> znodes = new TreeMap<>();
    private long sessions = 100;
    private int writes;

    ModelClients(TestLeader leader) {
        this.leader = leader;
    }

    long open() throws IOException {
        RecordedClient client = new RecordedClient("127.0.0.1", Optional.empty());
        leader.commit(LEADER, OpCode.multi, new ClientRecord(++sessions, client).transaction());
        return sessions;
    }

    void close(long session) throws IOException {
        leader.commit(session, OpCode.closeSession, null);
        znodes.values().removeIf(znode -> znode.owner() == session);
    }

    /** Several are a {@code multi}. */
    void run(long session, List<Op> ops) throws IOException {
        if (ops.size() == 1) {
            leader.commit(session, ops.getFirst().type(), apply(ops.getFirst()));
            return;
        }
        List<Txn> parts = new ArrayList<>();
        for (Op op : ops) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            apply(op).serialize(BinaryOutputArchive.getArchive(bytes), "txn");
            parts.add(new Txn(op.type(), bytes.toByteArray()));
        }
        leader.commit(session, OpCode.multi, new MultiTxn(parts));
    }

    void create(long session, String... paths) throws IOException {
        run(session, List.of(paths).stream().map(Op::create).toList());
    }

    void set(long session, String path) throws IOException {
        run(session, List.of(Op.set(path)));
    }

    /** One after the other. */
    void delete(long session, List<String> paths) throws IOException {
        for (String path : paths) {
            run(session, List.of(new Op(session == LEADER ? OpCode.deleteContainer : OpCode.delete, path)));
        }
    }

    void createContainer(long session, String path) throws IOException {
        run(session, List.of(new Op(OpCode.createContainer, path)));
    }

    void createEphemeral(long session, String path) throws IOException {
        leader.commit(
                session,
                OpCode.create,
                new CreateTxn(path, write(path, session), ZooDefs.Ids.OPEN_ACL_UNSAFE, true, -1));
    }

    private Record apply(Op op) {
        return switch (op.type()) {
            case OpCode.create -> new CreateTxn(op.path(), write(op.path(), 0), ZooDefs.Ids.OPEN_ACL_UNSAFE, false, -1);
            case OpCode.createContainer ->
                new CreateContainerTxn(op.path(), write(op.path(), 0), ZooDefs.Ids.OPEN_ACL_UNSAFE, -1);
            case OpCode.setData ->
                new SetDataTxn(op.path(), write(op.path(), znodes.get(op.path()).owner()), writes);
            default -> {
                znodes.remove(op.path());
                yield new DeleteTxn(op.path());
            }
        };
    }

    private byte[] write(String path, long owner) {
        String data = "write " + ++writes;
        znodes.put(path, new Znode(data, owner));
        return data.getBytes(UTF_8);
    }

    boolean exists(String path) {
        return znodes.containsKey(path);
    }

    /** Children before their parents. */
    List<String> below(String path) {
        return List.copyOf(znodes.subMap(path + "/", true, path + "0", false).descendingKeySet());
    }

    /** In the order of {@code deleteall}. */
    List<String> subtree(String path) {
        List<String> all = new ArrayList<>(below(path));
        all.add(path);
        return all;
    }

    NavigableMap<String, Znode> tree() {
        return new TreeMap<>(znodes);
    }
}
