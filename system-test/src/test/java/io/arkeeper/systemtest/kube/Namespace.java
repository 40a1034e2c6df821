package io.arkeeper.systemtest.kube;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.harness.Program;
import io.arkeeper.testing.Checkout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A namespace with releases of the chart in it. */
public record Namespace(Cluster cluster, String name) implements AutoCloseable {

    /** How long an installation may take on a busy machine. */
    private static final String TIMEOUT = "8m";

    private static final String OUR_CHART = Checkout.chart().toString();

    /** Values for a small release; all others are the chart's defaults. */
    public static final String SMALL = """
            heap: 192m
            storage: 1Gi
            resources: {requests: {cpu: 50m, memory: 320Mi}}
            """;

    /** The same for {@code --set}. */
    public static final String SMALL_SET =
            "heap=192m,storage=1Gi,resources.requests.cpu=50m,resources.requests.memory=320Mi";

    /** Installs and waits until all members serve. */
    public void install(String release, String... values) {
        installChart(OUR_CHART, release, values);
    }

    public void installChart(String chart, String release, String... values) {
        helm("install", chart, release, List.of("--wait", "--timeout", TIMEOUT), values);
    }

    public void upgrade(String release, String... values) {
        helm("upgrade", OUR_CHART, release, List.of("--wait", "--timeout", TIMEOUT), values);
    }

    /** Installs without waiting. */
    public void begin(String release, String... values) {
        helm("install", OUR_CHART, release, List.of(), values);
    }

    /** The manifest that GitOps tools apply: without the pod that only {@code helm test} runs. */
    public String template(String release, String... values) {
        return helm("template", OUR_CHART, release, List.of("--skip-tests"), values);
    }

    private String helm(String command, String chart, String release, List<String> options, String... values) {
        List<String> arguments = new ArrayList<>(List.of(command, release, chart));
        arguments.addAll(List.of("-n", name, "-f", "-"));
        arguments.addAll(options);
        ImageName.ofTests()
                .filter(_ -> chart.equals(OUR_CHART))
                .ifPresent(image -> arguments.addAll(image.asOptions()));
        String merged = String.join("\n", values);
        Program.Ended ended = cluster.tryHelm(merged, arguments.toArray(String[]::new));
        if (ended.exitCode() != 0) {
            throw new AssertionError("helm %s ended with %d: %s%n%s"
                    .formatted(command, ended.exitCode(), ended.output(), kubectl("get", "pods,pvc,events")));
        }
        return ended.output();
    }

    /** Runs {@code helm test}, which writes and reads through the Service. */
    public void test(String release) {
        String said = cluster.helm("", "test", release, "-n", name, "--timeout", TIMEOUT);
        assertThat(said).containsPattern("Phase: +Succeeded");
    }

    public String kubectl(String... arguments) {
        List<String> command = new ArrayList<>(List.of("-n", name));
        command.addAll(List.of(arguments));
        return cluster.kubectl(command.toArray(String[]::new));
    }

    /**
     * Deletes pods and waits until they are gone. The wait of kubectl itself can take a new pod of the same name for the
     * old one, and then never ends: https://github.com/kubernetes/kubernetes/issues/135562
     *
     * @param selection names or a selector, and other options of {@code kubectl delete pods}
     */
    public void deletePods(String... selection) {
        List<String> command = new ArrayList<>(List.of("delete", "pods", "--wait=false", "-o=name"));
        command.addAll(List.of(selection));
        List<String> deleted = kubectl(command.toArray(String[]::new)).lines().toList();
        await().atMost(Duration.ofMinutes(8))
                .pollInterval(Duration.ofMillis(500))
                .until(() -> endingPods().noneMatch(deleted::contains));
    }

    private Stream<String> endingPods() {
        return field("pods", ".items[?(@.metadata.deletionTimestamp)].metadata.name")
                .replace(' ', '\n')
                .lines()
                .map(pod -> "pod/" + pod);
    }

    /** A field of an object, by its JSON path. */
    public String field(String object, String path) {
        return kubectl("get", object, "-o", "jsonpath={" + path + "}");
    }

    /** The image that a release's members run, which has a client and a shell too. */
    public String image(String release) {
        return field("statefulset/" + release + "-zookeeper", ".spec.template.spec.containers[0].image");
    }

    /** The members' pods by name, each with its unique id and how often its container was restarted. */
    public Map<String, String> pods(String release) {
        Map<String, String> pods = new TreeMap<>();
        kubectl(
                        "get",
                        "pods",
                        "-l",
                        "app.kubernetes.io/instance=" + release + ",app.kubernetes.io/component=server",
                        "-o",
                        "jsonpath={range .items[*]}{.metadata.name} {.metadata.uid} {.status.containerStatuses[0].restartCount}{\"\\n\"}{end}")
                .lines()
                .map(line -> line.split(" ", 2))
                .forEach(pod -> pods.put(pod[0], pod[1]));
        return pods;
    }

    /** A command of zkCli.sh in a member's pod. */
    public String zkCli(String pod, String... command) {
        List<String> arguments = new ArrayList<>(List.of("exec", pod, "--", "/opt/zookeeper/bin/zkCli.sh"));
        arguments.addAll(List.of(command));
        return kubectl(arguments.toArray(String[]::new));
    }

    /** The response of a member's HTTP port. */
    public String http(String pod, int port, String path) {
        return cluster.kubectl(
                "get", "--raw", "/api/v1/namespaces/%s/pods/%s:%d/proxy%s".formatted(name, pod, port, path));
    }

    public boolean leads(String pod) {
        return http(pod, 8080, "/metrics").contains("\nleader_uptime ");
    }

    /** For a namespace with pods of an {@link OldChart}, whose grace period is half an hour. */
    public void closeWithoutGrace() {
        kubectl("delete", "statefulsets", "--all", "--cascade=orphan");
        kubectl("delete", "pods", "--all", "--grace-period=1", "--wait=false");
        close();
    }

    @Override
    public void close() {
        cluster.kubectl("delete", "namespace", name, "--timeout=5m");
    }
}
