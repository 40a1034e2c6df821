package io.arkeeper.member.server;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.Failover;
import io.arkeeper.core.MemberExit;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.ServerRole;
import io.arkeeper.core.database.DatabaseState;
import io.arkeeper.core.database.Finding;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.report.ApplyFailure;
import io.arkeeper.member.activity.Activity;
import io.arkeeper.member.activity.Holdings;
import io.arkeeper.member.adopt.MemberAdoption;
import io.arkeeper.member.common.Loop;
import io.arkeeper.member.common.MemberFailure;
import io.arkeeper.member.metrics.Metrics;
import io.arkeeper.member.server.admission.ForeignEnsembles;
import io.arkeeper.member.server.admission.QuorumSecurity;
import io.arkeeper.member.server.clients.ReadThreads;
import io.arkeeper.member.server.files.DatabaseFiles;
import io.arkeeper.member.server.files.NotApplied;
import io.arkeeper.member.server.files.SkippedTransactions;
import io.arkeeper.member.server.internals.ZooKeeperFields;
import io.arkeeper.member.server.limits.ClientAnswerMemory;
import io.arkeeper.member.server.login.DigestScheme;
import io.arkeeper.member.server.login.Superuser;
import io.arkeeper.member.server.peer.MemberDatabase;
import io.arkeeper.member.server.peer.PeerOptions;
import io.arkeeper.member.server.process.ProcessContext;
import io.arkeeper.member.server.stats.SessionHoldings;
import io.arkeeper.member.server.store.ServerFailures;
import io.arkeeper.member.server.watch.CompactWatchManager;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javax.security.sasl.SaslException;
import org.apache.zookeeper.server.PurgeTxnLog;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.admin.AdminServer.AdminServerException;
import org.apache.zookeeper.server.auth.ProviderRegistry;
import org.apache.zookeeper.server.quorum.AdoptingPeer;
import org.apache.zookeeper.server.quorum.GuardedLeader;
import org.apache.zookeeper.server.quorum.GuardedPeer;
import org.apache.zookeeper.server.quorum.Leader;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumPeer.LearnerType;
import org.apache.zookeeper.server.quorum.QuorumPeer.QuorumServer;
import org.apache.zookeeper.server.quorum.QuorumPeer.ServerState;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig.ConfigException;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;
import org.apache.zookeeper.server.quorum.ReadOnlyZooKeeperServer;
import org.apache.zookeeper.server.quorum.Vote;
import org.apache.zookeeper.server.quorum.flexible.QuorumMaj;
import org.apache.zookeeper.server.quorum.flexible.QuorumVerifier;

/**
 * ZooKeeper's quorum peer inside this process.
 *
 * <p>It is started by ZooKeeper's own {@code QuorumPeerMain}, so that every setting means what its documentation says;
 * only the peer itself is ours, see {@link GuardedPeer}.
 */
public final class EmbeddedServer {

    private final Path zooCfg;
    private final InetSocketAddress clients;
    private final Optional<InetAddress> bindAddress;
    private final Metrics metrics;
    private final ForeignEnsembles foreign;
    private final QuorumSecurity security;
    private final Failover failover;
    private final ProcessContext context;
    private final Optional<MemberAdoption> adoption;
    private final Consumer<NotApplied> applyFailed;
    private final Main main = new Main();
    private final Activity activity = new Activity(InstantSource.system(), this::holdings);
    private volatile GuardedPeer peer;
    private volatile boolean stopped;
    private boolean purges = true;
    private boolean recordsClients;
    private volatile Optional<IOException> writeFailure = Optional.empty();

    /**
     * @param zooCfg the configuration file, see {@link io.arkeeper.core.ZooCfg}
     * @param clients where clients connect
     * @param bindAddress the one address that the quorum listens on; empty listens on all
     * @param metrics takes ZooKeeper's metrics
     * @param foreign recognises members of other ensembles, which neither follow nor vote here
     * @param security how it connects to the other members
     * @param failover what it does about a lost leader
     * @param context of this process, once the server runs
     * @param adoption present if it takes over an old ensemble, or has done so
     * @param applyFailed is told if the running server fails to apply a transaction, and must end the process
     */
    public EmbeddedServer(
            Path zooCfg,
            InetSocketAddress clients,
            Optional<InetAddress> bindAddress,
            Metrics metrics,
            ForeignEnsembles foreign,
            QuorumSecurity security,
            Failover failover,
            ProcessContext context,
            Optional<MemberAdoption> adoption,
            Consumer<NotApplied> applyFailed) {
        this.zooCfg = zooCfg;
        this.clients = clients;
        this.bindAddress = bindAddress;
        this.metrics = metrics;
        this.foreign = foreign;
        this.security = security;
        this.failover = failover;
        this.context = context;
        this.adoption = adoption;
        this.applyFailed = applyFailed;
    }

