package io.arkeeper.cli.operation.top;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.json.Tree;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class SeriesTest {
    private static Map<String, Object> bucket(long start, long reads, long latencyMillis) {
        return Map.of(
                "to",
                (start + 10) * 1000,
                "reads",
                reads,
                "writes",
                0,
                "unattributed",
                0,
                "latencyMillis",
                latencyMillis,
                "connections",
                2,
                "znodes",
                reads);
    }

    private static Map<String, Object> series(List<?> ofOne, List<?> ofOther) {
        SequencedMap<String, Tree> answers = new TreeMap<>(
                Map.of("a", Tree.strict(Map.of("buckets", ofOne)), "b", Tree.strict(Map.of("buckets", ofOther))));
        return Series.of(new MemberAnswers(answers, new TreeMap<>(Map.of("c", "silent"))))
                .toMap();
    }

    @Test
    void membersAreAdded_gapsAreNull_andABucketThatOneHasNotEndedIsLeftOut() {
        assertThat(series(
                        List.of(bucket(100, 0, 0), bucket(120, 10, 100), bucket(130, 10, 0)),
                        List.of(bucket(120, 30, 20))))
                .containsAllEntriesOf(Map.of(
                        "times", List.of(100L, 110L, 120L),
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
}
