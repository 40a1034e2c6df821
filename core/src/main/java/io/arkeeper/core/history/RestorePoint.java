package io.arkeeper.core.history;

import io.arkeeper.core.json.Json;
import io.arkeeper.core.json.JsonObject;

/** The arguments of {@code restore --path}. */
public record RestorePoint(
        String path,
        int timeline,
        @Json(name = "undoAt", zxid = true) long zxid) implements JsonObject {

    /** Whether the restore concerns this znode. */
    public boolean includes(String znode) {
        return path.equals("/") || (znode + "/").startsWith(path + "/");
    }
}
