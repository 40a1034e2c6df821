package io.arkeeper.core.report;

import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.json.Json;
import io.arkeeper.core.json.JsonObject;

/**
 * How the new ensemble begins after an adoption. All members get the same order.
 *
 * @param zxid the last transaction of the old ensemble; only a member that has it may be the first leader
 * @param epoch the first leader's epoch is above this one
 * @param coverage the best of all members at the switch
 */
public record SwitchOrder(
        @Json(zxid = true) long zxid,
        long epoch,
        @Json(flat = true) EnsembleId ensemble,
        Coverage coverage) implements JsonObject {
    public static final String PATH = "/adopt/switch";
}
