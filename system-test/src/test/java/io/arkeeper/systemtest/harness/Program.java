package io.arkeeper.systemtest.harness;

import io.arkeeper.testing.Tool;
import java.time.Duration;
import java.util.List;

/** Runs the programs that work on a cluster, which may take long. */
public final class Program {

    /** Longer than any time limit given to a program itself. */
    private static final Duration LONGEST = Duration.ofMinutes(15);

    private Program() {}

    /**
     * How a program ended.
     *
     * @param output standard output and standard error together
     */
    public record Ended(int exitCode, String output) {}

    public static Ended run(List<String> command, String input) {
        Tool.Result result = Tool.of(command).input(input).within(LONGEST).run();
        return new Ended(result.exitCode(), result.output());
    }
}
