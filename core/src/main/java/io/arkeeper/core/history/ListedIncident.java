package io.arkeeper.core.history;

import io.arkeeper.core.json.Json;
import io.arkeeper.core.json.JsonObject;
import java.util.List;
import java.util.Optional;

/**
 * An incident that deleted znodes of the path, in the time that was asked for. It may reach beyond both.
 *
 * @param changeIndexes which of the listed changes belong to it
 * @param omitted how many of the changes that the limit left out belong to it
 * @param offer only for the incident that most likely is the accident
 */
public record ListedIncident(
        @Json(flat = true) Incident incident, List<Integer> changeIndexes, long omitted, Optional<UndoOffer> offer)
        implements JsonObject {}
