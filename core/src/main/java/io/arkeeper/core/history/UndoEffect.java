package io.arkeeper.core.history;

import io.arkeeper.core.json.JsonObject;
import io.arkeeper.core.json.Labelled;
import java.util.List;

/**
 * What a restore means for some znodes.
 *
 * @param paths the first of them
 */
public record UndoEffect(Kind kind, long znodes, List<String> paths) implements JsonObject {
    public enum Kind implements Labelled {
        /** They are missing, and it creates them. */
        RESTORED,
        /** They were created after its moment, and it deletes them. */
        REMOVED,
        /** They have other data, another ACL or another mode now, and it sets them back. */
        REVERTED,
        /** They were created or written after its moment, and then deleted by the incident. It lacks that state. */
        INTERIM,
        /** They were ephemeral at its moment, and are missing. */
        EPHEMERAL,
        /** They are at or below a path that has an ephemeral node now, so it cannot create them. */
        BLOCKED,
        /** They were created after its moment, and stay: ephemeral nodes and their parents. */
        KEPT
    }
}
