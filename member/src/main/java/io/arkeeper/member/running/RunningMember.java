package io.arkeeper.member.running;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberExit;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.disk.DiskSpace;
import io.arkeeper.core.membership.Scale;
import io.arkeeper.core.report.LostWrites;
import io.arkeeper.core.start.RivalCheck.Rival;
import io.arkeeper.member.auth.KnownApplications;
import io.arkeeper.member.backup.Archiver;
import io.arkeeper.member.chroot.ApplicationRecorder;
import io.arkeeper.member.chroot.ChrootLoop;
import io.arkeeper.member.common.DiskFailures;
import io.arkeeper.member.common.Loop;
import io.arkeeper.member.common.MemberFailure;
import io.arkeeper.member.config.BindAddresses;
import io.arkeeper.member.config.ChrootsFile;
import io.arkeeper.member.config.MemberSettings;
import io.arkeeper.member.disk.DiskOrder;
import io.arkeeper.member.disk.JoinRecord;
import io.arkeeper.member.disk.MemberDisk;
import io.arkeeper.member.disk.RoomForCopy;
import io.arkeeper.member.healing.EpochCheck;
import io.arkeeper.member.healing.FileCheck;
import io.arkeeper.member.healing.MissingFileCheck;
import io.arkeeper.member.healing.TreeComparison;
import io.arkeeper.member.log.Notice;
import io.arkeeper.member.membership.LeaderLoop;
import io.arkeeper.member.membership.PodReadiness;
import io.arkeeper.member.membership.RivalMonitor;
import io.arkeeper.member.membership.UnreachableMembers;
import io.arkeeper.member.membership.WantedReplicas;
import io.arkeeper.member.metrics.PrometheusMetrics;
import io.arkeeper.member.record.FirstElection;
import io.arkeeper.member.record.RecordReader;
import io.arkeeper.member.record.RecordWriter;
import io.arkeeper.member.server.EmbeddedServer;
import io.arkeeper.member.server.ServerOptions;
import io.arkeeper.member.server.admin.IdentityNode;
import io.arkeeper.member.server.admin.PathMaker;
import io.arkeeper.member.server.admin.Reconfigurer;
import io.arkeeper.member.server.admission.QuorumSecurity;
import io.arkeeper.member.server.adoption.Adoption;
import io.arkeeper.member.server.credentials.Certificates;
import io.arkeeper.member.server.process.ProcessContext;
import io.arkeeper.member.server.store.DisposableCopies;
import io.arkeeper.member.server.store.LogReaders;
import io.arkeeper.member.server.store.VolumeKeeper;
import io.arkeeper.member.status.CurrentStatus;
import io.arkeeper.member.status.MemberContext;
import io.arkeeper.member.status.MemberState;
import io.arkeeper.member.status.StopRequest;
import io.arkeeper.member.tls.MemberTls;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server and everything that runs beside it. The constructor starts nothing.
 *
 * <p>The member's main thread calls {@link #run()}, once. Any thread may call the other methods at any time, also
 * before or during the start and more than once. The parts end in the reverse order of their start, with one exception:
 * the server stops before the backup, which then archives the server's last transactions.
 *
 * <p>The loops that act on the server end with {@link #run()}. The backup and the probes of other members end only with
 * {@link #close()}.
 */
public final class RunningMember implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RunningMember.class);

    private static final Duration REHEARSAL_DELAY = Duration.ofSeconds(3); // after the member has begun to serve

    private final MemberParts parts;
    private final CurrentStatus status;
    private final StopRequest stop;
    private final JoinRecord entry;
    private final EmbeddedServer server;
    private final ServerWatch serverWatch;
    private final DiskWatch diskWatch;
    private final FileCheck fileCheck;
    private final MissingFileCheck missingFiles;
    private final TreeComparison comparison;
    private final EpochCheck epochCheck;
    private final Loop smallestVolume;
    private final LeaderLoop membership;
    private final RivalMonitor rivals;
    private final FirstElection firstElection;
    private final Optional<RecordWriter> recordWriter;
    private final ChrootLoop chroots;
    private final ApplicationRecorder applications;
    private final UnreachableMembers unreachable;
    private final Optional<MemberBackup> backup;
    private final SeatRelease seatRelease;
    private final AtomicBoolean leaving = new AtomicBoolean();
    private volatile Optional<MemberFailure> fullVolume = Optional.empty(); // only the thread of diskWatch writes it
    private volatile Optional<MemberFailure> foreign = Optional.empty(); // written once

    /**
     * @param config the newest configuration that the member knows
     * @param scales asks Kubernetes how many pods a StatefulSet wants
     * @param events is told of each change of the membership that this member made, and of lost writes
     * @param pods takes unreachable members out of the Services, with {@code rbac.markUnreachable}
     */
    public RunningMember(
            MemberParts parts,
            MemberDisk disk,
            EnsembleConfig config,
            Function<String, Scale> scales,
            Consumer<Notice> events,
            PodReadiness pods) {
        MemberContext context = parts.context();
        MemberSettings settings = context.settings();
        MemberIdentity self = context.self();
        InetSocketAddress clients = new BindAddresses(settings).clients();
        this.parts = parts;
        status = context.status();
        stop = context.stop();
        entry = disk.entry();
        RoomForCopy room = new RoomForCopy(disk.paths());
        VolumeKeeper volume = new VolumeKeeper(
                disk.paths().database(),
                disk.space()::ofEach,
                this::logReaders,
                new DisposableCopies(room::disposableBytes, room::release),
                parts.random());
        firstElection = new FirstElection(status.get().ensemble(), config);
        server = new EmbeddedServer(serverOptions(parts, disk, volume, firstElection));
        recordWriter = parts.records()
                .map(store -> new RecordWriter(
                        store, server::progress, () -> status.get().ensemble(), events));
        EnsembleIdRecorder recorder = new EnsembleIdRecorder(
                self,
                disk.entry(),
                disk.survey().hasDatabase(),
                status,
                id -> context.questions().ask(Set.of(id)).get(id),
                new LeaderIdentity(
                        self.id(),
                        server::view,
                        context::reports,
                        new IdentityNode(clients, self, parts.random())::agree)::find);
        comparison = new TreeComparison(parts.healing(), disk, server::database);
        serverWatch = new ServerWatch(
                context,
                server,
                disk.gauge(),
                recorder,
                firstElection,
                parts.adoption()::activity,
                comparison::refusal,
                this::endAsForeign);
        diskWatch = new DiskWatch(volume::check, disk.space()::ofEach, status, this::endForSpace);
        fileCheck = new FileCheck(parts.healing(), disk, server::database, parts.random());
        missingFiles = new MissingFileCheck(parts.healing(), disk, server::database);
        epochCheck = new EpochCheck(parts.healing(), disk, server::database);
        smallestVolume = SmallestVolume.loop(context, server::leads, volume);
        membership = new LeaderLoop(
                self.id(),
                server,
                new Reconfigurer(clients),
                context.topology(),
                new WantedReplicas(scales, self),
                () -> status.get().ensemble(),
                context.questions()::reports,
                change -> events.accept(Notice.of(change)),
                InstantSource.system());
        rivals = new RivalMonitor(context, server, membership::wantedVoters, rival -> giveWay(rival, disk));
        KnownApplications known = parts.auth().applications();
        chroots = new ChrootLoop(
                server::tree, new ChrootsFile(settings.config())::read, known::current, new PathMaker(clients));
        applications = new ApplicationRecorder(server::tree, known, new PathMaker(clients));
        unreachable = new UnreachableMembers(context, pods);
        backup = settings.backup().target().map(_ -> new MemberBackup(context, disk, server, parts.metrics()));
        seatRelease = new SeatRelease(
                self, context.topology(), scales, status, stop, settings.grace().toLeave());
    }

    private LogReaders logReaders() {
        return archiver().map(Function.<LogReaders>identity()).orElse(LogReaders.NONE);
    }

    private static ServerOptions serverOptions(
            MemberParts parts, MemberDisk disk, VolumeKeeper volume, FirstElection votes) {
        MemberSettings settings = parts.settings();
        BindAddresses ports = new BindAddresses(settings);
        return new ServerOptions(
                disk.paths().zooCfg(),
                ports.clients(),
                ports.address(),
                PrometheusMetrics.into(parts.metrics()),
                new ForeignEnsembleLookup(parts.context()),
                votes,
                parts.tls().map(Function.<QuorumSecurity>identity()).orElse(QuorumSecurity.PLAINTEXT),
                settings.options().failover(),
                new ProcessContext(
                        parts.tls().<Certificates>map(MemberTls::store),
                        parts.auth().logins(),
                        parts.superusers(),
                        settings.zooCfg().limits(),
                        parts.fence(),
                        settings.options().stockZooKeeper()),
                volume::maxStoredBytes,
                volume,
                parts.adoption().current().map(Function.<Adoption>identity()),
                settings.backup().target().isPresent(),
                parts.applyFailures()::whileRunning);
    }

    /**
     * Returns once the member is stopped.
     *
     * @throws MemberFailure if the server cannot start, or ends for another reason
     */
    public void run() {
        if (stop.isGiven()) {
            return;
        }
        try (serverWatch;
                diskWatch;
                fileCheck;
                missingFiles;
                comparison;
                epochCheck;
                smallestVolume;
                membership;
                rivals;
                chroots;
                applications) {
            serverWatch.start();
            diskWatch.start();
            fileCheck.start();
            missingFiles.start();
            comparison.start();
            epochCheck.start();
            smallestVolume.start();
            membership.start();
            rivals.start();
            recordWriter.ifPresent(RecordWriter::start);
            Thread.ofPlatform().daemon().name("first-election").start(this::readRecord);
            chroots.start();
            applications.start();
            unreachable.start();
            backup.ifPresent(MemberBackup::start);
            Thread.ofPlatform().daemon().name("rehearse-stop").start(this::rehearseStop);
            server.run();
        } finally {
            recordWriter.ifPresent(RecordWriter::close);
        }
        if (!stop.isGiven()) {
            server.endedDatabase().ifPresent(missingFiles::beforeExit);
            foreign.ifPresent(_ -> entry.markToAskAgain());
            throw failure()
                    .orElseGet(() -> new MemberFailure(
                            MemberExit.UNEXPECTED,
                            "the server ended unexpectedly; see the lines above for the reason"));
        }
    }

    private void readRecord() {
        firstElection.read(new RecordReader(parts.records()).get());
        server.recountVotes();
    }

    private void rehearseStop() {
        try {
            while (!stop.isGiven() && !status.get().serves()) {
                status.await(now -> now.serves() || now.state() == MemberState.STOPPING, REHEARSAL_DELAY);
            }
            stop.pause(REHEARSAL_DELAY);
            if (!stop.isGiven()) {
                seatRelease.rehearse();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void giveWay(Rival rival, MemberDisk disk) {
        if (rival.setsDataAside()) {
            disk.orders().give(new DiskOrder.Resync(UUID.randomUUID().toString(), Instant.now()));
            endForVolume("restarts, to move its data aside and join again: " + rival.reason());
        } else {
            endAsForeign(rival.reason());
        }
    }

    private void endAsForeign(String why) {
        endForVolume("restarts, to ask the others before it takes part in an election: " + why);
    }

    private synchronized void endForVolume(String message) {
        if (foreign.isEmpty() && !stop.isGiven()) {
            foreign = Optional.of(new MemberFailure(MemberExit.FOREIGN_DISK, message));
            server.shutdown();
        }
    }

    private void endForSpace(DiskSpace space) {
        if (fullVolume.isEmpty() && !stop.isGiven()) {
            fullVolume = Optional.of(new MemberFailure(
                    MemberExit.DISK_FULL,
                    "%s; stops before a write fails, and starts again once there is enough space"
                            .formatted(space.alarm())));
            server.shutdown();
        }
    }

    /** Why the server cannot continue: its volume is full, fails or is of another ensemble, or a thread has ended. */
    public Optional<MemberFailure> failure() {
        Path volume = parts.settings().data();
        return fullVolume
                .or(() -> server.writeFailure().map(failure -> DiskFailures.of(volume, failure)))
                .or(() -> foreign)
                .or(server::threadFailure);
    }

    /**
     * The first step of a stop, while the server still serves. A member that does not come back waits here until the
     * leader has removed it; only the first call waits.
     */
    public void leave() {
        if (status.get().serves()) {
            parts.applyFailures().forget();
        }
        if (leaving.compareAndSet(false, true)
                && parts.adoption().activity().isEmpty()
                && !parts.settings().isAlone()) {
            seatRelease.leave(server::view);
        }
    }

    /** Ends {@link #run()}. The {@link StopRequest} must be given before, or that end counts as a failure. */
    @Override
    public void close() {
        server.shutdown();
        Duration within = parts.settings().grace().toStop();
        try {
            if (!server.awaitEnd(within.toMillis())) {
                LOG.warn("the server did not stop within {}s", within.toSeconds());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        server.endedDatabase().ifPresent(missingFiles::beforeExit);
        backup.ifPresent(MemberBackup::close);
        unreachable.close();
    }

    public EmbeddedServer server() {
        return server;
    }

    public LeaderLoop membership() {
        return membership;
    }

    /** See {@link RecordWriter#loss}. */
    public Optional<LostWrites> lostWrites() {
        return recordWriter.flatMap(RecordWriter::loss);
    }

    public UnreachableMembers unreachable() {
        return unreachable;
    }

    Optional<Archiver> archiver() {
        return backup.map(MemberBackup::archiver);
    }
}
