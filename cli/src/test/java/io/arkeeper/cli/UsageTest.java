package io.arkeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.operation.Installation;
import io.arkeeper.cli.operation.up.LocalStart;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** The messages for wrong arguments; nothing is started. */
final class UsageTest {

    @TempDir
    private Path state;

    private Run run(String... arguments) {
        return Run.of(Run.bare(state), arguments);
    }

    @ParameterizedTest
    @MethodSource("io.arkeeper.cli.AllCommands#names")
    void everyCommandDocumentsItsExitCodes(String command) {
        Run help = run((command + " --help").split(" "));

        assertThat(help.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(help.out()).contains("Usage: arkeeper " + command, "Exit codes:", "  0 ", "  1 ", "  2 ");
    }

    @Test
    void aCommandIsMadeAloneAndUnderItsOwnName() {
        Map<String, CommandLine> all = Main.commandLine(Run.bare(state)).getSubcommands();
        Map<String, CommandLine> ofBundle = all.get("bundle").getSubcommands();

        assertThat(all).hasSizeGreaterThan(10);
        assertThat(ofBundle).hasSizeGreaterThan(8);
        for (String name : all.keySet()) {
            assertThat(Main.commandLine(Run.bare(state), name, "--help").getSubcommands())
                    .containsOnlyKeys(name);
        }
        for (String name : ofBundle.keySet()) {
            assertThat(Main.commandLine(Run.bare(state), "bundle", name)
                            .getSubcommands()
                            .get("bundle")
                            .getSubcommands())
                    .containsOnlyKeys(name);
        }
    }

    @Test
    void helpListsEachCommandAsItsOwnHelpBegins() {
        String help = run("--help").out().replaceAll("\\s+", " ");

        Main.commandLine(Run.bare(state)).getSubcommands().forEach((name, command) -> {
            String description =
                    command.getCommandSpec().usageMessage().description()[0].replaceAll("\\s+", " ");
            assertThat(help).contains(" " + name + " " + description);
        });
    }

    @Test
    void helpListsEachCommandOnce_underATask() {
        List<String> groups =
                Stream.of(run("--help").out().split("\n\n")).skip(1).toList();
        Pattern entry = Pattern.compile("(?m)^  ([a-z]+) ");

        assertThat(groups)
                .hasSizeGreaterThan(4)
                .allMatch(group -> group.matches("(?s)[A-Z][a-z ]+:\n  [a-z].*"))
                .noneMatch(group -> group.startsWith("Commands:"));
        assertThat(groups.stream()
                        .flatMap(group -> entry.matcher(group).results())
                        .map(found -> found.group(1)))
                .containsExactlyInAnyOrderElementsOf(
                        Main.commandLine(Run.bare(state)).getSubcommands().keySet());
    }

    @Test
    void aMisspeltOption() {
        assertThat(run("up", "--detatch")).isEqualTo(new Run(ExitCode.BAD_INPUT, "", """
                                error: Unknown option: '--detatch'
                                Possible solutions: --detach
                                Run 'arkeeper up --help' for its usage.
                                """));
    }

    @Test
    void aMisspeltCommand() {
        assertThat(run("statsu")).isEqualTo(new Run(ExitCode.BAD_INPUT, "", """
                                error: Unmatched argument at index 0: 'statsu'
                                Did you mean: arkeeper status or arkeeper install or arkeeper uninstall?
                                Run 'arkeeper --help' for its usage.
                                """));
    }

    @Test
    void noCommand() {
        assertThat(run()).isEqualTo(new Run(ExitCode.BAD_INPUT, "", """
                                error: no command given
                                Run 'arkeeper --help' for its usage.
                                """));
    }

    @Test
    void aNameThatIsNoDnsLabel() {
        assertThat(run("up", "My_ZK")).isEqualTo(new Run(ExitCode.BAD_INPUT, "", """
                                error: the name is 'My_ZK', expected a DNS label: a letter, then lower-case letters, \
                                digits and hyphens, at most 42 in all; use for example my-zk
                                Run 'arkeeper up --help' for its usage.
                                """));
    }

    @Test
    void theNameComesAfterWhatACommandCannotDoWithout() {
        assertThat(run("scale", "5", "My_ZK").err()).startsWith("error: the name is 'My_ZK'");
        assertThat(run("member", "resync", "0", "My_ZK").err()).startsWith("error: the name is 'My_ZK'");
    }

    @Test
    void aNamespaceThatIsNoDnsLabel() {
        assertThat(run("up", "--namespace", "-").err()).isEqualTo("""
                        error: the namespace is '-', expected a DNS label: a letter, then lower-case letters, \
                        digits and hyphens, at most 63 in all; use for example default
                        Run 'arkeeper up --help' for its usage.
                        """);
    }

    @Test
    void aFormatThatDoesNotExist() {
        assertThat(run("status", "-o", "yaml").err()).isEqualTo("""
                        error: Invalid value for option '--output': expected one of [table, json] \
                        (case-insensitive) but was 'yaml'
                        Run 'arkeeper status --help' for its usage.
                        """);
    }

    @Test
    void anEnsembleThatWasNeverStarted() {
        String sentence = "There is no local ensemble 'myzk': none was ever started here.";

        assertThat(run("status")).isEqualTo(new Run(ExitCode.NOT_RUNNING, sentence + "\n", ""));
        assertThat(run("down")).isEqualTo(new Run(ExitCode.OK, sentence + "\n", ""));
        assertThat(run("drill")).isEqualTo(new Run(ExitCode.NOT_RUNNING, "", "error: " + sentence + "\n"));
    }

    @Test
    void aMemberThatIsNotBuilt() {
        assertThat(run("up")).isEqualTo(new Run(ExitCode.CANNOT_RUN_HERE, "", """
                                error: the member is not in no-member; build it with 'make build', or start this \
                                program with ./arkeeper
                                """));
    }

    @Test
    void aCommandThatCameOutOfABundleHasNoMember() {
        CliContext bare = Run.bare(state);
        CliContext distribution = new CliContext(
                new Installation(
                        "arkeeper",
                        bare.installation().chart(),
                        bare.installation().member(),
                        Optional.empty(),
                        true),
                bare.state(),
                bare.input(),
                false,
                bare.kubeconfigs(),
                bare.clusters());

        assertThat(Run.of(distribution, "up", "zk")).isEqualTo(new Run(ExitCode.CANNOT_RUN_HERE, "", """
                                error: this command is from a bundle, which has the member program only in its image, so no member can run here; use ./arkeeper of a checkout, or 'arkeeper install zk' on a \
                                cluster
                                """));
        Run check = Run.of(distribution, "member", "check", state.toString());
        assertThat(check.exitCode()).isEqualTo(ExitCode.CANNOT_RUN_HERE);
        assertThat(check.err())
                .contains("'kubectl exec POD -- zkJava.sh io.arkeeper.member.Main check [DIR]'")
                .doesNotContain("make build");
    }

    @Test
    void anotherOperatingSystem() {
        assertThatThrownBy(() -> LocalStart.refuseOtherSystems("Mac OS X"))
                .hasMessage("a local ensemble needs Linux, this is Mac OS X: only there every address of 127.0.0.0/8 is"
                        + " the machine's own, and each member needs one; use a virtual machine or a container");
    }
}
