package io.arkeeper.core.backup;

import io.arkeeper.core.json.JsonObject;

/**
 * A znode that differs from the backup, and what {@code restore --path} does about it.
 *
 * @param sentence the same for people, with details
 */
public record PathDifference(Kind kind, String path, String sentence) implements JsonObject {
    /** A command refuses a kind that it does not know, so a program sends a further one only on request. */
    public enum Kind {
        DELETE,
        /** Its sequence counter is advanced. */
        SEQUENCE,
        /** Also where it is deleted first, to get another kind. */
        CREATE,
        /** Its data or its quota. */
        DATA,
        ACL,
        /** It is not in the backup and stays, or its quota stays as it is. */
        KEPT,
        /** Its deletion also loses its sequence counter. */
        COUNTER_LOST,
        /** It cannot be restored, because it is an ephemeral node now, or one is below it. */
        EPHEMERAL,
        /** It cannot be restored, because the request exceeds the members' limit. */
        TOO_LARGE,
        /** Its change was sent, and the ensemble refused it or did not answer. */
        FAILED
    }
}
