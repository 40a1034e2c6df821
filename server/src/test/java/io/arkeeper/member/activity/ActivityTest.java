package io.arkeeper.member.activity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.ActivityApi.Caller;
import io.arkeeper.core.report.ActivityApi.Holder;
import io.arkeeper.testing.GoldenJson;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ActivityTest {
    private static final Instant START = Instant.parse("2026-11-23T12:00:00Z");

    private final AtomicReference<Instant> now = new AtomicReference<>(START);
    private final Activity activity = new Activity(now::get, Optional::empty);

    private void ask(int client, String path, long bytes) {
        activity.inbox().add(new Event.Answered(caller(client), client, Optional.of(path), false, bytes, 2));
    }

    private static Caller caller(int client) {
        return new Caller("client" + client, Optional.empty(), Optional.empty());
    }

    private void pass(int seconds) {
        now.set(now.get().plusSeconds(seconds));
        activity.count();
    }

    private Tree hour() {
        return Tree.strict(activity.last(Duration.ofHours(1)).toMap());
    }

    @Test
    void anErrorDoesNotEndTheCounting() {
        AtomicInteger attempts = new AtomicInteger();
        now.set(START.plusMillis(999)); // the next turn is always a millisecond away
        try (Activity failing = new Activity(now::get, () -> {
            attempts.incrementAndGet();
            throw new StackOverflowError("on purpose");
        })) {
            now.set(now.get().plusSeconds(10));
            failing.start();

            await().until(() -> attempts.get() >= 2);
        }
    }

    @Test
    void aPeriod_hasTheBucketsThatItTouches() {
        for (int bucket = 0; bucket < 5; bucket++) {
            for (int i = 0; i < 1 << bucket; i++) {
                ask(1, "/a", 10);
            }
            pass(10);
        }
        Tree period = Tree.strict(
                activity.between(START.plusSeconds(15), START.plusSeconds(30)).toMap());

        assertThat(period.asMap())
                .containsAllEntriesOf(
                        Map.of("from", "2026-11-23T12:00:10Z", "to", "2026-11-23T12:00:30Z", "requests", 6L));
        assertThat(period.tree("clients").trees("counts").getFirst().asMap())
                .containsAllEntriesOf(Map.of("reads", 6L, "bytes", 60L, "missed", 0L, "sessions", 1, "topPath", "/a"));
        assertThat(Tree.strict(activity.series().toMap()).trees("buckets"))
                .extracting(bucket -> bucket.requiredNumber("reads"))
                .containsExactly(1L, 2L, 4L, 8L, 16L);
    }

    @Test
    void anHourIsKept_andNothingFromBeforeTheClockWasSetBack() {
        for (int bucket = 0; bucket < 400; bucket++) {
            ask(1, "/a", 10);
            pass(10);
        }
        assertThat(Tree.strict(activity.series().toMap()).trees("buckets")).hasSize(360);
        assertThat(hour().instant("since")).contains(START.plusSeconds(400));

        pass(-600);

        assertThat(hour().instant("since")).contains(now.get());
        assertThat(hour().requiredNumber("requests")).isZero();
    }

    @Test
    void amongManyKeys_theTruthIsWithinTheBounds_andTheBusiestAreFound() {
        Random random = new Random(1);
        Map<String, Long> truth = new HashMap<>();
        for (int i = 1; i <= 300_000; i++) {
            int client = i % 5 == 0 ? 0 : (int) Math.pow(10_000, random.nextDouble());
            String path = i % 2 == 0 ? "/once" + i : "/p" + (int) Math.pow(1000, random.nextDouble());
            ask(client, path, 10);
            Stream.of("client" + client, path).forEach(key -> truth.merge(key, 1L, Long::sum));
            if (i % 10_000 == 0) {
                pass(1);
            }
        }
        Tree counts = hour();

        assertThat(counts.requiredNumber("requests")).isEqualTo(300_000);
        assertThat(counts.tree("clients").trees("counts").getFirst().asMap())
                .containsAllEntriesOf(Map.of("address", "client0", "reads", 60_000L, "missed", 0L))
                .doesNotContainKey("topPath");
        assertThat(counts.tree("paths").trees("counts").getFirst().text("path")).contains("/p1");
        for (String ranking : List.of("clients", "paths")) {
            assertThat(counts.tree(ranking).trees("counts"))
                    .hasSizeLessThanOrEqualTo(140)
                    .allSatisfy(count -> {
                        long reads = count.requiredNumber("reads");
                        assertThat(truth.remove(count.text("path")
                                        .or(() -> count.text("address"))
                                        .orElseThrow()))
                                .isBetween(reads, reads + count.requiredNumber("missed"));
                    });
        }
        truth.forEach((key, requests) -> assertThat(requests)
                .isLessThanOrEqualTo(
                        counts.tree(key.startsWith("/") ? "paths" : "clients").requiredNumber("unlisted")));
    }

    @Test
    void aTally_isBounded_andAKeyThatComesBackIsNotExact() {
        Tally<String> tally = new Tally<>();
        Event.Answered request = new Event.Answered(caller(1), 1, Optional.empty(), false, 1, 0);
        for (int i = 0; i < 1_000_000; i++) {
            tally.of("/" + i).add(request, 0);
        }

        assertThat(tally.ranking().counts()).hasSizeLessThanOrEqualTo(Tally.CAPACITY);
        assertThat(tally.of("/5000").mostRequests()).isBetween(1L, 2000L);
    }

    @Test
    void aRareClientWithLargeRequests_isKept() {
        ask(0, "/large" + "x".repeat(100_000), 1_000_000);
        IntStream.range(0, 2000).forEach(i -> ask(1 + i % 500, "/p" + i % 500, 10));
        pass(10);

        assertThat(hour().tree("clients").trees("counts").getLast().text("address"))
                .contains("client0");
        assertThat(hour().tree("paths").trees("counts").getLast().requiredText("path"))
                .startsWith("/large")
                .hasSize(203);
    }

    @Test
    void requestsWithoutRoom_stayInTheTotal() {
        IntStream.range(0, 4 * Inbox.CAPACITY).parallel().forEach(_ -> ask(1, "/a", 10));
        Tree counts = hour();

        assertThat(counts.requiredNumber("requests")).isEqualTo(4 * Inbox.CAPACITY);
        assertThat(counts.requiredNumber("unattributed")).isEqualTo(3 * Inbox.CAPACITY);
    }

    @Test
    void manyClosedSessions_doNotDisplaceAnExpiredOne() {
        activity.inbox().add(new Event.Pinged(caller(7), 7));
        activity.inbox().add(Event.Ended.of(7, START, true, List.of("/a", "/b", "/c", "/d")));
        assertThat(hour().isTrue("moreEnded")).isFalse();

        IntStream.range(0, 2 * Sessions.KEPT)
                .forEach(i -> activity.inbox().add(Event.Ended.of(100 + i, START, false, List.of())));

        assertThat(hour().trees("ended").getFirst().asMap())
                .containsAllEntriesOf(Map.of("address", "client7", "expired", true, "ephemerals", 4));
        assertThat(hour().isTrue("moreEnded")).isTrue();
        pass(60);
        assertThat(Tree.strict(activity.last(Duration.ofSeconds(10)).toMap()).trees("ended"))
                .isEmpty();
    }

    @Test
    void theAnswersKeepTheirJson() {
        Caller solr = new Caller("10.0.0.7", Optional.of("sasl:solr"), Optional.empty());
        Holdings holdings = new Holdings(
                3,
                4,
                5,
                Optional.of(List.of(new Holder(solr, "0xfffffffffffffffe", 6))),
                List.of(new Holder(caller(1), "0x1", 7)));
        try (Activity serving = new Activity(now::get, () -> Optional.of(holdings))) {
            serving.inbox().add(new Event.Answered(solr, -2, Optional.of("/a"), true, 8, 9));
            serving.inbox().add(Event.Ended.of(-2, START.plusSeconds(1), true, List.of("/e")));
            serving.inbox().add(Event.Ended.of(1, START.plusSeconds(2), false, List.of()));
            pass(10);

            GoldenJson.assertWritten(
                    "member-activity",
                    sorted(serving.last(Duration.ofMinutes(1)).toMap()),
                    sorted(hour().asMap()));
            GoldenJson.assertWritten(
                    "member-activity-series",
                    serving.series().toMap(),
                    activity.series().toMap());
        }
    }

    private static Map<String, Object> sorted(Map<String, Object> answer) {
        return GoldenJson.sorted(answer, "", "clients", "paths");
    }
}
