package io.arkeeper.member.healing;

import io.arkeeper.core.database.Finding;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Tells a bad block from storage that fails for a while, by what repeated readings find. For one thread. */
final class LastingReadErrors {

    /** Longer than the 90 s of an NFS server's grace period. Tests set the property. */
    static final Duration LIMIT = Duration.ofSeconds(Long.getLong("arkeeper.readErrorSeconds", 120));

    private record Place(String file, long offset) {}

    private Map<Place, Long> sinceNanos = Map.of();

    /**
     * A file that cannot be read makes other files seem to have gaps, so a new read error voids the whole reading.
     *
     * @param damage what a reading has found to repair
     * @param findings all of that reading
     * @return the damage that counts; empty if the reading gives no verdict
     */
    Optional<List<Finding>> judge(List<Finding> damage, List<Finding> findings, long nanos) {
        Map<Place, Long> found = new HashMap<>();
        for (List<Finding> some : List.of(damage, findings)) {
            some.stream()
                    .filter(finding -> finding.kind() == Finding.Kind.READ_ERROR)
                    .map(LastingReadErrors::place)
                    .forEach(place -> found.put(place, sinceNanos.getOrDefault(place, nanos)));
        }
        sinceNanos = found;
        if (damage.isEmpty() || found.isEmpty()) {
            return Optional.of(damage);
        }
        return found.values().stream().anyMatch(since -> nanos - since >= LIMIT.toNanos())
                ? Optional.of(damage)
                : Optional.empty();
    }

    private static Place place(Finding finding) {
        return new Place(finding.file(), finding.offset());
    }
}
