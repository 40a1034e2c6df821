package io.arkeeper.systemtest.kube.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.harness.RunningProgram;
import io.arkeeper.systemtest.kube.Arkeeper;
import io.arkeeper.systemtest.kube.Cluster;
import io.arkeeper.systemtest.kube.ImageName;
import io.arkeeper.systemtest.kube.Namespace;
import io.arkeeper.systemtest.kube.OldChart;
import io.arkeeper.systemtest.kube.operation.InvestigateIT;
import io.arkeeper.systemtest.kube.security.DocumentedUsers.Ended;
import io.arkeeper.testing.Checkout;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each command that reaches a cluster works with exactly the permissions that docs/reference.md names for it, and only
 * the console listens on a socket. The tests share one release with the values for production, in their order. They need
 * three nodes.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("cluster")
final class PermissionsIT {

    private static final Duration DEADLINE = Duration.ofMinutes(3);
    private static final int DENIED = 15;
    private static final String POD = "myzk-zookeeper-";
    private static final String PRODUCTION = "--values=" + Checkout.chart().resolve("values-production.yaml");
    private static final String FEATURES = """
            rbac: {events: true}
            applications: {solr: {path: /solr}}
            backup: {target: 'file:///backup', existingClaim: backup}
            """;

    private final Set<String> tried = new HashSet<>();
    private final List<String> listeners = new ArrayList<>();
    private Path directory;
    private Namespace namespace;
    private DocumentedUsers users;
    private String small;
    private String features;

    @BeforeAll
    void createUsers(@TempDir Path temporary) throws IOException {
        directory = temporary;
        namespace = Cluster.require().namespace("permissions");
        users = new DocumentedUsers(namespace);
        Arkeeper.runTyping("", "--version"); // a checkout builds itself first
        small = values(
                "small",
                Namespace.SMALL + ImageName.ofTests().map(ImageName::asValues).orElse(""));
        features = values("features", FEATURES);
        namespace.cluster().apply(namespace.name(), """
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: backup}
                spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}
                """);
    }

    @AfterEach
    void noCommandButTheConsoleHasListened() {
        List<String> seen = List.copyOf(listeners);
        listeners.clear();
        assertThat(seen).as("listening sockets").isEmpty();
    }

    @AfterAll
    void removeUsers() {
        if (users != null) {
            users.close();
        }
        if (namespace != null) {
            // The old servers would use their grace period of 30 minutes.
            namespace.kubectl("delete", "statefulsets", "--all", "--cascade=orphan");
            namespace.deletePods("--all", "--grace-period=1");
            namespace.close();
        }
    }

    @Test
    @Order(1)
    void installing() {
        String nodes = namespace.kubectl("get", "nodes", "-o", "jsonpath={.items[*].metadata.name}");
        assertThat(run("volumes", "--folder=/var/lib/arkeeper", "--nodes=" + nodes.replace(' ', ',')))
                .contains("kind: PersistentVolume");
        assertThat(run("preflight", PRODUCTION, features, small)).contains("you may do everything");
        assertThat(refused("install", "install", "--create-namespace", PRODUCTION, features, small))
                .contains("create namespaces");
        run("install", PRODUCTION, features, small);
    }

    @Test
    @Order(2)
    void observing() {
        assertThat(run("status")).contains("3 of 3 voters serve");
        assertThat(run("doctor")).contains("3 of 3 voters serve", "were not checked", "pods/exec");
        run("report", "--file=" + directory.resolve("report.tar.gz"));
    }

    @Test
    @Order(3)
    void theObserverIsRefused_andToldWhichPermissionIsMissing() {
        assertThat(refused("status", "zk", "--", "ls", "/")).contains("pods/exec in namespace " + namespace.name());
        assertThat(refused("status", "top", "--once")).contains("pods/exec in namespace " + namespace.name());
    }

    @Test
    @Order(4)
    void applicationsAndZnodes() {
        assertThat(run("application secret", "solr")).contains("kind: Secret");
        run("application secret", "solr", "--new-password");
        assertThat(run("application list")).contains("solr");
        run("zk", "--", "create", "/kept", "its-content");
        run("top", "--once");
        Path file = directory.resolve("kept.jsonl.gz");
        run("export", "/kept", "--file=" + file);
        run("import", file.toString(), "--to=/imported", "--yes");
    }

