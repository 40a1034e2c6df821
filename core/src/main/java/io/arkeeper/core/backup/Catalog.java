package io.arkeeper.core.backup;

import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.database.Zxid;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides from which snapshots a moment is restored. A time means the timeline that clients saw then, so the time before
 * a restore undoes it. A moment in a gap is refused, never replaced by an earlier one.
 *
 * @param timelines the oldest first
 */
public record Catalog(List<Timeline> timelines) {

    // Clients may have seen epochs that the backup has not, and ZooKeeper refuses a client that has seen a later zxid.
    private static final int EPOCH_MARGIN = 0x1000;

    /** @param snapshots each of them leads to the moment; the newest first */
    public record Source(Timeline timeline, List<ArchivedSnapshot> snapshots) {}

    /** @throws InvalidSetting where the backup does not have the moment */
    public Source sourceOf(Moment moment) {
        return candidates(moment)
                .map(timeline -> new Source(
                        timeline,
                        timeline.snapshots().reversed().stream()
                                .filter(snapshot -> timeline.range(snapshot)
                                        .filter(range -> covers(timeline, range, moment))
                                        .isPresent())
                                .toList()))
                .filter(source -> !source.snapshots().isEmpty())
                .findFirst()
                .orElseThrow(() -> missing(moment));
    }

    private Stream<Timeline> candidates(Moment moment) {
        Stream<Timeline> all = timelines.reversed().stream();
        return switch (moment) {
            case Moment.Latest _ -> all.limit(1);
            case Moment.AtTime(Instant time) ->
                all.filter(timeline -> !timeline.id().began().isAfter(time)).limit(1);
            case Moment.AtZxid _ -> all;
        };
    }

    private boolean covers(Timeline timeline, Timeline.Range range, Moment moment) {
        boolean nothingFollows = after(timeline, range) != After.GAP;
        return moment.includes(range.from())
                && switch (moment) {
                    case Moment.Latest _ -> nothingFollows;
                    case Moment.AtTime(Instant time) ->
                        nothingFollows || !time.isAfter(range.to().time());
                    case Moment.AtZxid(long zxid) -> zxid <= range.to().zxid();
                };
    }

    /** What follows a range. */
    public enum After {
        NOTHING,
        GAP,
        RESTORE
    }

    /** After a restore, the ensemble has another identity. */
    public After after(Timeline timeline, Timeline.Range range) {
        if (range.to().zxid() < timeline.newestZxid()) {
            return After.GAP;
        }
        return timelines.stream()
                .map(Timeline::id)
                .filter(next -> next.number() > timeline.id().number())
                .findFirst()
                .map(next -> next.ensemble().equals(timeline.id().ensemble()) ? After.GAP : After.RESTORE)
                .orElse(After.NOTHING);
    }

    private InvalidSetting missing(Moment moment) {
        List<Timeline.Range> ranges = timelines.stream()
                .flatMap(timeline -> timeline.ranges().stream())
                .toList();
        if (ranges.isEmpty()) {
            return new InvalidSetting(
                    "the backup has no complete snapshot yet; run 'arkeeper backup now', or copy the whole folder again");
        }
        String nearest = Stream.concat(
                        ranges.reversed().stream()
                                .map(Timeline.Range::to)
                                .filter(moment::includes)
                                .limit(1),
                        ranges.stream()
                                .map(Timeline.Range::from)
                                .filter(from -> !moment.includes(from))
                                .limit(1))
                .map(Position::toString)
                .collect(Collectors.joining(" or "));
        String what = moment instanceof Moment.Latest
                ? "lacks files that its newest transactions need"
                : "does not have the moment " + moment;
        return new InvalidSetting(
                "the backup %s; choose another moment with --at, the nearest is %s".formatted(what, nearest));
    }

    /** The epoch of restored data, given the highest that a member reports. */
    public long epochAfter(long reported) {
        return EPOCH_MARGIN
                + timelines.stream()
                        .mapToLong(timeline -> Zxid.epoch(timeline.newestZxid()))
                        .reduce(reported, Math::max);
    }
}
