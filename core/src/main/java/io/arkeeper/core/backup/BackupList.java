package io.arkeeper.core.backup;

import io.arkeeper.core.json.Json;
import io.arkeeper.core.json.JsonObject;
import io.arkeeper.core.json.Labelled;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What a backup can restore: the result of the program's task {@code list}, and the JSON of {@code backup list}.
 *
 * @param fileCheck empty if the member's version does not look for missing files
 * @param periods the oldest first
 * @param verification the last one; a copy holds those of its original
 */
public record BackupList(
        @Json(flat = true, ifHas = "checkedAll") Optional<FileCheck> fileCheck,
        @Json(name = "ranges") List<Period> periods,
        String target,
        Optional<Verification> verification)
        implements JsonObject {

    /** A time without a gap. */
    public record Period(
            int timeline,
            String ensemble,
            Instant from,
            @Json(zxid = true) long fromZxid,
            Instant to,
            @Json(zxid = true) long toZxid,
            After followedBy)
            implements JsonObject {}

    /** What follows a period. */
    public enum After implements Labelled {
        NOTHING,
        GAP,
        RESTORE;

        @Override
        public String toString() {
            return label();
        }
    }

    /** @param missing a description of each group of missing files */
    public record FileCheck(boolean checkedAll, List<String> missing) implements JsonObject {}
}
