package io.arkeeper.core.data;

import io.arkeeper.core.json.JsonObject;
import io.arkeeper.core.json.Labelled;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Children of a znode.
 *
 * @param total the children on all pages that match the filter
 * @param next the position after which the next page begins
 * @param order the one that was asked for
 */
public record ChildrenPage(String path, long total, List<Child> children, Optional<String> next, Optional<Order> order)
        implements JsonObject {

    /** Children that are equal in an order follow the UTF-8 bytes of their names. */
    public enum Order implements Labelled {
        NAME,
        BYTES,
        MODIFIED,
        CHILDREN,
        OWNER,
        /** By the number that ZooKeeper has appended to the name. */
        SEQUENCE
    }

    /** @param bytes of its own data */
    public record Child(
            String name,
            long children,
            long bytes,
            boolean ephemeral,
            Optional<Instant> modified,
            Optional<String> ephemeralOwner)
            implements JsonObject {}
}
