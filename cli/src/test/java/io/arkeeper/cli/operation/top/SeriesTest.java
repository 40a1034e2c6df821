package io.arkeeper.cli.operation.top;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.ActivityApi.Buckets;
import io.arkeeper.core.report.ActivityApi.Totals;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class SeriesTest {
    private static Totals bucket(long start, long reads, long latencyMillis) {
        return new Totals(
                start * 1000,
                (start + 10) * 1000,
                reads,
                0,
                0,
                latencyMillis,
                Optional.of(2L),
                Optional.of(reads),
                Optional.empty());
    }

    private static Map<String, Object> series(List<Totals> ofOne, List<Totals> ofOther) {
        SequencedMap<String, Buckets> answers =
                new TreeMap<>(Map.of("a", new Buckets(ofOne), "b", new Buckets(ofOther)));
        return Series.of(new MemberAnswers<>(answers, new TreeMap<>(Map.of("c", "silent"))))
                .toMap();
    }

    @Test
    void membersAreAdded_gapsAreNull_andABucketThatOneHasNotEndedIsLeftOut() {
        assertThat(series(
                        List.of(bucket(100, 0, 0), bucket(120, 10, 100), bucket(130, 10, 0)),
                        List.of(bucket(120, 30, 20))))
                .containsAllEntriesOf(Map.of(
                        "times", List.of(100L, 110L, 120L),
                        "stepSeconds", 10L,
                        "writes", Arrays.asList(0.0, null, 0.0),
                        "reads", Arrays.asList(0.0, null, 4.0),
                        "latencyMs", Arrays.asList(null, null, 3.0),
                        "connections", Arrays.asList(2L, null, 4L),
                        "znodes", Arrays.asList(0L, null, 30L),
                        "watches", Arrays.asList(null, null, null),
                        "members", List.of(1, 0, 2),
                        "unanswered", List.of("c")));
    }

    @Test
    void newMembers_haveNoPoints() {
        assertThat(series(List.of(), List.of())).containsEntry("times", List.of());
    }

    @Test
    void anAnswerWithoutBuckets_isNotReadAsEmpty() {
        assertThatThrownBy(() -> Tree.strict(Map.of()).as(Buckets.class)).hasMessage("buckets is missing");
    }
}
