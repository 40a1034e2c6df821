package io.arkeeper.systemtest.monitoring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.bench.PlainServers;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.TestRelease;
import io.arkeeper.testing.Checkout;
import io.arkeeper.testing.ClientFiles;
import io.arkeeper.testing.TestAuthority;
import io.arkeeper.testing.TestAuthority.Issued;
import io.arkeeper.testing.Tool;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Monitoring agents get answers of the same form from members as from plain ZooKeeper with its AdminServer. */
@Tag("long")
final class AgentsST {

    private static final String PLAIN_SUBNET = "127.0.214.";
    /** All but {@code mntr}. Those that change something come last. */
    private static final String WORDS =
            "conf cons dirs dump envi gtmk hash isro ruok srvr stat wchc wchp wchs stmk crst srst";
    /** All but {@code monitor}. */
    private static final String COMMANDS = "ruok is_read_only isro server_stats srvr stats stat connections cons";

    private static final String LINE_FOR_TELEGRAF = "zk_\\w+\\s+[\\w.-]+.*";
    private static final int FIRST_LINES = 20;

    private final TestAuthority authority = new TestAuthority("Both");
    private final List<ZooKeeper> clients = new ArrayList<>();
    private final SoftAssertions softly = new SoftAssertions();

    @TempDir
    private Path root;

    @Test
    void leaderAndFollowerAnswerAsPlainZooKeeperDoes() throws Exception {
        List<String> names = new ArrayList<>(List.of("*.zk-zookeeper-headless.test.svc.cluster.local"));
        for (int i = 1; i <= 3; i++) {
            names.addAll(List.of("127.0.211." + i, PLAIN_SUBNET + i));
        }
        names.add("127.0.0.1");
        Issued issued = authority.issue(names.toArray(String[]::new));
        Map<String, String> secret =
                Map.of("tls.crt", issued.certificate(), "tls.key", issued.key(), "ca.crt", authority.certificate());
        TestRelease release = TestRelease.of(3)
                .with("tls: {enabled: true, existingSecret: both, plaintextClients: true}")
                .with("{tickTimeMs: 2000, limits: {words: ['*']}}")
                .with(Map.of("both", secret));
        try (TestEnsemble ensemble = TestEnsemble.started(root, release);
                PlainServers plain = plainServers(issued)) {
            plain.awaitServing();
            await().atMost(TestEnsemble.DEADLINE).until(() -> ensemble.sum("arkeeper_tls_required") == 3);
            ensemble.awaitReady();
            int leader = plain.awaitLeader();
            compare("leader", ensemble.pods().address(ensemble.leader()), plainAddress(leader));
            compare("follower", ensemble.pods().address(ensemble.anyFollower()), plainAddress((leader + 1) % 3));
        } finally {
            for (ZooKeeper client : clients) {
                client.close();
            }
        }
        softly.assertAll();
    }

