package io.arkeeper.member.server.requests;

import io.arkeeper.member.internals.LabelledCounter;
import io.arkeeper.member.server.growth.GrowthGuard;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.jute.Record;
import org.apache.zookeeper.DeleteContainerRequest;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.common.Time;
import org.apache.zookeeper.metrics.CounterSet;
import org.apache.zookeeper.proto.CreateTTLRequest;
import org.apache.zookeeper.server.PrepRequestProcessor;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.RequestProcessor;
import org.apache.zookeeper.server.RequestProcessor.RequestProcessorException;
import org.apache.zookeeper.server.ServerAccess;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.txn.ErrorTxn;
import org.apache.zookeeper.txn.TxnHeader;

/**
 * Prepares requests in the leader. It lets the {@link GrowthGuard}, its sweep and {@link CounterEnd} refuse a change, gives a request
 * that cannot be read a zxid of its own, and counts changes that the client is not authorized to make. {@link PendingChanges} corrects
 * ZooKeeper's records of the changes in flight, and {@link DigestPrediction} replaces its digests.
 *
 * <p>ZooKeeper's {@link PrepRequestProcessor} gives the error of an unreadable request the zxid of the transaction before it.
 * Followers then have two transactions with the same zxid, and end their process when the leader commits the other one.
 * A single malformed request could cost the ensemble its quorum.
 *
 * <p>A member answers malformed requests of its own clients itself, see {@link ReadableRequests}. This class covers
 * requests that learners without that check forward to the leader.
 */
public final class CheckedPrepRequestProcessor extends PrepRequestProcessor {

    private final ZooKeeperServer server;
    private final RequestProcessor next;
    private final ClientRecorder clients;
    private final GrowthGuard growth;
    private final CounterEnd counterEnd;
    private final Predicate<Request> awaitTurn;
    private final ReadableRequests readable = new ReadableRequests();
    private final CounterSet unauthorized =
            LabelledCounter.of("arkeeper_unauthorized_requests_total", ReadableRequests.changes());

    private boolean hasTermEnded;

    /**
     * @param awaitTurn returns true when this change may be proposed, and false when the term has ended. That request and all later ones are
     *     then dropped, as ZooKeeper's shutdown drops those that are queued
     */
    public CheckedPrepRequestProcessor(
            ZooKeeperServer server,
            RequestProcessor next,
            ClientRecorder clients,
            GrowthGuard growth,
            Predicate<Request> awaitTurn) {
        super(server, new DigestPrediction(server, next));
        this.clients = clients;
        this.growth = growth;
        this.counterEnd = new CounterEnd(server);
        this.awaitTurn = awaitTurn;
        this.server = server;
        this.next = next;
    }

    @Override
    protected void pRequest2Txn(int type, long zxid, Request request, Record record)
            throws KeeperException, IOException, RequestProcessorException {
        if (request.getHdr() == null) { // a refusal is a transaction too
            request.setHdr(new TxnHeader(request.sessionId, request.cxid, zxid, Time.currentWallTime(), type));
        }
        if (record instanceof CreateTTLRequest create && create.getTtl() < 0) {
            // ZooKeeper checks this only if the flags ask for a time to live, but no tree can apply the transaction.
            throw new KeeperException.BadArgumentsException(create.getPath());
        }
        if (record instanceof DeleteContainerRequest deletion) {
            growth.sweep().requireDue(request, deletion.getPath());
        }
        int version = GuardedWrites.before(server, request, record);
        try {
            growth.prepare(request, record, () -> {
                super.pRequest2Txn(type, zxid, request, record);
                PendingChanges.correct(server, request);
                counterEnd.check(request, record);
            });
        } catch (KeeperException | RuntimeException e) {
            // ZooKeeper takes back only a multi, only after a KeeperException, and can then lose an earlier change's
            // record.
            ServerAccess.takeBack(server, request);
            throw e;
        }
        GuardedWrites.after(server, request, version);
        CounterAdvance.after(server, request);
    }

    /**
     * The ping of an idle client does not queue behind a change that waits for room, which would cost the client its connection.
     * ZooKeeper only checks the session of a ping, and any thread may do that.
     */
    @Override
    public void processRequest(Request request) {
        if (request.type != OpCode.ping || request.cnxn == null || request.cnxn.getOutstandingRequests() > 0) {
            super.processRequest(request);
            return;
        }
        try {
            request.prepStartTime = Time.currentElapsedTime();
            super.pRequest(request);
        } catch (RequestProcessorException e) {
            throw new IllegalStateException("only a proposal can fail, and a ping is not proposed", e);
        }
    }

    @Override
    protected void pRequest(Request request) throws RequestProcessorException {
        prepare(request);
        for (Optional<Request> deletion = growth.sweep().nextDeletion();
                deletion.isPresent() && !hasTermEnded;
                deletion = growth.sweep().nextDeletion()) {
            deletion.get().prepStartTime = Time.currentElapsedTime(); // for ZooKeeper's metric
            prepare(deletion.get());
        }
    }

    private void prepare(Request request) throws RequestProcessorException {
        if (hasTermEnded || (request.isQuorum() && !awaitTurn.test(request))) {
            hasTermEnded = true;
            return;
        }
        if (request.isThrottled() || readable.isReadable(request)) {
            clients.before(request, server, next);
            super.pRequest(request);
            if (request.getException() instanceof KeeperException.NoAuthException) {
                unauthorized.inc(Request.op2String(request.type));
            }
            return;
        }
        request.setHdr(new TxnHeader(
                request.sessionId, request.cxid, ServerAccess.nextZxid(server), Time.currentWallTime(), OpCode.error));
        request.setTxn(new ErrorTxn(Code.MARSHALLINGERROR.intValue()));
        request.zxid = server.getZxid();
        next.processRequest(request);
    }
}
