package io.arkeeper.core.identity;

import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.backup.TimelineId;
import java.util.List;

/**
 * Decides which timelines of a backup are an ensemble's own.
 *
 * <p>Version 0.1.0 wrote {@link #UNNAMED} for every ensemble without an identity, so that name proves nothing. Such a
 * timeline is an ensemble's own if a restore took over exactly this one, or if the ensemble began the next timeline,
 * which it does only after it has found the last archived transaction in its own log.
 *
 * @param names the ensemble's identity, and the {@link #nameOf} of each timeline that its restores took over
 */
public record BackupOwner(List<String> names) {

    public static final EnsembleId UNNAMED = new EnsembleId("0".repeat(16));

    /** What a restore records of the timeline that it takes over. */
    public static String nameOf(TimelineId timeline) {
        return isUnnamed(timeline) ? timeline.name() : timeline.ensemble().value();
    }

    public static boolean isUnnamed(TimelineId timeline) {
        return timeline.ensemble().equals(UNNAMED);
    }

    /**
     * Earlier timelines count too, because only a restore takes a backup over from another ensemble.
     *
     * @param all the timelines of its backup
     */
    public boolean owns(TimelineId timeline, List<TimelineId> all) {
        if (names.contains(nameOf(timeline))) {
            return true;
        }
        return isUnnamed(timeline)
                ? all.stream()
                        .anyMatch(next -> next.number() == timeline.number() + 1 && !isUnnamed(next) && owns(next, all))
                : all.stream().anyMatch(later -> later.number() > timeline.number() && names.contains(nameOf(later)));
    }

    /** For a sentence. */
    public static String writerOf(TimelineId timeline) {
        return isUnnamed(timeline) ? "an ensemble without an identity" : "ensemble " + timeline.ensemble();
    }
}
