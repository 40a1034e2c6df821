package io.arkeeper.systemtest.network;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.local.PodNetwork;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.LoadReport;
import io.arkeeper.systemtest.harness.CheckedWrites;
import io.arkeeper.systemtest.harness.LogSentence;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.TestPods;
import io.arkeeper.systemtest.harness.TestRelease;
import io.arkeeper.testing.Tool;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Three members, each behind the imitated sidecar {@code mesh/sidecar.py}. */
@Execution(ExecutionMode.SAME_THREAD) // a process has one NamespaceNetwork at a time
final class MeshST {

    private static final int MEMBERS = 3;
    private static final int CLIENTS = 12;
    private static final String LIMITS = "{clientCnxns: 8, limits: {malformedPerSecond: 1}}";
    private static final int MALFORMED = 30; // six times what these limits tolerate at once
    private static final String GET = "import sys, urllib.request as u;"
            + " print(u.build_opener(u.ProxyHandler({})).open(sys.argv[1]).read().decode())";

    enum Mesh {
        ISTIO,
        ISTIO_IPV6,
        LINKERD;

        /** The address from which its sidecar forwards. */
        String source(String pod) {
            return switch (this) {
                case ISTIO -> "127.0.0.6";
                case ISTIO_IPV6 -> "::6";
                case LINKERD -> pod;
            };
        }
    }

    @TempDir
    private Path root;

    private NamespaceNetwork network;
    private final List<ZooKeeper> clients = new ArrayList<>();

    /** That also ends the sidecars. */
    @AfterEach
    void removeNetwork() {
        if (network != null) {
            network.close();
        }
    }

    @Test
    void membersFormAndServeAllClients() throws Exception {
        try (TestEnsemble ensemble = started(Mesh.ISTIO, "{}")) {
            sendMalformed(ensemble, "client");
            connect(ensemble.clientsOf(ensemble.pod(0)), Map.of());

            assertNoClientIsLimited(ensemble);
            assertThat(HttpGet.from(
                                    ensemble.pods().address(ensemble.pod(0)),
                                    controlPort(ensemble),
                                    "/threads",
                                    Duration.ofSeconds(5))
                            .isSuccess())
                    .as("the control port answers through the sidecar")
                    .isFalse();
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("long")
    void withTls_membersFormAndServeAllClients_andElectAnotherLeader(Mesh mesh) throws Exception {
        try (TestEnsemble ensemble = started(mesh, "tls: {enabled: true, plaintextClients: true}")) {
            for (String port : List.of("client", "secure-client", "https", "leader-election")) {
                sendMalformed(ensemble, port);
            }
            String plaintext = ensemble.pods().connectString().split(",", -1)[0];
            connect(plaintext, Map.of());
            connect(
                    plaintext.replaceFirst(":\\d+$", ":" + ensemble.pods().port("secure-client")),
                    ensemble.clientFiles(root.resolve("client")).properties());
            assertNoClientIsLimited(ensemble);

            try (CheckedWrites writes = CheckedWrites.to(ensemble)) {
                writes.awaitMore(10);
                ensemble.pods().kill(ensemble.awaitLeaderByProbes(ensemble.names()));
                ensemble.awaitReady();
                writes.awaitMore(10);
            }
        }
    }

    private TestEnsemble started(Mesh mesh, String values) throws IOException {
        try {
            network = NamespaceNetwork.of(MEMBERS, mesh == Mesh.ISTIO_IPV6 ? Families.IPV6 : Families.IPV4);
        } catch (NetworkUnavailable e) {
            abort(e.getMessage());
        }
        String sidecar;
        try (InputStream program = MeshST.class.getResourceAsStream("/mesh/sidecar.py")) {
            sidecar = new String(program.readAllBytes(), UTF_8);
        }
        for (int ordinal = 0; ordinal < MEMBERS; ordinal++) {
            String address = network.address(MemberId.ofOrdinal(ordinal));
            Process process = python(ordinal, sidecar, address, mesh.source(address))
                    .with(Map.of("PATH", "/usr/sbin:/sbin:" + System.getenv("PATH")))
                    .builder()
                    .redirectErrorStream(false)
                    .redirectOutput(ProcessBuilder.Redirect.PIPE)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            assertThat(process.inputReader(UTF_8).readLine()).isEqualTo("ready");
        }
        return TestEnsemble.started(
                root.resolve("zk"),
                TestRelease.WITH_DEFAULT_TICKS.with(LIMITS).with(values).in(onAllAddresses()));
    }

    private Tool python(int ordinal, String program, String... arguments) {
        return Tool.of(network.enter(MemberId.ofOrdinal(ordinal)))
                .arguments("python3", "-c", program)
                .arguments(arguments);
    }

    /** Members listen as in a pod. */
    private PodNetwork onAllAddresses() {
        return new PodNetwork() {
            @Override
            public String address(MemberId id) {
                return network.address(id);
            }

            @Override
            public List<String> enter(MemberId id) {
                return Stream.concat(network.enter(id).stream(), Stream.of("env", "-u", "ARKEEPER_BIND_ADDRESS"))
                        .toList();
            }
        };
    }

    /** To the first member, which closes each of these connections. */
    private static void sendMalformed(TestEnsemble ensemble, String port) throws IOException {
        TestPods pods = ensemble.pods();
        for (int i = 0; i < MALFORMED; i++) {
            try (Socket socket = new Socket(pods.address(ensemble.pod(0)), pods.port(port))) {
                socket.setSoTimeout((int) TestEnsemble.DEADLINE.toMillis());
                socket.getOutputStream().write("no client says this, however long it is".getBytes(US_ASCII));
                socket.getInputStream().readAllBytes();
            } catch (SocketException _) {
                // reset, which closes it as well
            }
        }
    }

    private void connect(String server, Map<String, String> properties) throws Exception {
        ZKClientConfig config = new ZKClientConfig();
        properties.forEach(config::setProperty);
        config.setProperty("zookeeper.ssl.hostnameVerification", "false"); // the certificate has no addresses
        for (int i = 0; i < CLIENTS; i++) {
            ZooKeeper client = new ZooKeeper(server, 40_000, _ -> {}, config);
            clients.add(client);
            assertThat(client.exists("/", false)).isNotNull();
        }
    }

    private void assertNoClientIsLimited(TestEnsemble ensemble) throws Exception {
        String load = python(0, GET, "http://127.0.0.1:" + controlPort(ensemble) + LoadReport.PATH)
                .ok();
        for (ZooKeeper client : clients) {
            client.close();
        }

        assertThat(Tree.strict(JSON.std.mapFrom(load)).as(LoadReport.class).crowded())
                .isEmpty();
        assertThat(ensemble.log(ensemble.pod(0))).doesNotContain(LogSentence.BLOCKS.text());
    }

    private static int controlPort(TestEnsemble ensemble) {
        return Integer.parseInt(ensemble.memberProperties().get("controlPort"));
    }
}
