package io.arkeeper.testing.outcomes;

import static io.arkeeper.testing.outcomes.Samples.World.BROKEN;
import static io.arkeeper.testing.outcomes.Samples.World.SOUND;
import static io.arkeeper.testing.outcomes.Samples.run;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.testing.outcomes.Samples.Prepared;
import io.arkeeper.testing.outcomes.Samples.Rare;
import io.arkeeper.testing.outcomes.Samples.Shaky;
import io.arkeeper.testing.outcomes.Samples.Steady;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReleaseTableTest {

    @TempDir
    private Path record;

    @Test
    void theTableHasEachStep_andEachClassThatDidNotSimplyPass() throws IOException {
        run(record.resolve("quick"), BROKEN, Steady.class, Shaky.class, Rare.class);
        run(record.resolve("quick"), SOUND, Steady.class, Shaky.class, Rare.class);
        run(record.resolve("cluster"), BROKEN, Prepared.class);
        Files.createDirectory(record.resolve("soak"));
        Files.writeString(record.resolve("steps.tsv"), """
                quick\tfailed\t240
                cluster\tfailed\t10800
                soak\tpassed\t3600
                quick\tpassed\t30
                """);
        ByteArrayOutputStream out = new ByteArrayOutputStream();

        ReleaseTable.print(record, new PrintStream(out, true, UTF_8));

        assertThat(out.toString(UTF_8)).containsPattern("\\d Steady\n").endsWith("""
                | Step | Result | Minutes |
                |---|---|---|
                | quick | passed when repeated; 5 tests passed in 2 classes | 4.5 |
                | | Shaky passed when repeated; before, Shaky#rows failed | |
                | | Rare was skipped: too rare | |
                | cluster | failed | 180.0 |
                | | Prepared failed | |
                | soak | passed | 60.0 |
                | all but soak and twin | over the budget of 180 minutes | 184.5 |
                """);
    }
}
