package io.arkeeper.systemtest.kube.operation;

import static io.arkeeper.systemtest.kube.Namespace.SMALL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.harness.Program;
import io.arkeeper.systemtest.harness.RunningProgram;
import io.arkeeper.systemtest.kube.Arkeeper;
import io.arkeeper.systemtest.kube.Cluster;
import io.arkeeper.systemtest.kube.Namespace;
import io.arkeeper.testing.OtherPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kafka, Solr's client, ClickHouse and Curator each run from the Secret that the command prints, and are refused at the others'
 * paths. They are processes of this machine, which must reach the pods' addresses. {@code scripts/peers applications} fetches
 * them, and prints their folder for {@code ARKEEPER_TOOLS}.
 */
@Tag("long")
@Tag("cluster")
final class RealApplicationsIT {

    private static final String RELEASE = "myzk";
    private static final List<String> NAMES = List.of("kafka", "solr", "clickhouse", "jobs");
    private static final String PROGRAMS = "src/test/resources/applications/";
    private static final String VALUES = """
            antiAffinity: soft
            tls: {enabled: true, plaintextClients: true}
            """;
    private static final String APPLICATIONS = """
            applications:
              kafka: {path: /kafka}
              solr: {path: /solr, quota: {znodes: 200000, bytes: 16Mi}}
              clickhouse: {path: /clickhouse}
              jobs: {path: /apps/jobs}
            """;

    @TempDir
    private static Path directory;

    private static Namespace members;
    private static Namespace applications;
    private static final Map<String, String> addresses = new HashMap<>();
    private static final Map<String, Binding> bindings = new HashMap<>();

    @BeforeAll
    static void addTheApplicationsToARunningEnsemble() throws IOException {
        Cluster cluster = Cluster.require();
        Stream.of("kafka-java", "solr-java", "curator-java", "clickhouse-server", "curl")
                .forEach(OtherPrograms::require);
        applications = cluster.namespace("apps");
        members = cluster.namespace("shared");
        members.install(RELEASE, SMALL, VALUES);
        Map<String, String> pods = members.pods(RELEASE);
        for (String pod : pods.keySet()) {
            addresses.put(
                    "%s.%s-zookeeper-headless.%s.svc.cluster.local".formatted(pod, RELEASE, members.name()),
                    members.field("pod/" + pod, ".status.podIP"));
        }
        String service = "%s-zookeeper.%s.svc.cluster.local".formatted(RELEASE, members.name());
        Path hosts = Files.write(
                directory.resolve("hosts"),
                Stream.concat(
                                Stream.of("127.0.0.1 localhost"),
                                addresses.entrySet().stream()
                                        .map(name -> "%s %s %s".formatted(name.getValue(), name.getKey(), service)))
                        .toList());

        members.upgrade(RELEASE, SMALL, VALUES, APPLICATIONS);
        for (String name : NAMES) {
            List<String> pipe = new ArrayList<>(List.of(
                    "bash", "-o", "pipefail", "-c", "\"$@\" | kubectl -n \"$0\" apply -f -", applications.name()));
            pipe.addAll(new Arkeeper(members, RELEASE).line("application", "secret", name));
            succeed(pipe);
            bindings.put(name, Binding.mount(applications, name + "-myzk-zookeeper", directory.resolve(name), hosts));
        }
        assertThat(members.pods(RELEASE)).as("no member has restarted").isEqualTo(pods);
    }

    @AfterAll
    static void remove() {
        Stream.of(applications, members).filter(made -> made != null).forEach(Namespace::close);
    }

    private static String succeed(List<String> command) {
        Program.Ended ended = Program.run(command, "");
        assertThat(ended.exitCode()).as(ended.output()).isZero();
        return ended.output();
    }

    private static List<String> pathsOfOthers(Binding own) throws IOException {
        List<String> paths = new ArrayList<>();
        for (Binding other : bindings.values()) {
            if (!other.equals(own)) {
                paths.add(other.get("path"));
            }
        }
        return paths;
    }

    /** Runs a program that ends by asking for the others' paths, and returns its output. */
    private static String runRefused(String jars, Binding binding, List<String> options, String program)
            throws IOException {
        List<String> command =
                binding.java(jars, options, PROGRAMS + program, binding.get("servers"), binding.get("path"));
        command.addAll(pathsOfOthers(binding));
        String output = succeed(command);
        assertThat(pathsOfOthers(binding)).allSatisfy(path -> assertThat(output).contains("refused " + path + "\n"));
        return output;
    }

