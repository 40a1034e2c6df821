package io.arkeeper.systemtest.twin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.arkeeper.systemtest.twin.Disturbance.Cause;
import io.arkeeper.systemtest.twin.Disturbance.What;
import io.arkeeper.systemtest.twin.Disturbance.When;
import io.arkeeper.systemtest.twin.Disturbance.Where;
import io.arkeeper.systemtest.twin.Disturbance.With;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class CatalogueTest {

    /** About as many as an hour sees. */
    private static final int CASES = 100;

    private final List<Disturbance> drawn = draw(CASES);

    private static List<Disturbance> draw(int count) {
        return LongStream.rangeClosed(1, count).mapToObj(Catalogue::draw).toList();
    }

    @Test
    void aSeed_alwaysGivesTheSameCase_andConsecutiveSeedsGiveOthers() {
        assertThat(draw(CASES)).isEqualTo(drawn);
        assertThat(drawn.stream().distinct()).hasSizeGreaterThan(CASES * 9 / 10);
    }

    @Test
    void anHour_reachesEachValue_aloneAndInPairs() {
        List<Cause> causes =
                drawn.stream().flatMap(each -> each.causes().stream()).toList();

        assertThat(causes).map(Cause::what).contains(What.values());
        assertThat(causes).map(Cause::where).contains(Where.values());
        assertThat(drawn).map(Disturbance::when).contains(When.values());
        assertThat(drawn).map(Disturbance::with).contains(With.values());
        assertThat(drawn)
                .map(each -> each.stages().stream().map(List::size).toList())
                .containsOnly(List.of(1), List.of(2), List.of(1, 1));
    }

    @Test
    void eachOrderedPairOfCauses_isReached() {
        int kinds = What.values().length;

        assertThat(draw(5_000).stream()
                        .map(each -> each.causes().stream().map(Cause::what).toList())
                        .distinct())
                .hasSize(kinds + kinds * (kinds - 1));
    }

    @Test
    void theName_repeatsACase() {
        assertThat(drawn)
                .allSatisfy(each -> assertThat(Disturbance.named(each.name())).isEqualTo(each));
    }

    @Test
    void aCase_isToldInWords() {
        assertThat(Disturbance.named("deleted-logs:all,kill:leader/proposal/log-volume/75s")
                        .inWords())
                .isEqualTo("deleted logs on all servers and then a kill on the leader, for 75 s,"
                        + " while a proposal is in flight, with a log volume");
    }

    @Test
    void aWrongName_isRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Disturbance.named("pause:leader"))
                .withMessageContaining("WHAT:WHERE/WHEN/WITH/SECONDS");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Disturbance.named("pause:boss/term/defaults/3s"))
                .withMessage("'boss' is unknown; expected one of [leader, follower, followers, majority, all]");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Disturbance.named("pause:follower/term/single-server/3s"))
                .withMessageStartingWith("a single server");
    }

    @Test
    void theSample_hasEachMomentAndEachSetup() {
        List<Disturbance> sample =
                TwinST.SAMPLE.stream().map(Disturbance::named).toList();

        assertThat(sample).map(Disturbance::when).contains(When.values());
        assertThat(sample).map(Disturbance::with).contains(With.values());
    }
}
