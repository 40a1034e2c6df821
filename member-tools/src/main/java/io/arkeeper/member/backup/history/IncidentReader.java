package io.arkeeper.member.backup.history;

import static io.arkeeper.member.backup.history.DeletionGroup.SAME_OCCASION;

import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.backup.ArchivedSnapshot;
import io.arkeeper.core.backup.Outline;
import io.arkeeper.core.backup.Position;
import io.arkeeper.core.history.Incident;
import io.arkeeper.core.history.ListedIncident;
import io.arkeeper.core.history.UndoEffect;
import io.arkeeper.core.history.UndoOffer;
import io.arkeeper.member.backup.archive.Archive;
import io.arkeeper.member.backup.archive.LogWalk;
import io.arkeeper.member.backup.archive.Place;
import io.arkeeper.member.backup.archive.Stretch;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the changes of a scope with their incidents, and what the undo of the most likely accident would do. */
public record IncidentReader(Archive archive, List<Outline> timelines, ReadProgress progress) {
    private static final int MIN_UNUSUAL = 10; // znodes at once, for a session that deletes as a routine
    private static final int MAX_COMPARED = 3; // each comparison reads a snapshot and its log twice
    private static final int MAX_UNLISTED = 10; // incidents whose changes the limit has left out
    private static final int MAX_OTHERS = 100;

    /** @param collector has the changes between the places; it may have read more */
    public record Read(LogWalk walk, long transactions, ChangeCollector collector) {}

    /** Reads again and further, if an incident may reach beyond the places. */
    public Read read(Scope scope, int limit, Optional<Place> since, Optional<Place> until) throws IOException {
        ChangeCollector collector = new ChangeCollector(scope, limit, progress);
        LogWalk walk = LogWalk.read(archive, timelines, since, until, collector);
        long transactions = collector.transactions();
        Instant end = walk.range().to().time();
        List<DeletionGroup> found = collector.groups().stream()
                .filter(group -> group.wanted() > 0 && !group.isRoutine())
                .toList();
        boolean goesBack = since.isPresent() && found.stream().anyMatch(DeletionGroup::mayBeginEarlier);
        boolean goesOn = until.isPresent()
                && found.stream()
                        .anyMatch(group -> !end.isAfter(group.last().time().plus(DeletionGroup.MAX_PAUSE)));
        if (goesBack || goesOn) {
            collector = new ChangeCollector(scope, limit, progress, since, until);
            LogWalk.read(
                    archive,
                    timelines,
                    goesBack ? since.map(place -> earlier(place, walk.range().from())) : since,
                    goesOn ? until.flatMap(place -> later(place, end)) : until,
                    collector);
        }
        return new Read(walk, transactions, collector);
    }

    private static Place earlier(Place since, Position start) {
        return snapshotEnds(since.timeline())
                .filter(end -> end.zxid() <= since.zxid()
                        && end.time().plus(SAME_OCCASION).isBefore(start.time()))
                .reduce((_, newer) -> newer)
                .map(end -> new Place(since.timeline(), end.zxid()))
                .orElse(new Place(since.timeline(), 0));
    }

    private static Optional<Place> later(Place until, Instant time) {
        return snapshotEnds(until.timeline())
                .filter(end -> end.zxid() >= until.zxid() && end.time().isAfter(time.plus(SAME_OCCASION)))
                .findFirst()
                .map(end -> new Place(until.timeline(), end.zxid()));
    }

    private static Stream<Position> snapshotEnds(Outline timeline) {
        return timeline.snapshots().stream().map(ArchivedSnapshot::end);
    }

    /** The one with the offer first, then those of several znodes, the newest first. */
    public List<ListedIncident> incidents(ChangeCollector collector, int limit) {
        List<DeletionGroup> all = collector.groups();
        List<DeletionGroup> found = all.stream()
                .filter(group -> group.wanted() > 0 && group.isIncident())
                .toList();
        Map<DeletionGroup, List<Integer>> indexes = collector.changeIndexes();
        List<ListedIncident> listed = new ArrayList<>();
        Optional<Map.Entry<DeletionGroup, UndoOffer>> chosen = choose(found, all, limit);
        chosen.ifPresent(entry -> listed.add(listed(entry.getKey(), indexes, Optional.of(entry.getValue()))));
        int unlisted = 0;
        for (DeletionGroup group : found) {
            if (group.znodes() > 1
                    && !chosen.map(Map.Entry::getKey).equals(Optional.of(group))
                    && (indexes.containsKey(group) || (!group.isRoutine() && unlisted++ < MAX_UNLISTED))) {
                listed.add(listed(group, indexes, Optional.empty()));
            }
        }
        return listed;
    }

