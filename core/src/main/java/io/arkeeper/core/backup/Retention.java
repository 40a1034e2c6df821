package io.arkeeper.core.backup;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Decides what a backup no longer needs: everything before the newest snapshot that is older than the period. A clock
 * can jump, so a snapshot's age is the sum of the times that members have really waited from one snapshot to the next.
 *
 * <p><b>Invariant:</b> every moment of the period stays restorable, and so does the newest moment, however old it is.
 */
public record Retention(Duration period, Duration snapshotEvery) {

    private static final Duration SNAPSHOT_TAKES = Duration.ofHours(1);

    /** The oldest snapshot that stays. */
    public record Oldest(TimelineId timeline, ArchivedSnapshot snapshot) {}

    /**
     * @param timelines the oldest first
     * @param waited how long this member has known the newest snapshot
     * @return empty where everything stays
     */
    public Optional<Oldest> oldest(List<Outline> timelines, Instant now, Duration waited) {
        Duration age = Duration.ZERO;
        Instant later = now;
        Optional<Duration> proven = Optional.of(waited);
        for (Outline timeline : timelines.reversed()) {
            for (ArchivedSnapshot snapshot : timeline.snapshots().reversed()) {
                age = age.plus(passed(Duration.between(snapshot.end().time(), later), proven));
                if (age.compareTo(period) > 0) {
                    return Optional.of(new Oldest(timeline.id(), snapshot));
                }
                later = snapshot.end().time();
                proven = timeline.marks(Mark.Waited.class)
                        .filter(mark -> mark.zxid() == snapshot.start())
                        .map(Mark.Waited::time)
                        .findFirst();
            }
        }
        return Optional.empty();
    }

    /** Version 0.1.0 records no waiting. Its clock counts as long as the snapshots kept to their schedule. */
    private Duration passed(Duration byClock, Optional<Duration> proven) {
        boolean onSchedule = byClock.compareTo(snapshotEvery.plus(SNAPSHOT_TAKES)) <= 0;
        return byClock.isNegative()
                ? Duration.ZERO
                : Collections.min(List.of(byClock, proven.orElse(onSchedule ? byClock : Duration.ZERO)));
    }
}
