package io.arkeeper.core.history;

import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.FieldWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An incident that deleted znodes of the path, in the time that was asked for. It may reach beyond both.
 *
 * @param changeIndexes which of the listed changes belong to it
 * @param omitted how many of the changes that the limit left out belong to it
 * @param offer only for the incident that most likely is the accident
 */
public record ListedIncident(Incident incident, List<Integer> changeIndexes, long omitted, Optional<UndoOffer> offer) {
    static ListedIncident from(Tree fields) {
        return new ListedIncident(
                Incident.from(fields),
                fields.items("changeIndexes").stream()
                        .map(index -> ((Number) index).intValue())
                        .toList(),
                fields.requiredNumber("omitted"),
                fields.child("offer").map(UndoOffer::from));
    }

    public Map<String, Object> toMap() {
        return new FieldWriter()
                .putAll(incident.toMap())
                .put("changeIndexes", changeIndexes)
                .put("omitted", omitted)
                .putIfKnown("offer", offer.map(UndoOffer::toMap))
                .toMap();
    }
}
