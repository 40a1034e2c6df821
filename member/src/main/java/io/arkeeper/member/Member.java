package io.arkeeper.member;

import io.arkeeper.core.Cause;
import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberExit;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.Obstacle;
import io.arkeeper.core.disk.DiskContent;
import io.arkeeper.core.disk.DiskFinding;
import io.arkeeper.core.forming.PeerStatement;
import io.arkeeper.core.membership.Scale;
import io.arkeeper.core.report.ApplicationsReport;
import io.arkeeper.core.start.StartDecision.ServerConfig;
import io.arkeeper.member.adopt.MemberAdoption;
import io.arkeeper.member.auth.MemberAuth;
import io.arkeeper.member.common.MemberFailure;
import io.arkeeper.member.config.BindAddresses;
import io.arkeeper.member.config.MemberSettings;
import io.arkeeper.member.config.WantedTopology;
import io.arkeeper.member.disk.DiskOrder.OwnRepair;
import io.arkeeper.member.disk.DiskPaths;
import io.arkeeper.member.disk.FenceFile;
import io.arkeeper.member.disk.LoneRecovery;
import io.arkeeper.member.disk.LoneVolume;
import io.arkeeper.member.disk.MemberDisk;
import io.arkeeper.member.disk.VolumeGauge;
import io.arkeeper.member.healing.Healing;
import io.arkeeper.member.healing.HealingMetrics;
import io.arkeeper.member.healing.RefusedStart;
import io.arkeeper.member.kubernetes.ClaimReader;
import io.arkeeper.member.kubernetes.EndpointRemoval;
import io.arkeeper.member.log.Logging;
import io.arkeeper.member.log.Notice;
import io.arkeeper.member.membership.PodReadiness;
import io.arkeeper.member.metrics.ApplicationMetrics;
import io.arkeeper.member.metrics.AuthMetrics;
import io.arkeeper.member.metrics.DiskMetrics;
import io.arkeeper.member.metrics.LoadMetrics;
import io.arkeeper.member.metrics.Metrics;
import io.arkeeper.member.metrics.SuperuserMetrics;
import io.arkeeper.member.metrics.TlsMetrics;
import io.arkeeper.member.peers.PeerLocator;
import io.arkeeper.member.peers.PeerQuestions;
import io.arkeeper.member.peers.PeerTls;
import io.arkeeper.member.record.RecordStore;
import io.arkeeper.member.repair.PodFence;
import io.arkeeper.member.repair.RestoreExecution;
import io.arkeeper.member.running.ApplyFailures;
import io.arkeeper.member.running.MemberParts;
import io.arkeeper.member.running.RunningMember;
import io.arkeeper.member.server.EmbeddedServer;
import io.arkeeper.member.server.process.ProcessContext;
import io.arkeeper.member.start.AdoptionStart;
import io.arkeeper.member.start.DiskExamination;
import io.arkeeper.member.start.EarlierClaims;
import io.arkeeper.member.start.InitialConfiguration;
import io.arkeeper.member.start.OwnName;
import io.arkeeper.member.start.ServerPreparation;
import io.arkeeper.member.status.CurrentStatus;
import io.arkeeper.member.status.MemberContext;
import io.arkeeper.member.status.MemberState;
import io.arkeeper.member.status.StateMetrics;
import io.arkeeper.member.status.StopRequest;
import io.arkeeper.member.storage.DamagedDatabase;
import io.arkeeper.member.storage.NotApplied;
import io.arkeeper.member.storage.VolumeLimit;
import io.arkeeper.member.superuser.SuperuserSessions;
import io.arkeeper.member.tls.MemberTls;
import java.net.InetAddress;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Wires the parts of one member. {@link #run()} has the phases in their order, and each phase is a class of its own.
 *
 * <p>One thread calls {@link #run()}, and only that thread writes {@code disk} and {@code running}. Any thread may call
 * {@link #stop()} at any time. The server cannot miss a stop: {@code stop()} gives the request before it reads {@code
 * running}, and {@link RunningMember#run()} reads the request after {@code running} is written.
 */
public final class Member {

    private final CurrentStatus status = new CurrentStatus();
    private final StopRequest stop = new StopRequest();
    private final MemberContext context;
    private final MemberParts parts;
    private final Consumer<Notice> events;
    private final Function<String, Scale> scales;
    private final PodReadiness pods;
    private final EarlierClaims earlierClaims;
    private volatile Optional<MemberDisk> disk = Optional.empty();
    private volatile Optional<RunningMember> running = Optional.empty();

    /**
     * @param metrics takes ZooKeeper's metrics
     * @param scales asks Kubernetes how many pods a StatefulSet wants
     * @param records the place of the ensemble's record, if there is one
     * @param events is told of each change of the membership and each repair that this member made, and of the end
     *     of its certificate
     * @param pods takes unreachable members out of the Services, with {@code rbac.markUnreachable}
     * @param random creates ids of ensembles, and tokens; must be unpredictable
     */
    public Member(
            MemberSettings settings,
            Metrics metrics,
            Function<String, Scale> scales,
            Optional<RecordStore> records,
            Consumer<Notice> events,
            PodReadiness pods,
            ClaimReader claims,
            RandomGenerator random) {
        this.events = events;
        this.scales = scales;
        this.pods = pods;
        MemberIdentity self = settings.identity();
        Optional<MemberTls> tls = MemberTls.open(settings, InstantSource.system());
        PeerQuestions questions = new PeerQuestions(self, settings.topology(), tls.map(Function.<PeerTls>identity()));
        context = new MemberContext(settings, status, stop, new WantedTopology(settings), questions);
        earlierClaims = new EarlierClaims(context, claims);
        parts = new MemberParts(
                context,
                metrics,
                random,
                tls,
                MemberAuth.open(settings.auth(), settings.config()),
                new SuperuserSessions(self.toString(), System::nanoTime, random, Logging.superuser()),
                new PeerLocator(self, settings.topology(), this::useNewAddress),
                PodFence.of(context),
                new AdoptionStart(context, random),
                new ApplyFailures(metrics),
                new Healing(context, events, InstantSource.system()),
                records.filter(_ -> settings.zooCfg().syncsLog(System.getProperty("zookeeper.forceSync", "yes"))),
                () -> disk,
                () -> running);
        registerMetrics(metrics);
    }

    private void registerMetrics(Metrics metrics) {
        MemberAuth auth = parts.auth();
        parts.tls()
                .ifPresent(tls -> TlsMetrics.register(
                        metrics, tls.store(), tls::requiresTls, () -> parts.clientCertificates(Instant.now())));
        AuthMetrics.register(metrics, () -> auth.warnings().size(), auth::adopted, auth::refused);
        HealingMetrics.register(metrics, parts.healing());
        SuperuserMetrics.register(metrics, parts.superusers());
        StateMetrics.register(metrics, context, () -> parts.server().flatMap(EmbeddedServer::view));
        LoadMetrics.register(
                metrics,
                () -> parts.server().flatMap(EmbeddedServer::size),
                () -> parts.server().flatMap(EmbeddedServer::load),
                kind -> ProcessContext.current().overloads().total(kind));
        ApplicationMetrics.register(
                metrics,
                () -> parts.server()
                        .flatMap(EmbeddedServer::applications)
                        .map(ApplicationsReport::applications)
                        .orElse(List.of()),
                kind -> ProcessContext.current().confinement().refusals().total(kind));
        DiskMetrics.register(
                metrics,
                () -> disk.flatMap(open -> open.gauge().read())
                        .map(VolumeGauge.Reading::volumes)
                        .orElse(List.of()));
    }

    private void useNewAddress(MemberId id) {
        context.questions().askAgain(id);
        parts.server().ifPresent(server -> server.callAgain(id));
    }

    private void shutPlaintext() {
        parts.server().ifPresent(EmbeddedServer::shutPlaintext);
    }

    public MemberParts parts() {
        return parts;
    }

    /**
     * Begins to find the other members without their DNS names. Call it once {@code httpPort} is open.
     *
     * @param clusterIp asks Kubernetes for the address of the Service that leads to all members
     */
    void locatePeers(Supplier<Optional<InetAddress>> clusterIp) {
        parts.locator().start(new BindAddresses(context.settings()).address(), clusterIp);
    }

    /**
     * Runs until {@link #stop()} is called.
     *
     * @throws MemberFailure where it cannot continue
     */
    public void run() {
        MemberSettings settings = context.settings();
        MemberDisk own = MemberDisk.open(
                new DiskPaths(settings.data(), settings.txnLog(), settings.isAlone(), VolumeLimit.of(System.getenv())));
        disk = Optional.of(own);
        if (settings.isAlone()) {
            new LoneVolume(own).prepare(settings.identity(), settings.topology(), LoneRecovery.of(System.getenv()));
        }
        parts.tls()
                .ifPresent(
                        tls -> tls.start(context.questions()::reports, context::others, this::shutPlaintext, events));
        parts.auth().start();
        parts.adoption().resume(own);
        DiskFinding examined = new DiskExamination(context, own, parts.healing(), parts.random()).examine();
        DiskFinding found = new RestoreExecution(context, own).carryOut(examined);
        if (stop.isGiven() || !OwnName.awaitIfDomainDiffers(context)) {
            return;
        }
        Optional<ServerConfig> config = parts.adoption()
                .configuration(own, found)
                .map(ServerConfig::of)
                .or(() -> new InitialConfiguration(context, own, scales, earlierClaims).decide(found));
        if (config.isEmpty() || !OwnName.await(context)) {
            return; // stopped while waiting
        }
        ServerPreparation.prepare(
                settings,
                parts.tls().map(MemberTls::settings),
                own,
                config.get().first());
        serve(own, config.get().newest());
    }

    private void serve(MemberDisk own, EnsembleConfig config) {
        parts.applyFailures().open(own.paths().snapshots());
        parts.fence().open(new FenceFile(own.paths()));
        Optional<OwnRepair> dropped = parts.healing().droppedRepair();
        if (dropped.isPresent() && own.survey().hasDatabase()) {
            throw new MemberFailure(
                    MemberExit.DATABASE_UNREADABLE,
                    "it has not healed, and reads its files again, because "
                            + dropped.get().reason());
        }
        status.enter(MemberState.STARTING, "loading its database");
        running = Optional.of(new RunningMember(parts, own, config, scales, events, pods));
        running.get().run();
    }

    /** Whether {@link #run()} ends because of the volume or of a thread. */
    boolean hasFailed() {
        return running.flatMap(RunningMember::failure).isPresent();
    }

    /** Keeps the process after {@link #run()} has failed, until a stop. It heals, or can be examined and repaired. */
    void stayBroken(MemberFailure failure) {
        Cause cause = Cause.DATABASE_UNREADABLE;
        if (failure.getCause() instanceof NotApplied failed) {
            parts.applyFailures().atStart(failed);
            cause = Cause.TRANSACTION_FAILED;
        }
        status.enter(MemberState.BROKEN, new Obstacle(cause, failure.getMessage()));
        status.update(now -> now.holding(DiskContent.DAMAGED));
        new RefusedStart(parts.healing(), disk.orElseThrow())
                .await(
                        failure.getCause() instanceof DamagedDatabase damaged
                                ? Optional.of(damaged.state())
                                : Optional.empty());
        stop.await();
    }

    /**
     * Ends {@link #run()} cleanly. Can be called at any time and more than once.
     *
     * <p>A member that does not come back asks to be removed first, and continues to serve until the leader has removed
     * it. If that takes too long, it stops all the same.
     */
    public void stop() {
        stopAndReleaseVolume();
        context.questions().close();
    }

    /** The same when the pod's network ends with this process. After a forced deletion, the next pod needs the volume meanwhile. */
    void stopWithPod() {
        stopAndReleaseVolume();
        if (running.isPresent()) {
            new EndpointRemoval(this::doesAnotherServe, System::nanoTime, Member::sleep).await();
        }
        context.questions().close();
    }

    private static void sleep(long nanos) {
        try {
            TimeUnit.NANOSECONDS.sleep(nanos);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean doesAnotherServe() {
        return context.questions().askBriefly(context.others()).values().stream()
                .anyMatch(PeerStatement::serves);
    }

    private void stopAndReleaseVolume() {
        running.ifPresent(RunningMember::leave);
        status.update(now -> now.in(MemberState.STOPPING, "stopping"));
        stop.give();
        running.ifPresent(RunningMember::close);
        parts.adoption().current().ifPresent(MemberAdoption::close);
        parts.tls().ifPresent(MemberTls::close);
        parts.auth().close();
        parts.locator().close();
        disk.ifPresent(MemberDisk::close); // last, because it releases the lock of the volume
    }
}
