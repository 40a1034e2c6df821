package io.arkeeper.core.recovery;

import io.arkeeper.core.json.Json;
import io.arkeeper.core.json.JsonObject;
import io.arkeeper.core.json.Tree;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The answer at {@link #PATH}: the copies of earlier data on a member's volumes.
 *
 * @param refusal why the member would refuse another copy
 */
public record CopyList(List<Copy> copies, Optional<String> refusal) implements JsonObject {
    public static final String PATH = "/copies";

    /** @param folders on the data's volume, and on that of the transaction log if it has a part there */
    public record Copy(
            String name, Instant at, @Json(orElse = "0") long bytes, List<String> folders) implements JsonObject {}

    /** A repair needs only the refusal, so a fault in the list does not stop it. */
    public static Optional<String> refusalIn(Tree answer) {
        return answer.text("refusal");
    }
}
