package io.arkeeper.core.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.arkeeper.core.EnsembleId;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Transaction N happens at second N. */
final class CatalogTest {
    private static Position position(long zxid) {
        return new Position(zxid, Instant.ofEpochSecond(zxid));
    }

    private static Moment time(long second) {
        return new Moment.AtTime(Instant.ofEpochSecond(second));
    }

    /** A snapshot takes two transactions, and a piece has ten. */
    private static Timeline timeline(int number, String ensemble, List<Integer> snapshots, int... pieces) {
        return new Timeline(
                new TimelineId(number, new EnsembleId(ensemble.repeat(16)), Instant.ofEpochSecond(pieces[0])),
                snapshots.stream()
                        .map(start -> new ArchivedSnapshot(start, position(start + 2L), 1))
                        .toList(),
                IntStream.of(pieces)
                        .mapToObj(after -> new LogPiece(0, after, position(after + 10L)))
                        .toList());
    }

    private static List<Long> starts(Moment moment, Timeline... timelines) {
        return new Catalog(List.of(timelines))
                .sourceOf(moment).snapshots().stream()
                        .map(ArchivedSnapshot::start)
                        .toList();
    }

    @Test
    void aSnapshotServesOnlyMomentsFromItsEnd() {
        Timeline overlapping = timeline(1, "a", List.of(1, 15), 0, 5, 10, 20);
        assertThat(starts(new Moment.AtZxid(16), overlapping)).containsExactly(1L);
        assertThat(starts(time(17), overlapping)).containsExactly(15L, 1L);
        assertThatThrownBy(() -> starts(time(2), overlapping)).hasMessageEndingWith("(0x3)");
        assertThatThrownBy(() -> starts(new Moment.AtZxid(31), overlapping)).hasMessageEndingWith("(0x1e)");
    }

    @Test
    void aMomentInAGapIsRefused_withBothNeighbours() {
        assertThatThrownBy(() -> starts(time(15), timeline(1, "a", List.of(1, 21), 0, 20)))
                .hasMessageEndingWith("the nearest is %s or %s", position(10), position(23));
        assertThatThrownBy(() -> starts(new Moment.Latest(), timeline(1, "a", List.of(1), 0, 20)))
                .hasMessageContaining("lacks files");
    }

    @Test
    void theTimeBeforeANewTimelineIsKnown_onlyIfARestoreBeganIt() {
        Timeline first = timeline(1, "a", List.of(1), 0);
        assertThat(starts(time(40), first, timeline(2, "b", List.of(51), 50))).containsExactly(1L);
        assertThat(starts(time(55), first, timeline(2, "b", List.of(51), 50))).containsExactly(51L);
        assertThatThrownBy(() -> starts(time(40), first, timeline(2, "a", List.of(51), 50)))
                .hasMessageContaining("does not have the moment");
    }
}
