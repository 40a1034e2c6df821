package io.arkeeper.member.backup;

import io.arkeeper.core.backup.ArchivedSnapshot;
import io.arkeeper.core.backup.BackupSchedule;
import io.arkeeper.core.backup.Clocks;
import io.arkeeper.core.backup.Verification;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.member.backup.archive.Archive;
import io.arkeeper.member.backup.archive.TimelineFiles;
import io.arkeeper.member.config.BackupSettings;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes the snapshots of one leader's term: on schedule, after a gap in the backup, and after a change of the key. */
final class SnapshotScheduler {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotScheduler.class);
    private static final Duration LIST_PIECES = Duration.ofHours(1);

    private record Sealed(ArchivedSnapshot snapshot, Optional<Long> key) {}

    private final LogShipper shipper;
    private final Archive archive;
    private final BackupSettings settings;
    private final AtomicBoolean snapshotWanted;
    private final InstantSource clock;
    private final Observations observations;

    private volatile Optional<ArchivedSnapshot> newest = Optional.empty();
    private volatile List<Verification> verifications = List.of();

    private Optional<Sealed> sealed = Optional.empty();
    private Duration nextListing;
    private long bytesAtSnapshot;

    SnapshotScheduler(
            LogShipper shipper,
            Archive archive,
            BackupSettings settings,
            AtomicBoolean snapshotWanted,
            InstantSource clock,
            Observations observations) {
        this.shipper = shipper;
        this.archive = archive;
        this.settings = settings;
        this.snapshotWanted = snapshotWanted;
        this.clock = clock;
        this.observations = observations;
        this.nextListing = observations.passed();
    }

    void run() throws IOException, InterruptedException {
        observations.lookAt(archive);
        shipper.checkTimeline();
        Optional<TimelineFiles> timeline = shipper.timeline();
        if (timeline.isEmpty()) {
            return;
        }
        if (Zxid.counter(shipper.term().committed()) == 0) {
            shipper.term().barrier(); // a member that is sent a full copy in this epoch can continue only within it
        }
        verifications = archive.verifications();
        newest = timeline.get().snapshots().reversed().stream().findFirst();
        newest.map(snapshot -> snapshot.end().time()).ifPresent(this::reportIfFuture);
        if (snapshotWanted.get() || newest.isEmpty() || isOutdated(timeline.get(), newest.get())) {
            snapshot(timeline.get());
        }
    }

    private void reportIfFuture(Instant taken) {
        if (Clocks.isFuture(taken, clock.instant())) {
            observations.report(
                    Observations.Kind.FUTURE_TIME,
                    "The backup has a snapshot from the future (%s), so a leader's clock was wrong or is; use the same time server on all nodes"
                            .formatted(taken));
        }
    }

    private boolean isOutdated(TimelineFiles timeline, ArchivedSnapshot snapshot) throws IOException {
        BackupSchedule schedule = settings.schedule();
        return schedule.needsSnapshot(snapshot, shipper.bytes() - bytesAtSnapshot, lastVerification(), clock.instant())
                || observations.waitedSince(snapshot).compareTo(schedule.snapshotEvery()) >= 0
                || hasOtherKey(timeline, snapshot)
                || lacksFiles(timeline, snapshot);
    }

    /** A new key restores nothing without a snapshot that it has encrypted. */
    private boolean hasOtherKey(TimelineFiles timeline, ArchivedSnapshot snapshot) throws IOException {
        if (sealed.filter(known -> known.snapshot().equals(snapshot)).isEmpty()) {
            sealed = Optional.of(new Sealed(snapshot, timeline.keyId(snapshot)));
        }
        return !sealed.get().key().equals(Optional.of(archive.keyId()));
    }

    private boolean lacksFiles(TimelineFiles timeline, ArchivedSnapshot snapshot) throws IOException {
        if (observations.passed().compareTo(nextListing) < 0) {
            return false;
        }
        boolean complete = timeline.hasParts(snapshot)
                && timeline.log(snapshot, Long.MAX_VALUE).isComplete();
        nextListing = observations.passed().plus(LIST_PIECES);
        if (!complete) {
            observations.report(
                    Observations.Kind.DELETED_FILES,
                    "Files of the backup in %s were deleted after %s, and a new snapshot closes the gap; check who deletes there, such as a lifecycle rule"
                            .formatted(archive, snapshot.end().time()));
        }
        return !complete;
    }

    private void snapshot(TimelineFiles timeline) throws IOException, InterruptedException {
        snapshotWanted.set(false);
        bytesAtSnapshot = shipper.bytes();
        try {
            newest = Optional.of(new SnapshotUpload(shipper, archive, timeline, clock).run(observations.waited()));
        } catch (IOException e) {
            snapshotWanted.set(true);
            throw e;
        }
        LOG.info("archived a snapshot of {}", newest.get().end());
        observations.lookAt(archive);
    }

    Optional<Instant> snapshotAt() {
        return newest.map(snapshot -> snapshot.end().time());
    }

    Optional<Verification> lastVerification() {
        return Verification.last(verifications, clock.instant());
    }

    Optional<Instant> verifiedAt() {
        return Verification.last(
                        verifications.stream().filter(Verification::passed).toList(), clock.instant())
                .map(Verification::at);
    }
}
