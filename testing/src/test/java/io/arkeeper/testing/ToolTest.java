package io.arkeeper.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Many tests are only as strict as this runner. */
final class ToolTest {

    private static final Tool FAILING = Tool.of("sh", "-c", "echo out; echo err >&2; exit 3");

    @Test
    void errorsAreInTheOutput_unlessTheyAreWantedApart() {
        assertThat(FAILING.run()).isEqualTo(new Tool.Result(3, "out\nerr\n", ""));
        assertThat(FAILING.errorsApart().run()).isEqualTo(new Tool.Result(3, "out\n", "err\n"));
    }

    @Test
    void ok_failsWithAllThatAFailedProgramSaid() {
        assertThatThrownBy(FAILING.errorsApart()::ok)
                .isInstanceOf(AssertionError.class)
                .hasMessageEndingWith("ended with 3: out\nerr\n");
    }

    @Test
    void aProgramGetsItsHomeVariablesAndInput(@TempDir Path home) throws IOException {
        String input = "more than a pipe holds ".repeat(10_000);

        String output = Tool.of("sh", "-c")
                .with(Map.of("KEPT", "1", "REMOVED", "2"))
                .without("REMOVED"::equals)
                .input(input)
                .ok(home, "pwd -P; echo \"$HOME $KEPT$REMOVED\"; cat");

        assertThat(output).isEqualTo("%s\n%s 1\n%s", home.toRealPath(), home, input);
    }

    @Test
    void aProgramThatDoesNotEnd_failsAndIsKilledWithItsChild(@TempDir Path folder) throws IOException {
        Tool endless = Tool.of("sh", "-c", "echo begun; sleep 600 & echo $! >child; wait");

        assertThatThrownBy(endless.in(folder).within(Duration.ofSeconds(2))::run)
                .isInstanceOf(AssertionError.class)
                .hasMessageEndingWith("did not end within 2 s; so far: begun\n");

        long child = Long.parseLong(Files.readString(folder.resolve("child")).strip());
        // A process that has ended has no program, even if its exit code was not collected.
        await().until(() -> ProcessHandle.of(child)
                .flatMap(process -> process.info().command())
                .isEmpty());
    }
}
