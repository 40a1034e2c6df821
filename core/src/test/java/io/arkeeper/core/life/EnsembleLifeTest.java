package io.arkeeper.core.life;

import static io.arkeeper.core.life.Event.Kind.ANSWER_LATE;
import static io.arkeeper.core.life.Event.Kind.EMPTY_VOLUME;
import static io.arkeeper.core.life.Event.Kind.OLD_VOLUME;
import static io.arkeeper.core.life.Event.Kind.RESTART;
import static io.arkeeper.core.life.Event.Kind.SCALE_BY_KUBECTL;
import static io.arkeeper.core.life.Event.Kind.SCALE_BY_VALUES;
import static io.arkeeper.core.life.Event.Kind.STOP_OR_START;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.life.Event.Kind;
import io.arkeeper.core.membership.FlawedPlanner;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the real rules for starting, identity, votes, membership and recovery together, through an ensemble's whole life.
 * {@link Promises} says what is checked and which histories are excused, and {@link Administrator} what may help.
 */
final class EnsembleLifeTest {

    private static final Set<Kind> ALL = EnumSet.allOf(Kind.class);
    private static final Set<Kind> SCALING = EnumSet.of(SCALE_BY_VALUES, STOP_OR_START, ANSWER_LATE);
    private static final Set<Kind> VOLUMES = EnumSet.of(STOP_OR_START, EMPTY_VOLUME, OLD_VOLUME);
    private static final Set<Kind> AT_FIRST_START =
            EnumSet.of(SCALE_BY_VALUES, SCALE_BY_KUBECTL, RESTART, EMPTY_VOLUME);

    @SuppressWarnings("ImmutableEnumChecker") // the functions keep no state
    enum World {
        ONE_VOTER(search -> search.eachSequence(Life.installed(1, 3), ALL, 3)),
        THREE_VOTERS(search -> search.eachSequence(Life.installed(3, 3), ALL, 3)),
        FIVE_VOTERS(search -> search.eachSequence(Life.installed(5, 5), ALL, 2)),
        ONE_VOTER_WITHOUT_RECORD(
                search -> search.eachSequence(Life.installed(1, 3).withoutPermissions(), ALL, 3)),
        SCALING_WITHOUT_RECORD(
                search -> search.eachSequence(Life.installed(3, 3).withoutPermissions(), SCALING, 4)),
        VOLUMES_OF_THREE(search -> search.eachSequence(Life.installed(3, 3), VOLUMES, 4)),
        VOLUMES_WITHOUT_RECORD(
                search -> search.eachSequence(Life.installed(3, 3).withoutPermissions(), VOLUMES, 3)),
        FIRST_START_OF_ONE(search -> search.eachInterleaving(Life.installed(1, 3), AT_FIRST_START, 1)),
        FIRST_START_OF_THREE(
                search -> search.eachInterleaving(Life.installed(3, 3), EnumSet.of(RESTART, EMPTY_VOLUME), 1));

        private final Function<Search, List<String>> search;

        World(Function<Search, List<String>> search) {
            this.search = search;
        }

        List<String> violation(Rules rules) {
            return search.apply(new Search(rules));
        }
    }