    /** Repeats a recent call to a member's election port, because the member has another address now. */
    public void callAgain(MemberId id) {
        Optional.ofNullable(peer).ifPresent(running -> running.callAgain(id.value()));
    }

    /** Closes the plaintext connections with other members, now that TLS is required. */
    public void shutPlaintext() {
        GuardedPeer running = peer;
        if (running != null) {
            running.parts().admission().shutPlaintext();
        }
    }

    /**
     * Runs the server until it is shut down.
     *
     * @throws MemberFailure where it cannot start: a port is in use, or the database on disk is damaged
     */
    public void run() {
        context.install();
        Superuser.install();
        ZooKeeperFields.resolve();
        if (!context.stockZooKeeper()) {
            CompactWatchManager.install();
            ReadThreads.choose(Runtime.getRuntime().availableProcessors());
        }
        EmbeddedConfig config = new EmbeddedConfig(clients, metrics);
        try {
            config.parse(zooCfg.toString());
        } catch (ConfigException e) {
            throw new MemberFailure(
                    MemberExit.BAD_CONFIGURATION,
                    "ZooKeeper refuses %s (%s); correct the chart's values".formatted(zooCfg, rootMessage(e)),
                    e);
        }
        ProviderRegistry.initialize(); // with those of this file, whatever was asked for in this process before
        DigestScheme.install();
        ClientAnswerMemory.limitMultiRead();
        Loop purge = new Loop("purge", config.purgePeriod(), () -> purge(config));

        try {
            SkippedTransactions.carryOut(files(config));
            if (purges && config.purgePeriod().isPositive()) {
                purge.start();
            }
            activity.start();
            main.runFromConfig(config);
        } catch (BindException e) {
            throw new MemberFailure(
                    MemberExit.PORT_IN_USE,
                    "the client port %s cannot be bound (%s); stop the process that uses it or set clientPort"
                            .formatted(clients, e.getMessage()),
                    e);
        } catch (IOException | AdminServerException e) {
            throw new MemberFailure(MemberExit.UNEXPECTED, "the server could not start (%s)".formatted(e), e);
        } catch (NotApplied e) {
            Optional.ofNullable(peer)
                    .flatMap(GuardedPeer::database)
                    .ifPresent(MemberDatabase::clear); // the process stays
            throw notApplied(e);
        } catch (RuntimeException e) {
            boolean loading = peer != null && !peer.isAlive();
            boolean unreadable = e.getCause() instanceof IOException
                    || (loading
                            && place(files(config))
                                    .isPresent()); // ZooKeeper reports some damage as an unexpected error
            throw unreadable ? unreadable(config, e) : e;
        } finally {
            purge.close();
            activity.close();
            if (peer != null) {
                peer.shutdown(); // where the start failed, its ports are bound already
            }
        }
    }

