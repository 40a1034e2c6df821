package io.arkeeper.systemtest.kube;

import io.arkeeper.systemtest.harness.Program;
import io.arkeeper.systemtest.harness.RunningProgram;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs the command for one release, in separate processes.
 *
 * <p>{@code ARKEEPER_TEST_COMMAND} is the arkeeper to use; without it, that of the checkout.
 */
public record Arkeeper(Namespace namespace, String release) {

    /** Runs a command to its end. */
    public Program.Ended run(String... words) {
        Program.Ended ended = Program.run(line(words), "");
        print("exit code", words, ended);
        return ended;
    }

    /** Starts a command without waiting for it. */
    public RunningProgram begin(String... words) {
        return RunningProgram.of(line(words));
    }

    /** Runs a command that needs no release, with this standard input. */
    public static Program.Ended runTyping(String input, String... words) {
        Program.Ended ended = Program.run(command(words), input);
        print("exit code", words, ended);
        return ended;
    }

    public List<String> line(String... words) {
        List<String> line = command(words);
        line.addAll(List.of("-n", namespace.name(), release)); // after the number that `scale` takes
        return line;
    }

    /** The folder of the command, for the PATH of a page's commands. */
    public static Path folder() {
        return Path.of(program()).toAbsolutePath().normalize().getParent();
    }

    private static String program() {
        return Cluster.variable("ARKEEPER_TEST_COMMAND").orElse("../arkeeper");
    }

    public static List<String> command(String... words) {
        List<String> line = new ArrayList<>(List.of(program()));
        line.addAll(List.of(words));
        return line;
    }

    public static void print(String how, String[] words, Program.Ended ended) {
        System.out.printf("$ arkeeper %s%n%s(%s %d)%n", String.join(" ", words), ended.output(), how, ended.exitCode());
    }
}
