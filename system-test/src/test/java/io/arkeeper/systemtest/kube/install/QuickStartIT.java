package io.arkeeper.systemtest.kube.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.kube.Cluster;
import io.arkeeper.systemtest.kube.ImageName;
import io.arkeeper.systemtest.kube.Namespace;
import io.arkeeper.testing.Checkout;
import io.arkeeper.testing.ManualPage;
import io.arkeeper.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The commands of docs/quick-start.md, in which only the registry's name changes. DockerIT runs those of Docker.
 *
 * <p>With the variables of {@link ReleaseIT}, the image and the chart come from the release folder. Without them, the
 * chart is that of the checkout, and the nodes have the image.
 */
@Tag("cluster")
final class QuickStartIT {

    private static final ManualPage PAGE = ManualPage.of("quick-start.md");
    private static final String REGISTRY = "registry.example.com";
    private static final String DELETE_ONE = "kubectl delete pod myzk-zookeeper-";
    private static final String END_WATCH = "kubectl delete pod modes --now";
    private static final String RUNNING = ".items[?(@.status.phase==\"Running\")].metadata.uid";
    private static final String LEADER = "Mode: leader";
    private static final String FOLLOWER = "Mode: follower";
    private static final Pattern MODE = Pattern.compile("(?m)^(zk-\\d) ?(.*)\n");
    private static final Pattern SMALLER = Pattern.compile("\\| add `(--set (?:antiAffinity|heap)=[^`]*)`");
    private static final Duration TIMEOUT = Duration.ofMinutes(8);

    /** The defaults in the first tables of that chart's README, except the pull policy and the name of a storage class. */
    private static final String CLASSIC_DEFAULTS = "servers=3,minAvailable=2,resources.requests.cpu=500m,heap=2G,"
            + "resources.requests.memory=2Gi,storage=50Gi,serverPort=2888,leaderElectionPort=3888,"
            + "clientPort=2181,clientCnxns=60,tickTimeMs=2000,initTicks=10,syncTicks=5,snapRetain=3,"
            + "purgeHours=1,antiAffinity=hard,logLevel=INFO,probeInitialDelaySeconds=15,probeTimeoutSeconds=5";

    private final Optional<Path> release =
            Cluster.variable("ARKEEPER_TEST_RELEASE").map(Path::of);

    @TempDir
    private Path directory;

    private Tool terminal;

    /** CI runs this one. */
    @Test
    void theZnodeOutlivesAllPods() throws Exception {
        followThePage(Cluster.require());
    }

    static List<Cluster> otherHelms() {
        Cluster first = Cluster.require();
        return Cluster.requireEachHelm().stream()
                .filter(cluster -> !cluster.equals(first))
                .toList();
    }

    @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
    @MethodSource("otherHelms")
    void withEachOtherHelmToo(Cluster cluster) throws Exception {
        followThePage(cluster);
    }

