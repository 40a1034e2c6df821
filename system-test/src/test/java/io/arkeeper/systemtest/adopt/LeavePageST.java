package io.arkeeper.systemtest.adopt;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.arkeeper.core.report.MemberReport;
import io.arkeeper.systemtest.harness.LocalShell;
import io.arkeeper.testing.ManualPage;
import io.arkeeper.testing.SessionSocket;
import io.arkeeper.testing.Tool;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Follows docs/leave.md from local members to the Apache ZooKeeper of {@code scripts/peers apache}. A shell function
 * stands for {@code kubectl exec}.
 */
@Tag("long")
@Execution(ExecutionMode.SAME_THREAD) // both versions use the same addresses
final class LeavePageST {

    private static final ManualPage PAGE = ManualPage.of("leave.md");
    private static final int VOTERS = 3;
    private static final int REQUEST_BYTES = 4 << 20;
    private static final Duration DEADLINE = Duration.ofMinutes(3);
    private static final String PASSWORD = "correct-horse-1";
    private static final String CONFIG = ZooDefs.CONFIG_NODE;
    private static final String VALUES = """
            applications: {solr: {path: /solr, quota: {znodes: 20}}}
            limits: {requestBytes: %d}
            extraConfig: {snapshot.compression.method: snappy}
            """.formatted(REQUEST_BYTES);
    private static final String KUBECTL = """
            kubectl() { # -n zk exec POD -- COMMAND...
                ARKEEPER_DATA=$VOLUMES/datadir-$4 "${@:6}"
            }
            """;

    @TempDir
    private static Path root;

    private static Map<String, Znode> before;
    private static long session;
    private static byte[] sessionPassword;

    @TempDir
    private Path home;

    private final List<Process> servers = new ArrayList<>();

    /** @param data its length and hash, which keep a failure readable */
    private record Znode(String data, List<ACL> acl, Stat stat) {}

