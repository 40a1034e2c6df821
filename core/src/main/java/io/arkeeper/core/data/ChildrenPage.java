package io.arkeeper.core.data;

import io.arkeeper.core.json.JsonObject;
import java.util.List;
import java.util.Optional;

/**
 * Children of a znode, in the order of their names' UTF-8 bytes.
 *
 * @param total the children on all pages that match the filter
 * @param next the name after which the next page begins
 */
public record ChildrenPage(String path, long total, List<Child> children, Optional<String> next) implements JsonObject {

    /** @param bytes of its own data */
    public record Child(String name, long children, long bytes, boolean ephemeral) implements JsonObject {}
}
