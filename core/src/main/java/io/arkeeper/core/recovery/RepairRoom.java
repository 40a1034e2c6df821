package io.arkeeper.core.recovery;

import io.arkeeper.core.DataSize;
import io.arkeeper.core.json.Json;
import io.arkeeper.core.json.JsonObject;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The answer at {@link #PATH}: what a member's volumes have room for in a repair.
 *
 * @param snapshotBytes the size of its newest snapshot
 * @param treeBytes at most the size of its own data as a snapshot
 * @param restoredBytes the size of the snapshot that a restore has prepared on its volume
 * @param takesBytes the largest snapshot that it can take after it has moved its data aside
 * @param refusal why it can carry out no repair
 * @param recoveryRefusal why the ensemble cannot be formed again from its volume; only with {@link #OF_CHOSEN}
 * @param recoveryWarning why its room may not last after that
 */
public record RepairRoom(
        @Json(orElse = "0") long snapshotBytes,
        @Json(orElse = "0") long treeBytes,
        @Json(orElse = "0") long restoredBytes,
        OptionalLong takesBytes,
        Optional<String> refusal,
        Optional<String> recoveryRefusal,
        Optional<String> recoveryWarning)
        implements JsonObject {
    public static final String PATH = "/room";

    /** The query for the member that a recovery has chosen. */
    public static final String OF_CHOSEN = "chosen";

    /** Why it cannot move its data aside and take a snapshot of this size. */
    public Optional<String> refusalOf(long newBytes) {
        return refusal.or(() -> takesBytes.stream()
                .filter(takes -> takes < newBytes)
                .mapToObj(takes ->
                        "beside its present data, its volumes have room for %s, and the new data take %s; enlarge the volume, or free space on it"
                                .formatted(new DataSize(Math.max(0, takes)), new DataSize(newBytes)))
                .findFirst());
    }
}
