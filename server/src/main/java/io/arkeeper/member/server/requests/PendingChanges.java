package io.arkeeper.member.server.requests;

import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.EphemeralType;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.ServerAccess;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.txn.CreateContainerTxn;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.SetACLTxn;

/**
 * Corrects ZooKeeper's records of the changes in flight where they differ from what the tree will hold. The leader checks later
 * requests against these records. Each record of a znode is copied from the one before, so a wrong one lasts for as long as
 * changes of that znode overlap.
 */
final class PendingChanges {

    private PendingChanges() {}

    /** Call it after ZooKeeper has prepared a change, or one operation of a {@code multi}, without an error. */
    static void correct(ZooKeeperServer server, Request request) {
        long zxid = request.getHdr().getZxid();
        if (request.type == OpCode.closeSession) {
            // ZooKeeper still counts the session's ephemeral nodes as children.
            for (String deleted : ServerAccess.pendingDeletions(server, zxid)) {
                ServerAccess.removePendingChild(server, zxid, deleted.substring(0, deleted.lastIndexOf('/')));
            }
        }
        switch (request.getTxn()) {
            // The root has two records, and ZooKeeper checks changes of its children against the other one.
            case SetACLTxn set
            when set.getPath().equals("/") -> ServerAccess.setPendingAcl(server, zxid, "", set.getAcl());
            // The record has the kind that the request's flags name, and the tree the kind that its type names.
            case CreateTxn create
            when !create.getEphemeral() -> ServerAccess.setPendingOwner(server, create.getPath(), 0);
            case CreateContainerTxn create ->
                ServerAccess.setPendingOwner(server, create.getPath(), EphemeralType.CONTAINER_EPHEMERAL_OWNER);
            case null, default -> {}
        }
    }
}