    @BeforeAll
    static void giveTheVolumesAPast() throws Exception {
        program("3.9"); // skips before the members start
        Files.writeString(root.resolve("values.yaml"), VALUES);
        Files.writeString(root.resolve("users"), "solr=" + PASSWORD);
        LocalShell shell = new LocalShell(root);
        try {
            up(shell, VOTERS);
            try (ZooKeeper client = superuser(shell)) {
                write(client);
            }
            shell.run("""
                    arkeeper backup now
                    before=$(date -Ins)
                    arkeeper zk -- deleteall /queue
                    arkeeper restore --at "$before" --yes
                    arkeeper export /queue --file queue.gz
                    arkeeper import queue.gz --to /imported --yes
                    """);
            for (int voters : List.of(5, VOTERS)) {
                shell.run("arkeeper down");
                up(shell, voters);
            }
            // These are only in the transaction log, some with counters and versions that no client can set.
            shell.run("arkeeper import queue.gz --to /last --yes");
            try (ZooKeeper client = superuser(shell)) {
                client.create("/large-in-log", large(), OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                client.create("/live", null, OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
                session = client.getSessionId();
                sessionPassword = client.getSessionPasswd();
                before = read(client);
                shell.run("arkeeper down"); // while the session is open
            }
        } finally {
            shell.run("arkeeper down");
        }
        assertThat(before).containsKeys("/zookeeper/applications", "/zookeeper/restored-from", "/last/n-0000000008");
    }

    private static void up(LocalShell shell, int voters) throws IOException {
        shell.up("-f values.yaml --users users --set servers=" + voters);
        await(voters + " members vote")
                .atMost(DEADLINE)
                .until(() -> shell.leader()
                        .flatMap(MemberReport::config)
                        .filter(config -> config.seats().size() == voters
                                && config.voters().size() == voters)
                        .isPresent());
    }

    private static void write(ZooKeeper client) throws Exception {
        await("the application's path exists").atMost(DEADLINE).until(() -> client.exists("/solr", false) != null);
        client.create("/solr/open", bytes("open"), OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        client.create("/solr/own", bytes("own"), only("sasl", "solr"), CreateMode.PERSISTENT);
        String digest = DigestAuthenticationProvider.generateDigest("owner:" + PASSWORD);
        client.create("/秘密", new byte[0], only("digest", digest), CreateMode.PERSISTENT);
        client.create("/large", large(), OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        client.create("/ttl", null, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_WITH_TTL, null, 86_400_000);
        client.create("/container", null, OPEN_ACL_UNSAFE, CreateMode.CONTAINER);
        client.create("/container/child", null, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        client.create("/queue", null, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        for (int i = 0; i < 10; i++) {
            String path = client.create("/queue/n-", null, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
            client.setData("/queue", bytes(path), -1);
            if (i % 2 == 1) {
                client.delete(path, -1);
            }
        }
    }

    @AfterEach
    void stopServers() throws InterruptedException {
        for (Process server : servers) {
            server.destroyForcibly().waitFor();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.9", "3.10"})
    void apacheZooKeeperHasEveryZnode_andContinuesTheSequences(String version) throws Exception {
        String copy = PAGE.section("## Copy the data").blocks("sh").getLast();
        Tool.of("bash", "-ec", KUBECTL + copy)
                .in(home)
                .with(Map.of("VOLUMES", root.resolve("arkeeper/myzk/volumes").toString()))
                .ok();
        for (int ordinal = 0; ordinal < VOTERS; ordinal++) {
            start(version, ordinal);
        }

        try (ZooKeeper resumed = new ZooKeeper(address(0), 40_000, _ -> {}, session, sessionPassword)) {
            awaitConnected(resumed);
            program(version)
                    .arguments("org.apache.zookeeper.ZooKeeperMain", "-server", address(0))
                    .input(PAGE.blocks("text").getFirst().replace("PASSWORD", PASSWORD))
                    .ok();
            for (int ordinal = 0; ordinal < VOTERS; ordinal++) {
                try (ZooKeeper client = connect(address(ordinal))) {
                    client.addAuthInfo("digest", bytes("super:" + PASSWORD));
                    assertThat(read(client)).as("server %d", ordinal).containsExactlyEntriesOf(before);
                    assertThat(client.getConfig(false, null)).isEmpty();
                }
            }
            assertWritesContinue(resumed);
            assertOnlyAclsProtect(resumed);
        }
    }

    private static void assertWritesContinue(ZooKeeper client) throws Exception {
        long newest = before.values().stream()
                .mapToLong(
                        znode -> Math.max(znode.stat().getMzxid(), znode.stat().getPzxid()))
                .max()
                .orElseThrow();
        for (String queue : List.of("/queue", "/imported", "/last")) {
            Stat stat = new Stat();
            assertThat(client.create(queue + "/n-", null, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL, stat))
                    .isEqualTo(queue + "/n-0000000010");
            assertThat(stat.getCzxid()).isGreaterThan(newest);
            assertThat(client.setData(queue, null, 10).getVersion()).isEqualTo(11);
        }
        client.delete("/container/child", -1);
        await("the container is deleted").atMost(DEADLINE).until(() -> client.exists("/container", false) == null);
        assertThat(client.exists("/ttl", false)).isNotNull();
    }

    private static void assertOnlyAclsProtect(ZooKeeper anonymous) throws Exception {
        for (int i = 0; i < 25; i++) { // more than the quota
            anonymous.create("/solr/open/" + i, null, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
        try (SessionSocket bySasl = new SessionSocket(address(0))) {
            bySasl.sasl("solr", PASSWORD, "solr");
            assertThat(bySasl.ask(OpCode.getData, new GetDataRequest("/solr/own", false))
                            .code())
                    .isEqualTo(Code.OK);
        }
        anonymous.addAuthInfo("digest", bytes("solr:" + PASSWORD));
        assertThatThrownBy(() -> anonymous.getData("/solr/own", false, null))
                .isInstanceOf(KeeperException.NoAuthException.class);
    }

    private static Tool program(String version) {
        return Tool.require("zookeeper-%s-java".formatted(version));
    }

    /** With the page's configuration. What it adds lets three servers share a machine. */
    private void start(String version, int ordinal) throws Exception {
        Path hosts = Files.writeString(home.resolve("hosts"), "127.0.212.1 zk0\n127.0.212.2 zk1\n127.0.212.3 zk2\n");
        Path logins = Files.writeString(
                home.resolve("jaas.conf"),
                "Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_solr=\"%s\"; };"
                        .formatted(PASSWORD));
        Path config = Files.writeString(
                home.resolve("zoo%d.cfg".formatted(ordinal)),
                PAGE.blocks("properties")
                                .getFirst()
                                .replace("=/data", "=" + home.resolve("zk" + ordinal))
                                .replace("super:HASH", "super:" + hash())
                        + "clientPortAddress=zk%d\nadmin.enableServer=false\n".formatted(ordinal));
        servers.add(program(version)
                .arguments(
                        "-Xmx256m",
                        "-Djute.maxbuffer=" + REQUEST_BYTES,
                        "-Djava.security.auth.login.config=" + logins,
                        "-Djdk.net.hosts.file=" + hosts,
                        "-Dznode.container.checkIntervalMs=200",
                        "-Dorg.slf4j.simpleLogger.defaultLogLevel=error",
                        "org.apache.zookeeper.server.quorum.QuorumPeerMain",
                        config.toString())
                .builder()
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start());
    }

    /** By the command in the comment of the page's configuration. */
    private static String hash() {
        String command = PAGE.text()
                .lines()
                .filter(line -> line.startsWith("# printf "))
                .findFirst()
                .orElseThrow();
        return Tool.of("sh", "-c", command.substring(2).replace("PASSWORD", PASSWORD))
                .ok()
                .strip();
    }

    private static String address(int ordinal) {
        return "127.0.212.%d:2181".formatted(ordinal + 1);
    }

    private static ZooKeeper connect(String server) throws IOException {
        ZKClientConfig config = new ZKClientConfig();
        config.setProperty(ZKClientConfig.JUTE_MAXBUFFER, Integer.toString(REQUEST_BYTES));
        ZooKeeper client = new ZooKeeper(server, 40_000, _ -> {}, config);
        awaitConnected(client);
        return client;
    }

    private static void awaitConnected(ZooKeeper client) {
        await("the client is connected")
                .atMost(DEADLINE)
                .until(() -> client.getState().isConnected());
    }

    private static ZooKeeper superuser(LocalShell shell) throws IOException {
        String member = shell.instance().pods().getFirst().address();
        ZooKeeper client = connect(member + ":2181");
        HttpURLConnection request = (HttpURLConnection)
                URI.create("http://%s:8081/superuser".formatted(member)).toURL().openConnection(Proxy.NO_PROXY);
        request.setDoOutput(true);
        request.getOutputStream().write(bytes("0x%x test".formatted(client.getSessionId())));
        client.addAuthInfo("super", bytes(new String(request.getInputStream().readAllBytes(), UTF_8).strip()));
        return client;
    }

    /** All znodes but the configuration, which the page empties. */
    private static Map<String, Znode> read(ZooKeeper client) throws Exception {
        Map<String, Znode> znodes = new TreeMap<>();
        List<String> paths = new ArrayList<>(List.of("/"));
        while (!paths.isEmpty()) {
            String path = paths.removeLast();
            Stat stat = new Stat();
            byte[] data = client.getData(path, false, stat);
            String summary = data == null ? "null" : data.length + " bytes, hash " + Arrays.hashCode(data);
            znodes.put(path, new Znode(summary, client.getACL(path, null), stat));
            client.getChildren(path, false).forEach(child -> paths.add((path.equals("/") ? "" : path) + "/" + child));
        }
        znodes.remove(CONFIG);
        return znodes;
    }

    /** More than a server reads with its default limit, which is twice 1 MiB for stored data. */
    private static byte[] large() {
        byte[] data = new byte[3 << 20];
        new Random(1).nextBytes(data);
        return data;
    }

    private static List<ACL> only(String scheme, String id) {
        return new ArrayList<>(List.of(new ACL(ZooDefs.Perms.ALL, new Id(scheme, id))));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
