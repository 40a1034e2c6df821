package io.arkeeper.core.history;

import io.arkeeper.core.backup.Position;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.FieldWriter;
import java.util.List;
import java.util.Map;

/**
 * Deletions that belong together, such as those of a job that empties a folder.
 *
 * @param undo the deepest path that includes them all, and the moment before the first
 * @param isPathDeleted whether that path is among them
 * @param authors one for each of the first clients; none if only the leader deleted
 * @param mayBeginEarlier whether the log that was read begins shortly before it, and cannot show earlier deletions
 */
public record Incident(
        RestorePoint undo,
        boolean isPathDeleted,
        long znodes,
        Position first,
        Position last,
        long sessions,
        List<ZnodeChange.Author> authors,
        boolean mayBeginEarlier) {

    static Incident from(Tree fields) {
        Position first = Position.from(fields.requiredTree("first"));
        return new Incident(
                RestorePoint.from(fields),
                fields.isTrue("pathDeleted"),
                fields.requiredNumber("znodes"),
                first,
                Position.from(fields.requiredTree("last")),
                fields.requiredNumber("sessions"),
                fields.trees("authors").stream()
                        .map(author -> ZnodeChange.Author.from(author, first))
                        .toList(),
                fields.isTrue("mayBeginEarlier"));
    }

    public Map<String, Object> toMap() {
        return new FieldWriter()
                .putAll(undo.toMap())
                .put("pathDeleted", isPathDeleted)
                .put("znodes", znodes)
                .put("first", first.toMap())
                .put("last", last.toMap())
                .put("sessions", sessions)
                .put("authors", authors.stream().map(each -> each.toMap(first)).toList())
                .put("mayBeginEarlier", mayBeginEarlier)
                .toMap();
    }
}
