package io.arkeeper.systemtest.kube;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.systemtest.harness.Program;
import io.arkeeper.systemtest.harness.RunningProgram;
import io.arkeeper.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Runs the blocks of docs/migrate.md as they are written, with a yes to each question. */
public record MigratePage(Namespace namespace, Path directory) implements AutoCloseable {

    private static final Path CHECKOUT = Path.of("..").toAbsolutePath().normalize();

    /** In a new namespace, with a {@code values.yaml} for small members and the manual's upload.yaml. */
    public static MigratePage open(Path directory) throws IOException {
        Namespace namespace = Cluster.require().namespace("adopt");
        Files.writeString(
                directory.resolve("values.yaml"),
                Namespace.SMALL + ImageName.of(OldChart.image(namespace)).asValues());
        Path manual = Files.createDirectories(directory.resolve("arkeeper-" + Checkout.version() + "/docs"));
        Files.copy(CHECKOUT.resolve("docs/upload.yaml"), manual.resolve("upload.yaml"));
        return new MigratePage(namespace, directory);
    }

    public static String block(String name) throws IOException {
        Matcher block = Pattern.compile("<!-- runs: " + name + " -->\n```sh\n(.*?)\n```", Pattern.DOTALL)
                .matcher(Files.readString(CHECKOUT.resolve("docs/migrate.md")));
        assertThat(block.find()).as("the block " + name).isTrue();
        return block.group(1);
    }

    /** @return the output */
    public String run(String script) {
        return run(0, script);
    }

    public String run(int exitCode, String script) {
        Program.Ended ended = Program.run(line(script), "y\n");
        System.out.printf("$ %s%n%s(exit code %d)%n", script, ended.output(), ended.exitCode());
        assertThat(ended.exitCode()).as(script + "\n" + ended.output()).isEqualTo(exitCode);
        return ended.output();
    }

    public RunningProgram begin(String command) {
        return RunningProgram.of(line("exec " + command + " --yes"));
    }

    /** Starts the command once for each moment, and kills it as soon as it prints that. */
    public void interrupt(String command, String... moments) {
        for (String moment : moments) {
            try (RunningProgram program = begin(command)) {
                System.out.printf(
                        "$ %s%n%s(killed)%n",
                        command, program.awaitTold(moment).kill().output());
            }
        }
    }

    private List<String> line(String script) {
        String path = "PATH=%s:%s/bin:%s"
                .formatted(Arkeeper.folder(), System.getProperty("java.home"), System.getenv("PATH"));
        return List.of(
                "env",
                "-C",
                directory.toString(),
                path,
                "bash",
                "-eo",
                "pipefail",
                "-c",
                script.replace("-n zk", "-n " + namespace.name()));
    }

    /** The volumes by the names of their claims. */
    public Map<String, String> volumes() {
        return namespace
                .kubectl(
                        "get",
                        "pvc",
                        "-o",
                        "jsonpath={range .items[*]}{.metadata.name} {.spec.volumeName}{\"\\n\"}{end}")
                .lines()
                .map(line -> line.split(" ", 2))
                .collect(Collectors.toMap(claim -> claim[0], claim -> claim[1]));
    }

    /** Volumes with Retain would outlive the namespace, and old pods would delay it for their grace period. */
    @Override
    public void close() {
        volumes()
                .values()
                .forEach(volume -> namespace
                        .cluster()
                        .tryKubectl(
                                "patch",
                                "pv",
                                volume,
                                "-p",
                                "{\"spec\":{\"persistentVolumeReclaimPolicy\":\"Delete\"}}"));
        System.out.println(namespace
                .cluster()
                .tryKubectl(
                        "-n",
                        namespace.name(),
                        "logs",
                        "-l",
                        "app=zookeeper",
                        "-c",
                        "zookeeper",
                        "--prefix",
                        "--tail=10")
                .output());
        namespace.closeWithoutGrace();
    }
}
