package io.arkeeper.member.server;

import io.arkeeper.core.MemberExit;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.database.SnapshotContent;
import io.arkeeper.core.report.ApplicationsReport;
import io.arkeeper.core.report.ClientCertificate;
import io.arkeeper.core.report.EarlierLogins;
import io.arkeeper.core.report.LoadReport;
import io.arkeeper.core.report.TreeSize;
import io.arkeeper.member.activity.Activity;
import io.arkeeper.member.activity.Holdings;
import io.arkeeper.member.common.DiskFailures;
import io.arkeeper.member.common.Loop;
import io.arkeeper.member.common.MemberFailure;
import io.arkeeper.member.internals.ZooKeeperFields;
import io.arkeeper.member.server.clients.RequestThreads;
import io.arkeeper.member.server.election.FailoverRules;
import io.arkeeper.member.server.election.VoteGuard;
import io.arkeeper.member.server.growth.GrowthByPath;
import io.arkeeper.member.server.growth.GrowthLimits;
import io.arkeeper.member.server.limits.ClientAnswerMemory;
import io.arkeeper.member.server.login.DigestScheme;
import io.arkeeper.member.server.login.SaslScheme;
import io.arkeeper.member.server.login.Superuser;
import io.arkeeper.member.server.peer.MemberDatabase;
import io.arkeeper.member.server.peer.PeerOptions;
import io.arkeeper.member.server.process.PodCpus;
import io.arkeeper.member.server.stats.SessionHoldings;
import io.arkeeper.member.server.store.AccountedTree;
import io.arkeeper.member.server.watch.CompactWatchManager;
import io.arkeeper.member.storage.DatabaseFiles;
import io.arkeeper.member.storage.DatabaseRewrite;
import io.arkeeper.member.storage.NotApplied;
import io.arkeeper.member.storage.OldFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.security.sasl.SaslException;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.admin.AdminServer.AdminServerException;
import org.apache.zookeeper.server.auth.ProviderRegistry;
import org.apache.zookeeper.server.quorum.AdoptingPeer;
import org.apache.zookeeper.server.quorum.GuardedLeader;
import org.apache.zookeeper.server.quorum.GuardedPeer;
import org.apache.zookeeper.server.quorum.LeaderZooKeeperServer;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig.ConfigException;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

/**
 * ZooKeeper's quorum peer inside this process.
 *
 * <p>It is started by ZooKeeper's own {@code QuorumPeerMain}, so that every setting means what its documentation says;
 * only the peer itself is ours, see {@link GuardedPeer}.
 *
 * <p>One thread calls {@link #run()}, once, and only that thread writes {@code peer}. Any thread may call the other
 * methods at any time. This class has no lock, but the views may wait for one of ZooKeeper's. A peer that is still
 * starting cannot be shut down, so {@link #shutdown()} sets {@code stopped} first, and the peer checks that itself.
 */
public final class EmbeddedServer {

    private static final Duration FIRST_PURGE_POLL_INTERVAL = Duration.ofMillis(200);

    private final ServerOptions options;
    private final GrowthLimits growth;
    private final Main main = new Main();
    private final Activity activity = new Activity(InstantSource.system(), this::holdings);
    private final FatalFailures failures;
    private volatile GuardedPeer peer;
    private volatile boolean stopped;
    private boolean hasPurged; // only the thread of the purge uses it

    public EmbeddedServer(ServerOptions options) {
        this.options = options;
        this.failures = new FatalFailures(main, options.applyFailed());
        this.growth = new GrowthLimits(
                options.context().heap().shares(),
                options.maxStoredBytes(),
                options.context().overloads(),
                new GrowthByPath(),
                options.context().confinement());
    }

    /** Repeats a recent call to a member's election port, because the member has another address now. */
    public void callAgain(MemberId id) {
        Optional.ofNullable(peer).ifPresent(running -> running.callAgain(id.value()));
    }

    /** Call it when the {@link VoteGuard} has learnt something that no vote has told it. */
    public void recountVotes() {
        Optional.ofNullable(peer).ifPresent(GuardedPeer::recountVotes);
    }

    /** Closes the plaintext connections with other members, now that TLS is required. */
    public void shutPlaintext() {
        Optional.ofNullable(peer)
                .ifPresent(running -> running.parts().admission().shutPlaintext());
    }