    private void followThePage(Cluster cluster) throws Exception {
        try (Namespace namespace = cluster.namespace("quick-start")) {
            getTheImageToTheNodes(namespace);

            assertThat(type(install()))
                    .containsPattern("(?m)^statefulset.apps/myzk-zookeeper +3/3 ")
                    .contains("pod/myzk-zookeeper-2 ", "service/myzk-zookeeper ", "service/myzk-zookeeper-headless ")
                    .containsSubsequence("Created /foo", "\nbar\n");
            String record = namespace.field("secret/sh.helm.release.v1.myzk.v1", ".data.release");
            assertThat(Base64.getDecoder().decode(record).length)
                    .as("bytes of Helm's record, which has the chart's README too; a Secret holds 1 MiB")
                    .isLessThan(512 * 1024);
            Path modes = directory.resolve("modes");
            Process secondTerminal = terminal.arguments(PAGE.script("watch"))
                    .builder()
                    .redirectOutput(modes.toFile())
                    .start();
            try {
                String leader = awaitOneLeader(modes);
                assertThat(PAGE.text()).contains("`" + DELETE_ONE + "2`");
                deletePods(namespace, DELETE_ONE + leader.substring("zk-".length()), 1);
                await().atMost(TIMEOUT).until(() -> !awaitOneLeader(modes).equals(leader));

                String[] deleteAndRead = PAGE.script("delete").split("\n", 2);
                deletePods(namespace, deleteAndRead[0], 3);
                assertThat(type(deleteAndRead[1]).lines()).contains("bar");
                awaitOneLeader(modes);

                assertThat(PAGE.text()).contains("`" + END_WATCH + "`");
                type(END_WATCH);
                assertThat(secondTerminal.waitFor(TIMEOUT))
                        .as("the second terminal is free")
                        .isTrue();
            } finally {
                secondTerminal.descendants().forEach(ProcessHandle::destroy);
                secondTerminal.destroy();
            }

            type(PAGE.script("remove"));
            await().atMost(TIMEOUT)
                    .untilAsserted(() ->
                            assertThat(type("kubectl get all,pvc,pdb -o name")).isEmpty());
        }
    }

    @Test
    void theValuesForFewAndSmallNodesInstall() throws Exception {
        try (Namespace namespace = Cluster.require().namespace("small")) {
            getTheImageToTheNodes(namespace);
            List<String> options = SMALLER.matcher(PAGE.text())
                    .results()
                    .map(row -> row.group(1))
                    .toList();
            assertThat(options).hasSize(2);

            assertThat(type(install().replace("--wait", "--wait " + String.join(" ", options))))
                    .doesNotContain("WARNING: resources")
                    .containsSubsequence("Created /foo", "\nbar\n");
            assertThat(namespace.field("pod/myzk-zookeeper-0", ".spec.containers[0]['args','resources']"))
                    .contains("\"-Xmx256M\"", "\"memory\":\"512Mi\"");
        }
    }

