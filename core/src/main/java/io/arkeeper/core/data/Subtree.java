package io.arkeeper.core.data;

import io.arkeeper.core.json.JsonObject;
import java.util.Optional;

/**
 * The size of a znode with all its descendants.
 *
 * @param bytes of their data
 */
public record Subtree(String path, long znodes, long bytes, Optional<Long> znodesChange, Optional<Long> bytesChange)
        implements JsonObject {

    private static final int ZNODE_BYTES = 200; // about what a znode without data takes of the heap

    public Subtree(String path, long znodes, long bytes) {
        this(path, znodes, bytes, Optional.empty(), Optional.empty());
    }

    /** Ranks many small znodes and a few large ones in one list. */
    public static long weight(long znodes, long bytes) {
        return znodes * ZNODE_BYTES + bytes;
    }

    public long weight() {
        return weight(znodes, bytes);
    }

    /** The same, with its change. */
    public Subtree since(Subtree earlier) {
        return new Subtree(
                path, znodes, bytes, Optional.of(znodes - earlier.znodes), Optional.of(bytes - earlier.bytes));
    }
}
