package io.arkeeper.member.backup;

import io.arkeeper.core.backup.ArchivedSnapshot;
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

/** The slow work of one term: snapshots when they are due or close a gap, and retention. */
final class Upkeep {

    private static final Logger LOG = LoggerFactory.getLogger(Upkeep.class);
    private static final Duration LIST_PIECES = Duration.ofHours(1);

    private final LogShipper shipper;
    private final Archive archive;
    private final BackupSettings settings;
    private final AtomicBoolean snapshotWanted;
    private final InstantSource clock;

    private volatile Optional<ArchivedSnapshot> newest = Optional.empty();
    private volatile List<Verification> verifications = List.of();

    private Instant nextListing = Instant.MIN;
    private long bytesAtSnapshot;

    Upkeep(
            LogShipper shipper,
            Archive archive,
            BackupSettings settings,
            AtomicBoolean snapshotWanted,
            InstantSource clock) {
        this.shipper = shipper;
        this.archive = archive;
        this.settings = settings;
        this.snapshotWanted = snapshotWanted;
        this.clock = clock;
    }

    void run() throws IOException, InterruptedException {
        shipper.checkTimeline();
        Optional<TimelineFiles> timeline = shipper.timeline();
        if (timeline.isEmpty()) {
            return;
        }
        if (Zxid.counter(shipper.term().committed()) == 0) {
            shipper.term().barrier(); // a member that is sent a full copy in this epoch can continue only within it
        }
        Instant now = clock.instant();
        verifications = archive.verifications();
        newest = timeline.get().snapshots().reversed().stream().findFirst();
        try {
            if (needsSnapshot(timeline.get(), now)) {
                snapshot(timeline.get());
            }
        } finally {
            if (!now.isBefore(nextListing)) { // also after a failure, because it makes room in a full target
                archive.keepFrom(now.minus(settings.retention()));
                nextListing = now.plus(LIST_PIECES);
            }
        }
    }

    private boolean needsSnapshot(TimelineFiles timeline, Instant now) throws IOException {
        if (snapshotWanted.get()
                || newest.isEmpty()
                || settings.schedule()
                        .needsSnapshot(newest.get(), shipper.bytes() - bytesAtSnapshot, lastVerification(), now)) {
            return true;
        }
        if (now.isBefore(nextListing) || timeline.list(newest.get().start()).isComplete()) {
            return false;
        }
        LOG.warn("the backup in {} has a gap, because files were deleted there; a new snapshot closes it", archive);
        return true;
    }

    private void snapshot(TimelineFiles timeline) throws IOException, InterruptedException {
        snapshotWanted.set(false);
        bytesAtSnapshot = shipper.bytes();
        try {
            newest = Optional.of(new SnapshotUpload(shipper, timeline, clock).run());
        } catch (IOException e) {
            snapshotWanted.set(true);
            throw e;
        }
        LOG.info("archived a snapshot of {}", newest.get().end());
    }

    Optional<Instant> snapshotAt() {
        return newest.map(snapshot -> snapshot.end().time());
    }

    Optional<Verification> lastVerification() {
        return verifications.reversed().stream().findFirst();
    }

    Optional<Instant> verifiedAt() {
        return verifications.reversed().stream()
                .filter(Verification::passed)
                .map(Verification::at)
                .findFirst();
    }
}
