package io.arkeeper.member;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.arkeeper.member.testing.MemberProcess;
import io.arkeeper.testing.MountedSecret;
import io.arkeeper.testing.SessionSocket;
import io.arkeeper.testing.TestAuthority;
import io.arkeeper.testing.TestNames;
import io.arkeeper.testing.TlsProbe;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.apache.zookeeper.Version;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The four-letter command {@code stat} on both client ports. Each member is a process, because ZooKeeper reads its list of
 * commands once in a JVM. {@code AgentsST} compares the response with plain ZooKeeper's.
 */
final class StatCommandIT {

    private static final String ADDRESS = "127.0.77.1";
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final String TYPED = "stats\n"; // what `echo stats | nc` sends
    private static final String CLIENT = " /127\\.[\\d.]+:\\d+\\[\\w+]\\(queued=.*\\)\n";
    private static final String BEFORE_CLIENTS = "Zookeeper version: " + Version.getFullVersion() + "\nClients:\n";
    private static final String AFTER_CLIENTS = """

            Latency min/avg/max: \\d+/[\\d.]+/\\d+
            Received: \\d+
            Sent: \\d+
            Connections: [1-9]\\d*
            Outstanding: \\d+
            Zxid: 0x\\w+
            Mode: leader
            Node count: \\d+
            Proposal sizes last/min/max: [-\\d/]+
            """;

    private final TestAuthority authority = new TestAuthority("House");
    private final TlsProbe tls = new TlsProbe(TestNames.host(0), 2281, Optional.of(authority.issue("app")), authority);
    private final List<Callable<Socket>> ports = List.of(StatCommandIT::plaintext, () -> tls.connect("TLSv1.3"));

    @TempDir
    private Path root;

    @BeforeEach
    void resolveNames() throws Exception {
        TestNames.lead(ADDRESS, "127.0.77.2", "127.0.77.3");
    }

    @Test
    void byDefaultItShowsTheModeAndNoClient() throws Exception {
        try (MemberProcess member = start("");
                SessionSocket _ = new SessionSocket(member.clients());
                SessionSocket _ = new SessionSocket(tls.connect("TLSv1.3"))) {
            for (Callable<Socket> port : ports) {
                for (int i = 0; i < 30; i++) {
                    assertStat(ask(port, TYPED), "");
                }
                assertThat(ask(port, "cons")).isEqualTo("cons is not executed because it is not in the whitelist.\n");
            }
        }
    }

    /** A reset makes some versions of nc drop the response. After one, the first write fails. */
    @Test
    void theBytesAfterTheCommandCauseNoReset() throws Exception {
        try (MemberProcess _ = start("")) {
            for (int i = 0; i < 100; i++) {
                try (Socket socket = plaintext()) {
                    socket.getOutputStream().write(TYPED.getBytes(UTF_8));
                    assertThat(socket.getInputStream().readAllBytes()).isNotEmpty();

                    assertThatNoException()
                            .isThrownBy(() -> socket.getOutputStream().write(0));
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"stat", "*"})
    void itListsClientsIfTheWordsAllowIt(String words) throws Exception {
        try (MemberProcess _ = start("limits.words=" + words)) {
            for (Callable<Socket> port : ports) {
                assertStat(ask(port, TYPED), "(" + CLIENT + ")+");
            }
        }
    }

    @Test
    void consListsClientsWhileStatListsNone() throws Exception {
        try (MemberProcess _ = start("limits.words=cons")) {
            for (Callable<Socket> port : ports) {
                assertThat(ask(port, "cons")).containsPattern(CLIENT);
                assertStat(ask(port, TYPED), "");
            }
        }
    }

    @Test
    void aConnectionFactoryOfZooKeeperWouldListClients_soItNeedsTheWord() throws Exception {
        try (MemberProcess _ = start("zooCfg.serverCnxnFactory=org.apache.zookeeper.server.NIOServerCnxnFactory")) {
            assertThat(ask(StatCommandIT::plaintext, "stat"))
                    .isEqualTo("stat is not executed because it is not in the whitelist.\n");
        }
    }

    private static void assertStat(String response, String clients) {
        assertThat(response).startsWith(BEFORE_CLIENTS);
        assertThat(response.substring(BEFORE_CLIENTS.length())).matches(clients + AFTER_CLIENTS);
    }

    private MemberProcess start(String property) throws IOException {
        MountedSecret secret = new MountedSecret(root.resolve("secret"))
                .put(authority.issue("*.zk-headless.test.svc.cluster.local", "localhost"), authority);
        Map<String, String> pod = Map.of(
                "ARKEEPER_TLS",
                secret.directory().toString(),
                "ARKEEPER_TLS_ENABLED",
                "true",
                "ARKEEPER_TLS_PLAINTEXT_CLIENTS",
                "true");
        return MemberProcess.start(root, pod, Map.of(), property + "\n").awaitReady();
    }

    private static Socket plaintext() throws IOException {
        Socket socket = new Socket(ADDRESS, 2181);
        socket.setSoTimeout(Math.toIntExact(DEADLINE.toMillis()));
        return socket;
    }

    /** As nc does, it closes its own direction before it reads. */
    private static String ask(Callable<Socket> port, String command) throws Exception {
        try (Socket socket = port.call()) {
            socket.getOutputStream().write(command.getBytes(UTF_8));
            socket.shutdownOutput();
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }
}