    /**
     * Runs the server until it is shut down.
     *
     * @throws MemberFailure where it cannot start: a port is in use, or the database on disk is damaged
     */
    public void run() {
        options.context().install();
        Superuser.install();
        ZooKeeperFields.resolve();
        if (!options.context().stockZooKeeper()) {
            CompactWatchManager.install();
        }
        RequestThreads.choose(PodCpus.of(System.getenv()), options.context().stockZooKeeper());
        EmbeddedConfig config = new EmbeddedConfig(options.clients(), options.metrics());
        try {
            config.parse(options.zooCfg().toString());
        } catch (ConfigException e) {
            if (e.getCause() instanceof IOException error) {
                throw DiskFailures.of(options.zooCfg(), error);
            }
            throw new MemberFailure(
                    MemberExit.BAD_CONFIGURATION,
                    "ZooKeeper refuses %s (%s); correct the chart's values"
                            .formatted(options.zooCfg(), DamageDiagnosis.rootMessage(e)),
                    e);
        }
        ProviderRegistry.initialize(); // with those of this file, whatever was asked for in this process before
        DigestScheme.install();
        SaslScheme.install();
        ClientAnswerMemory.limitMultiRead();

        DatabaseFiles files = DatabaseFiles.in(
                config.getDataDir().toPath(), config.getDataLogDir().toPath());
        Loop purge = new Loop(
                "purge",
                () -> hasPurged ? config.purgePeriod() : FIRST_PURGE_POLL_INTERVAL,
                () -> purge(files, config.getSnapRetainCount()));
        try {
            rewrite(files);
            if (!options.isLogArchived() && config.purgePeriod().isPositive()) {
                purge.start();
            }
            activity.start();
            main.runFromConfig(config);
            if (failures.damage().isPresent()) {
                throw failures.damage().get();
            }
        } catch (BindException e) {
            throw new MemberFailure(
                    MemberExit.PORT_IN_USE,
                    "the client port %s cannot be bound (%s); stop the process that uses it or set clientPort"
                            .formatted(options.clients(), e.getMessage()),
                    e);
        } catch (IOException | AdminServerException e) {
            throw DamageDiagnosis.unreadable(files, e, true)
                    .orElseGet(() -> new MemberFailure(
                            MemberExit.UNEXPECTED, "the server could not start (%s)".formatted(e), e));
        } catch (NotApplied e) { // the process stays, so the heap is freed
            Optional.ofNullable(peer).flatMap(GuardedPeer::database).ifPresent(MemberDatabase::clear);
            throw DamageDiagnosis.notApplied(e);
        } catch (RuntimeException e) {
            Optional<MemberFailure> unreadable = DamageDiagnosis.unreadable(files, e, peer != null && !peer.isAlive());
            throw unreadable.isPresent() ? unreadable.get() : e;
        } finally {
            purge.close();
            activity.close();
            if (peer != null) {
                peer.shutdown(); // where the start failed, its ports are bound already
            }
        }
    }

