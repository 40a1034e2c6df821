package org.apache.zookeeper.server.quorum;

import io.arkeeper.core.database.Zxid;
import io.arkeeper.member.server.growth.ContainerSweep;
import io.arkeeper.member.server.growth.GrowthGuard;
import io.arkeeper.member.server.hold.AppliedRequest;
import io.arkeeper.member.server.hold.HoldableConnection;
import io.arkeeper.member.server.hold.LeaderSessions;
import io.arkeeper.member.server.hold.LeaderTerm;
import io.arkeeper.member.server.peer.LeaderBacklog;
import io.arkeeper.member.server.peer.MemberDatabase;
import io.arkeeper.member.server.peer.ServerHooks;
import io.arkeeper.member.server.peer.SessionExpiryQueue;
import io.arkeeper.member.server.requests.CheckedPrepRequestProcessor;
import io.arkeeper.member.server.requests.ClientRecorder;
import io.arkeeper.member.server.requests.OrderedSync;
import io.arkeeper.member.server.term.SessionMoves;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException.NoAuthException;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.RequestHeader;
import org.apache.zookeeper.server.ContainerManager;
import org.apache.zookeeper.server.FinalRequestProcessor;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.RequestProcessor;
import org.apache.zookeeper.server.RequestRecord;
import org.apache.zookeeper.server.ResponseCache;
import org.apache.zookeeper.server.ServerCnxn;
import org.apache.zookeeper.server.ServerCnxn.DisconnectReason;
import org.apache.zookeeper.server.ServerStats;
import org.apache.zookeeper.server.ZooKeeperServerListener;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;

/**
 * The leader's server with two request processors replaced: {@link CheckedPrepRequestProcessor} prepares the requests,
 * and {@link OrderedSync} orders the {@code sync} of the leader's own clients.
 *
 * <p>ZooKeeper's {@link LeaderZooKeeperServer} builds the chain of processors in one method, so this class builds the
 * whole chain again. The {@link ContainerManager}, which deletes empty containers, is created here too because it sends
 * its requests to the first of these processors.
 *
 * <p>It is in ZooKeeper's package because the fields for the processors and the processor {@code
 * ToBeAppliedRequestProcessor} are package-private.
 */
final class GuardedLeaderServer extends LeaderZooKeeperServer {

    final SessionMoves moves = new SessionMoves(new LeaderSessions(this));
    private final GuardedPeer peer;
    final ClientRecorder clients;
    final LeaderBacklog backlog;
    private final ServerHooks hooks;
    private Optional<ContainerManager> containers = Optional.empty();

    GuardedLeaderServer(FileTxnSnapLog files, GuardedPeer self) throws IOException {
        super(files, self, self.getZkDb());
        peer = self;
        backlog = new LeaderBacklog(this, self.parts.options().context().heap());
        hooks = new ServerHooks(this, self.parts);
        clients = new ClientRecorder(self.parts.options().recordsClients(), hooks.confinement()::applicationOf);
    }

    @Override
    public ServerStats serverStats() {
        return hooks.stats();
    }

    @Override
    public void createSessionTracker() {
        super.createSessionTracker();
        SessionExpiryQueue.install(
                (LeaderSessionTracker) sessionTracker, getZKDatabase().getSessionWithTimeOuts(), tickTime);
    }

    @Override
    public void loadData() throws IOException, InterruptedException {
        if (getZKDatabase().isInitialized() && (awaitsFirstLeader() || needsNoSnapshot())) {
            // Clients would wait for ZooKeeper's snapshot here. The transaction log has everything.
            setZxid(getZKDatabase().getDataTreeLastProcessedZxid());
        } else {
            super.loadData();
        }
    }

    private boolean needsNoSnapshot() {
        return !peer.parts.options().isStock() && peer.parts.term().hasServed() && !hasNodesOfEndedSessions();
    }

    private boolean awaitsFirstLeader() {
        return peer instanceof AdoptingPeer adopting && adopting.awaitsFirstLeader();
    }

    /** ZooKeeper deletes them without a transaction, so only its snapshot records that. */
    private boolean hasNodesOfEndedSessions() {
        return !getZKDatabase()
                .getSessionWithTimeOuts()
                .keySet()
                .containsAll(getZKDatabase().getSessions());
    }

