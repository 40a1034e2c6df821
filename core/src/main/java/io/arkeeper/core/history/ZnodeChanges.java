package io.arkeeper.core.history;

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
 * @param incidents the one with an offer first, then the newest first
 * @param gaps the oldest first
 * @param timelines how many the backup has
 */
public record ZnodeChanges(
        String path,
        Position from,
        Position to,
        Optional<List<ListedIncident>> incidents,
        List<ZnodeChange> changes,
        long omitted,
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
        FieldWriter completeness =
                new FieldWriter().put("complete", isComplete()).put("omitted", omitted);
        return FieldWriter.of(this, Map.of("omitted", completeness)).toMap();
    }
}
