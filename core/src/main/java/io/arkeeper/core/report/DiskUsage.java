package io.arkeeper.core.report;

import io.arkeeper.core.json.Json;
import io.arkeeper.core.json.JsonObject;

/** How full a member's volume is. Sizes in bytes, snapshots and logs as numbers of files. */
public record DiskUsage(
        long freeBytes,
        long totalBytes,
        @Json(orElse = "0") int snapshots,
        @Json(orElse = "0") int logs) implements JsonObject {

    public int usedPercent() {
        return totalBytes == 0 ? 0 : Math.toIntExact(100 - freeBytes * 100 / totalBytes);
    }
}
