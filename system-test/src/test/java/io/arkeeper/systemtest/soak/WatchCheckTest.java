package io.arkeeper.systemtest.soak;

import static org.apache.zookeeper.Watcher.Event.EventType.NodeChildrenChanged;
import static org.apache.zookeeper.Watcher.Event.EventType.NodeCreated;
import static org.apache.zookeeper.Watcher.Event.EventType.NodeDataChanged;
import static org.apache.zookeeper.Watcher.Event.EventType.NodeDeleted;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.systemtest.soak.Observation.Disconnected;
import io.arkeeper.systemtest.soak.Observation.Event;
import io.arkeeper.systemtest.soak.Observation.Read;
import io.arkeeper.systemtest.soak.Observation.Watching;
import io.arkeeper.systemtest.soak.Watch.Kind;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Each violation is found, and what plain ZooKeeper does is none. */
final class WatchCheckTest {

    private static final long NEXT_EPOCH = 1L << 32;
    private static final List<Change> CHANGES = List.of(
            new Change(1, NodeCreated, "/w/b"),
            new Change(2, NodeCreated, "/w/a"),
            new Change(3, NodeDataChanged, "/w/a"),
            new Change(4, NodeDeleted, "/w/a"),
            new Change(5, NodeCreated, "/w/a"),
            new Change(NEXT_EPOCH + 1, NodeDataChanged, "/w/a"),
            new Change(NEXT_EPOCH + 2, NodeDataChanged, "/w/b"));

    private static final Observation RECURSIVE = new Watching(new Watch(Kind.RECURSIVE, "/w"), OptionalLong.empty());
    private static final Observation PERSISTENT = new Watching(new Watch(Kind.PERSISTENT, "/w"), OptionalLong.empty());
    private static final Observation EXISTS = new Watching(new Watch(Kind.EXISTS, "/w/a"), OptionalLong.empty());
    private static final Observation LOST = new Disconnected();
    private static final Observation RESTORED = new Event(NodeDataChanged, "/w/a", -1);

    private static Observation data(long zxid) {
        return new Watching(new Watch(Kind.DATA, "/w/a"), OptionalLong.of(zxid));
    }

    private static Observation children(long zxid) {
        return new Watching(new Watch(Kind.CHILDREN, "/w"), OptionalLong.of(zxid));
    }

    private static Observation event(long zxid) {
        Change change =
                CHANGES.stream().filter(each -> each.zxid() == zxid).findFirst().orElseThrow();
        return new Event(change.type(), change.path(), zxid);
    }

    private static Observation childEvent(long zxid) {
        return new Event(NodeChildrenChanged, "/w", zxid);
    }

    private static Observation read(long zxid) {
        return new Read(zxid);
    }

    private static WatchCheck.Result check(Observation... session) {
        return WatchCheck.of(CHANGES, List.of(List.of(session)));
    }

    private static void assertCorrect(Observation... session) {
        assertThat(check(session).violations()).isEmpty();
    }

    private static void assertFound(String words, Observation... session) {
        assertThat(check(session).violations()).singleElement().asString().contains(words);
    }

    @Test
    void eachKindGetsItsEvents() {
        assertCorrect(RECURSIVE, read(1), event(2), event(3), read(3), event(4), read(4));
        assertCorrect(PERSISTENT, read(1), childEvent(2), read(3), childEvent(4), childEvent(5));
        assertCorrect(EXISTS, read(1), event(2), data(3), event(4), read(5));
        assertCorrect(EXISTS, event(5), read(5));
        assertCorrect(children(2), read(3), childEvent(4), children(5), read(NEXT_EPOCH + 2));
    }

    @Test
    void aViolationComesWithItsHistory() {
        assertThat(check(RECURSIVE, read(1), event(3)).violations())
                .containsExactly(
                        "RECURSIVE watch on /w: NodeCreated /w/a at 0x2 did not come before NodeDataChanged /w/a"
                                + " at 0x3; the session was last told [RECURSIVE watch on /w, read 0x1, NodeDataChanged /w/a at 0x3]");
    }

