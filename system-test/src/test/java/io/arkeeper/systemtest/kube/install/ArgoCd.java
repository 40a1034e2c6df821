package io.arkeeper.systemtest.kube.install;

import io.arkeeper.systemtest.kube.Cluster;
import io.arkeeper.systemtest.kube.Namespace;
import io.arkeeper.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Argo CD of {@code scripts/peers gitops}, as processes on this machine. Its Application {@code prod} syncs the folder
 * {@code git} into one namespace, and it watches no other.
 */
final class ArgoCd implements AutoCloseable {

    private static final Path FILES = Path.of("src/test/resources/argocd").toAbsolutePath();

    private final Cluster cluster;
    private final List<String> ownDefinitions = new ArrayList<>();
    private final List<Process> processes = new ArrayList<>();

    ArgoCd(Cluster cluster) {
        this.cluster = cluster;
    }

    /** The folders of its programs, for the PATH. Skips the test if one is missing. */
    static String path() {
        return Stream.of("argocd", "redis-server", "kustomize")
                .map(name -> Tool.require(name).program().getParent().toString())
                .distinct()
                .collect(Collectors.joining(":"));
    }

    /** @param home has the folder {@code git} */
    void start(Namespace namespace, Path home) throws IOException {
        for (String kind : List.of("Application", "AppProject")) {
            String plural = kind.toLowerCase(Locale.ROOT) + "s";
            String definition = "crd/%s.argoproj.io".formatted(plural);
            if (cluster.kubectl("get", definition, "--ignore-not-found", "-o", "name")
                    .isBlank()) {
                cluster.apply("""
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: %2$s.argoproj.io}
            spec:
              group: argoproj.io
              scope: Namespaced
              names: {kind: %1$s, plural: %2$s}
              versions:
                - name: v1alpha1
                  served: true
                  storage: true
                  schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
            """.formatted(kind, plural));
                ownDefinitions.add(definition);
            }
            cluster.kubectl("wait", "--for=condition=Established", definition);
        }
        cluster.apply(
                namespace.name(),
                Files.readString(FILES.resolve("objects.yaml")).replace("@NAMESPACE@", namespace.name()));
        processes.add(Tool.of("bash", FILES.resolve("run").toString(), namespace.name())
                .in(home)
                .with(Map.of("PATH", path() + ":" + System.getenv("PATH") + ":/usr/sbin"))
                .builder()
                .redirectErrorStream(true)
                .redirectOutput(Path.of("target", "argocd.log").toFile())
                .start());
    }

    @Override
    public void close() {
        for (Process process : processes) {
            process.descendants().toList().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        ownDefinitions.forEach(definition -> cluster.kubectl("delete", definition));
    }
}