    private static ListedIncident listed(
            DeletionGroup group, Map<DeletionGroup, List<Integer>> indexes, Optional<UndoOffer> offer) {
        List<Integer> own = indexes.getOrDefault(group, List.of());
        return new ListedIncident(group.incident(), own, group.wanted() - own.size(), offer);
    }

    /** The first candidate whose znodes are still missing, or else the first whose undo changes anything. */
    private Optional<Map.Entry<DeletionGroup, UndoOffer>> choose(
            List<DeletionGroup> found, List<DeletionGroup> all, int limit) {
        Optional<Map.Entry<DeletionGroup, UndoOffer>> fallback = Optional.empty();
        for (DeletionGroup group : candidates(found)) {
            UndoOffer offer = offer(group, all, limit);
            if (offer.comparedWith().isEmpty()
                    || offer.has(UndoEffect.Kind.RESTORED)
                    || offer.has(UndoEffect.Kind.BLOCKED)) {
                return Optional.of(Map.entry(group, offer));
            }
            if (fallback.isEmpty() && offer.has(UndoEffect.Kind.REVERTED)) {
                fallback = Optional.of(Map.entry(group, offer));
            }
        }
        return fallback;
    }

    /**
     * The largest of the newest occasion first, then the older ones.
     *
     * @param found the newest first
     */
    private static List<DeletionGroup> candidates(List<DeletionGroup> found) {
        Optional<Instant> recent = found.stream()
                .filter(group -> !group.isRoutine())
                .findFirst()
                .or(() -> found.stream().findFirst())
                .map(newest -> newest.last().time().minus(SAME_OCCASION));
        return found.stream()
                .sorted(Comparator.comparingDouble(
                        group -> group.last().time().isBefore(recent.orElseThrow()) ? 0 : -weight(group)))
                .limit(MAX_COMPARED)
                .toList();
    }

    /** A consumer that empties its queue counts for less than two other deletions. */
    private static double weight(DeletionGroup group) {
        if (!group.isRoutine()) {
            return group.znodes();
        }
        return group.znodes() < MIN_UNUSUAL ? 0.5 : 1.5;
    }

    private UndoOffer offer(DeletionGroup group, List<DeletionGroup> all, int limit) {
        UndoEffects effects = new UndoEffects();
        effects.add(UndoEffect.Kind.INTERIM, group.interim());
        Optional<Position> end;
        try {
            end = Optional.of(compare(group, effects));
        } catch (IOException | InvalidSetting | OutOfMemoryError e) {
            // The changes are known all the same, and the restore itself lists its differences before it asks.
            return offer(group, all, Optional.empty(), List.of());
        }
        return offer(group, all, end, effects.list(limit));
    }

    private static UndoOffer offer(
            DeletionGroup group, List<DeletionGroup> all, Optional<Position> end, List<UndoEffect> effects) {
        List<DeletionGroup> others =
                all.stream().filter(other -> other.isLeftOutBy(group)).toList();
        List<Incident> listed = Stream.concat(
                        others.stream().limit(MAX_OTHERS - 1),
                        others.stream().skip(Math.max(MAX_OTHERS, others.size()) - 1L))
                .map(DeletionGroup::incident)
                .toList();
        return new UndoOffer(end, effects, listed, others.size());
    }

    private Position compare(DeletionGroup group, UndoEffects effects) throws IOException {
        Outline timeline = timelines.stream()
                .filter(each -> each.id().number() == group.timeline())
                .findFirst()
                .orElseThrow();
        Outline newest = timelines.getLast();
        long head = archive.files(newest.id()).headZxid();
        if (newest.snapshotsFor(head).isEmpty()) {
            throw new IOException("the newest timeline has no complete snapshot");
        }
        PathState then = new PathState(new Scope(group.root(), true), progress);
        PathState now = new PathState(new Scope(group.root(), true), progress);
        Stretch.to(new Place(timeline, group.before()), archive, then);
        Position end = Stretch.to(new Place(newest, head), archive, now);
        effects.compare(then.znodes(), now.znodes());
        return end;
    }
}
