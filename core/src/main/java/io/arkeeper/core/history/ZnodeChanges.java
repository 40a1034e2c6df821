package io.arkeeper.core.history;

import io.arkeeper.core.backup.Position;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.FieldWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The changes after one transaction up to another.
 *
 * @param changes the newest first
 * @param omitted how many older ones the limit left out
 * @param incidents the one with an offer first, then the newest first; empty from members of version 0.2.0
 * @param gaps the oldest first
 * @param timelines how many the backup has
 */
public record ZnodeChanges(
        String path,
        Position from,
        Position to,
        List<ZnodeChange> changes,
        long omitted,
        Optional<List<ListedIncident>> incidents,
        List<Gap> gaps,
        long transactions,
        int timelines) {
    public static ZnodeChanges from(Tree fields) {
        return new ZnodeChanges(
                fields.requiredText("path"),
                Position.from(fields.requiredTree("from")),
                Position.from(fields.requiredTree("to")),
                fields.trees("changes").stream().map(ZnodeChange::from).toList(),
                fields.requiredNumber("omitted"),
                Optional.of(fields.trees("incidents").stream()
                                .map(ListedIncident::from)
                                .toList())
                        .filter(_ -> fields.has("incidents")),
                fields.trees("gaps").stream().map(Gap::from).toList(),
                fields.requiredNumber("transactions"),
                fields.required("timelines", Tree::integer));
    }

    /** Whether these are all changes. */
    public boolean isComplete() {
        return omitted == 0 && gaps.isEmpty();
    }

    public Map<String, Object> toMap() {
        return new FieldWriter()
                .put("path", path)
                .put("from", from.toMap())
                .put("to", to.toMap())
                .putIfKnown("incidents", incidents.map(all -> all.stream()
                        .map(ListedIncident::toMap)
                        .toList()))
                .put("changes", changes.stream().map(ZnodeChange::toMap).toList())
                .put("complete", isComplete())
                .put("omitted", omitted)
                .put("gaps", gaps.stream().map(Gap::toMap).toList())
                .put("transactions", transactions)
                .put("timelines", timelines)
                .toMap();
    }
}
