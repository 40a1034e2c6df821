package io.arkeeper.member.server.stats;

import io.arkeeper.member.activity.Event;
import io.arkeeper.member.activity.Inbox;
import io.arkeeper.member.server.internals.ZooKeeperFields;
import io.arkeeper.member.server.requests.Callers;
import io.arkeeper.member.server.requests.ReadableRequests;
import java.io.IOException;
import java.util.Optional;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.AddWatchRequest;
import org.apache.zookeeper.proto.CheckWatchesRequest;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.CreateTTLRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.ExistsRequest;
import org.apache.zookeeper.proto.GetACLRequest;
import org.apache.zookeeper.proto.GetAllChildrenNumberRequest;
import org.apache.zookeeper.proto.GetChildren2Request;
import org.apache.zookeeper.proto.GetChildrenRequest;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.GetEphemeralsRequest;
import org.apache.zookeeper.proto.RemoveWatchesRequest;
import org.apache.zookeeper.proto.SetACLRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.apache.zookeeper.proto.SyncRequest;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.ServerStats;
import org.apache.zookeeper.server.ZooKeeperServer;

/**
 * A server's statistics, which also pass each answered request to an {@link Inbox}.
 *
 * <p>With TLS and without, ZooKeeper reports a request's latency and then, in the same thread, the size of its answer.
 * It has parsed the request by then, so reading the path costs nothing.
 */
public final class RequestStats extends ServerStats {
    private static final int HEADERS = 4 * Integer.BYTES; // two lengths, and the request's xid and type

    /** The request whose answer this thread is about to send. */
    private static final class Answering {
        private Request request;
        private long latencyMillis;
    }

    private static final ThreadLocal<Answering> ANSWERING = ThreadLocal.withInitial(Answering::new);

    private final Inbox inbox;

    private RequestStats(ZooKeeperServer server, Inbox inbox) {
        super(server);
        this.inbox = inbox;
    }

    /** The server must return it from {@link ZooKeeperServer#serverStats()}. */
    public static ServerStats of(ZooKeeperServer server, Inbox inbox) {
        ServerStats stats = new RequestStats(server, inbox);
        server.getTxnLogFactory().setServerStats(stats); // which counts slow fsyncs there
        return stats;
    }

    @Override
    public void updateLatency(Request request, long now) {
        super.updateLatency(request, now);
        Answering answering = ANSWERING.get();
        count(answering, 0); // one whose connection was closed before its answer
        if (request.type == OpCode.ping) {
            inbox.add(new Event.Pinged(Callers.of(request.cnxn.getAuthInfo()), request.sessionId));
            return;
        }
        answering.request = request;
        answering.latencyMillis = Math.max(0, now - request.createTime);
        if (request.type == OpCode.createSession) { // its answer is sent in another way
            count(answering, 0);
        }
    }

    @Override
    public void updateClientResponseSize(int bytes) {
        super.updateClientResponseSize(bytes);
        count(ANSWERING.get(), bytes);
    }

    private void count(Answering answering, int answerBytes) {
        Request request = answering.request;
        if (request == null) {
            return; // the answer is a watch event, or belongs to a ping or a login
        }
        answering.request = null;
        boolean isOfSession = request.type == OpCode.createSession || request.type == OpCode.closeSession;
        inbox.add(new Event.Answered(
                Callers.of(request.authInfo == null ? request.cnxn.getAuthInfo() : request.authInfo),
                request.sessionId,
                path(request),
                isOfSession || ReadableRequests.isChange(request.type),
                (long) HEADERS + answerBytes + (isOfSession ? 0 : ZooKeeperFields.length(request)),
                answering.latencyMillis));
    }

    /** Creating and deleting count under the parent, because queues and locks use each name only once. */
    private static Optional<String> path(Request request) {
        try {
            return Optional.ofNullable(
                    switch (request.type) {
                        case OpCode.getData ->
                            request.readRequestRecord(GetDataRequest::new).getPath();
                        case OpCode.exists ->
                            request.readRequestRecord(ExistsRequest::new).getPath();
                        case OpCode.getChildren ->
                            request.readRequestRecord(GetChildrenRequest::new).getPath();
                        case OpCode.getChildren2 ->
                            request.readRequestRecord(GetChildren2Request::new).getPath();
                        case OpCode.getAllChildrenNumber ->
                            request.readRequestRecord(GetAllChildrenNumberRequest::new)
                                    .getPath();
                        case OpCode.getACL ->
                            request.readRequestRecord(GetACLRequest::new).getPath();
                        case OpCode.getEphemerals ->
                            request.readRequestRecord(GetEphemeralsRequest::new).getPrefixPath();
                        case OpCode.sync ->
                            request.readRequestRecord(SyncRequest::new).getPath();
                        case OpCode.addWatch ->
                            request.readRequestRecord(AddWatchRequest::new).getPath();
                        case OpCode.checkWatches ->
                            request.readRequestRecord(CheckWatchesRequest::new).getPath();
                        case OpCode.removeWatches ->
                            request.readRequestRecord(RemoveWatchesRequest::new).getPath();
                        case OpCode.create, OpCode.create2, OpCode.createContainer ->
                            parent(request.readRequestRecord(CreateRequest::new).getPath());
                        case OpCode.createTTL ->
                            parent(request.readRequestRecord(CreateTTLRequest::new)
                                    .getPath());
                        case OpCode.delete ->
                            parent(request.readRequestRecord(DeleteRequest::new).getPath());
                        case OpCode.setData ->
                            request.readRequestRecord(SetDataRequest::new).getPath();
                        case OpCode.setACL ->
                            request.readRequestRecord(SetACLRequest::new).getPath();
                        case OpCode.multi, OpCode.multiRead ->
                            firstPath(request.readRequestRecord(MultiOperationRecord::new));
                        default -> null;
                    });
        } catch (IOException | RuntimeException e) {
            return Optional.empty(); // it cannot be read, and its answer says so
        }
    }

    /** Checks are passed over, because many clients begin each multi with the same one. */
    private static String firstPath(MultiOperationRecord operations) {
        for (Op operation : operations) {
            if (operation.getType() != OpCode.check) {
                return switch (operation.getType()) {
                    case OpCode.create, OpCode.create2, OpCode.createContainer, OpCode.createTTL, OpCode.delete ->
                        parent(operation.getPath());
                    default -> operation.getPath();
                };
            }
        }
        return null;
    }

    private static String parent(String path) {
        int slash = path.lastIndexOf('/');
        return slash < 0 ? path : path.substring(0, Math.max(1, slash));
    }
}
