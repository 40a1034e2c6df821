package io.arkeeper.testing.outcomes;

import static io.arkeeper.testing.outcomes.Samples.World.BROKEN;
import static io.arkeeper.testing.outcomes.Samples.World.KILLED;
import static io.arkeeper.testing.outcomes.Samples.World.SOUND;
import static io.arkeeper.testing.outcomes.Samples.World.WITHOUT_TOOLS;
import static io.arkeeper.testing.outcomes.Samples.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.testing.outcomes.Samples.Prepared;
import io.arkeeper.testing.outcomes.Samples.Shaky;
import io.arkeeper.testing.outcomes.Samples.Steady;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PassedBeforeTest {

    @TempDir
    private Path record;

    @Test
    void aLaterStep_runsOnlyTheRestOfAClass() throws IOException {
        assertThat(run(new CurrentStep(record.resolve("ci"), ""), SOUND, "!slow", Steady.class))
                .containsExactly("quick");
        assertThat(run(record.resolve("long"), SOUND, Steady.class)).containsExactly("slow");
        assertThat(run(record.resolve("long"), SOUND, Steady.class)).isEmpty();
    }

    @Test
    void anotherVariant_runsAgain() throws IOException {
        run(record.resolve("a"), SOUND, Steady.class);

        assertThat(run(new CurrentStep(record.resolve("a"), "with pools"), SOUND, "!slow", Steady.class))
                .containsExactly("quick");
    }

    @Test
    void aClassThatFailedOrDidNotEnd_runsAgainAsAWhole() throws IOException {
        run(record.resolve("a"), BROKEN, Shaky.class, Prepared.class);
        run(record.resolve("a"), KILLED, Steady.class);

        assertThat(run(record.resolve("a"), SOUND, Shaky.class, Prepared.class, Steady.class))
                .containsExactlyInAnyOrder("neighbour", "row 1", "row 2", "prepared", "quick", "slow");
    }

    @Test
    void whatWasSkipped_runsAgain() throws IOException {
        run(record.resolve("a"), WITHOUT_TOOLS, Shaky.class, Prepared.class);

        assertThat(run(record.resolve("a"), SOUND, Shaky.class, Prepared.class))
                .containsExactlyInAnyOrder("row 1", "row 2", "prepared");
    }
}
