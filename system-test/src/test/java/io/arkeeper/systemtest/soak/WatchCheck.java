package io.arkeeper.systemtest.soak;

import io.arkeeper.systemtest.soak.Observation.Disconnected;
import io.arkeeper.systemtest.soak.Observation.Event;
import io.arkeeper.systemtest.soak.Observation.Read;
import io.arkeeper.systemtest.soak.Observation.Watching;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.server.util.ZxidUtils;

/**
 * Compares what a session with one watch was told with the committed changes. On one connection each event comes once,
 * in order, and before any answer that shows its change or a later one. No answer shows an older state than an earlier one.
 *
 * <p>ZooKeeper promises less only across a disconnect that the client saw:
 *
 * <ul>
 *   <li>A persistent watch misses the changes before it is restored.
 *   <li>A watch on a missing znode misses one that was created and deleted meanwhile.
 *   <li>A one-time watch that is restored too late fires without a zxid, and its type tells only the present state.
 *   <li>The next server may be behind the last event, and may send it again: a client tells it only the zxid of its last answer.
 * </ul>
 */
final class WatchCheck {

    private static final int SHOWN = 8; // observations before a violation

    /**
     * @param kept connections with events of more than one leader, which therefore outlived an election
     * @param eventsAfterElection the events on these after their first election
     */
    record Counts(long events, long kept, long eventsAfterElection) {

        static final Counts NOTHING = new Counts(0, 0, 0);

        Counts plus(Counts other) {
            return new Counts(
                    events + other.events, kept + other.kept, eventsAfterElection + other.eventsAfterElection);
        }
    }

    /** @param violations the first of each session, because the later ones may follow from it */
    record Result(List<String> violations, Counts counts) {}

    private final NavigableMap<Long, Change> committed;
    private Optional<Watch> watch = Optional.empty();
    private OptionalLong dueAfter = OptionalLong.empty(); // the next change after this zxid must cause an event
    private boolean restored;
    private long read;
    private long readBeforeWatch;
    private long announced; // on this connection

    private WatchCheck(NavigableMap<Long, Change> committed) {
        this.committed = committed;
    }

    static Result of(List<Change> changes, List<List<Observation>> sessions) {
        NavigableMap<Long, Change> committed = new TreeMap<>();
        changes.forEach(change -> committed.put(change.zxid(), change));
        return new Result(
                sessions.stream()
                        .flatMap(session -> new WatchCheck(committed).firstViolation(session).stream())
                        .toList(),
                sessions.stream().map(WatchCheck::count).reduce(Counts.NOTHING, Counts::plus));
    }

    private Optional<String> firstViolation(List<Observation> session) {
        for (int i = 0; i < session.size(); i++) {
            String subject = watch.map(Watch::toString).orElse("a session without a watch");
            Optional<String> violation = switch (session.get(i)) {
                case Watching watching -> watching(watching);
                case Event event -> event(event);
                case Read answer -> read(answer.zxid());
                case Disconnected _ -> disconnected();
            };
            if (violation.isPresent()) {
                List<Observation> last = session.subList(Math.max(0, i - SHOWN), i + 1);
                return Optional.of("%s: %s; the session was last told %s".formatted(subject, violation.get(), last));
            }
        }
        return Optional.empty();
    }

    private Optional<String> watching(Watching answer) {
        watch = Optional.of(answer.watch());
        dueAfter = answer.zxid();
        restored = false;
        read = Math.max(read, answer.zxid().orElse(0));
        readBeforeWatch = read;
        return due().filter(event -> event.zxid() <= Math.max(read, announced))
                .map("an answer shows an older state than before, without %s"::formatted);
    }

    private Optional<String> read(long zxid) {
        if (!committed.containsKey(zxid)) {
            return Optional.of("an answer shows 0x%x, which was never committed".formatted(zxid));
        }
        if (zxid < Math.max(read, announced)) {
            return Optional.of("an answer shows an older state than before, 0x%x after 0x%x"
                    .formatted(zxid, Math.max(read, announced)));
        }
        Optional<Event> missed = due().filter(event -> event.zxid() <= zxid).or(() -> creationUpTo(zxid));
        read = zxid;
        dueAfter = OptionalLong.of(zxid);
        return missed.map("%s did not come before an answer that shows it"::formatted);
    }

    /** The event of a znode that was missing when the watch was set, and exists at this zxid. */
    private Optional<Event> creationUpTo(long zxid) {
        return watch.filter(set -> set.kind() == Watch.Kind.EXISTS)
                .flatMap(_ ->
                        firstEvent(committed.headMap(zxid, true).descendingMap().values()))
                .filter(last -> last.type() != EventType.NodeDeleted);
    }

    private Optional<String> event(Event event) {
        if (watch.isEmpty()) {
            return Optional.of("%s came unasked".formatted(event));
        }
        Optional<String> violation = event.isRestored() ? restoredEvent(event) : liveEvent(event);
        if (!watch.get().isPersistent()) {
            watch = Optional.empty();
        }
        return violation;
    }

    private Optional<String> restoredEvent(Event event) {
        if (!restored || watch.orElseThrow().isPersistent()) {
            return Optional.of("%s came although no one-time watch was restored".formatted(event));
        }
        Optional<Event> cause =
                firstEvent(committed.tailMap(readBeforeWatch, false).values());
        cause.ifPresent(first -> announced = Math.max(announced, first.zxid()));
        return cause.isPresent() ? Optional.empty() : Optional.of("%s was never committed".formatted(event));
    }

    private Optional<String> liveEvent(Event event) {
        if (!Optional.ofNullable(committed.get(event.zxid()))
                .flatMap(watch.orElseThrow()::eventOf)
                .equals(Optional.of(event))) {
            return Optional.of("%s was never committed".formatted(event));
        }
        if (event.zxid() <= announced) {
            return Optional.of("%s came %s".formatted(event, event.zxid() == announced ? "twice" : "out of order"));
        }
        if (event.zxid() <= read) {
            return Optional.of("%s came after an answer that shows it".formatted(event));
        }
        Optional<Event> missed = due().filter(first -> first.zxid() < event.zxid());
        announced = event.zxid();
        dueAfter = OptionalLong.of(event.zxid());
        return missed.map(first -> "%s did not come before %s".formatted(first, event));
    }

    private Optional<String> disconnected() {
        restored = true;
        announced = 0;
        if (watch.filter(set -> set.isPersistent() || set.kind() == Watch.Kind.EXISTS)
                .isPresent()) {
            dueAfter = OptionalLong.empty();
        }
        return Optional.empty();
    }

    private Optional<Event> due() {
        return dueAfter.isPresent()
                ? firstEvent(committed.tailMap(dueAfter.getAsLong(), false).values())
                : Optional.empty();
    }

    private Optional<Event> firstEvent(Collection<Change> changes) {
        return watch.flatMap(set ->
                changes.stream().flatMap(change -> set.eventOf(change).stream()).findFirst());
    }

    private static Counts count(List<Observation> session) {
        Counts counts = Counts.NOTHING;
        Set<Long> epochs = new HashSet<>(); // of this connection
        for (Observation observation : session) {
            if (observation instanceof Disconnected) {
                epochs.clear();
            } else if (observation instanceof Event event) {
                boolean another = !event.isRestored() && epochs.add(ZxidUtils.getEpochFromZxid(event.zxid()));
                counts = counts.plus(new Counts(1, another && epochs.size() == 2 ? 1 : 0, epochs.size() > 1 ? 1 : 0));
            }
        }
        return counts;
    }
}
