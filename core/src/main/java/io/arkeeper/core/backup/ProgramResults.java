package io.arkeeper.core.backup;

import io.arkeeper.core.json.Json;
import io.arkeeper.core.json.JsonObject;
import java.util.Optional;
import java.util.OptionalLong;

/** The results of the backup program's tasks {@code prepare}, {@code verify} and {@code path}, see {@link ProgramLine}. */
public interface ProgramResults {

    /**
     * @param saved the ensemble's newest transaction that is in a backup; -1 for none
     * @param loss the sentence of a {@link Loss}
     */
    record Unsaved(OptionalLong saved, Optional<String> loss) implements JsonObject {}

    /** @param ensemble the new identity of the restored data */
    record Prepared(
            String ensemble,
            long epoch,
            String moment,
            @Json(flat = true) Unsaved unsaved) implements JsonObject {}

    record Verified(String target, @Json(flat = true) Unsaved unsaved) implements JsonObject {}

    record PathRestored(@Json(orElse = "0") int changes) implements JsonObject {}
}
