package io.arkeeper.core.disk;

import io.arkeeper.core.DataSize;
import io.arkeeper.core.Verdict;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/**
 * Decides whether a volume takes one more copy of its database.
 *
 * <p>A copy may hold data that exist nowhere else, so only a user deletes one. Instead, an order is refused if the copies
 * would take more than half of the volume. The first copy is never refused here: no copy could be deleted for it.
 *
 * @param copies bytes by name
 */
public record CopySpace(DiskSpace space, SequencedMap<String, Long> copies) {

    /** @param nextBytes the size of the database on this volume */
    public Verdict mayAdd(long nextBytes) {
        long all =
                nextBytes + copies.values().stream().mapToLong(Long::longValue).sum();
        // ZooKeeper's logs are sparse files, so sizes can add up to more than is used
        long taken = Math.min(all, space.totalBytes() - space.freeBytes());
        if (copies.isEmpty() || taken <= space.totalBytes() / 2) {
            return Verdict.yes("there is room for another copy on " + space.volume());
        }
        return Verdict.no(
                ("one more copy of its data and the earlier ones (%s) would take more than half of the %s of %s;"
                                + " enlarge the volume, or delete the folder of a copy that you no longer need"
                                + " ('arkeeper member export' saves it)")
                        .formatted(
                                copies.entrySet().stream()
                                        .map(copy -> copy.getKey() + " with " + new DataSize(copy.getValue()))
                                        .collect(Collectors.joining(", ")),
                                new DataSize(space.totalBytes()),
                                space.volume()));
    }
}