    /** The second attempt follows a verdict, so a read error that the first one met has passed by then, or is damage. */
    private static void rewrite(DatabaseFiles files) {
        try {
            try {
                DatabaseRewrite.carryOut(files);
            } catch (IOException e) {
                files.awaitVerdict();
                DatabaseRewrite.carryOut(files);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Empty before it is loaded, and after the server has ended. */
    public Optional<LiveDatabase> database() {
        return runningPeer().map(LiveDatabase::new);
    }

    /** What a server that has run and ended still has in its memory. */
    public Optional<LiveDatabase> endedDatabase() {
        return Optional.ofNullable(peer)
                .filter(ended -> ended.getState() == Thread.State.TERMINATED)
                .map(LiveDatabase::new);
    }

    /** Whether the database was loaded. Nothing is deleted before that, so one that is refused stays as it is. */
    public boolean isLoaded() {
        return runningPeer().isPresent();
    }

    private void purge(DatabaseFiles files, int retainedSnapshots) {
        try {
            if (isLoaded()) {
                OldFiles old = new OldFiles(files);
                Optional<SnapshotContent> loaded = peer.files().loadedSnapshot();
                if (!hasPurged && loaded.isPresent()) {
                    old.trust(loaded.get());
                }
                hasPurged = true;
                old.purge(retainedSnapshots);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Optional<ZooKeeperServer> servingServer() {
        return runningPeer().flatMap(GuardedPeer::servingServer);
    }

    /** Empty unless this server serves. */
    public Optional<AdminReports> adminReports() {
        return servingServer().map(AdminReports::new);
    }

    /** What clients have asked of it. */
    public Activity activity() {
        return activity;
    }

    private Optional<Holdings> holdings() {
        return servingServer()
                .map(server -> SessionHoldings.of(server, options.context().confinement()));
    }

    /** The time within which a write of the log must end, if the current one has not. */
    public Optional<Duration> stalledDisk() {
        return runningPeer()
                .map(running -> running.parts().rules())
                .filter(FailoverRules::hasStalledDisk)
                .map(FailoverRules::syncTime);
    }

    /** See {@link FailoverRules#syncTime}. */
    public Optional<Duration> syncTime() {
        return runningPeer().map(running -> running.parts().rules().syncTime());
    }

    /** Why a log or snapshot could not be written; the server then ends. */
    public Optional<IOException> writeFailure() {
        return failures.writeFailure();
    }

    /** Present if a thread that the server needs has ended; the server then ends. */
    public Optional<MemberFailure> threadFailure() {
        return failures.threadFailure();
    }

    /** Ends {@link #run()} cleanly: clients are disconnected, the log is flushed. */
    public void shutdown() {
        stopped = true;
        runningPeer().ifPresent(GuardedPeer::shutdown);
    }

    private Optional<GuardedPeer> runningPeer() {
        return Optional.ofNullable(peer).filter(Thread::isAlive);
    }

    /** Whether the peer's thread ended within the time. It does not wait for a start, which holds the lock that a join needs. */
    public boolean awaitEnd(long millis) throws InterruptedException {
        GuardedPeer running = peer;
        if (running == null || !running.isAlive()) {
            return true;
        }
        running.join(millis);
        return !running.isAlive();
    }

    /** What the server does now; empty before its database is loaded. */
    public Optional<ServerView> view() {
        runningPeer().ifPresent(running -> {
            running.parts().threads().check(running);
            running.servingServer().ifPresent(running.parts().threads()::check);
        });
        return runningPeer().map(ServerViews::of);
    }

    /** Empty before its database is loaded. */
    public Optional<LoadReport> load() {
        return accountedTree()
                .map(tree ->
                        LoadReports.of(tree, growth, Optional.ofNullable(peer).map(QuorumPeer::getActiveServer)));
    }

    /** The part of {@link #load} that costs nothing. */
    public Optional<TreeSize> size() {
        return accountedTree().map(tree -> LoadReports.size(tree, growth));
    }

    private Optional<AccountedTree> accountedTree() {
        return runningPeer().flatMap(GuardedPeer::database).map(MemberDatabase::tree);
    }

    /** Empty unless this server serves. */
    public Optional<ApplicationsReport> applications() {
        return servingServer().map(_ -> ApplicationReports.of(peer, options.context()));
    }

    /** Empty unless this server serves. */
    public List<ClientCertificate> clientCertificates(String ensemble, Instant now) {
        return servingServer()
                .map(_ -> new ConnectedCertificates(ensemble, now).of(peer))
                .orElse(List.of());
    }

    /** Empty unless this server serves. */
    public Optional<EarlierLogins> earlierLogins() {
        return servingServer().map(_ -> ApplicationReports.earlierLogins(peer, options.context()));
    }

    /** Empty unless this server serves. */
    public Optional<StoredTree> tree() {
        return servingServer()
                .map(server -> new StoredTree(
                        server.getZKDatabase().getDataTree(),
                        server instanceof LeaderZooKeeperServer,
                        () -> servingServer().filter(server::equals).isPresent()));
    }

    /** Empty unless this server leads and serves. */
    public Optional<Leadership> term() {
        return servingLeader().map(leader -> new EmbeddedLeadership(peer, leader, options.clients()));
    }

    /** Empty unless this server leads and serves. */
    public Optional<LeaderProgress> progress() {
        return servingLeader().map(leader -> new LeaderProgress(peer, leader));
    }

    private Optional<GuardedLeader> servingLeader() {
        return servingServer().filter(LeaderZooKeeperServer.class::isInstance).map(server ->
                (GuardedLeader) ((LeaderZooKeeperServer) server).getLeader());
    }

    /** See {@link Leadership#predecessors()}. */
    public List<String> predecessors() {
        return runningPeer()
                .map(QuorumPeer::getActiveServer)
                .map(EmbeddedLeadership::predecessors)
                .orElse(List.of());
    }

    /** The same, but empty unless this server serves. It waits for no lock. */
    public List<String> replacedEnsembles() {
        return servingServer().map(EmbeddedLeadership::predecessors).orElse(List.of());
    }

    /** Whether this server leads and serves. */
    public boolean leads() {
        return servingLeader().isPresent();
    }

    /**
     * What the leader knows; empty where this server does not lead, or does not serve yet.
     *
     * @param asked the members to look for among the followers
     */
    public Optional<LeaderView> leading(Collection<MemberId> asked) {
        return servingLeader().map(leader -> ServerViews.ofLeader(peer, leader, asked));
    }

    private final class Main extends QuorumPeerMain implements FatalFailures.Server {

        @Override
        public boolean hasStarted() {
            return peer.getState() != Thread.State.NEW;
        }

        @Override
        public boolean isStopped() {
            return stopped;
        }

        @Override
        public void shutdown() {
            EmbeddedServer.this.shutdown();
        }

        @Override
        protected QuorumPeer getQuorumPeer() throws SaslException {
            PeerOptions own = new PeerOptions(
                    options.bindAddress(),
                    options.foreign(),
                    options.votes(),
                    options.security(),
                    options.failover(),
                    options.context(),
                    growth,
                    options.volume(),
                    options.isLogArchived(),
                    activity.inbox(),
                    failures,
                    this::isStopped);
            peer = options.adoption().isPresent()
                    ? new AdoptingPeer(options.adoption().get(), own)
                    : new GuardedPeer(own);
            return peer;
        }
    }

    /** The schemes that an ACL may have besides {@code world}. */
    public static List<String> aclSchemes() {
        return Stream.of(ProviderRegistry.listProviders().split("[ ,]+"))
                .filter(scheme -> !(ProviderRegistry.getProvider(scheme) instanceof SaslScheme) || SaslScheme.isOn())
                .sorted()
                .toList();
    }
}