    @ParameterizedTest
    @EnumSource
    void noHistoryOfASmallWorldBreaksAPromise(World world) {
        Search search = new Search(Rules.REAL);

        assertThat(world.search.apply(search)).isEmpty();
        assertThat(search.states()).isGreaterThan(500);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void noSeededHistoryBreaksAPromise(int pods) {
        assertThat(new SeededSearch(Rules.REAL, pods).trySeeds(400)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    @Tag("long")
    void noSequenceOfFourEventsBreaksAPromise(int servers) {
        assertThat(new Search(Rules.REAL).eachSequence(Life.installed(servers, 3), ALL, 4))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, 2", "3, 1"})
    @Tag("long")
    void noInterruptedStartOrScalingBreaksAPromise(int servers, int events) {
        assertThat(new Search(Rules.REAL).eachInterleaving(Life.installed(servers, 3), AT_FIRST_START, events))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5, 7})
    @Tag("long")
    void noneOfManySeededHistoriesBreaksAPromise(int pods) {
        assertThat(new SeededSearch(Rules.REAL, pods).trySeeds(10_000)).isEmpty();
    }

    @Test
    void findsThatARemovedMemberVotesAgain() {
        assertThat(World.SCALING_WITHOUT_RECORD.violation(FlawedRules.FORGETS_ITS_REMOVAL))
                .containsExactly(
                        "install with servers=3",
                        "zk-2 stops",
                        "servers=1",
                        "zk-0 stops",
                        "servers=3",
                        "zk-1 leads without an acknowledged write");
    }

    @Test
    void findsThatAnEmptyVolumeFormsAnEnsembleAfterKubectlScale() {
        assertThat(World.ONE_VOTER.violation(FlawedRules.ASKS_ONLY_THE_VALUES))
                .containsExactly(
                        "install with servers=1",
                        "kubectl scale to 3",
                        "zk-0 gets an empty volume",
                        "zk-0 forms a new ensemble while zk-1 holds data");
    }

    @Test
    void findsThatAVolumeFromBeforeAScaleUpLeadsAlone() {
        assertThat(World.ONE_VOTER_WITHOUT_RECORD.violation(FlawedRules.KEEPS_AN_OLD_CONFIGURATION))
                .containsExactly(
                        "install with servers=1",
                        "servers=3",
                        "zk-0 stops",
                        "zk-0 gets copy 1 of its volume",
                        "zk-1 and zk-0 both lead");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            A_MAJORITY_FORMS            | ONE_VOTER              | zk-1 forms a new ensemble while zk-0 holds data
            SILENCE_MEANS_EMPTY         | ONE_VOTER              | zk-1 forms a new ensemble while zk-0 holds data
            TAKES_ITS_OWN_PROPOSAL      | THREE_VOTERS           | zk-1 and zk-0 serve together under different ids
            EMPTY_VOLUMES_VOTE          | VOLUMES_WITHOUT_RECORD | zk-0 leads without an acknowledged write
            IGNORES_OTHER_ENSEMBLES     | ONE_VOTER              | zk-0 starts beside the ensemble of zk-1
            GIVES_WAY_TO_A_NEW_ENSEMBLE | ONE_VOTER              | zk-0 gives way to the ensemble of zk-1
            IGNORES_THE_RECORD          | VOLUMES_OF_THREE       | zk-0 leads without an acknowledged write
            WAITS_FOREVER               | ONE_VOTER              | not all members serve after the faults have ended
            USES_AN_EPOCH_AGAIN         | ONE_VOTER              | epoch 2 is used again, although zk-0 has read the record
            """)
    void findsAFlawInASmallWorld(FlawedRules flawed, World world, String violation) {
        assertThat(world.violation(flawed)).last().asString().startsWith(violation);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            FORMS_IN_ONE_STEP          | epoch 1 is used again
            NEVER_GIVES_WAY            | not all members serve after the faults have ended
            ONLY_THE_LEADER_IS_GUARDED | leads without an acknowledged write
            """)
    void findsAFlawInASeededHistory(FlawedRules flawed, String violation) {
        assertThat(new SeededSearch(flawed, 3).violation(2000)).get().asString().contains(violation);
    }

    @Test
    void aSeededHistoryIsShortenedForItsReader() {
        assertThat(new SeededSearch(Rules.planning(FlawedPlanner.FORGETS_THE_VERSION), 3).trySeeds(100))
                .hasSizeLessThan(20)
                .endsWith("the change is not conditional on the version it was planned from");
    }

    @ParameterizedTest
    @EnumSource
    void findsEachFlawedPlanner(FlawedPlanner flawed) {
        assertThat(new SeededSearch(Rules.planning(flawed), 5).violation(1000)).isPresent();
    }
}
