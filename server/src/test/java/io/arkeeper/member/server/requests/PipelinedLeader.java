package io.arkeeper.member.server.requests;

import io.arkeeper.member.server.growth.GrowthGuard;
import io.arkeeper.member.server.store.DigestComparison;
import io.arkeeper.member.testing.TestPeers;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.apache.jute.BinaryInputArchive;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.DeleteContainerRequest;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.SetACLRequest;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.PrepRequestProcessor;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.RequestProcessor;
import org.apache.zookeeper.server.RequestProcessor.RequestProcessorException;
import org.apache.zookeeper.server.RequestRecord;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;

/** A leader's preparation of changes and its tree. A transaction stays in flight until the test commits it. */
public final class PipelinedLeader {

    public static final long SUPERUSER = 999;

    private interface Preparation {
        void prepare(Request request) throws RequestProcessorException;
    }

    private final ZooKeeperServer server;
    private final Preparation preparation;
    private final Deque<Request> inFlight = new ArrayDeque<>();
    private boolean isSerial;

    private PipelinedLeader(Path folder, boolean isPlain) throws IOException {
        FileTxnSnapLog files = new FileTxnSnapLog(folder.toFile(), folder.toFile());
        server = new ZooKeeperServer(files) {
            {
                setZKDatabase(new ZKDatabase(files) {
                    @Override
                    public DataTree createDataTree() {
                        return isPlain ? new DataTree() : new DigestComparison();
                    }
                });
                createSessionTracker();
            }
        };
        server.setZxid(1L << 32);
        RequestProcessor next = new RequestProcessor() {
            @Override
            public void processRequest(Request request) {
                inFlight.add(request);
                if (isSerial) {
                    server.processTxn(request);
                }
            }

            @Override
            public void shutdown() {}
        };
        preparation = isPlain
                ? new PlainProcessor(server, next)
                : new CheckedPrepRequestProcessor(
                        server,
                        next,
                        new ClientRecorder(false, _ -> Optional.empty()),
                        new GrowthGuard(server, TestPeers.growth(1 << 30, Long.MAX_VALUE), InstantSource.system()),
                        _ -> true)::pRequest;
    }

    private static final class PlainProcessor extends PrepRequestProcessor implements Preparation {

        PlainProcessor(ZooKeeperServer server, RequestProcessor next) {
            super(server, next);
        }

        @Override
        public void prepare(Request request) throws RequestProcessorException {
            pRequest(request);
        }
    }

    /** With ZooKeeper's own predictions, which members before 0.5.0 logged too. */
    public static PipelinedLeader plain(Path folder) throws IOException {
        return new PipelinedLeader(folder, true);
    }

    public static PipelinedLeader member(Path folder) throws IOException {
        return new PipelinedLeader(folder, false);
    }

    /** From now on it applies each transaction before it prepares the next, and {@link #commit} only returns them. */
    PipelinedLeader serial() {
        isSerial = true;
        return this;
    }

    public static Op creation(String path) {
        return Op.create(path, new byte[] {1}, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    public DataTree tree() {
        return server.getZKDatabase().getDataTree();
    }

    /** As a learner reads a full copy. */
    public <T extends DataTree> T copyTo(T copy) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        tree().serialize(BinaryOutputArchive.getArchive(bytes), "tree");
        copy.deserialize(BinaryInputArchive.getArchive(new ByteArrayInputStream(bytes.toByteArray())), "tree");
        return copy;
    }

    /** Gives the tree a znode that has had so many children, without a transaction. */
    public void addParent(String path, int counter) throws KeeperException {
        if (!path.equals("/")) {
            tree().createNode(path, new byte[] {2}, Ids.OPEN_ACL_UNSAFE, 0, -1, 1, 1);
        }
        tree().setCversionPzxid(path, counter, 1);
    }

    /** A change, or a {@code multi} of several. */
    public void prepare(Op... operations) {
        if (operations.length == 1) {
            prepare(1, operations[0].getType(), operations[0].toRequestRecord());
        } else {
            prepare(1, OpCode.multi, new MultiOperationRecord(List.of(operations)));
        }
    }

    public void prepareSetAcl(String path) {
        prepare(1, OpCode.setACL, new SetACLRequest(path, Ids.OPEN_ACL_UNSAFE, -1));
    }

    public void prepare(long session, int type, Record record) {
        prepare(session, type, RequestRecord.fromRecord(record));
    }

    public void prepareClose(long session) {
        prepare(session, OpCode.closeSession, RequestRecord.fromBytes(new byte[0]));
    }

    /** The request with which ZooKeeper's sweep deletes a znode that it has picked earlier. */
    void prepareSweep(String path) {
        prepare(0, OpCode.deleteContainer, new DeleteContainerRequest(path));
    }

    private void prepare(long session, int type, RequestRecord record) {
        server.getSessionTracker().trackSession(session, 30_000);
        List<Id> ids = List.of(session == SUPERUSER ? new Id("super", "") : new Id("ip", "10.0.0.1"));
        try {
            preparation.prepare(new Request(null, session, 1, type, record, ids));
        } catch (RequestProcessorException e) {
            throw new AssertionError(e);
        }
    }

    public int inFlight() {
        return inFlight.size();
    }

    /** Applies the oldest transaction. */
    public Request commit() {
        Request request = inFlight.remove();
        if (!isSerial) {
            server.processTxn(request);
        }
        return request;
    }

    /** Applies all transactions, and returns what the client of each is told. */
    List<Code> outcomes() {
        List<Code> outcomes = new ArrayList<>();
        while (!inFlight.isEmpty()) {
            outcomes.add(Code.get(server.processTxn(inFlight.remove()).err));
        }
        return outcomes;
    }

    public List<Request> commitAll() {
        List<Request> committed = new ArrayList<>();
        while (!inFlight.isEmpty()) {
            committed.add(commit());
        }
        return committed;
    }
}