    @Override
    protected void setupRequestProcessors() {
        RequestProcessor last = new FinalRequestProcessor(this);
        RequestProcessor toBeApplied = hooks.guarded(new Leader.ToBeAppliedRequestProcessor(last, getLeader()));
        commitProcessor =
                new CommitProcessor(toBeApplied, Long.toString(getServerId()), true, getZooKeeperServerListener()) {
                    // The session's reads and pings would wait behind its move, and so for the disk.
                    @Override
                    public void processRequest(Request request) {
                        if (!(request instanceof AppliedRequest)) {
                            super.processRequest(request);
                        }
                    }
                };
        commitProcessor.start();
        ProposalRequestProcessor proposals = new ProposalRequestProcessor(this, commitProcessor);
        proposals.initialize();
        LeaderTerm term = ((GuardedLeader) getLeader()).term();
        prepRequestProcessor = new CheckedPrepRequestProcessor(
                this,
                proposals,
                clients,
                new GrowthGuard(this, peer.parts.options().growth(), InstantSource.system()),
                change -> {
                    backlog.awaitRoom(change);
                    return term.awaitMajority();
                });
        prepRequestProcessor.start();
        firstProcessor = OrderedSync.before(new LeaderRequestProcessor(this, prepRequestProcessor));
        containers = Optional.of(new ContainerManager(
                getZKDatabase(),
                prepRequestProcessor,
                Integer.getInteger("znode.container.checkIntervalMs", (int) TimeUnit.MINUTES.toMillis(1)),
                Integer.getInteger("znode.container.maxPerMinute", 10_000),
                ContainerSweep.neverUsedMillis()));
    }

    @Override
    public void finishSessionInit(ServerCnxn connection, boolean valid) {
        hooks.beginSession(connection, valid, lives -> super.finishSessionInit(connection, lives));
    }

    @Override
    public void processPacket(ServerCnxn connection, RequestHeader header, RequestRecord request) throws IOException {
        if (hooks.admits(connection, header, request)) {
            super.processPacket(connection, header, request);
        }
    }

    /** A client of the leader connects again. */
    @Override
    protected void revalidateSession(ServerCnxn connection, long session, int timeout) throws IOException {
        if (!peer.parts.rules().holdsConnections()) {
            super.revalidateSession(connection, session, timeout);
            return;
        }
        moves.move(session, timeout, peer.getMyId(), () -> {
            try {
                super.revalidateSession(connection, session, timeout);
            } catch (IOException e) {
                connection.close(DisconnectReason.IO_EXCEPTION_IN_SESSION_INIT);
            }
        });
    }

    @Override
    public void submitRequestNow(Request request) {
        if (HoldableConnection.needsLeader(request.type)) {
            moves.beforeOrdered(request.sessionId);
        }
        super.submitRequestNow(hooks.checked(request));
    }

    @Override
    public boolean shouldThrottle(long underWay) {
        return hooks.flood().pauses(underWay) || super.shouldThrottle(underWay);
    }

    @Override
    public void submitRequest(Request request) {
        hooks.flood().begins(request);
        super.submitRequest(request);
    }

    @Override
    public void requestFinished(Request request) {
        hooks.flood().ends(request);
        super.requestFinished(request);
    }

    @Override
    public ResponseCache getReadResponseCache() {
        return hooks.dataCache();
    }

    @Override
    public ResponseCache getGetChildrenResponseCache() {
        return hooks.childrenCache();
    }

    @Override
    public void checkACL(ServerCnxn client, List<ACL> acl, int permission, List<Id> ids, String path, List<ACL> set)
            throws NoAuthException {
        hooks.confinement()
                .checkAcl(acl, permission, ids, path, () -> super.checkACL(client, acl, permission, ids, path, set));
    }

    @Override
    public ZooKeeperServerListener getZooKeeperServerListener() {
        return hooks.listener(super.getZooKeeperServerListener());
    }

    @Override
    public synchronized void startup() {
        ((MemberDatabase) getZKDatabase()).beginTerm(Zxid.epoch(getZxid()), 0);
        super.startup();
        containers.ifPresent(ContainerManager::start);
    }

    @Override
    protected synchronized void shutdownComponents() {
        containers.ifPresent(ContainerManager::stop);
        super.shutdownComponents();
        hooks.stopped();
    }
}
