package io.arkeeper.core.healing;

import io.arkeeper.core.Verdict;
import io.arkeeper.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The repairs that a member has made on one volume.
 *
 * @param recent the oldest first; older ones are only counted, and so are all but the last of those that nothing limits
 * @param totals by the label of each {@link RepairKind}
 */
public record RepairHistory(List<Repair> recent, Map<String, Long> totals) implements JsonObject {

    public static final RepairHistory NONE = new RepairHistory(List.of(), Map.of());

    private static final Duration WEEK = Duration.ofDays(7);

    /** @param kind the label of a {@link RepairKind} */
    public record Repair(Instant at, String kind, String reason) implements JsonObject {

        /** Whether it counts against {@code repairsPerWeek}. */
        public boolean counts() {
            return !kind.equals(RepairKind.FILES_MISSING.label());
        }
    }

    public RepairHistory with(RepairKind kind, String reason, Instant now) {
        Map<String, Long> more = new TreeMap<>(totals);
        more.merge(kind.label(), 1L, Long::sum);
        Repair repair = new Repair(now.truncatedTo(ChronoUnit.SECONDS), kind.label(), reason);
        Stream<Repair> kept = ofLastWeek(now).stream().filter(earlier -> earlier.counts() || repair.counts());
        return new RepairHistory(Stream.concat(kept, Stream.of(repair)).toList(), more);
    }

    /** A clock that was far ahead for a while does not make a repair count for years. */
    public List<Repair> ofLastWeek(Instant now) {
        return recent.stream()
                .filter(repair -> Duration.between(repair.at(), now).abs().compareTo(WEEK) < 0)
                .toList();
    }

    /** Whether the member may make one more repair. */
    public Verdict allowsAnother(HealingSettings settings, Instant now) {
        if (!settings.enabled()) {
            return Verdict.no("healing.enabled is false");
        }
        long repairs = counted(now);
        return isSuspect(settings, now)
                ? Verdict.no("its disk is suspect, because it needed %s within a week"
                        .formatted(repairs == 1 ? "a repair" : repairs + " repairs"))
                : Verdict.yes("healing is on");
    }

    public boolean isSuspect(HealingSettings settings, Instant now) {
        return counted(now) >= settings.repairsPerWeek();
    }

    private long counted(Instant now) {
        return ofLastWeek(now).stream().filter(Repair::counts).count();
    }
}