    @Test
    void withTheDefaultWordsStatLacksOnlyTheLinesOfClients() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, TestRelease.of(3));
                PlainServers plain = new PlainServers(new PlainServers.Setup(
                        Checkout.member(),
                        root.resolve("plain"),
                        AgentsST::plainAddress,
                        Optional.empty(),
                        "4lw.commands.whitelist=*\n",
                        "-Xmx128m"))) {
            plain.awaitServing();
            int leader = plain.awaitLeader();
            compareStat(ensemble.pods().address(ensemble.leader()), plainAddress(leader));
            compareStat(ensemble.pods().address(ensemble.anyFollower()), plainAddress((leader + 1) % 3));

            String alone = ensemble.pods().address(ensemble.names().getFirst());
            ensemble.names().stream().skip(1).forEach(ensemble::stop);
            await().atMost(TestEnsemble.DEADLINE)
                    .untilAsserted(() -> assertThat(word(alone, "stats\n"))
                            .isEqualTo("This ZooKeeper instance is not currently serving requests\n"));
        }
    }

    private static void compareStat(String member, String plain) throws IOException {
        String numbers = "0x\\p{XDigit}+|-?\\d+";
        String withoutClients = word(plain, "stat").replaceAll("(?m)^ /.*\n", "");

        assertThat(word(member, "stats\n").replaceAll(numbers, "N"))
                .contains("\nMode: ")
                .isEqualTo(withoutClients.replaceAll(numbers, "N"));
    }

    private static String plainAddress(int ordinal) {
        return PLAIN_SUBNET + (ordinal + 1);
    }

    private PlainServers plainServers(Issued issued) throws IOException {
        String java = Tool.require("zookeeper-admin-java").program().toString();
        return new PlainServers(
                new PlainServers.Setup(
                        Checkout.member(),
                        root.resolve("plain"),
                        AgentsST::plainAddress,
                        Optional.of(ClientFiles.write(root.resolve("servers"), issued, authority)),
                        "admin.enableServer=true\n4lw.commands.whitelist=*\n",
                        "-Xmx128m"),
                (process, ordinal) -> process.command(
                        java,
                        "-Dzookeeper.admin.serverAddress=" + plainAddress(ordinal),
                        "org.apache.zookeeper.server.quorum.QuorumPeerMain",
                        process.command().getLast()));
    }

    private void compare(String role, String member, String plain) throws Exception {
        connectClients(member);
        connectClients(plain);
        String mntr = word(member, "mntr");
        softly.assertThat(mntr.lines()).allMatch(line -> line.matches(LINE_FOR_TELEGRAF));
        compareMetrics(role + " mntr", mntr, word(plain, "mntr"));
        compareMetrics(role + " monitor", command(member, "monitor"), command(plain, "monitor"));
        softly.assertThat(collectd(member)).as(role).hasSizeGreaterThan(10).hasSameElementsAs(collectd(plain));
        for (String name : COMMANDS.split(" ", -1)) {
            softly.assertThat(form(command(member, name)))
                    .as("%s /commands/%s", role, name)
                    .hasSameElementsAs(form(command(plain, name)));
        }
        for (String word : WORDS.split(" ", -1)) {
            softly.assertThat(form(word(member, word)))
                    .as("%s %s", role, word)
                    .hasSameElementsAs(form(word(plain, word)));
        }
    }

    private void compareMetrics(String what, String member, String plain) {
        softly.assertThat(form(member))
                .as(what)
                .startsWith(form(plain).stream().limit(FIRST_LINES).toArray(String[]::new))
                .containsAll(form(plain));
    }

    /** One without TLS and one with it, each with an ephemeral znode and a watch. */
    private void connectClients(String server) throws Exception {
        ZKClientConfig tls = new ZKClientConfig();
        ClientFiles.write(root.resolve(server), authority.issue("app.example"), authority)
                .properties()
                .forEach(tls::setProperty);
        for (int port : List.of(2181, 2281)) {
            ZooKeeper client =
                    new ZooKeeper(server + ":" + port, 40_000, _ -> {}, port == 2281 ? tls : new ZKClientConfig());
            clients.add(client);
            await().atMost(TestEnsemble.DEADLINE).until(() -> client.getState().isConnected());
            String path =
                    client.create("/app_", new byte[1], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
            assertThat(client.getData(path, true, null)).hasSize(1);
        }
    }

    /** The different lines, without what depends on the machine and the moment. A number keeps its decimal point. */
    private static List<String> form(String answer) {
        return answer.lines()
                // ZooKeeper omits the rest of dump with Netty, which it needs on both ports if one has TLS.
                .takeWhile(line -> !line.startsWith("Connections Sets"))
                .map(line -> line.replaceAll("^((java|user|host)\\.[\\w.]+|data(Log)?Dir|version)=.*", "$1=TEXT")
                        .replaceAll("[\\w.-]+:(2181|2281|2888)\\b", "HOST:$1")
                        .replaceAll("(lop=|last_operation\" : \")\\w+", "$1OPERATION")
                        .replaceAll("expire at .*", "expire at TIME")
                        .replaceAll("0x\\p{XDigit}+", "HEX")
                        .replaceAll("(?<![a-z\\d])-?\\d+(E-?\\d+)?", "N")
                        .replaceAll(",$", ""))
                .distinct()
                .toList();
    }

    private static String word(String server, String word) throws IOException {
        try (Socket socket = new Socket(server, 2181)) {
            socket.setSoTimeout((int) TestEnsemble.DEADLINE.toMillis());
            socket.getOutputStream().write((word.equals("stmk") ? word + "\0".repeat(8) : word).getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    private static String command(String server, String name) throws IOException {
        try (InputStream body = URI.create("http://%s:8080/commands/%s".formatted(server, name))
                .toURL()
                .openStream()) {
            return new String(body.readAllBytes(), UTF_8);
        }
    }

    /** The names of the values that collectd gets in one interval. */
    private List<String> collectd(String server) throws IOException {
        Tool collectd = Tool.require("collectd");
        Path usr = collectd.program().toRealPath().getParent().getParent();
        Path config = Files.writeString(root.resolve("collectd.conf"), """
                Hostname "test"
                BaseDir "%1$s"
                PluginDir "%2$s/lib/collectd"
                TypesDB "%2$s/share/collectd/types.db"
                Interval 1
                WriteThreads 1
                LoadPlugin csv
                <Plugin csv>
                  DataDir "stderr"
                </Plugin>
                LoadPlugin zookeeper
                <Plugin zookeeper>
                  Host "%3$s"
                </Plugin>
                """.formatted(root, usr, server));
        Path log = root.resolve(server + ".log");
        Process process = collectd.arguments("-f", "-C", config.toString())
                .builder()
                .redirectOutput(log.toFile())
                .start();
        try {
            return await()
                    .atMost(TestEnsemble.DEADLINE)
                    .until(
                            () -> Pattern.compile("test/zookeeper/(\\S+) ")
                                    .matcher(Files.readString(log))
                                    .results()
                                    .map(found -> found.group(1))
                                    .toList(),
                            names -> !names.isEmpty() && names.lastIndexOf(names.getFirst()) > 0)
                    .stream()
                    .distinct()
                    .toList();
        } finally {
            process.destroyForcibly().onExit().join();
        }
    }
}
