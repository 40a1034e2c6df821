package io.arkeeper.core.history;

import io.arkeeper.core.backup.Position;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.FieldWriter;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * One change of one znode. The changes of a {@code multi} have the same zxid.
 *
 * @param before the transaction before it
 * @param mode of a created znode: {@code persistent}, {@code ephemeral}, {@code container} or {@code ttl}
 * @param bytes of the data that it wrote
 * @param acl that it set, see {@link PastZnode}
 * @param undo empty for a creation and for an ephemeral node, which no restore undoes
 */
public record ZnodeChange(
        String path,
        int timeline,
        Position at,
        long before,
        Operation operation,
        Optional<DeletionCause> cause,
        Optional<String> mode,
        Optional<Integer> bytes,
        Optional<String> acl,
        Author author,
        Optional<Undo> undo) {

    /**
     * @param session 0 for the leader itself
     * @param seen when the client had its address; for an expired session that is before the change
     */
    public record Author(long session, Optional<RecordedClient> client, Instant seen) {
        static Author from(Tree fields, Position at) {
            return new Author(
                    Long.parseUnsignedLong(fields.requiredText("session").substring(2), 16),
                    fields.child("client").map(RecordedClient::from),
                    fields.instant("clientSeenAt").orElse(at.time()));
        }

        public String sessionText() {
            return "0x" + Long.toHexString(session);
        }

        public Map<String, Object> toMap(Position at) {
            return new FieldWriter()
                    .put("session", sessionText())
                    .putIfKnown("client", client.map(RecordedClient::toMap))
                    .putIfKnown(
                            "clientSeenAt",
                            Optional.of(seen)
                                    .filter(time -> !time.equals(at.time()))
                                    .map(Instant::toString))
                    .toMap();
        }
    }

    /**
     * @param zxid the moment to restore
     * @param deletedBelow how many znodes below the path were deleted with it, as {@code deleteall} does
     */
    public record Undo(long zxid, long deletedBelow) {}

    public static ZnodeChange from(Tree fields) {
        Position at = Position.from(fields);
        return new ZnodeChange(
                fields.requiredText("path"),
                fields.required("timeline", Tree::integer),
                at,
                fields.required("before", Tree::zxid),
                Operation.of(fields.requiredText("operation")),
                fields.text("cause").map(DeletionCause::of),
                fields.text("mode"),
                fields.integer("bytes"),
                fields.text("acl"),
                Author.from(fields, at),
                fields.zxid("undoAt")
                        .map(zxid ->
                                new Undo(zxid, fields.number("deletedBelow").orElse(0L))));
    }

    public ZnodeChange withUndo(Optional<Undo> other) {
        return new ZnodeChange(path, timeline, at, before, operation, cause, mode, bytes, acl, author, other);
    }

    public Optional<RestorePoint> restorePoint() {
        return undo.map(known -> new RestorePoint(path, timeline, known.zxid()));
    }

    public Map<String, Object> toMap() {
        return new FieldWriter()
                .put("path", path)
                .putAll(at.toMap())
                .put("timeline", timeline)
                .put("operation", operation.toString())
                .putIfKnown("cause", cause.map(DeletionCause::key))
                .putIfKnown("mode", mode)
                .putIfKnown("bytes", bytes)
                .putIfKnown("acl", acl)
                .putAll(author.toMap(at))
                .put("before", Zxid.text(before))
                .putIfKnown("undoAt", undo.map(known -> Zxid.text(known.zxid())))
                .putIfKnown("deletedBelow", undo.map(Undo::deletedBelow).filter(count -> count > 0))
                .toMap();
    }
}
