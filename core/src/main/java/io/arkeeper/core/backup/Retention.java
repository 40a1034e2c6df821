package io.arkeeper.core.backup;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Decides what a backup no longer needs: everything before the newest snapshot that ended before the retention period.
 *
 * <p><b>Invariant:</b> every moment of the period stays restorable, and so does the newest moment, however old it is.
 */
public final class Retention {

    /** The oldest snapshot that stays. */
    public record Oldest(TimelineId timeline, ArchivedSnapshot snapshot) {}

    private Retention() {}

    /**
     * @param snapshots by timeline, both the oldest first
     * @return empty where everything stays
     */
    public static Optional<Oldest> oldest(
            SequencedMap<TimelineId, List<ArchivedSnapshot>> snapshots, Instant periodBegins) {
        return snapshots.entrySet().stream()
                .flatMap(timeline ->
                        timeline.getValue().stream().map(snapshot -> new Oldest(timeline.getKey(), snapshot)))
                .takeWhile(each -> each.snapshot().end().time().isBefore(periodBegins))
                .reduce((_, later) -> later);
    }
}
