package io.arkeeper.core.report;

import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.json.Json;
import io.arkeeper.core.json.JsonObject;

/**
 * The field {@code lostWrites} of a {@link MemberReport}: transactions that were committed, and that no voter had when
 * the ensemble went on.
 *
 * @param after the last transaction that a voter had
 * @param upTo the last one of the ensemble's record; later ones may be lost too
 */
public record LostWrites(
        @Json(zxid = true) long after, @Json(zxid = true) long upTo) implements JsonObject {

    public String sentence() {
        return "the volumes of the voters have gone back in time: the transactions after %s are lost, at least up to %s"
                .formatted(Zxid.text(after), Zxid.text(upTo));
    }
}
