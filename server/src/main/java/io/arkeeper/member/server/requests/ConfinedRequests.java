package io.arkeeper.member.server.requests;

import io.arkeeper.core.application.AccessRules.Use;
import io.arkeeper.member.server.applications.Confinement;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.apache.jute.Record;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.DeleteContainerRequest;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.KeeperException.MarshallingErrorException;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.audit.AuditConstants;
import org.apache.zookeeper.audit.AuditEvent;
import org.apache.zookeeper.audit.ZKAuditProvider;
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
import org.apache.zookeeper.proto.RemoveWatchesRequest;
import org.apache.zookeeper.proto.SetACLRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.apache.zookeeper.server.Request;

/**
 * Answers a request with an error if the {@link Confinement} refuses one of its paths. That happens before ZooKeeper looks
 * at the tree, so the answer does not tell whether another application's znode exists.
 */
public final class ConfinedRequests {

    private record Target(String path, Use use) {
        Target {
            path = Objects.requireNonNullElse(path, "");
        }
    }

    private final Confinement confinement;
    private final Predicate<String> exists;

    public ConfinedRequests(Confinement confinement, Predicate<String> exists) {
        this.confinement = confinement;
        this.exists = exists;
    }

    /** The request itself, or one that changes nothing and is answered with an error in its turn. */
    public Request orError(Request request) {
        boolean isChange = ReadableRequests.isChange(request.type) && request.type != OpCode.check;
        if ((confinement.isOff() && !isChange) || request.authInfo == null || request.getException() != null) {
            return request;
        }
        try {
            for (Target target : targets(request)) {
                Code code = switch (confinement.decide(request.authInfo, target.path, target.use, exists)) {
                    case PASS -> Code.OK;
                    case NO_AUTH -> Code.NOAUTH;
                    case NODE_EXISTS -> Code.NODEEXISTS;
                    case NOT_EMPTY -> Code.NOTEMPTY;
                };
                if (code != Code.OK) {
                    if (isChange) {
                        audit(request, target);
                    }
                    return ReadableRequests.answeredWith(KeeperException.create(code), request);
                }
            }
            return request;
        } catch (IOException | RuntimeException e) { // ZooKeeper would now get the part that was read
            return ReadableRequests.answeredWith(new MarshallingErrorException(), request);
        }
    }

    /** ZooKeeper audits only the changes that have reached the leader. */
    private static void audit(Request request, Target target) {
        if (!ZKAuditProvider.isAuditEnabled() || request.cnxn == null) {
            return;
        }
        String operation = switch (request.type) {
            case OpCode.multi -> AuditConstants.OP_MULTI_OP;
            case OpCode.reconfig -> AuditConstants.OP_RECONFIG;
            case OpCode.delete, OpCode.deleteContainer -> AuditConstants.OP_DELETE;
            case OpCode.setData -> AuditConstants.OP_SETDATA;
            case OpCode.setACL -> AuditConstants.OP_SETACL;
            default -> AuditConstants.OP_CREATE;
        };
        ZKAuditProvider.log(
                request.getUsersForAudit(),
                operation,
                target.path,
                null,
                null,
                request.cnxn.getSessionIdHex(),
                request.cnxn.getHostAddress(),
                AuditEvent.Result.FAILURE);
    }

    /** A type that a later ZooKeeper adds counts as a change of the root, which no application may make. */
    private static List<Target> targets(Request request) throws IOException {
        return switch (request.type) {
            case OpCode.ping,
                    OpCode.createSession,
                    OpCode.closeSession,
                    OpCode.sync,
                    OpCode.whoAmI,
                    OpCode.getEphemerals -> List.of();
            case OpCode.setWatches, OpCode.setWatches2 ->
                List.of(); // clients ignore the answer, so their events are checked
            case OpCode.check -> List.of(); // ZooKeeper allows it only in a multi
            case OpCode.exists ->
                one(request.readRequestRecord(ExistsRequest::new).getPath(), Use.FIND);
            case OpCode.checkWatches ->
                one(request.readRequestRecord(CheckWatchesRequest::new).getPath(), Use.FIND);
            case OpCode.removeWatches ->
                one(request.readRequestRecord(RemoveWatchesRequest::new).getPath(), Use.FIND);
            case OpCode.getData ->
                one(request.readRequestRecord(GetDataRequest::new).getPath(), Use.READ);
            case OpCode.getACL ->
                one(request.readRequestRecord(GetACLRequest::new).getPath(), Use.FIND);
            case OpCode.getChildren ->
                one(request.readRequestRecord(GetChildrenRequest::new).getPath(), Use.LIST);
            case OpCode.getChildren2 ->
                one(request.readRequestRecord(GetChildren2Request::new).getPath(), Use.LIST);
            case OpCode.getAllChildrenNumber ->
                one(request.readRequestRecord(GetAllChildrenNumberRequest::new).getPath(), Use.READ);
            case OpCode.addWatch ->
                one(request.readRequestRecord(AddWatchRequest::new).getPath(), Use.WATCH);
            case OpCode.create, OpCode.create2, OpCode.createContainer ->
                List.of(created(request.readRequestRecord(CreateRequest::new)));
            case OpCode.createTTL -> List.of(created(request.readRequestRecord(CreateTTLRequest::new)));
            case OpCode.delete ->
                one(request.readRequestRecord(DeleteRequest::new).getPath(), Use.DELETE);
            case OpCode.deleteContainer ->
                one(request.readRequestRecord(DeleteContainerRequest::new).getPath(), Use.DELETE);
            case OpCode.setData ->
                one(request.readRequestRecord(SetDataRequest::new).getPath(), Use.WRITE);
            case OpCode.setACL ->
                one(request.readRequestRecord(SetACLRequest::new).getPath(), Use.SET_ACL);
            case OpCode.reconfig -> one(ZooDefs.CONFIG_NODE, Use.WRITE);
            case OpCode.multi, OpCode.multiRead -> {
                List<Target> targets = new ArrayList<>();
                for (Op operation : request.readRequestRecord(MultiOperationRecord::new)) {
                    targets.add(target(operation));
                }
                yield targets;
            }
            default -> one("/", Use.WRITE);
        };
    }

    private static Target target(Op operation) {
        return switch (operation.getType()) {
            case OpCode.check, OpCode.getData -> new Target(operation.getPath(), Use.READ);
            case OpCode.getChildren -> new Target(operation.getPath(), Use.LIST);
            case OpCode.delete -> new Target(operation.getPath(), Use.DELETE);
            case OpCode.setData -> new Target(operation.getPath(), Use.WRITE);
            default -> created(operation.toRequestRecord());
        };
    }

    private static Target created(Record create) {
        return switch (create) {
            case CreateRequest plain -> created(plain.getPath(), plain.getFlags());
            case CreateTTLRequest timed -> created(timed.getPath(), timed.getFlags());
            default -> new Target("/", Use.WRITE);
        };
    }

    /** A sequential {@code /solr} becomes {@code /solr0000000001}, which is not below {@code /solr}. */
    private static Target created(String path, int flags) {
        boolean isSequential = CreateMode.fromFlag(flags, CreateMode.PERSISTENT).isSequential();
        return new Target(isSequential ? path + "0000000000" : path, Use.CREATE);
    }

    private static List<Target> one(String path, Use use) {
        return List.of(new Target(path, use));
    }
}