    @Test
    @Order(5)
    void theConsoleListensOnce_onLoopback() {
        List<URI> address = new ArrayList<>();
        Ended ended = users.run("console", List.of("console", "--port=0"), console -> {
            console.awaitTold("token=[0-9a-f]+\n");
            address.add(URI.create(console.told().replaceFirst("(?s).*(http://\\S+).*", "$1")));
            await().atMost(DEADLINE)
                    .untilAsserted(() -> assertThat(InvestigateIT.ask(address.getFirst(), "search?path=/&text=kept"))
                            .contains("/kept"));
            return console.signal("INT");
        });
        tried.add("console");

        assertThat(ended.listeners())
                .containsExactly(new InetSocketAddress(
                        InetAddress.ofLiteral("127.0.0.1"), address.getFirst().getPort()));
    }

    @Test
    @Order(6)
    void backup() {
        run("backup now");
        run("backup list");
        run("backup verify");
        assertThat(run("history", "/kept")).contains("create");
        run("restore", "--yes", "--accept-loss");
    }

    @Test
    @Order(7)
    void copiesOfAMember() {
        run("member resync", POD + 1);
        assertThat(run("member copies")).contains("set-aside");
        run("member export", POD + 1, "set-aside", directory.resolve("copy").toString());
    }

    @Test
    @Order(8)
    void restarting() {
        run("roll");
        run("drill", "--yes");
    }

    /** The member's volume is on a node that does not exist, so no node has to stop. */
    @Test
    @Order(9)
    void replacingAMember() {
        namespace.kubectl("patch", "pv", namespace.field("pvc/datadir-" + POD + 2, ".spec.volumeName"), "-p", """
                {"spec": {"nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions":
                  [{"key": "kubernetes.io/hostname", "operator": "In", "values": ["removed"]}]}]}}}}
                """);
        namespace.deletePods(POD + 2);
        awaitDoctor("volume");

        assertThat(run("member replace", POD + 2, "--yes")).contains("votes again");
    }

    @Test
    @Order(10)
    void recovering() {
        namespace.kubectl("delete", "pvc", "datadir-" + POD + 0, "datadir-" + POD + 1, "--wait=false");
        namespace.deletePods(POD + 0, POD + 1, "--grace-period=1");
        awaitDoctor("arkeeper recover");

        assertThat(run("recover", "--yes")).contains("all members serve again");
    }

    @Test
    @Order(11)
    void changingAndRemoving() {
        run("scale", "1");
        run("upgrade", "--set=logLevel=DEBUG,networkPolicy.enabled=false", "--yes");
        run("uninstall", "--delete-data", "--yes");
    }

    @Test
    @Order(12)
    void withoutTheToken_theObserversRoleIsEnoughToAskMembers() {
        run("install --create-namespace", small, "--set=servers=1");
        for (String command : List.of("top --once", "application list", "member copies")) {
            Ended ended = as("status", List.of(command.split(" ")));
            assertThat(ended.exitCode()).as(ended.output()).isZero();
        }
        run("uninstall", "--delete-data", "--yes");
    }

    @Test
    @Order(13)
    void adopting_andGoingBack() {
        OldChart.INCUBATOR_2.install(namespace, 3);
        for (String command : List.of("adopt", "adopt --volumes --copy", "adopt --volumes")) {
            run(command, "old-zookeeper", "myzk", small, "--dns-ttl=0", "--yes");
            run(command, "old-zookeeper", "myzk", "--abort", "--accept-loss", "--yes");
            namespace.kubectl("delete", "pvc", "-l", "app.kubernetes.io/instance=myzk");
        }
    }

    @Test
    @Order(14)
    void eachCommandOfThePageWasTried() {
        assertThat(tried).containsExactlyInAnyOrderElementsOf(PermissionsPage.commands());
    }

    private String values(String name, String yaml) throws IOException {
        return "--values=" + Files.writeString(directory.resolve(name + ".yaml"), yaml);
    }

    private void awaitDoctor(String text) {
        await().atMost(DEADLINE)
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() ->
                        assertThat(as("doctor", List.of("doctor")).output()).contains(text));
    }

    /** Runs a command of the page's table with the permissions of its row, and returns its output. */
    private String run(String command, String... arguments) {
        tried.add(command);
        Ended ended = as(
                command,
                Stream.concat(Stream.of(command.split(" ")), Stream.of(arguments))
                        .toList());
        assertThat(ended.exitCode()).as("%s: %s", command, ended.output()).isZero();
        return ended.output();
    }

    private String refused(String user, String... words) {
        Ended ended = as(user, List.of(words));
        assertThat(ended.exitCode()).as(ended.output()).isEqualTo(DENIED);
        return ended.output();
    }

    private Ended as(String user, List<String> words) {
        Ended ended = users.run(user, words, RunningProgram::awaitEnd);
        ended.listeners().forEach(address -> listeners.add(String.join(" ", words) + ": " + address));
        return ended;
    }
}
