package io.arkeeper.member.browse;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.data.Subtree;
import io.arkeeper.core.json.Tree;
import io.arkeeper.member.server.TreeInMemory;
import io.arkeeper.testing.GoldenJson;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class SubtreeSamplerTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private final TreeInMemory tree = new TreeInMemory();
    private Instant now = START;
    private final SubtreeSampler sampler = new SubtreeSampler(Optional::empty, () -> now);

    private void sampleAt(int minute) {
        now = START.plusSeconds(60L * minute);
        sampler.sample(tree.stored(true));
    }

    private List<Subtree> listed(String list, int fromMinute, int toMinute) {
        return Tree.strict(sampler.between(START.plusSeconds(60L * fromMinute), START.plusSeconds(60L * toMinute)))
                .trees(list)
                .stream()
                .map(each -> each.as(Subtree.class))
                .toList();
    }

    private static Subtree grown(String path, long znodes, long bytes, long moreZnodes, long moreBytes) {
        return new Subtree(path, znodes, bytes, Optional.of(moreZnodes), Optional.of(moreBytes));
    }

    @Test
    void itNamesTheSubtreeThatGrows_notItsAncestors() throws Exception {
        tree.createChildren("/solr/collections/c", 3000, 10);
        tree.create("/solr/overseer/queue", 0);
        tree.create("/kafka/state", 2000);
        sampleAt(0);
        tree.createChildren("/solr/overseer/queue/a", 500, 10);
        sampleAt(10);
        tree.createChildren("/solr/overseer/queue/b", 100, 10);
        tree.set("/kafka/state", 9000);
        sampleAt(20);

        assertThat(listed("growing", 0, 20))
                .containsExactly(
                        grown("/solr/overseer/queue", 601, 6000, 600, 6000), grown("/kafka/state", 1, 9000, 0, 7000));
        assertThat(listed("growing", 0, 10)).containsExactly(grown("/solr/overseer/queue", 501, 5000, 500, 5000));
        assertThat(listed("growing", 10, 20)).first().isEqualTo(grown("/solr/overseer/queue", 601, 6000, 100, 1000));
        assertThat(listed("largest", 0, 20))
                .extracting(Subtree::path)
                .startsWith("/solr/collections", "/solr/overseer/queue", "/kafka/state");
    }

    @Test
    void growthThatIsSpreadOverManyChildren_isTheirParents() throws Exception {
        sampleAt(0);
        for (int i = 0; i < 300; i++) {
            tree.createChildren("/app/locks/" + i + "/n", 3, 0);
        }
        sampleAt(1);

        assertThat(listed("growing", 0, 1)).containsExactly(grown("/app/locks", 1201, 0, 1201, 0));
    }

    @Test
    void aSmallSubtreeThatGrowsIsFound_amongMoreLargeOnesThanAreKept() throws Exception {
        for (int i = 0; i < Census.KNOWN + 500; i++) {
            tree.createChildren("/tenants/t" + i + "/n", 12, 0);
        }
        tree.createChildren("/tenants/leak/old", 2, 0);
        tree.createChildren("/tenants/queue/old", 5, 0);
        sampleAt(0);
        tree.createChildren("/tenants/leak/new", 4, 0);
        for (int i = 0; i < 5; i++) { // as many come as go
            tree.delete("/tenants/queue/old" + i);
            tree.create("/tenants/queue/new" + i, 0);
        }
        sampleAt(1);

        assertThat(listed("growing", 0, 1)).containsExactly(grown("/tenants/leak", 7, 0, 4, 0));
        assertThat(Census.take(tree.stored(true), Optional.empty(), Duration.ZERO, new Pace())
                        .sample())
                .hasSizeLessThanOrEqualTo(2 * Census.SAMPLED);
    }

    @Test
    void whatHasGrownAndShrunkAgain_doesNotGrow() throws Exception {
        tree.create("/queue/stays", 0);
        sampleAt(0);
        tree.createChildren("/queue/n", 50, 0);
        sampleAt(5);
        for (int i = 0; i < 50; i++) {
            tree.delete("/queue/n" + i);
        }
        sampleAt(10);

        assertThat(listed("growing", 0, 5)).hasSize(1);
        assertThat(listed("growing", 0, 10)).isEmpty();
    }

    @Test
    void aWalkDuringWhichTheMemberStoppedServing_isNoSample() throws Exception {
        tree.createChildren("/a/n", 5, 0);
        tree.serves(false);
        sampleAt(0);

        assertThat(sampler.between(START, START)).isEmpty();
    }

    @Test
    void samplesCoverAnHour_andStayFew() {
        SampleHistory history = new SampleHistory();
        Instant end = START.plus(Duration.ofHours(3));
        for (Instant at = START; !at.isAfter(end); at = at.plusSeconds(2)) {
            history.add(at, List.of());
            assertThat(history.size()).isLessThan(100);
        }

        Instant hourAgo = end.minus(Duration.ofHours(1));
        assertThat(Tree.strict(history.between(hourAgo, end)).instant("from").orElseThrow())
                .isBetween(hourAgo.minusSeconds(60), hourAgo.plusSeconds(60));
        assertThat(history.between(START, START.plusSeconds(60))).isEmpty();
    }

    @Test
    void theAnswerKeepsItsJson() throws Exception {
        Map<String, Object> withoutSamples = sampler.between(START, START);
        tree.create("/a", 2000);
        sampleAt(0);
        tree.set("/a", 9000);
        sampleAt(1);

        GoldenJson.assertWritten("member-subtrees", sampler.between(START, now), withoutSamples);
    }
}
