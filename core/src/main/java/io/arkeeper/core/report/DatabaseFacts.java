package io.arkeeper.core.report;

import io.arkeeper.core.database.DatabaseState;
import io.arkeeper.core.database.Finding;
import io.arkeeper.core.json.Json;
import io.arkeeper.core.json.JsonObject;
import io.arkeeper.core.json.Tree;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** The part of the answer at {@link #PATH} by which the command judges a database; {@link DatabaseState} explains it. */
public record DatabaseFacts(
        boolean starts,
        boolean empty,
        @Json(zxid = true) long restorable,
        @Json(zxid = true) long seen,
        OptionalLong lost,
        Optional<Instant> lastAt,
        OptionalLong acceptedEpoch,
        OptionalLong currentEpoch,
        List<Place> findings,
        @Json(omitEmpty = true) boolean recoverable,
        @Json(omitEmpty = true) boolean readError)
        implements JsonObject {
    public static final String PATH = "/disk";

    /** A {@link Finding}. The command only prints its offset, and so reads that as text. */
    public record Place(
            @Json(orElse = "?") String file,
            Object offset,
            @Json(orElse = "?") String what,
            boolean damage) implements JsonObject {
        static Place from(Tree fields) {
            return fields.as(Place.class, Map.of("offset", fields.text("offset").orElse("?")));
        }
    }

    /** The command does not use {@code lost}, so no value of it stops a recovery. */
    static DatabaseFacts from(Tree fields) {
        return fields.as(
                DatabaseFacts.class,
                Map.of("restorable", zxid(fields, "restorable"), "seen", seenIn(fields), "lost", OptionalLong.empty()));
    }

    /** A restore needs only this zxid, so a fault in another field does not stop it. */
    public static long seenIn(Tree answer) {
        return zxid(answer, "seen");
    }

    private static long zxid(Tree fields, String key) {
        return fields.text(key)
                .filter(text -> text.startsWith("0x"))
                .map(Long::decode)
                .orElse(-1L);
    }

    public Optional<String> firstDamage() {
        return findings.stream()
                .filter(Place::damage)
                .findFirst()
                .map(first -> "%s at byte %s: %s".formatted(first.file(), first.offset(), first.what()));
    }
}