    /** @param later what later versions of that README add */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                            | 2G    | WARNING: resources.requests.memory=2Gi only covers the heap
            ,updateStrategy.type=OnDelete | 1024m | adapted: heap=1024m
            """)
    void theDefaultsOfTheClassicChartInstall_andTheNotesNameTheHeap(String later, String heap, String note)
            throws Exception {
        try (Namespace namespace = Cluster.require().namespace("classic")) {
            getTheImageToTheNodes(namespace);
            List<String> commands = install().lines().toList();
            String values = CLASSIC_DEFAULTS + later + (release.isPresent() ? ",imagePullPolicy=Always" : "");

            String notes = type(commands.getFirst() + " --set " + values);
            // With OnDelete, Helm does not wait for the pods.
            type(notes.replaceFirst("(?s).*Wait until all members serve\n([^\n]*).*", "$1"));

            assertThat(notes).contains(note);
            assertThat(namespace.field("pod/myzk-zookeeper-0", ".spec.containers[0]['args','resources']"))
                    .contains("\"-Xmx%s\"".formatted(heap), "\"memory\":\"2Gi\"");
            assertThat(type(String.join("\n", commands.subList(1, commands.size()))))
                    .containsSubsequence("Created /foo", "\nbar\n");
        }
    }

    @Test
    void theZnodeOfTheNotesIsWritten_alsoWithTlsAndAnApplication() throws Exception {
        try (Namespace namespace = Cluster.require().namespace("notes")) {
            openTerminal(namespace);
            namespace.kubectl(
                    "create", "secret", "generic", "myzk-zookeeper-applications", "--from-literal=solr=for-tests-only");
            namespace.install("myzk", Namespace.SMALL, "tls: {enabled: true}", "applications: {solr: {path: /solr}}");

            String commands = type("helm get notes myzk | grep zkCli.sh");

            assertThat(type(commands)).containsSubsequence("Created /foo", "\nbar\n");
        }
    }

    /** Its default is this namespace, and its folder the checkout. */
    private void openTerminal(Namespace namespace) throws IOException {
        Cluster cluster = namespace.cluster();
        Path kubeconfig = Files.writeString(
                Files.createTempFile(directory, "kubeconfig", ""),
                cluster.kubectl("config", "view", "--minify", "--flatten"));
        Path bin = Files.createDirectory(directory.resolve("bin"));
        Files.createSymbolicLink(bin.resolve("helm"), Path.of(cluster.helm()).toAbsolutePath());
        terminal = Tool.of("bash", "-euc")
                .with(Map.of("KUBECONFIG", kubeconfig.toString(), "PATH", bin + ":" + System.getenv("PATH")))
                .in(Checkout.root())
                .within(TIMEOUT);
        type("helm version --short; kubectl config set-context --current --namespace " + namespace.name());
    }

    /** Leaves the terminal in the folder in which step 1 ends. */
    private void getTheImageToTheNodes(Namespace namespace) throws IOException {
        openTerminal(namespace);
        if (release.isPresent()) {
            terminal = terminal.in(directory).with(Map.of("SSL_CERT_FILE", required("ARKEEPER_TEST_OPEN_REGISTRY_CA")));
            type("ln -s '%s'/*.ark .".formatted(release.get()));
            String said = type(withRegistry(PAGE.script("release")) + "pwd");
            terminal = terminal.in(Path.of(said.lines().toList().getLast()));
        }
    }

    private String install() {
        if (release.isPresent()) {
            return withRegistry(PAGE.script("install"));
        }
        List<String> image = ImageName.ofTests().map(ImageName::asOptions).orElse(List.of());
        return PAGE.script("install").replaceFirst("--set \\S+", String.join(" ", image));
    }

    private static String withRegistry(String commands) {
        return commands.replace(REGISTRY, required("ARKEEPER_TEST_OPEN_REGISTRY"));
    }

    private static String required(String name) {
        return Cluster.variable(name).orElseThrow(() -> Cluster.skip(name + " is not set"));
    }

    /** Returns the leader. Only the lines that are printed from now on count, and the last one of each member. */
    private static String awaitOneLeader(Path output) throws IOException {
        int earlier = Files.readString(output).length();
        Map<String, String> modes = new TreeMap<>();
        await().atMost(Duration.ofMinutes(2)).untilAsserted(() -> {
            String printed = Files.readString(output).substring(earlier);
            MODE.matcher(printed).results().forEach(line -> modes.put(line.group(1), line.group(2)));
            assertThat(modes.values()).as(printed).containsExactlyInAnyOrder(LEADER, FOLLOWER, FOLLOWER);
        });
        modes.values().removeIf(FOLLOWER::equals);
        return modes.keySet().iterator().next();
    }

    /** Types the command, and ends it as the page says if it still waits when the new pods run. */
    private void deletePods(Namespace namespace, String command, int count) throws Exception {
        List<String> before =
                List.of(namespace.field("pods", ".items[*].metadata.uid").split(" "));
        Process kubectl = terminal.arguments("exec " + command)
                .builder()
                .redirectOutput(directory.resolve("deleted").toFile())
                .start();
        try {
            await().atMost(TIMEOUT)
                    .pollInterval(Duration.ofSeconds(1))
                    .failFast(command, () -> !kubectl.isAlive() && kubectl.exitValue() != 0)
                    .untilAsserted(
                            () -> assertThat(namespace.field("pods", RUNNING).split(" "))
                                    .filteredOn(uid -> !uid.isEmpty() && !before.contains(uid))
                                    .hasSize(count));
        } finally {
            kubectl.destroy();
        }
    }

    private String type(String commands) {
        Tool.Result result = terminal.arguments(commands).run();
        System.out.printf("$ %s%n%s(exit code %d)%n", commands.strip(), result.output(), result.exitCode());
        assertThat(result.exitCode()).as(commands + "\n" + result.output()).isZero();
        return result.output();
    }
}
