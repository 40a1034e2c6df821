package io.arkeeper.member.backup;

import io.arkeeper.core.backup.ArchivedSnapshot;
import io.arkeeper.core.backup.Outline;
import io.arkeeper.core.backup.Retention;
import io.arkeeper.core.backup.TimelineId;
import io.arkeeper.core.backup.Verification;
import io.arkeeper.member.backup.archive.Archive;
import io.arkeeper.member.backup.archive.TimelineFiles;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Deletes what {@link Retention} gives up, but only once the snapshot that replaces it was read without damage. */
final class Pruning {

    private record Check(Retention.Oldest snapshot, boolean intact) {}

    private final LogShipper shipper;
    private final Archive archive;
    private final Retention retention;
    private final InstantSource clock;
    private final Observations observations;
    private Optional<Check> checked = Optional.empty();

    Pruning(LogShipper shipper, Archive archive, Retention retention, InstantSource clock, Observations observations) {
        this.shipper = shipper;
        this.archive = archive;
        this.retention = retention;
        this.clock = clock;
        this.observations = observations;
    }

    void run() throws IOException {
        List<Outline> timelines = archive.outlines();
        List<ArchivedSnapshot> snapshots = timelines.stream()
                .flatMap(timeline -> timeline.snapshots().stream())
                .toList();
        if (snapshots.isEmpty() || !shipper.writesAfter(timelines.getLast().id())) {
            return;
        }
        Instant now = clock.instant();
        Duration waited = observations.waitedSince(snapshots.getLast());
        Optional<Retention.Oldest> oldest = retention.oldest(timelines, now, waited);
        if (oldest.isEmpty()) {
            return;
        }
        ArchivedSnapshot kept = oldest.get().snapshot();
        List<Verification> verifications = archive.verifications();
        Optional<Verification> last = Verification.last(verifications, now);
        // These go first: where deletions are denied, no snapshot is then read for nothing.
        for (Verification old : verifications) {
            if (old.at().isBefore(kept.end().time()) && last.filter(old::equals).isEmpty()) {
                archive.delete(old);
            }
        }
        if (!kept.equals(snapshots.getFirst())) {
            requireReplacement(oldest.get(), last);
        }
        BooleanSupplier leads = shipper.term()::leads;
        for (Outline timeline : timelines) {
            TimelineId id = timeline.id();
            if (id.number() <= oldest.get().timeline().number()) {
                archive.files(id)
                        .deleteBefore(id.equals(oldest.get().timeline()) ? kept.start() : Long.MAX_VALUE, leads);
            }
        }
    }

    private void requireReplacement(Retention.Oldest oldest, Optional<Verification> last) throws IOException {
        if (last.filter(verification -> !verification.passed()).isPresent()) {
            throw new IOException(
                    "the last verification failed, so they may be the only good ones; run 'arkeeper backup verify'");
        }
        if (checked.filter(check -> check.snapshot().equals(oldest)).isEmpty()) {
            TimelineFiles files = archive.files(oldest.timeline());
            checked = Optional.of(new Check(oldest, files.isIntact(oldest.snapshot())));
        }
        if (!checked.get().intact()) {
            throw new IOException("the snapshot of %s is damaged, so they stay until the next one replaces them"
                    .formatted(oldest.snapshot().end().time()));
        }
    }
}
