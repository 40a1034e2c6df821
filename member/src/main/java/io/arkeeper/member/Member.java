package io.arkeeper.member;

import io.arkeeper.core.Cause;
import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberExit;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.Obstacle;
import io.arkeeper.core.Seat;
import io.arkeeper.core.SeatDifferences;
import io.arkeeper.core.Topology;
import io.arkeeper.core.Verdict;
import io.arkeeper.core.disk.DiskContent;
import io.arkeeper.core.disk.DiskFinding;
import io.arkeeper.core.disk.DiskSpace;
import io.arkeeper.core.disk.Ownership;
import io.arkeeper.core.forming.Forming;
import io.arkeeper.core.membership.MembershipStep.Change;
import io.arkeeper.core.membership.Scale;
import io.arkeeper.core.report.ApplyFailure;
import io.arkeeper.core.report.DiskUsage;
import io.arkeeper.member.activity.Activity;
import io.arkeeper.member.adopt.MemberAdoption;
import io.arkeeper.member.auth.MemberAuth;
import io.arkeeper.member.backup.Archiver;
import io.arkeeper.member.chroot.ChrootLoop;
import io.arkeeper.member.common.MemberFailure;
import io.arkeeper.member.config.BindAddresses;
import io.arkeeper.member.config.ChrootsFile;
import io.arkeeper.member.config.MemberSettings;
import io.arkeeper.member.config.WantedTopology;
import io.arkeeper.member.disk.DiskFailures;
import io.arkeeper.member.disk.FenceFile;
import io.arkeeper.member.disk.MemberDisk;
import io.arkeeper.member.log.Logging;
import io.arkeeper.member.membership.LeaderLoop;
import io.arkeeper.member.membership.MembershipReport;
import io.arkeeper.member.membership.PerformedChange;
import io.arkeeper.member.membership.PodReadiness;
import io.arkeeper.member.membership.UnreachableMembers;
import io.arkeeper.member.membership.WantedReplicas;
import io.arkeeper.member.metrics.AuthMetrics;
import io.arkeeper.member.metrics.DiskMetrics;
import io.arkeeper.member.metrics.Metrics;
import io.arkeeper.member.metrics.SuperuserMetrics;
import io.arkeeper.member.metrics.TlsMetrics;
import io.arkeeper.member.peers.PeerLocator;
import io.arkeeper.member.peers.PeerQuestions;
import io.arkeeper.member.peers.PeerReport;
import io.arkeeper.member.peers.PeerTls;
import io.arkeeper.member.repair.OrderExecution;
import io.arkeeper.member.repair.PodFence;
import io.arkeeper.member.repair.Repair;
import io.arkeeper.member.repair.RestoreExecution;
import io.arkeeper.member.running.ApplyFailures;
import io.arkeeper.member.running.DiskWatch;
import io.arkeeper.member.running.EnsembleIdRecorder;
import io.arkeeper.member.running.ForeignEnsembleLookup;
import io.arkeeper.member.running.LeaderIdentity;
import io.arkeeper.member.running.MemberBackup;
import io.arkeeper.member.running.SeatRelease;
import io.arkeeper.member.running.ServerWatch;
import io.arkeeper.member.server.AuthKeys;
import io.arkeeper.member.server.EmbeddedServer;
import io.arkeeper.member.server.ServerView;
import io.arkeeper.member.server.StoredTree;
import io.arkeeper.member.server.TlsKeys;
import io.arkeeper.member.server.admin.IdentityNode;
import io.arkeeper.member.server.admin.PathMaker;
import io.arkeeper.member.server.admin.Reconfigurer;
import io.arkeeper.member.server.admin.RefusedRequest;
import io.arkeeper.member.server.admin.TrialWrite;
import io.arkeeper.member.server.admin.UserSessions;
import io.arkeeper.member.server.admission.QuorumSecurity;
import io.arkeeper.member.server.files.NotApplied;
import io.arkeeper.member.server.process.ProcessContext;
import io.arkeeper.member.start.AdoptionStart;
import io.arkeeper.member.start.DiskExamination;
import io.arkeeper.member.start.InitialConfiguration;
import io.arkeeper.member.start.OwnName;
import io.arkeeper.member.status.CurrentStatus;
import io.arkeeper.member.status.Health;
import io.arkeeper.member.status.LeaderLag;
import io.arkeeper.member.status.MemberState;
import io.arkeeper.member.status.MemberStatus;
import io.arkeeper.member.status.StateMetrics;
import io.arkeeper.member.status.StopRequest;
import io.arkeeper.member.superuser.SuperuserSessions;
import io.arkeeper.member.tls.MemberTls;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One member from start to stop. {@link #run()} has the phases in their order.
 *
 * <p>It only acts; {@link Ownership} and {@link Forming} decide. Each phase is a class of its own: {@link
 * DiskExamination}, {@link InitialConfiguration}, {@link ServerWatch}, {@link SeatRelease}.
 */
public final class Member {

    private static final Logger LOG = LoggerFactory.getLogger(Member.class);

    private static final Duration LOOK_FOR_NAME = Duration.ofMillis(100);
    private static final Duration SETTLED = Duration.ofSeconds(3); // after it started to serve

    private final MemberSettings settings;
    private final BindAddresses ports;
    private final WantedTopology topology;
    private final Metrics metrics;
    private final Optional<MemberTls> tls;
    private final MemberAuth auth;
    private final SuperuserSessions superusers;
    private final PeerQuestions questions;
    private final PeerLocator locator;
    private final Function<String, Scale> scales;
    private final SeatRelease seatRelease;
    private final AdoptionStart adoption;
    private final Consumer<Change> events;
    private final RandomGenerator random;
    private final ApplyFailures applyFailures;
    private final UnreachableMembers unreachable;
    private final PodFence fence;
    private final CurrentStatus status = new CurrentStatus();
    private final StopRequest stop = new StopRequest();
    private final AtomicBoolean leaving = new AtomicBoolean();
    private volatile Optional<MemberDisk> disk = Optional.empty();
    private volatile Optional<EmbeddedServer> server = Optional.empty();
    private volatile Optional<LeaderLoop> leaderLoop = Optional.empty();
    private volatile Optional<MemberBackup> backup = Optional.empty();
    private volatile Optional<DiskSpace> fullVolume = Optional.empty();
    private volatile Optional<String> foreign = Optional.empty();

    /**
     * @param metrics takes ZooKeeper's metrics
     * @param scales asks Kubernetes how many pods a StatefulSet wants
     * @param events is told of each change of the membership that this member made
     * @param pods takes unreachable members out of the Services, with {@code rbac.markUnreachable}
     * @param random creates ids of ensembles, and tickets; must be unpredictable
     */
    public Member(
            MemberSettings settings,
            Metrics metrics,
            Function<String, Scale> scales,
            Consumer<Change> events,
            PodReadiness pods,
            RandomGenerator random) {
        this.scales = scales;
        this.events = events;
        this.random = random;
        this.settings = settings;
        this.ports = new BindAddresses(settings);
        this.topology = new WantedTopology(settings);
        this.metrics = metrics;
        this.applyFailures = new ApplyFailures(metrics);
        this.tls = MemberTls.open(settings, InstantSource.system());
        this.auth = MemberAuth.open(settings.auth());
        this.superusers =
                new SuperuserSessions(settings.identity().toString(), System::nanoTime, random, Logging.superuser());
        this.questions =
                new PeerQuestions(settings.identity(), settings.topology(), tls.map(Function.<PeerTls>identity()));
        this.locator = new PeerLocator(settings.identity(), settings.topology(), this::useNewAddress);
        this.fence = new PodFence(
                pod -> PodFence.judge(settings.identity(), pod, others(), id -> questions
                        .ask(Set.of(id))
                        .get(id)
                        .serves()),
                address -> others().stream()
                        .anyMatch(id -> PodFence.resolvesTo(settings.topology().host(id), address)),
                InstantSource.system());
        this.unreachable = new UnreachableMembers(settings, status::get, this::others, questions, pods);
        this.adoption = new AdoptionStart(settings, status, stop, topology, questions, random);
        this.seatRelease = new SeatRelease(
                settings.identity(),
                topology,
                scales,
                status,
                stop,
                settings.grace().toLeave());
        tls.ifPresent(material -> TlsMetrics.register(metrics, material.store(), material::requiresTls));
        AuthMetrics.register(metrics, () -> auth.warnings().size(), auth::adopted, auth::refused);
        SuperuserMetrics.register(metrics, superusers);
        StateMetrics.register(
                metrics,
                () -> new Health(status::get, System::nanoTime).ready().yes(),
                () -> status.get().server(),
                new LeaderLag(
                        () -> status.get().server(),
                        this::zxidOf,
                        () -> server.flatMap(EmbeddedServer::view)
                                .map(ServerView::zxid)
                                .orElse(OptionalLong.empty()),
                        Thread::startVirtualThread,
                        System::nanoTime));
        DiskMetrics.register(
                metrics, () -> disk.map(open -> open.space().ofEach()).orElse(List.of()));
    }

    /**
     * Runs until {@link #stop()} is called.
     *
     * @throws MemberFailure where it cannot continue
     */
    public void run() {
        MemberDisk own = MemberDisk.open(settings.data(), settings.txnLog());
        disk = Optional.of(own);
        tls.ifPresent(material -> material.start(questions::reports, this::others, this::shutPlaintext));
        auth.start();
        adoption.resume(own);
        DiskFinding found = examine(own);
        if (stop.isGiven()) {
            return;
        }
        Optional<EnsembleConfig> config = adoption.configuration(own, found).or(() -> firstConfiguration(own, found));
        if (config.isEmpty() || !awaitOwnName()) {
            return; // stopped while waiting
        }
        tellDifferences(config.get());
        ports.requireFree(ownSeat(config.get()));
        writeZooCfg(own, config.get());
        serve(own);
    }

    private DiskFinding examine(MemberDisk own) {
        OrderExecution execution = new OrderExecution(settings.identity(), own, status, topology, questions);
        DiskFinding found = new DiskExamination(settings, own, status, stop, execution, random).examine();
        return new RestoreExecution(settings.identity(), own, status, stop, topology, questions).carryOut(found);
    }

    private Optional<EnsembleConfig> firstConfiguration(MemberDisk own, DiskFinding found) {
        return new InitialConfiguration(settings.identity(), own, status, stop, topology, questions).decide(found);
    }

    /**
     * Begins to find the other members without their DNS names. Call it once {@code httpPort} is open.
     *
     * @param clusterIp asks Kubernetes for the address of the Service that leads to all members
     */
    public void locatePeers(Supplier<Optional<InetAddress>> clusterIp) {
        locator.start(ports.address(), clusterIp);
    }

    public PeerLocator locator() {
        return locator;
    }

    private void useNewAddress(MemberId id) {
        questions.askAgain(id);
        server.ifPresent(embedded -> embedded.callAgain(id));
    }

    private boolean awaitOwnName() {
        OwnName name = new OwnName(settings.topology().host(settings.identity().id()), settings.bindAddress());
        while (!stop.isGiven()) {
            Verdict verdict = name.resolves();
            if (verdict.yes()) {
                return true;
            }
            status.enter(MemberState.WAITING_FOR_NAME, verdict.reason());
            stop.pause(LOOK_FOR_NAME);
        }
        return false;
    }

    /** The entry it starts with. A member that is not in the configuration yet will get the one of its settings. */
    private Seat ownSeat(EnsembleConfig config) {
        MemberIdentity self = settings.identity();
        return config.seat(self.id()).orElseGet(() -> settings.topology().seat(self.id(), self.role()));
    }

    private void tellDifferences(EnsembleConfig config) {
        Seat seat = ownSeat(config);
        List<String> differences = SeatDifferences.between(
                seat, settings.topology().seat(settings.identity().id(), seat.role()));
        if (!differences.isEmpty()) {
            LOG.warn(
                    "{}; undo that change: a running ensemble keeps its names and ports, while Services and network"
                            + " policies use the settings",
                    String.join("; ", differences));
        }
    }

    private void writeZooCfg(MemberDisk own, EnsembleConfig config) {
        Map<String, Object> keys = new LinkedHashMap<>(tls.map(MemberTls::settings)
                .map(material -> TlsKeys.of(material, settings.bindAddress()))
                .orElse(Map.of()));
        keys.putAll(AuthKeys.of(settings.auth(), settings.tls()));
        String text = settings.zooCfg()
                .text(
                        own.paths().dataDir().toString(),
                        own.paths().logDir().toString(),
                        own.paths().dynamicConfig(config).toString(),
                        settings.bindAddress().isEmpty(),
                        keys);
        own.configs().writeZooCfg(text);
        settings.zooCfg().warnings().forEach(LOG::warn);
    }

    private void serve(MemberDisk own) {
        applyFailures.open(own.paths().snapshots());
        fence.open(new FenceFile(own.paths()));
        InetSocketAddress clients = ports.clients();
        EmbeddedServer embedded = new EmbeddedServer(
                own.paths().zooCfg(),
                clients,
                ports.address(),
                metrics,
                new ForeignEnsembleLookup(status, topology, questions),
                tls.map(Function.<QuorumSecurity>identity()).orElse(QuorumSecurity.PLAINTEXT),
                settings.options().failover(),
                new ProcessContext(
                        tls.map(MemberTls::store),
                        auth.logins(),
                        superusers,
                        settings.zooCfg().limits(),
                        fence,
                        settings.options().stockZooKeeper()),
                adoption.current(),
                applyFailures::whileRunning);
        server = Optional.of(embedded);
        if (stop.isGiven()) {
            return;
        }
        status.enter(MemberState.STARTING, "loading its database");
        EnsembleIdRecorder notes = new EnsembleIdRecorder(
                settings.identity(),
                own.entry(),
                own.survey().hasDatabase(),
                status,
                id -> questions.ask(Set.of(id)).get(id),
                new LeaderIdentity(
                        settings.identity().id(),
                        embedded::view,
                        this::reports,
                        new IdentityNode(clients, settings.identity(), random)::agree)::find);
        try (ServerWatch watch = new ServerWatch(
                        settings.identity(),
                        embedded,
                        notes,
                        status,
                        topology,
                        questions,
                        adoption::activity,
                        this::endAsForeign);
                DiskWatch diskWatch = new DiskWatch(own.space()::ofEach, status, this::endForSpace);
                LeaderLoop membership = new LeaderLoop(
                        settings.identity().id(),
                        embedded,
                        new Reconfigurer(clients),
                        topology,
                        new WantedReplicas(scales, settings.identity()),
                        () -> status.get().ensemble(),
                        questions::reports,
                        events,
                        InstantSource.system());
                ChrootLoop chroots = new ChrootLoop(
                        embedded::leads, new ChrootsFile(settings.config())::read, new PathMaker(clients))) {
            watch.start();
            diskWatch.start();
            membership.start();
            chroots.start();
            unreachable.start();
            backup = settings.backup().target().map(_ -> new MemberBackup(settings, own, embedded, status, metrics));
            archiver().ifPresent(running -> running.compareClockWith(this::leadersTime));
            leaderLoop = Optional.of(membership);
            Thread.ofPlatform().daemon().name("rehearse-stop").start(this::rehearseStop);
            embedded.run();
        }
        if (!stop.isGiven()) {
            throw failure()
                    .orElseGet(() -> new MemberFailure(
                            MemberExit.UNEXPECTED,
                            "the server ended unexpectedly; see the lines above for the reason"));
        }
    }

    private void rehearseStop() {
        try {
            while (!stop.isGiven() && !isServing()) {
                status.await(now -> isServing() || now.state() == MemberState.STOPPING, SETTLED);
            }
            stop.pause(SETTLED);
            if (!stop.isGiven()) {
                seatRelease.rehearse();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isServing() {
        return status.get().server().filter(ServerView::serving).isPresent();
    }

    private void endAsForeign(String why) {
        if (foreign.isEmpty() && !stop.isGiven()) {
            foreign = Optional.of(why);
            server.ifPresent(EmbeddedServer::shutdown);
        }
    }

    /** Why the server cannot continue, where the volume is the reason. */
    public Optional<MemberFailure> failure() {
        Optional<MemberFailure> disk = diskFailure();
        return disk.isPresent()
                ? disk
                : foreign.map(why -> new MemberFailure(
                        MemberExit.FOREIGN_DISK, "restarts, to wait before it takes part in an election: " + why));
    }

    private Optional<MemberFailure> diskFailure() {
        return fullVolume
                .map(space -> new MemberFailure(
                        MemberExit.DISK_FULL,
                        "%s; stops before a write fails, and starts again once there is enough space"
                                .formatted(space.alarm())))
                .or(() -> server.flatMap(EmbeddedServer::writeFailure)
                        .map(failure -> DiskFailures.of(settings.data(), failure)));
    }

    private void endForSpace(DiskSpace space) {
        if (fullVolume.isEmpty() && !stop.isGiven()) {
            fullVolume = Optional.of(space);
            server.ifPresent(EmbeddedServer::shutdown);
        }
    }

    /** Keeps running after {@link #run()} has failed, so that people can examine it and {@link Repair} can fix it. */
    public void keepRunningAfter(MemberFailure failure) {
        Cause cause = Cause.DATABASE_UNREADABLE;
        if (failure.getCause() instanceof NotApplied failed) {
            applyFailures.atStart(failed);
            cause = Cause.TRANSACTION_FAILED;
        }
        status.enter(MemberState.BROKEN, new Obstacle(cause, failure.getMessage()));
        status.update(now -> now.holding(DiskContent.DAMAGED));
    }

    /** Waits until it is stopped. */
    public void awaitStop() {
        stop.await();
    }

    public Optional<MemberDisk> disk() {
        return disk;
    }

    private OptionalLong zxidOf(MemberId id) {
        return questions.reports(List.of(id)).values().stream()
                .flatMapToLong(report -> report.zxid().stream())
                .findAny();
    }

    private Optional<Instant> leadersTime() {
        return status.get()
                .server()
                .flatMap(ServerView::leader)
                .flatMap(
                        id -> Optional.ofNullable(questions.reports(List.of(id)).get(id)))
                .flatMap(PeerReport::time);
    }

    public SortedMap<MemberId, PeerReport> reports() {
        TreeSet<MemberId> ids = new TreeSet<>(topology.get().wanted());
        status.get().config().map(config -> config.seats().keySet()).ifPresent(ids::addAll);
        return questions.reports(ids);
    }

    private Collection<MemberId> others() {
        TreeSet<MemberId> ids =
                new TreeSet<>(topology.get().wantedConfig().seats().keySet());
        status.get().config().map(config -> config.seats().keySet()).ifPresent(ids::addAll);
        ids.remove(settings.identity().id());
        return ids;
    }

    /** Whether a write through this member is acknowledged. */
    public Verdict writes() {
        try {
            return Verdict.yes("wrote " + new TrialWrite(ports.clients(), random).perform());
        } catch (RefusedRequest e) {
            return Verdict.no(e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Verdict.no("interrupted");
        }
    }

    /** Present if it takes over an old ensemble, or has done so. */
    public Optional<MemberAdoption> adoption() {
        return adoption.current();
    }

    /** See {@link io.arkeeper.core.report.MemberReport#applyFailure()}. */
    public Optional<ApplyFailure> applyFailure() {
        return applyFailures.last();
    }

    /** See {@link io.arkeeper.core.report.MemberReport#unreachable()}. */
    public List<String> unreachable() {
        return unreachable.addresses();
    }

    /** The replaced pods that it refuses. */
    public PodFence fence() {
        return fence;
    }

    /** How clients and members authenticate. */
    public MemberAuth auth() {
        return auth;
    }

    /** Empty without a {@code backup.target}, and before the server starts. */
    public Optional<Archiver> archiver() {
        return backup.map(MemberBackup::archiver);
    }

    public List<String> predecessors() {
        return server.map(EmbeddedServer::predecessors).orElse(List.of());
    }

    /** What clients have asked of it; empty before the server starts. */
    public Optional<Activity> activity() {
        return server.map(EmbeddedServer::activity);
    }

    /** Administrators' sessions. */
    public SuperuserSessions superusers() {
        return superusers;
    }

    /** Its znodes; empty while it does not serve. */
    public Optional<StoredTree> tree() {
        return server.flatMap(EmbeddedServer::tree);
    }

    public UserSessions userSessions() {
        return new UserSessions(ports.clients(), superusers);
    }

    private void shutPlaintext() {
        server.ifPresent(EmbeddedServer::shutPlaintext);
    }

    /** TLS; empty where it has no certificates. */
    public Optional<MemberTls> tls() {
        return tls;
    }

    /**
     * Ends {@link #run()} cleanly. Can be called at any time and more than once.
     *
     * <p>A member that does not come back asks to be removed first, and continues to serve until the leader has removed
     * it. If that takes too long, it stops all the same.
     */
    public void stop() {
        if (isServing()) {
            applyFailures.forget();
        }
        if (leaving.compareAndSet(false, true) && adoption.activity().isEmpty()) {
            seatRelease.leave(() -> server.flatMap(EmbeddedServer::view));
        }
        status.update(now -> now.in(MemberState.STOPPING, "stopping"));
        stop.give();
        server.ifPresent(embedded -> {
            embedded.shutdown();
            Duration within = settings.grace().toStop();
            try {
                if (!embedded.awaitEnd(within.toMillis())) {
                    LOG.warn("the server did not stop within {}s", within.toSeconds());
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        backup.ifPresent(MemberBackup::close);
        adoption.current().ifPresent(MemberAdoption::close);
        tls.ifPresent(MemberTls::close);
        auth.close();
        locator.close();
        unreachable.close();
        questions.close();
        disk.ifPresent(MemberDisk::close);
    }

    public MemberStatus status() {
        return status.get();
    }

    /** Returns once the status matches, or after the time. */
    public void awaitStatus(Predicate<MemberStatus> wanted, Duration longest) throws InterruptedException {
        status.await(wanted, longest);
    }

    public MemberSettings settings() {
        return settings;
    }

    /** What the leader last decided about the membership; empty where this member does not lead. */
    public Optional<MembershipReport> membership() {
        return leaderLoop.flatMap(LeaderLoop::report);
    }

    /** The last change of the membership that it made since it leads. */
    public Optional<PerformedChange> lastChange() {
        return leaderLoop.flatMap(LeaderLoop::lastChange);
    }

    /** The volume's usage, once it was opened. */
    public Optional<DiskUsage> diskUsage() {
        return disk.map(open -> open.space().usage());
    }

    /** The wanted ensemble now. */
    public Topology topology() {
        return topology.get();
    }
}
