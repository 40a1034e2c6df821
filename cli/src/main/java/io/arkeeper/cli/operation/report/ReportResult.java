package io.arkeeper.cli.operation.report;

import io.arkeeper.bundle.oci.Digest;
import io.arkeeper.core.json.FieldWriter;
import io.arkeeper.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A report that was written.
 *
 * @param sentence the ensemble's state
 * @param files in the archive, except its index
 */
public record ReportResult(
        Path file, long bytes, Digest digest, String sentence, List<Entry> files, List<Missing> missing) {

    /**
     * A file in the archive.
     *
     * @param masked the number of places
     * @param linesLeftOut lines of a log that may have data
     * @param truncated whether only a part was read or had room
     */
    public record Entry(String name, int bytes, int masked, int linesLeftOut, boolean truncated)
            implements JsonObject {}

    /** Something that could not be collected. */
    public record Missing(String what, String why) implements JsonObject {}

    public Map<String, Object> toMap() {
        return new FieldWriter()
                .put("file", file.toString())
                .put("bytes", bytes)
                .put("digest", digest.toString())
                .put("sentence", sentence)
                .put("complete", missing.isEmpty())
                .put("files", files)
                .put("missing", missing)
                .toMap();
    }
}
