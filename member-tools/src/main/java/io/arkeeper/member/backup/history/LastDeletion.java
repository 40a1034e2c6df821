package io.arkeeper.member.backup.history;

import io.arkeeper.core.backup.ArchivedSnapshot;
import io.arkeeper.core.backup.Outline;
import io.arkeeper.core.history.Operation;
import io.arkeeper.core.history.ZnodeChange;
import io.arkeeper.member.backup.archive.Archive;
import io.arkeeper.member.backup.archive.Place;
import io.arkeeper.member.backup.archive.Stretch;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Finds the deletion of a path that is missing at a moment. It reads the log after the newest snapshot, and older log
 * only from a snapshot that has the path: for a mistyped path, the whole log would take too long.
 */
public record LastDeletion(Archive archive, List<Outline> timelines, ReadProgress progress) {
    /** Empty also if the path was ephemeral at the moment. */
    public Optional<ZnodeChange> before(Place moment, String path) throws IOException {
        Scope scope = new Scope(path, false);
        boolean isNewest = true;
        for (Outline timeline : timelines.reversed()) {
            for (ArchivedSnapshot snapshot : timeline.snapshots().reversed()) {
                Place start = new Place(timeline, snapshot.end().zxid());
                if (start.isAfter(moment) || !(isNewest || has(timeline, snapshot, scope))) {
                    continue;
                }
                ChangeCollector changes = new IncidentReader(archive, timelines, progress)
                        .read(scope, 1, Optional.of(start), Optional.of(moment))
                        .collector();
                if (changes.hasExisted()) {
                    return changes.changes().stream()
                            .filter(last -> last.operation() == Operation.DELETE)
                            .findFirst();
                }
                isNewest = false;
            }
        }
        return Optional.empty();
    }

    private boolean has(Outline timeline, ArchivedSnapshot snapshot, Scope scope) throws IOException {
        PathState znodes = new PathState(scope, progress);
        Stretch.readSnapshot(archive.files(timeline.id()), snapshot, znodes);
        return znodes.root().isPresent();
    }
}
