package io.arkeeper.cli.bundle;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.bundle.testing.SampleBundle;
import io.arkeeper.testing.Checkout;
import io.arkeeper.testing.DockerRegistry;
import io.arkeeper.testing.Tool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The steps for a dependency in docs/migrate.md that need no cluster, with a real registry and the real chart. */
final class DependencyPageIT {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"helm3", "helm4"})
    void aParentGetsChartAndImageFromTheRegistry(String program) throws Exception {
        Tool helm = Tool.require(program);
        SampleBundle sample = SampleBundle.in(directory).withRealChart();
        sample.signed("arkeeper-1.2.3.ark");
        try (DockerRegistry registry = DockerRegistry.start(directory.resolve("registry"))) {
            Path parent = Files.createDirectory(directory.resolve("shop"));
            Files.writeString(
                    parent.resolve("Chart.yaml"),
                    "apiVersion: v2\nname: shop\nversion: 1.0.0\n" + block("chart", registry));
            Files.writeString(
                    parent.resolve("values.yaml"),
                    "zookeeper: {replicaCount: 5, image: {registry: docker.io, repository: bitnami/zookeeper, tag: 3.9.3}}");
            List<String> commands = block("registry", registry).lines().toList();
            String repository = registry.host() + "/platform/arkeeper/zookeeper";
            String image = "image: \"%s@%s\""
                    .formatted(repository, sample.image().index().digest());
            String chart = "oci://%s/platform/arkeeper/relocated/zookeeper --version 1.2.3".formatted(registry.host());

            CliProcess.Ended push =
                    CliProcess.run(List.of(), directory, arguments(commands.getFirst() + " --pull-secret login"));
            assertThat(push.output()).contains(chart);
            // Helm 3.14 lacks the option here, and tries loopback without TLS by itself.
            boolean hasOption =
                    helm.ok(directory, "dependency", "update", "--help").contains("--plain-http");
            helm.ok(directory, arguments(commands.getLast() + (hasOption ? " --plain-http" : "")));

            assertThat(helm.ok(directory, "template", "shop")).contains(image, "replicas: 5", "- name: login");
            assertThat(helm.ok(directory, arguments("helm template --plain-http " + chart)))
                    .contains(image);
            assertThat(helm.ok(directory, arguments("helm template --plain-http --set image.tag=next " + chart)))
                    .contains(repository + ":next");
            assertThat(helm.ok(directory, "template", "shop", "--set", "global.imageRegistry=mirror.example.com"))
                    .contains("image: \"mirror.example.com/arkeeper/zookeeper:");
        }
    }

    private static String block(String mark, DockerRegistry registry) {
        return Walkthrough.of("migrate.md").blocks().stream()
                .filter(block -> block.mark().equals(mark))
                .findFirst()
                .orElseThrow()
                .text()
                .replace(Checkout.version(), "1.2.3")
                .replace("registry.example.com", registry.host());
    }

    private static String[] arguments(String command) {
        return command.substring(command.indexOf(' ') + 1).split(" +");
    }
}
