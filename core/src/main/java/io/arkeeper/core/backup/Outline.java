package io.arkeeper.core.backup;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A timeline without its log. That is a few names a day, where the log has tens of thousands. */
public record Outline(TimelineId id, List<ArchivedSnapshot> snapshots, List<Mark> marks) {

    public Outline {
        snapshots = snapshots.stream()
                .sorted(Comparator.comparingLong(ArchivedSnapshot::start))
                .toList();
        marks = marks.stream().sorted(Comparator.comparingLong(Mark::zxid)).toList();
    }

    /** Those from which a transaction can be reached if the log is complete; the newest first. */
    public List<ArchivedSnapshot> snapshotsFor(long zxid) {
        return snapshots.reversed().stream()
                .filter(snapshot -> snapshot.end().zxid() <= zxid)
                .toList();
    }

    public <T extends Mark> Stream<T> marks(Class<T> kind) {
        return marks.stream().filter(kind::isInstance).map(kind::cast);
    }

    public Outline with(Mark mark) {
        return new Outline(
                id, snapshots, Stream.concat(marks.stream(), Stream.of(mark)).toList());
    }
}
