package io.arkeeper.member.backup;

import io.arkeeper.core.history.ListedIncident;
import io.arkeeper.core.history.UndoEffect;
import io.arkeeper.core.history.UndoOffer;
import io.arkeeper.member.backup.archive.Archive;
import io.arkeeper.member.backup.archive.Place;
import io.arkeeper.member.backup.history.IncidentReader;
import io.arkeeper.member.backup.history.ReadProgress;
import io.arkeeper.member.backup.history.Scope;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The restore that {@code history} offers first, and what it says about it.
 *
 * @param effects the paths, by the name of their kind
 */
record OfferedUndo(Point point, long znodes, Map<String, List<String>> effects, List<Point> leftOut) {
    record Point(String path, long zxid) {}

    static OfferedUndo read(Archive archive, Scope scope, int rows, Optional<Place> since, Optional<Place> until)
            throws IOException {
        IncidentReader reader = new IncidentReader(archive, archive.outlines(), new ReadProgress(_ -> {}));
        ListedIncident first = reader.incidents(
                        reader.read(scope, rows, since, until).collector(), 1000)
                .getFirst();
        UndoOffer offer = first.offer().orElseThrow();
        return new OfferedUndo(
                new Point(
                        first.incident().undo().path(), first.incident().undo().zxid()),
                first.incident().znodes(),
                offer.effects().stream()
                        .collect(Collectors.toMap(effect -> effect.kind().name(), UndoEffect::paths)),
                offer.otherDeletions().stream()
                        .map(other ->
                                new Point(other.undo().path(), other.undo().zxid()))
                        .toList());
    }

    List<String> paths(String kind) {
        return effects.getOrDefault(kind, List.of());
    }
}
