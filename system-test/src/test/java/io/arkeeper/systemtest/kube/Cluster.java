package io.arkeeper.systemtest.kube;

import io.arkeeper.systemtest.harness.Program;
import io.arkeeper.testing.ClusterRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.opentest4j.TestAbortedException;

/**
 * The cluster of a {@link ClusterRequest}, and the tools to use it. If something is missing, the tests are skipped with
 * a clear message.
 *
 * <ul>
 *   <li>{@code ARKEEPER_TEST_IMAGE}: the image, on the nodes or in a registry; by default the chart's
 *   <li>{@code ARKEEPER_TEST_HELM}: the Helm to use; by default the one of the chart's tests, or on the PATH
 *   <li>{@code ARKEEPER_TEST_PREFIX}: how the names of the tests' namespaces begin, {@code arkeeper-test} otherwise
 *   <li>{@code ARKEEPER_TEST_REQUIRED}: a test fails instead of being skipped
 * </ul>
 */
public record Cluster(String helm) {

    private static final List<String> HELMS = List.of("3.14.4", "4.2.0");

    public static Cluster require() {
        ClusterRequest.whyMissing(System.getenv()).ifPresent(reason -> {
            throw skip(reason);
        });
        Cluster cluster = new Cluster(findHelm().orElseThrow(() -> skip("there is no helm; set ARKEEPER_TEST_HELM")));
        Program.Ended version = cluster.tryKubectl("version");
        if (version.exitCode() != 0) {
            throw skip("the cluster does not answer: " + version.output().strip());
        }
        return cluster;
    }

    /** The cluster with the oldest and with the newest supported Helm, if the chart's tests fetched them. */
    public static List<Cluster> requireEachHelm() {
        Cluster cluster = require();
        Set<String> helms = new LinkedHashSet<>();
        HELMS.stream().map(Cluster::fetched).filter(Files::isExecutable).forEach(helm -> helms.add(helm.toString()));
        helms.add(cluster.helm());
        return helms.stream().map(Cluster::new).toList();
    }

    public static Optional<String> variable(String name) {
        return Optional.ofNullable(System.getenv(name)).filter(value -> !value.isBlank());
    }

    public static TestAbortedException skip(String reason) {
        if (variable("ARKEEPER_TEST_REQUIRED").isPresent()) {
            throw new AssertionError("ARKEEPER_TEST_REQUIRED is set, but the test cannot run: " + reason);
        }
        String message = "SKIPPED: the chart was not tried on a real cluster: " + reason;
        System.err.println("\n*** " + message + " ***\n");
        return new TestAbortedException(message);
    }

    private static Optional<String> findHelm() {
        Stream<Path> onPath =
                Arrays.stream(System.getenv("PATH").split(":", -1)).map(directory -> Path.of(directory, "helm"));
        return variable("ARKEEPER_TEST_HELM")
                .or(() -> Stream.concat(Stream.of(fetched(HELMS.getLast())), onPath)
                        .filter(Files::isExecutable)
                        .map(Path::toString)
                        .findFirst());
    }

    /** Where the chart's tests put a Helm that they fetched. */
    private static Path fetched(String version) {
        return variable("XDG_CACHE_HOME")
                .map(Path::of)
                .orElseGet(() -> Path.of(System.getProperty("user.home"), ".cache"))
                .resolve(Path.of("arkeeper", "helm", version, "helm"));
    }

    /** Such as {@code Helm v4.1.4}. */
    @Override
    public String toString() {
        List<String> lines =
                helm("", "version", "--template", "{{.Version}}").lines().toList();
        return "Helm " + lines.getLast(); // after Helm 3's warnings about the permissions of the kubeconfig
    }

    /** Whether Kubernetes is 1.MINOR or newer. */
    public boolean isAtLeast(int minor) {
        return Integer.parseInt(
                        kubectl("get", "--raw", "/version").replaceFirst("(?s).*\"minor\": *\"([0-9]+).*", "$1"))
                >= minor;
    }

    /** Creates a namespace, which is deleted with its content when it is closed. */
    public Namespace namespace(String name, String... labels) {
        String unique = "%s-%s-%s"
                .formatted(
                        variable("ARKEEPER_TEST_PREFIX").orElse("arkeeper-test"),
                        name,
                        UUID.randomUUID().toString().substring(0, 4).toLowerCase(Locale.ROOT));
        kubectl("create", "namespace", unique);
        Namespace namespace = new Namespace(this, unique);
        if (labels.length > 0) {
            List<String> command = new ArrayList<>(List.of("label", "namespace", unique));
            command.addAll(List.of(labels));
            kubectl(command.toArray(String[]::new));
        }
        return namespace;
    }

    public Program.Ended tryKubectl(String... arguments) {
        return run("kubectl", "", arguments);
    }

    public String kubectl(String... arguments) {
        return succeed("kubectl", "", arguments);
    }

    public void apply(String yaml) {
        applyAs("kubectl", yaml);
    }

    void applyAs(String manager, String yaml) {
        succeed("kubectl", yaml, "apply", "--server-side", "--force-conflicts", "--field-manager", manager, "-f", "-");
    }

    /** Objects without a namespace are created in this one. */
    public void apply(String namespace, String yaml) {
        succeed("kubectl", yaml, "-n", namespace, "apply", "--server-side", "--force-conflicts", "-f", "-");
    }

    public Program.Ended tryHelm(String values, String... arguments) {
        return run(helm, values, arguments);
    }

    public String helm(String values, String... arguments) {
        return succeed(helm, values, arguments);
    }

    private static String succeed(String program, String input, String... arguments) {
        Program.Ended ended = run(program, input, arguments);
        if (ended.exitCode() != 0) {
            throw new AssertionError("%s %s ended with %d: %s"
                    .formatted(program, String.join(" ", arguments), ended.exitCode(), ended.output()));
        }
        return ended.output();
    }

    private static Program.Ended run(String program, String input, String... arguments) {
        List<String> command = new ArrayList<>(List.of(program));
        command.addAll(List.of(arguments));
        return Program.run(command, input);
    }
}