    @Test
    void aKafkaBrokerLogsInBySasl() throws IOException {
        Binding kafka = bindings.get("kafka");
        String broker = "127.0.0.1:19092";
        String properties = Files.writeString(kafka.file("server.properties"), """
                        zookeeper.connect=%s
                        zookeeper.set.acl=true
                        zookeeper.ssl.client.enable=true
                        zookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty
                        zookeeper.ssl.keystore.location=%s
                        zookeeper.ssl.truststore.location=%s
                        zookeeper.ssl.truststore.type=PEM
                        listeners=PLAINTEXT://%s
                        log.dirs=%s
                        log.cleaner.enable=false
                        """.formatted(
                                kafka.get("connect-string"),
                                kafka.file("keystore.pem"),
                                kafka.file("ca.crt"),
                                broker,
                                kafka.file("data")))
                .toString();
        try (RunningProgram running =
                RunningProgram.of(kafka.java("kafka", kafka.javaOptions(), "kafka.Kafka", properties))) {
            running.awaitTold("KafkaServer id=\\d+] started");
            assertThat(running.told()).contains("will use DIGEST-MD5 as SASL mechanism", "SSL handler added");
            assertThat(succeed(kafka.java("kafka", List.of(), PROGRAMS + "KafkaRoundTrip.java", broker)))
                    .contains("received hello");
        }

        List<String> paths = new ArrayList<>(pathsOfOthers(kafka));
        paths.add("/kafka/brokers/topics");
        String shell = Program.run(
                        kafka.java(
                                "kafka",
                                kafka.javaOptions(),
                                "org.apache.zookeeper.ZooKeeperMain",
                                "-server",
                                kafka.get("servers")),
                        paths.stream().map(path -> "ls " + path + "\n").collect(Collectors.joining()) + "quit\n")
                .output();
        assertThat(shell).contains("[greetings]");
        assertThat(pathsOfOthers(kafka))
                .allSatisfy(path -> assertThat(shell).contains("Insufficient permission : " + path));
    }

    @Test
    void solrLogsInByDigestWithItsAclProvider_andBySasl() throws IOException {
        Binding solr = bindings.get("solr");
        List<String> options = new ArrayList<>(solr.javaOptions());
        options.removeIf(option -> option.contains("jaas.conf"));
        options.addAll(List.of(
                "-DzkACLProvider=org.apache.solr.common.cloud.DigestZkACLProvider",
                "-DzkCredentialsProvider=org.apache.solr.common.cloud.DigestZkCredentialsProvider",
                "-DzkCredentialsInjector=org.apache.solr.common.cloud.VMParamsZkCredentialsInjector",
                "-DzkDigestUsername=" + solr.get("username"),
                "-DzkDigestPassword=" + solr.get("password")));

        assertThat(runRefused("solr", solr, options, "SolrConfig.java"))
                .contains("SSL handler added", "stored <config/>", "with the ACL [31,s{'digest,'solr:");
        assertThat(runRefused("solr", solr, solr.javaOptions(), "SolrConfig.java"))
                .as("by SASL, although the ACL names the digest")
                .contains("stored <config/>");
    }

    @Test
    void curatorPassesALock() throws IOException {
        Binding jobs = bindings.get("jobs");

        assertThat(runRefused("curator", jobs, jobs.javaOptions(), "CuratorLock.java"))
                .contains("SSL handler added", "while it is held: false", "after its release: true");
    }

    @Test
    void clickHouseLogsInByDigest_andReplicatesATable() throws IOException {
        Binding binding = bindings.get("clickhouse");
        String nodes = Stream.of(binding.get("servers").split(","))
                .map(server -> "<node><host>%s</host><port>2181</port></node>"
                        .formatted(addresses.get(server.substring(0, server.indexOf(':')))))
                .collect(Collectors.joining());
        String digest = binding.get("digest");
        String rooted = nodes + "<root>%s</root>".formatted(binding.get("path"));
        String table = "CREATE TABLE t (n UInt8) ENGINE = ReplicatedMergeTree('/tables/t', '%s') ORDER BY n";
        try (ClickHouse one = ClickHouse.start(binding.file("one"), rooted, digest);
                ClickHouse other = ClickHouse.start(binding.file("other"), rooted, digest);
                ClickHouse withoutRoot = ClickHouse.start(binding.file("without-root"), nodes, digest)) {
            assertThat(one.query(table.formatted("one"))).isEmpty();
            assertThat(other.query(table.formatted("other"))).isEmpty();
            assertThat(one.query("INSERT INTO t VALUES (46)")).isEmpty();
            await().atMost(Duration.ofMinutes(1)).until(() -> other.query("SELECT n FROM t"), "46"::equals);

            String children = "SELECT name FROM system.zookeeper WHERE path = '%s'";
            assertThat(withoutRoot.query(children.formatted(binding.get("path"))))
                    .isEqualTo("tables");
            assertThat(pathsOfOthers(binding))
                    .allSatisfy(path -> assertThat(withoutRoot.query(children.formatted(path)))
                            .contains("Not authenticated"));
        }
    }
}
