package io.arkeeper.member.backup;

import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.backup.Clocks;
import io.arkeeper.core.backup.Mark;
import io.arkeeper.core.backup.Retention;
import io.arkeeper.core.backup.TimelineId;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.history.Position;
import io.arkeeper.core.report.BackupReport;
import io.arkeeper.member.backup.archive.Archive;
import io.arkeeper.member.backup.archive.Keys;
import io.arkeeper.member.backup.archive.TimelineFiles;
import io.arkeeper.member.common.Loop;
import io.arkeeper.member.config.BackupSettings;
import io.arkeeper.member.server.Leadership;
import io.arkeeper.member.server.store.LogReaders;
import io.arkeeper.member.storage.LogTail;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the backup while this member leads. The log, the snapshots, the deletions and the verification each have a
 * thread, so that none waits for another.
 */
public final class Archiver implements LogReaders, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Archiver.class);
    private static final Duration LOOK = Duration.ofMillis(100);
    private static final Duration HURRIED = Duration.ofSeconds(2);
    private static final Duration TO_FINISH = Duration.ofSeconds(3);
    private static final Duration SETTLED = Duration.ofMinutes(10); // no verification while members restart

    private final BackupSettings settings;
    private final Supplier<Optional<Leadership>> terms;
    private final Supplier<EnsembleId> ensemble;
    private final LogTail log;
    private final Archive archive;
    private final VerificationProcess verification;
    private final AtomicBoolean snapshotWanted = new AtomicBoolean();
    private final AtomicBoolean endWanted = new AtomicBoolean();
    private final AtomicBoolean warnedOfLoss = new AtomicBoolean();
    private final InstantSource clock = InstantSource.system();
    private final Observations observations = new Observations(new RunningTime());
    private final ClockWatch watch = new ClockWatch(clock, () -> Duration.ofNanos(System.nanoTime()));
    private final RepeatedTask pruning = new RepeatedTask("the deletion of old backup files", Duration.ofHours(1));
    private final RepeatedTask shipping = new RepeatedTask("the backup of transactions", Duration.ofSeconds(2));
    private final RepeatedTask snapshotting = new RepeatedTask("the upkeep of the backup", Duration.ofMinutes(1));
    private final RepeatedTask verifying = new RepeatedTask("the verification of the backup", Duration.ofHours(1));
    private final List<Loop> loops = List.of(
            new Loop("backup-log", LOOK, this::ship),
            new Loop("backup-upkeep", LOOK, this::takeSnapshots),
            new Loop("backup-prune", Duration.ofSeconds(1), this::prune),
            new Loop("backup-clock", LOOK, this::watchClock),
            new Loop("backup-leader-clock", Duration.ofSeconds(3), this::watchLeader),
            new Loop("backup-verify", Duration.ofMinutes(1), this::verify));

    private volatile Optional<Duty> duty = Optional.empty();
    private volatile long seenInArchive = -1;
    private volatile Supplier<Optional<Instant>> leadersTime = Optional::empty;
    private Optional<Long> key = Optional.empty();

    /**
     * @param settings with a target
     * @param terms the present term, while this member leads
     */
    public Archiver(
            BackupSettings settings, Supplier<Optional<Leadership>> terms, Supplier<EnsembleId> ensemble, LogTail log) {
        this.settings = settings;
        this.terms = terms;
        this.ensemble = ensemble;
        this.log = log;
        this.archive = Archive.at(settings.target().orElseThrow(), settings.s3(), new Keys(settings.keys(), List.of()));
        this.verification = new VerificationProcess(settings);
    }

    public void start() {
        loops.forEach(Loop::start);
    }

    /** @param leadersTime asks the member that this one follows */
    public void compareClockWith(Supplier<Optional<Instant>> leadersTime) {
        this.leadersTime = leadersTime;
    }

    private void watchLeader() {
        observations.passed(); // keeps it counting while nothing else asks
        if (terms.get().isEmpty()) {
            watch.follow(leadersTime);
        }
    }

    private void watchClock() throws InterruptedException {
        try {
            watch.look(leading().map(each -> each.shipper().term())).ifPresent(this::report);
        } catch (IOException e) {
            LOG.debug("cannot mark a step of the clock yet: {}", e.getMessage());
        }
    }

    private void report(Mark.ClockStep step) {
        observations.report(
                Observations.Kind.CLOCK_STEP,
                "The leader's clock went %s %s after %s, so some times cannot be restored, only zxids; use the same time server on all nodes"
                        .formatted(Clocks.text(step.size()), step.direction(), step.before()));
        refresh();
    }

    private void ship() throws InterruptedException {
        if (leading().isEmpty()) {
            finish();
            duty = terms.get().map(this::takeOver);
        }
        if (duty.isPresent()) {
            LogShipper shipper = duty.get().shipper();
            Optional<TimelineFiles> before = shipper.timeline();
            boolean failed = shipping.problem().isPresent();
            shipping.runIfDue(() -> ship(duty.orElseThrow()));
            if (shipper.hasFullFile()) {
                shipping.run(shipper::shipFullFiles); // early, because many files at once would delay writes
            }
            if (!shipper.timeline().equals(before)
                    || (failed && shipping.problem().isEmpty())) {
                snapshotting.restartIn(Duration.ZERO);
            }
        }
    }

    private void ship(Duty current) throws IOException, InterruptedException {
        Optional<Long> former = key;
        key = Optional.of(archive.keyId());
        if (former.isPresent() && !former.equals(key)) {
            snapshotWanted.set(true);
            snapshotting.restartIn(Duration.ZERO);
        }
        if (endWanted.getAndSet(false)) {
            current.shipToTheEnd();
        } else {
            current.ship();
        }
    }

    private Duty takeOver(Leadership term) {
        shipping.restartIn(Duration.ZERO);
        verifying.restartIn(SETTLED);
        pruning.restartIn(Duration.ZERO);
        key = Optional.empty(); // SnapshotScheduler compares the key with the newest snapshot's
        LogShipper shipper = new LogShipper(term, ensemble.get(), archive, log, clock, this::reportGap);
        return new Duty(
                shipper,
                new SnapshotScheduler(shipper, archive, settings, snapshotWanted, clock, observations),
                new Pruning(
                        shipper,
                        archive,
                        new Retention(settings.retention(), settings.schedule().snapshotEvery()),
                        clock,
                        observations),
                watch);
    }

    /** Archives the rest of a term that has ended; after an uninstall or a restore, no other leader does. */
    private void finish() {
        Optional<Duty> ended = duty;
        try {
            if (ended.isPresent()) {
                ended.get().shipToTheEnd();
            }
        } catch (IOException e) {
            LOG.info("leaves its last transactions to the next leader's backup: {}", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void takeSnapshots() throws InterruptedException {
        snapshotting.runIfDue(() -> {
            Optional<Duty> now = leading();
            if (now.isPresent()) {
                now.get().snapshots().run();
                return;
            }
            Optional<TimelineId> own =
                    archive.newestTimeline().filter(id -> id.ensemble().equals(ensemble.get()));
            seenInArchive = own.isEmpty()
                    ? -1
                    : archive.files(own.get()).head().map(Position::zxid).orElse(-1L);
            observations.lookAt(archive);
            if (own.isPresent()) {
                watch.recordSteps(archive.files(own.get()));
            }
        });
    }

    /** Also while snapshots fail, because it makes room in a full target. */
    private void prune() throws InterruptedException {
        Optional<Duty> now = leading().filter(each -> each.shipper().timeline().isPresent());
        if (now.isPresent()) {
            pruning.runIfDue(now.get().pruning()::run);
        }
    }

    private void verify() throws InterruptedException {
        Optional<SnapshotScheduler> now =
                leading().map(Duty::snapshots).filter(each -> each.snapshotAt().isPresent());
        if (now.filter(this::needsVerification).isPresent()) {
            verifying.runIfDue(verification::run);
        }
    }

    private boolean needsVerification(SnapshotScheduler state) {
        return settings.schedule().needsVerification(state.lastVerification(), clock.instant());
    }

    private Optional<Duty> leading() {
        return duty.filter(each -> each.shipper().term().leads());
    }

    /** Archives the committed transactions and reads the verifications without waiting for the schedule. */
    public void refresh() {
        shipping.dueIn(Duration.ZERO);
        snapshotting.dueIn(Duration.ZERO);
    }

    /** Also records that no transaction has followed so far, so that a restore can be undone. */
    public void markEnd() {
        endWanted.set(true);
        shipping.dueIn(Duration.ZERO);
    }

    public void requestSnapshot() {
        snapshotWanted.set(true);
        shipping.restartIn(Duration.ZERO);
        snapshotting.restartIn(Duration.ZERO);
    }

    /** Frees the memory of a scheduled verification. */
    public void cancelVerification() {
        verification.cancel();
    }

    /** A follower otherwise learns only once a minute how far the leader has archived. */
    @Override
    public void hurry() {
        if (leading().isEmpty()) {
            snapshotting.dueWithin(HURRIED);
        }
    }

    /** A follower's log matters only if it leads next, and then it reports the gap. */
    @Override
    public void lost(long beforeZxid) {
        if (terms.get().isPresent()) {
            reportGap(archivedZxid());
        } else if (!warnedOfLoss.getAndSet(true)) {
            LOG.warn(
                    "deletes logs before {} to make room on its volume, although it has not seen them in the backup; the leader reports if the backup gets a gap",
                    Zxid.text(beforeZxid));
        }
    }

    private void reportGap(long archived) {
        observations.report(
                Observations.Kind.GAP,
                "The backup in %s has a gap %s, because the leader's log does not continue there, as after a volume ran low or a log was damaged; no time in the gap can be restored. Check the leader's disk and the target's speed, or enlarge the volumes"
                        .formatted(
                                archive, archived < 0 ? "before its next snapshot" : "after " + Zxid.text(archived)));
    }

    @Override
    public long archivedZxid() {
        return leading()
                .flatMap(each -> each.shipper().archived())
                .map(Position::zxid)
                .orElse(seenInArchive);
    }

    /** Empty unless this member leads. */
    public Optional<BackupReport> state() {
        return leading()
                .map(each -> new BackupReport(
                        archive.toString(),
                        each.shipper().archived(),
                        each.shipper().lag(),
                        each.snapshots().snapshotAt(),
                        each.snapshots().verifiedAt(),
                        shipping.problem().or(snapshotting::problem),
                        verificationProblem(each.snapshots()),
                        pruning.problem(),
                        observations.incidents()))
                // a new leader, before it has taken the backup over
                .or(() -> terms.get().map(_ -> BackupReport.unknown(archive.toString())));
    }

    private Optional<String> verificationProblem(SnapshotScheduler state) {
        return verifying
                .problem()
                .filter(_ -> needsVerification(state))
                .or(() -> state.lastVerification()
                        .filter(last -> !last.passed())
                        .map(last ->
                                "the verification of %s found damage in the backup; run 'arkeeper backup verify' to check the snapshot that followed"
                                        .formatted(last.at())));
    }

    /** Call it after the server has stopped. */
    @Override
    public void close() {
        loops.forEach(Loop::close);
        verification.cancel();
        try {
            if (!Thread.ofPlatform()
                    .daemon()
                    .name("backup-finish")
                    .start(this::finish)
                    .join(TO_FINISH)) {
                LOG.warn("stops before its last transactions are in {}; the next leader archives them", archive);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
