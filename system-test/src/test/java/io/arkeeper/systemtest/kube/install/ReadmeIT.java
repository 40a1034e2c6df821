package io.arkeeper.systemtest.kube.install;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.systemtest.harness.Program;
import io.arkeeper.systemtest.kube.Cluster;
import io.arkeeper.systemtest.kube.Namespace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The README's commands for a cluster, line by line as they are written there, with the chart's defaults and a yes to each
 * question; then the removal, which the README leaves out because it is pasted as a whole.
 *
 * <ul>
 *   <li>{@code ARKEEPER_TEST_COMMAND}: the arkeeper to use; by default that of the checkout
 *   <li>{@code ARKEEPER_TEST_VALUES}: the file that {@code bundle push} wrote; without it the nodes have the image
 * </ul>
 */
@Tag("cluster")
final class ReadmeIT {

    private static final Path CHECKOUT = Path.of("..").toAbsolutePath().normalize();
    private static final Pattern BLOCK = Pattern.compile("<!-- runs: cluster -->\n```sh\n(.*?)```", Pattern.DOTALL);

    private static Cluster cluster;

    @TempDir
    private Path directory;

    @BeforeAll
    static void requireCluster() {
        cluster = Cluster.require();
    }

    @Test
    void eachCommandOfTheReadmeDoesWhatItSays() throws Exception {
        List<String> commands = BLOCK.matcher(Files.readString(CHECKOUT.resolve("README.md")))
                .results()
                .flatMap(block -> block.group(1).lines())
                .toList();
        assertThat(commands).hasSizeGreaterThan(6).noneMatch(command -> command.contains("uninstall"));
        Optional<Path> pushed = Cluster.variable("ARKEEPER_TEST_VALUES").map(Path::of);
        Files.writeString(
                directory.resolve("arkeeper-values.yaml"),
                pushed.isPresent() ? Files.readString(pushed.get()) : "{}\n");
        try (Namespace namespace = cluster.namespace("readme")) {
            commands.forEach(command -> run(command, namespace));
            run("arkeeper uninstall -n zk", namespace);
            assertThat(namespace.pods("myzk")).as("after uninstall").isEmpty();
            assertThat(namespace.kubectl("get", "pvc", "-o", "name").lines())
                    .as("the data it keeps")
                    .hasSize(3);
        }
    }

    private void run(String command, Namespace namespace) {
        Program.Ended ended = Program.run(
                List.of(
                        "env",
                        "-C",
                        directory.toString(),
                        "ARKEEPER=" + Cluster.variable("ARKEEPER_TEST_COMMAND").orElse(CHECKOUT + "/arkeeper"),
                        "bash",
                        "-c",
                        "arkeeper() { \"$ARKEEPER\" \"$@\"; }; " + command.replace("-n zk", "-n " + namespace.name())),
                "y\n");
        System.out.printf("$ %s%n%s(exit code %d)%n", command, ended.output(), ended.exitCode());
        assertThat(ended.exitCode()).as(command + "\n" + ended.output()).isZero();
    }
}
