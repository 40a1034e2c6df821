package io.arkeeper.member.peers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.Ports;
import io.arkeeper.core.Topology;
import io.arkeeper.core.forming.PeerStatement;
import io.arkeeper.member.common.Loopback;
import io.arkeeper.testing.TestNames;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Questions to a peer behind the sidecar of a service mesh, against sockets on the loopback address. */
final class PeerQuestionsIT {

    private static final MemberIdentity SELF = new MemberIdentity("mesh", "zk", 0);
    private static final MemberId PEER = new MemberId(2);
    private static final String HOST = "zk-1.zk-headless.mesh.svc.cluster.local";

    private final List<String> hosts = new CopyOnWriteArrayList<>();
    private volatile boolean peerWantsTls;
    private HttpServer peer;
    private Topology topology;

    private record Tls(int port, boolean mayAskInPlaintext) implements PeerTls {
        @Override
        public SSLSocketFactory sockets() {
            return (SSLSocketFactory) SSLSocketFactory.getDefault();
        }
    }

    @BeforeEach
    void startPeer() throws IOException {
        peer = HttpServer.create(new InetSocketAddress(Loopback.ADDRESS, 0), 0, "/", exchange -> {
            try (exchange) {
                hosts.add(exchange.getRequestHeaders().getFirst("Host"));
                exchange.sendResponseHeaders(200, 0);
                String report = """
                        {"name": "zk-1", "namespace": "mesh", "statefulSet": "zk", "ordinal": 1, "servers": 3,
                         "disk": {"content": "EMPTY"}, "tls": {"wanted": %s, "required": false, "plaintextClients": true,
                         "secureClientPort": 2281, "notAfter": "2030-01-01T00:00:00Z"}}
                        """.formatted(peerWantsTls);
                exchange.getResponseBody().write(report.getBytes(UTF_8));
            }
        });
        peer.start();
        Ports ports = new Ports(2181, 2888, 3888, peer.getAddress().getPort(), 8081);
        topology = new Topology("mesh", "zk", "zk-headless", "cluster.local", ports, 3);
        TestNames.add(Loopback.ADDRESS.getHostAddress(), HOST);
    }

    @AfterEach
    void stopPeer() {
        peer.stop(0);
    }

    @Test
    void theHostHeaderIsThePeersName() {
        try (PeerQuestions questions = new PeerQuestions(SELF, topology, Optional.empty())) {
            assertThat(questions.ask(List.of(PEER)).get(PEER)).isInstanceOf(PeerStatement.Answered.class);
        }
        assertThat(hosts).containsExactly(HOST + ":" + peer.getAddress().getPort());
    }

    @ParameterizedTest
    @CsvSource({"true, false, true", "true, true, false", "false, false, false"})
    void aTlsConnectionThatIsClosedUnanswered_leadsToPlaintextOnlyForAPeerWithoutTls(
            boolean mayAskInPlaintext, boolean wantsTls, boolean answers) throws IOException {
        peerWantsTls = wantsTls;
        try (ServerSocket sidecar = new ServerSocket(0, 0, Loopback.ADDRESS);
                PeerQuestions questions = new PeerQuestions(
                        SELF, topology, Optional.of(new Tls(sidecar.getLocalPort(), mayAskInPlaintext)))) {
            Thread.startVirtualThread(() -> closeEach(sidecar));

            PeerStatement statement = questions.ask(List.of(PEER)).get(PEER);

            assertThat(statement).isInstanceOf(answers ? PeerStatement.Answered.class : PeerStatement.Silent.class);
            assertThat(hosts).hasSize(mayAskInPlaintext ? 1 : 0);
        }
    }

    private static void closeEach(ServerSocket sidecar) {
        while (!sidecar.isClosed()) {
            try (Socket accepted = sidecar.accept()) {
                accepted.shutdownOutput();
            } catch (IOException _) {
                // the test has ended
            }
        }
    }
}
