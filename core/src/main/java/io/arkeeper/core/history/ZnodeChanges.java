package io.arkeeper.core.history;

import io.arkeeper.core.backup.Position;
import io.arkeeper.core.json.FieldWriter;
import io.arkeeper.core.json.JsonObject;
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
        int timelines)
        implements JsonObject {

    /** Whether these are all changes. */
    public boolean isComplete() {
        return omitted == 0 && gaps.isEmpty();
    }

    @Override
    public Map<String, Object> toMap() {
        return new FieldWriter()
                .put("path", path)
                .put("from", from)
                .put("to", to)
                .put("incidents", incidents)
                .put("changes", changes)
                .put("complete", isComplete())
                .put("omitted", omitted)
                .put("gaps", gaps)
                .put("transactions", transactions)
                .put("timelines", timelines)
                .toMap();
    }
}
