package io.arkeeper.cli.operation.history;

import io.arkeeper.cli.operation.top.Client;
import io.arkeeper.core.history.ListedIncident;
import io.arkeeper.core.history.ZnodeChange;
import io.arkeeper.core.history.ZnodeChanges;
import io.arkeeper.core.json.FieldWriter;
import io.arkeeper.core.json.Json;
import io.arkeeper.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The changes of a path and its incidents, with their clients' workloads and the commands that undo them.
 *
 * @param entries one for each change, the newest first
 * @param workloadLimit why clients have no names, if that is so
 */
public record PathHistory(
        ZnodeChanges read, List<Entry> entries, List<IncidentEntry> incidents, Optional<String> workloadLimit)
        implements JsonObject {
    public record Entry(@Json(flat = true) ZnodeChange change, Optional<Client> client, Optional<String> undo)
            implements JsonObject {}

    /**
     * @param clients one for each author
     * @param undoPart restores only the path that was asked for, if the incident reaches beyond it
     */
    public record IncidentEntry(
            ListedIncident listed, List<Optional<Client>> clients, String undo, Optional<String> undoPart)
            implements JsonObject {
        @Override
        public Map<String, Object> toMap() {
            return new FieldWriter()
                    .putAll(listed)
                    .put(
                            "authors",
                            IntStream.range(0, clients.size())
                                    .mapToObj(this::author)
                                    .toList())
                    .put("undo", undo)
                    .put("undoPart", undoPart)
                    .toMap();
        }

        private Map<String, Object> author(int index) {
            return new FieldWriter()
                    .putAll(listed.incident()
                            .authors()
                            .get(index)
                            .toMap(listed.incident().first()))
                    .put("client", clients.get(index))
                    .toMap();
        }
    }

    /** The incident that the change with this index belongs to. */
    public Optional<IncidentEntry> incidentOf(int index) {
        return incidents.stream()
                .filter(entry -> entry.listed().changeIndexes().contains(index))
                .findFirst();
    }

    @Override
    public Map<String, Object> toMap() {
        return new FieldWriter()
                .putAll(read)
                .put("incidents", read.incidents().map(_ -> incidents))
                .put("changes", entries)
                .toMap();
    }
}
