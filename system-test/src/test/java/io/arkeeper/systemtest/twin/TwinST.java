package io.arkeeper.systemtest.twin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** A fixed sample of what {@code make twin} runs for long, with each moment and each setup. */
@TestInstance(Lifecycle.PER_CLASS)
final class TwinST {

    static final List<String> SAMPLE = List.of(
            "deleted-logs:all+kill:leader/proposal/defaults/3s",
            "full-disk:all/start/defaults/12s",
            "power-cut:all/new-log/no-force-sync/1s",
            "read-errors:all/start/log-volume/3s",
            "write-errors:follower+pause:leader/full-copy/defaults/3s",
            "hanging-disk:majority+lost-packets:all/election/defaults/3s",
            "slow-disk:leader,power-cut-after-journal:leader/term/single-server/1s");

    @AutoClose
    private final Twins twins = Twins.onThisMachine();

    TwinST() throws IOException {}

    @ParameterizedTest
    @FieldSource("SAMPLE")
    void membersAreNotWorseThanPlainServers(String name) throws Exception {
        Result result = twins.run(Disturbance.named(name), "sample");

        assertThat(result.hasPassed()).withFailMessage(result::details).isTrue();
        // Plain servers that a busy machine has delayed must not excuse a member.
        assertThat(((Result.Compared) result).comparison().members().down())
                .withFailMessage(result::details)
                .isEmpty();
    }

    /** Only what a kill causes at any speed of the machine. */
    @Test
    @Tag("long")
    void aScenario_showsWhatApplicationsSee(@TempDir Path logs) throws Exception {
        try (ScenarioRuns runs = twins.scenarios(logs)) {
            ScenarioRun run = runs.run(Scenario.LEADER_KILLED, 1, Duration.ZERO);

            assertThat(List.of(run.members(), run.plain())).allSatisfy(effects -> {
                assertThat(effects.clients()).hasSize(36);
                assertThat(effects.clients())
                        .filteredOn(Effects.Client::wasAtLeader)
                        .isNotEmpty()
                        .allMatch(Effects.Client::isDisconnected);
                assertThat(effects.hadElection()).isTrue();
                assertThat(effects.acknowledgedWrites()).isPositive();
                assertThat(effects.lostWrites()).isZero();
            });
        }
    }
}