    private static void purge(EmbeddedConfig config) {
        try {
            purge(config.getDataLogDir().toPath(), config.getDataDir().toPath(), config.getSnapRetainCount());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static MemberFailure notApplied(NotApplied failed) {
        ApplyFailure failure = failed.failure();
        return new MemberFailure(
                MemberExit.DATABASE_UNREADABLE,
                ("%s of its log cannot be applied (%s); nothing was changed. If the other members serve, run"
                                + " 'arkeeper member resync'. If none does, run 'arkeeper recover --skip-transaction %s'")
                        .formatted(
                                failure.transactions(),
                                failure.error(),
                                Zxid.text(failure.zxids().getFirst())),
                failed);
    }

    private static DatabaseFiles files(EmbeddedConfig config) {
        return new DatabaseFiles(
                config.getDataDir().toPath().resolve("version-2"),
                config.getDataLogDir().toPath().resolve("version-2"));
    }

    private static MemberFailure unreadable(EmbeddedConfig config, RuntimeException damage) {
        DatabaseFiles files = files(config);
        return new MemberFailure(
                MemberExit.DATABASE_UNREADABLE,
                ("the database cannot be read: %s. Snapshots are in %s, transaction logs in %s, nothing was changed."
                                + " If the other members serve, run 'arkeeper member resync' to have the leader send a full"
                                + " copy; 'arkeeper member check' lists all damage")
                        .formatted(place(files).orElseGet(() -> rootMessage(damage)), files.snapshots(), files.logs()),
                damage);
    }

    /** Where the damage is, and how far the data is good; empty where the check finds nothing either. */
    private static Optional<String> place(DatabaseFiles files) {
        try {
            DatabaseState state = files.read();
            return state.findings().stream()
                    .filter(finding -> finding.weight() == Finding.Weight.FATAL)
                    .findFirst()
                    .or(state::firstDamage)
                    .map(finding -> "%s at byte %d: %s. It is good up to %s, and its last transaction is %s"
                            .formatted(
                                    path(files, finding.file()),
                                    finding.offset(),
                                    finding.what(),
                                    Zxid.text(state.restorable()),
                                    Zxid.text(state.seen())));
        } catch (IOException e) {
            return Optional.empty(); // then ZooKeeper's own message is used
        }
    }

    private static Path path(DatabaseFiles files, String name) {
        return (name.startsWith("log.") ? files.logs() : files.snapshots()).resolve(name);
    }

    private static String rootMessage(Throwable e) {
        Throwable root = e;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root.getMessage() == null ? root.toString() : root.getMessage();
    }

    /** What clients have asked of it. */
    public Activity activity() {
        return activity;
    }

    private Optional<Holdings> holdings() {
        return Optional.ofNullable(peer)
                .map(QuorumPeer::getActiveServer)
                .filter(ZooKeeperServer::isRunning)
                .map(SessionHoldings::of);
    }

    /** Why a log or snapshot could not be written; the server then ends. */
    public Optional<IOException> writeFailure() {
        return writeFailure;
    }

    /** Deletes the snapshots and logs that are no longer retained, as the server does while it runs. */
    public static void purge(Path logDir, Path dataDir, int retain) throws IOException {
        PurgeTxnLog.purge(logDir.toFile(), dataDir.toFile(), retain);
    }

    /** Ends {@link #run()} cleanly: clients are disconnected, the log is flushed. */
    public void shutdown() {
        stopped = true;
        GuardedPeer running = peer;
        if (running != null && running.isAlive()) {
            running.shutdown();
        } // one that is still starting looks at `stopped` itself: half-made, it cannot be shut down
    }

    /** Whether the peer's thread ended within the time. */
    public boolean awaitEnd(long millis) throws InterruptedException {
        GuardedPeer running = peer;
        if (running == null) {
            return true;
        }
        running.join(millis);
        return !running.isAlive();
    }

    /** Whether the peer's thread lives. It does from the moment the database is loaded. */
    public boolean isAlive() {
        GuardedPeer running = peer;
        return running != null && running.isAlive();
    }

    /** What the server does now; empty before its database is loaded. */
    public Optional<ServerView> view() {
        GuardedPeer running = peer;
        return running == null || !running.isAlive() ? Optional.empty() : Optional.of(view(running));
    }

    /** Empty unless this server serves. */
    public Optional<StoredTree> tree() {
        GuardedPeer running = peer;
        ZooKeeperServer server = running == null ? null : running.getActiveServer();
        if (!serves(server)) {
            return Optional.empty();
        }
        return Optional.of(new StoredTree(
                server.getZKDatabase().getDataTree(),
                running.getPeerState() == ServerState.LEADING,
                () -> serves(server) && server.equals(running.getActiveServer())));
    }

    private static boolean serves(ZooKeeperServer server) {
        return server != null && server.isRunning() && !(server instanceof ReadOnlyZooKeeperServer);
    }

    private static ServerView view(GuardedPeer peer) {
        Optional.ofNullable(peer.getActiveServer()).ifPresent(peer.parts().applyThread()::check);
        ZooKeeperServer server = peer.getActiveServer();
        boolean serving = serves(server);
        return new ServerView(
                role(peer),
                leader(peer),
                serving,
                epoch(peer),
                server == null ? OptionalLong.empty() : zxid(server.getLastProcessedZxid()),
                config(peer.getQuorumVerifier()),
                server == null || server.getServerCnxnFactory() == null
                        ? 0
                        : server.getServerCnxnFactory().getNumAliveConnections(),
                server == null ? 0 : server.getZKDatabase().getNodeCount(),
                peer.database().orElseThrow().differsSince());
    }

    /** FileTxnSnapLog's restore of an empty disk says -1 until the leader has sent everything. */
    private static OptionalLong zxid(long last) {
        return last < 0 ? OptionalLong.empty() : OptionalLong.of(last);
    }

    /** Switches ZooKeeper's own purge off. Call it before {@link #run()}. */
    public void leavePurgeToCaller() {
        purges = false;
    }

    /** Has the log name the clients of changes while this server leads. Call it before {@link #run()}. */
    public void recordClients() {
        recordsClients = true;
    }

    /** Empty unless this server leads and serves. */
    public Optional<LeaderTerm> term() {
        return Optional.ofNullable(peer)
                .map(running -> running.leader)
                .filter(GuardedLeader.class::isInstance)
                .<LeaderTerm>map(leader -> new EmbeddedTerm((GuardedLeader) leader, clients))
                .filter(LeaderTerm::leads);
    }

    /** See {@link LeaderTerm#predecessors()}. */
    public List<String> predecessors() {
        return Optional.ofNullable(peer)
                .map(QuorumPeer::getActiveServer)
                .map(EmbeddedTerm::predecessors)
                .orElse(List.of());
    }

    /** Whether this server leads and serves. */
    public boolean leads() {
        GuardedPeer running = peer;
        return running != null
                && running.leader != null
                && view().filter(ServerView::serving).isPresent();
    }

    /**
     * What the leader knows; empty where this server does not lead, or does not serve yet.
     *
     * @param asked the members to look for among the followers
     */
    public Optional<LeaderView> leading(Collection<MemberId> asked) {
        GuardedPeer running = peer;
        Leader leader = running == null ? null : running.leader;
        if (leader == null || !view().filter(ServerView::serving).isPresent()) {
            return Optional.empty();
        }
        QuorumVerifier committed = running.getQuorumVerifier();
        QuorumVerifier lastSeen = running.getLastSeenQuorumVerifier();
        return Optional.of(new LeaderView(
                config(committed),
                lastSeen != null && lastSeen.getVersion() > committed.getVersion(),
                epoch(running),
                asked.stream()
                        .filter(id -> id.value() != running.getMyId() && leader.isQuorumSynced(only(id)))
                        .collect(Collectors.toSet())));
    }

    /** A configuration with one voter. The leader tells which configurations are synced, not which members. */
    private static QuorumVerifier only(MemberId id) {
        InetSocketAddress nowhere = InetSocketAddress.createUnresolved("nowhere.invalid", 1);
        return new QuorumMaj(Map.of(
                (long) id.value(), new QuorumServer(id.value(), nowhere, nowhere, nowhere, LearnerType.PARTICIPANT)));
    }

    private static ServerRole role(QuorumPeer peer) {
        return switch (peer.getPeerState()) {
            case LEADING -> ServerRole.LEADER;
            case FOLLOWING -> ServerRole.FOLLOWER;
            case OBSERVING -> ServerRole.OBSERVER;
            case LOOKING -> ServerRole.LOOKING;
        };
    }

    private static Optional<MemberId> leader(QuorumPeer peer) {
        Vote vote = peer.getCurrentVote();
        return peer.getPeerState() == ServerState.LOOKING || vote == null || vote.getId() < 1
                ? Optional.empty()
                : Optional.of(new MemberId(Math.toIntExact(vote.getId())));
    }

    private static OptionalLong epoch(QuorumPeer peer) {
        try {
            long epoch = peer.getCurrentEpoch();
            return epoch < 0 ? OptionalLong.empty() : OptionalLong.of(epoch);
        } catch (IOException e) {
            return OptionalLong.empty(); // not written yet
        }
    }

    private static EnsembleConfig config(QuorumVerifier verifier) {
        return EnsembleConfig.parse(verifier.getVersion(), verifier.toString());
    }

    private final class Failures implements ServerFailures {

        /** Called by a thread that the shutdown waits for. */
        @Override
        public void writeFailed(IOException failure) {
            writeFailure = Optional.of(failure);
            Thread.ofPlatform().daemon().name("end-after-failed-write").start(EmbeddedServer.this::shutdown);
        }

        /** Before the peer's thread starts, {@link #run()} ends with the failure. */
        @Override
        public void applyFailed(NotApplied failure) {
            if (peer.getState() != Thread.State.NEW && writeFailure.isEmpty()) {
                applyFailed.accept(failure);
            }
        }
    }

    private final class Main extends QuorumPeerMain {
        @Override
        protected QuorumPeer getQuorumPeer() throws SaslException {
            PeerOptions own = new PeerOptions(
                    bindAddress,
                    foreign,
                    security,
                    failover,
                    context,
                    recordsClients,
                    activity.inbox(),
                    new Failures(),
                    () -> stopped);
            peer = adoption.isPresent() ? new AdoptingPeer(adoption.get(), own) : new GuardedPeer(own);
            return peer;
        }
    }
}
