package io.arkeeper.systemtest.kube.install;

import static io.arkeeper.systemtest.kube.Namespace.SMALL;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.systemtest.harness.Program;
import io.arkeeper.systemtest.kube.Cluster;
import io.arkeeper.systemtest.kube.ImageName;
import io.arkeeper.systemtest.kube.Namespace;
import io.arkeeper.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The steps of docs/install.md and docs/gitops.md that need a cluster, line by line as they are written there. */
@Tag("cluster")
final class InstallPageIT {

    private static final Path CHECKOUT = Path.of("..").toAbsolutePath().normalize();

    private static Cluster cluster;

    @TempDir
    private Path directory;

    @BeforeAll
    static void requireCluster() {
        cluster = Cluster.require();
    }

    @BeforeEach
    void prepareWhatTheEarlierStepsLeave() throws IOException {
        String image = ImageName.ofTests().map(ImageName::asValues).orElse("");
        Files.writeString(directory.resolve("arkeeper-values.yaml"), SMALL + image);
        Files.writeString(directory.resolve("myzk-values.yaml"), "");
        Files.createSymbolicLink(directory.resolve("arkeeper-" + Checkout.version()), CHECKOUT);
    }

    @Test
    void theStepsEndWithWhatAFirstClientHasWritten() throws Exception {
        try (Namespace namespace = cluster.namespace("install")) {
            assertThat(runBlocks("install.md", "cluster", namespace)).contains("hello");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"helm", "gitops"})
    void theOtherWaysEndWithAnEnsembleThatServes(String way) throws Exception {
        try (Namespace namespace = cluster.namespace(way)) {
            runBlocks("install.md", way, namespace);
            namespace.kubectl("rollout", "status", "statefulset/myzk-zookeeper", "--timeout=8m");

            assertThat(run("arkeeper zk -n zk -- create /first", namespace)).contains("Created /first");
        }
    }

    @Test
    void anEnsembleWithANamePrefixAndTheLabelOfArgoCdServes() throws Exception {
        Files.writeString(directory.resolve("kustomization.yaml"), "{resources: [myzk.yaml], namePrefix: blue-}");
        try (Namespace namespace = cluster.namespace("prefix")) {
            runBlocks("gitops.md", "render", namespace);
            run(
                    "kubectl -n zk label sts,svc,cm,pdb -l app=zookeeper app.kubernetes.io/instance=prod --overwrite",
                    namespace);
            namespace.kubectl("rollout", "status", "statefulset/blue-myzk-zookeeper", "--timeout=8m");

            assertThat(run("arkeeper zk -n zk -- create /first", namespace)).contains("Created /first");
            assertThat(run("arkeeper status -n zk", namespace)).contains("3 of 3 voters serve");
        }
    }

    @Test
    void theCertificatesOfGitOpsSurvivePruning() throws Exception {
        Files.writeString(directory.resolve("kustomization.yaml"), "resources: [myzk.yaml]");
        try (Namespace namespace = cluster.namespace("prune")) {
            runBlocks("gitops.md", "certificates", namespace);
            runBlocks("gitops.md", "render", namespace);
            run(
                    "kubectl -n zk apply -f myzk.yaml --prune -l app.kubernetes.io/instance=myzk --prune-allowlist core/v1/Secret",
                    namespace);

            assertThat(namespace.field("secrets", ".items[*].metadata.name")).contains("myzk-zookeeper-tls-ca");
            namespace.kubectl("rollout", "status", "statefulset/myzk-zookeeper", "--timeout=8m");
        }
    }

    /** Returns the output of the last command. */
    private String runBlocks(String page, String mark, Namespace namespace) throws IOException {
        return Pattern.compile("<!-- runs: " + mark + " -->\n```sh\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(CHECKOUT.resolve("docs/" + page)))
                .results()
                .flatMap(block -> block.group(1).lines())
                .map(command -> run(command, namespace))
                .toList()
                .getLast();
    }

    private String run(String command, Namespace namespace) {
        String line = command.replace("-n zk", "-n " + namespace.name()).replace("helm ", cluster.helm() + " ");
        String path = "PATH=%s:%s".formatted(CHECKOUT, System.getenv("PATH"));
        Program.Ended ended = Program.run(List.of("env", "-C", directory.toString(), path, "bash", "-c", line), "");
        System.out.printf("$ %s%n%s(exit code %d)%n", command, ended.output(), ended.exitCode());
        assertThat(ended.exitCode()).as(command + "\n" + ended.output()).isZero();
        return ended.output();
    }
}
