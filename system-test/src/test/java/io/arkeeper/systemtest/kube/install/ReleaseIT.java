package io.arkeeper.systemtest.kube.install;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.systemtest.harness.Program;
import io.arkeeper.systemtest.kube.Cluster;
import io.arkeeper.systemtest.kube.Namespace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A new user follows the README of a release folder on a {@link BareMachine}. Run it before {@link RegistryIT}.
 *
 * <ul>
 *   <li>{@code ARKEEPER_TEST_RELEASE}: the absolute path of the folder that {@code make release} built
 *   <li>{@code ARKEEPER_TEST_OPEN_REGISTRY}: a registry with TLS and without a login that the nodes trust, such as
 *       {@code 10.0.0.5:5000}; {@code scripts/cluster/up} starts one and sets this variable and the next
 *   <li>{@code ARKEEPER_TEST_OPEN_REGISTRY_CA}: the file with the CA of its certificate
 * </ul>
 */
@Tag("cluster")
final class ReleaseIT {

    private static final Path CHECKOUT = Path.of("..").toAbsolutePath().normalize();

    @TempDir
    private Path root;

    private Path release;
    private BareMachine machine;

    private static String required(String name) {
        return Cluster.variable(name).orElseThrow(() -> Cluster.skip(name + " is not set"));
    }

    @BeforeEach
    void copyTheFolderToAMachineWithoutJavaMavenAndCheckout() {
        release = Path.of(required("ARKEEPER_TEST_RELEASE"));
        if (!System.getProperty("user.name").equals("root")) {
            throw Cluster.skip("only root can change the root directory");
        }
        machine = BareMachine.with(release, root);

        Program.Ended found = machine.run("type -P java mvn helm kubectl || test -e '%s' || test -e '%s' || echo bare"
                .formatted(CHECKOUT, System.getProperty("java.home")));
        assertThat(found.output().lines()).contains("bare");
    }

    @Test
    void theFolderPassesItsChecks_andItsCommandRendersTheChart() throws IOException {
        assertThat(succeed(block("check") + "arkeeper template"))
                .contains(".ark: OK", "signed with the key in arkeeper.pub", "kind: StatefulSet");
    }

    @Test
    void theReadmeLeadsToAnEnsembleThatServes() throws IOException {
        Cluster cluster = Cluster.require();
        String registry = required("ARKEEPER_TEST_OPEN_REGISTRY");
        machine.trust(Path.of(required("ARKEEPER_TEST_OPEN_REGISTRY_CA")));
        machine.useKubeconfig(cluster.kubectl("config", "view", "--minify", "--flatten"));
        String lines = block("check") + block("push") + block("cluster") + """
                arkeeper zk -n zk -- create /first hello
                arkeeper zk -n zk -- get /first
                """;

        try (Namespace namespace = cluster.namespace("release")) {
            String output =
                    succeed(lines.replace("registry.example.com", registry).replace("-n zk", "-n " + namespace.name()));

            assertThat(output).contains("3 of 3 voters serve");
            assertThat(output.lines()).contains("hello");
            assertThat(namespace.image("myzk")).startsWith(registry + "/platform/arkeeper/zookeeper@sha256:");
        }
    }

    /** The first block with this mark in the folder's README. */
    private String block(String mark) throws IOException {
        Matcher block = Pattern.compile("<!-- runs: " + mark + " -->\n```sh\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(release.resolve("README.md")));
        assertThat(block.find()).as("the README has the block " + mark).isTrue();
        return block.group(1);
    }

    private String succeed(String lines) {
        Program.Ended ended = machine.run(lines);
        assertThat(ended.exitCode()).as(ended.output()).isZero();
        return ended.output();
    }
}
