package io.arkeeper.core.transfer;

import io.arkeeper.core.json.JsonObject;
import java.util.List;
import java.util.Optional;

/**
 * What an export has written.
 *
 * @param zxid of the last transaction that it includes
 * @param ephemerals how many ephemeral nodes it left out
 * @param consistent whether all its znodes existed together at one moment
 * @param bytes of the file
 * @param digest of the file: {@code sha256:} and what {@code sha256sum} prints
 */
public record Exported(
        String path,
        Optional<String> zxid,
        int znodes,
        int ephemerals,
        boolean consistent,
        long bytes,
        String digest,
        List<String> warnings)
        implements JsonObject {

    /** No export file is larger, and no import reads a larger one. */
    public static final long MAX_FILE_BYTES = 128L << 20;
}