    @Test
    void aMissedEventIsFound() {
        assertFound("at 0x3 did not come before NodeDeleted", RECURSIVE, event(2), event(4));
        assertFound("at 0x4 did not come before NodeChildrenChanged", PERSISTENT, read(2), childEvent(5));
        assertFound("at 0x3 did not come before NodeDeleted", data(2), event(4));
        assertFound("at 0x2 did not come before NodeCreated", EXISTS, read(1), event(5));
    }

    @Test
    void dataBeforeTheirEventAreFound() {
        assertFound("at 0x2 did not come before an answer", RECURSIVE, read(1), read(2), event(2));
        assertFound("at 0x3 did not come before an answer", data(2), read(3));
        assertFound("at 0x4 did not come before an answer", children(2), read(4));
        assertFound("at 0x2 did not come before an answer", EXISTS, read(2));
        assertFound("at 0x2 did not come before an answer", EXISTS, read(1), read(4));
        assertFound("at 0x2 came after an answer", RECURSIVE, read(2), event(2));
    }

    @Test
    void whatWasNeverCommittedIsFound() {
        assertFound("at 0x6 was never committed", RECURSIVE, read(5), new Event(NodeDeleted, "/w/a", 6));
        assertFound("at 0x3 was never committed", data(2), new Event(NodeDeleted, "/w/a", 3));
        assertFound("at 0x3 was never committed", children(2), childEvent(3));
        assertFound("without a zxid was never committed", data(NEXT_EPOCH + 1), LOST, RESTORED);
        assertFound("shows 0x6, which was never committed", read(6));
    }

    @Test
    void anEventTooManyIsFound() {
        assertFound("came twice", RECURSIVE, event(2), event(2));
        assertFound("came twice", data(2), event(3), data(3), event(3));
        assertFound("came out of order", RECURSIVE, event(3), event(2));
        assertFound("came unasked", data(2), event(3), event(4));
        assertFound("no one-time watch was restored", data(2), RESTORED);
        assertFound("no one-time watch was restored", RECURSIVE, LOST, RESTORED);
    }

    @Test
    void anOlderStateIsFound() {
        assertFound("older state", read(3), LOST, read(2));
        assertFound("older state", RECURSIVE, event(3), read(2));
        assertFound("older state", data(2), event(3), data(2));
        assertFound("older state", data(2), LOST, RESTORED, read(2));
    }

    @Test
    void aDisconnectExcusesWhatPlainZooKeeperDoes() {
        assertCorrect(RECURSIVE, read(1), LOST, event(4), event(5));
        assertCorrect(RECURSIVE, read(1), event(2), event(3), LOST, read(2), event(3));
        assertCorrect(EXISTS, read(1), LOST, read(4), event(5));
        assertCorrect(data(2), LOST, RESTORED, data(5));
    }

    @Test
    void aDisconnectExcusesNothingElse() {
        assertFound("at 0x3 did not come", data(2), LOST, read(3));
        assertFound("at 0x4 did not come", children(2), LOST, childEvent(5));
        assertFound("at 0x5 did not come", EXISTS, read(1), LOST, read(5));
        assertFound("at 0x4 did not come", RECURSIVE, read(1), LOST, read(3), event(5));
        assertFound("came after an answer", RECURSIVE, read(3), LOST, event(3));
    }

    @Test
    void onlyAConnectionWithEventsOfTwoLeadersOutlivedAnElection() {
        assertThat(check(RECURSIVE, event(5), event(NEXT_EPOCH + 1), event(NEXT_EPOCH + 2))
                        .counts())
                .isEqualTo(new WatchCheck.Counts(3, 1, 2));
        assertThat(check(RECURSIVE, event(5), LOST, read(5), event(NEXT_EPOCH + 1))
                        .counts())
                .isEqualTo(new WatchCheck.Counts(2, 0, 0));
    }
}
