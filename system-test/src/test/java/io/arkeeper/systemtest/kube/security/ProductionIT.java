package io.arkeeper.systemtest.kube.security;

import static io.arkeeper.systemtest.kube.Namespace.SMALL;
import static io.arkeeper.systemtest.kube.Namespace.SMALL_SET;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.systemtest.harness.Program;
import io.arkeeper.systemtest.harness.RunningProgram;
import io.arkeeper.systemtest.kube.Arkeeper;
import io.arkeeper.systemtest.kube.Cluster;
import io.arkeeper.systemtest.kube.ImageName;
import io.arkeeper.systemtest.kube.Namespace;
import io.arkeeper.testing.Checkout;
import io.arkeeper.testing.ManualPage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tries each protocol at each port of the members without credentials, from another pod and through {@code kubectl
 * port-forward}. The same attempts succeed without the protections, which shows that they are real.
 */
@Tag("cluster")
final class ProductionIT {

    private static final String RELEASE = "myzk";
    private static final String SECRET = "kept-from-others";
    private static final List<Integer> PORTS = List.of(2181, 2281, 2888, 3888, 8080, 8081, 8443);

    /** A ConnectRequest, and a GetDataRequest for {@code /solr}. */
    private static final String READ = bytes("0000002d 00000000 0000000000000000 00002710 0000000000000000 00000010"
            + " 00000000000000000000000000000000 00  00000012 00000001 00000004 00000005 2f736f6c72 00");

    /** OBSERVERINFO of the server 99. A leader that answers with LEADERINFO sends all data next. */
    private static final String JOIN =
            bytes("00000010 0000000000000000 00000014 0000000000000063 00010000 0000000000000000 ffffffff");

    private static final String LEADERINFO = bytes("00000011");

    private static final String READ_OVER_HTTP = http("/data/znode", "{\"path\": \"/solr\"}");

    @Test
    void withTheProductionValues_nothingIsReadOrChangedWithoutCredentials() {
        try (Namespace namespace = Cluster.require().namespace("production")) {
            Arkeeper arkeeper = new Arkeeper(namespace, RELEASE);
            List<String> install = new ArrayList<>(List.of(
                    "install",
                    "-f",
                    Checkout.chart().resolve("values-production.yaml").toString(),
                    "--set",
                    SMALL_SET + ",applications.solr.path=/solr"));
            ImageName.ofTests().ifPresent(image -> install.addAll(image.asOptions()));
            Program.Ended installed = arkeeper.run(install.toArray(String[]::new));
            assertThat(installed.exitCode()).isZero();
            assertThat(installed.output())
                    .contains(".svc:%s.".formatted(namespace.field("service/myzk-zookeeper", ".spec.ports[*].port")));
            zk(namespace, "set", "/solr", SECRET);
            String tree = zk(namespace, "ls", "-R", "/") + zk(namespace, "get", "-s", "/solr");
            Map<String, String> pods = namespace.pods(RELEASE);

            startPod(namespace);
            for (String pod : pods.keySet()) {
                assertThat(Listening.beyondLoopback(
                                namespace.kubectl("exec", pod, "--", "cat", "/proc/net/tcp", "/proc/net/tcp6")))
                        .isSubsetOf(PORTS);
                assertThat(fromAnotherPod(namespace, pod)).isEmpty();
                assertThat(throughPortForward(namespace, pod)).isEmpty();
            }
            assertThat(withTlsButNoCertificate(namespace))
                    .doesNotContain(SECRET)
                    .contains("ConnectionLoss");
            forwarded(namespace, RELEASE + "-zookeeper-0", 8081, http("/stop", ""));

            assertThat(zk(namespace, "ls", "-R", "/") + zk(namespace, "get", "-s", "/solr"))
                    .isEqualTo(tree);
            assertThat(namespace.pods(RELEASE)).isEqualTo(pods);
            assertThat(threadsAsThePageSays(namespace)).contains("RUNNABLE");
            assertThat(arkeeper.run("doctor").output()).endsWith("No problem was found.\n");
            namespace.test(RELEASE);
            assertThat(arkeeper.run("drill", "--yes").output()).contains("Nothing was lost.");
        }
    }

    @Test
    void withoutThem_theSameAttemptsSucceed_andDoctorSaysSo() {
        try (Namespace namespace = Cluster.require().namespace("unprotected")) {
            namespace.install(RELEASE, SMALL, "servers: 1", "applications: {other: {path: /other}}");
            zk(namespace, "create", "/solr", SECRET);
            startPod(namespace);

            assertThat(fromAnotherPod(namespace, RELEASE + "-zookeeper-0")).containsExactly("join 2888", "read 2181");
            assertThat(throughPortForward(namespace, RELEASE + "-zookeeper-0"))
                    .containsExactly("http 8081", "join 2888", "read 2181");
            assertThat(new Arkeeper(namespace, RELEASE).run("doctor").output())
                    .contains("[warning quorum-port-open]", "[warning loopback-open]");
        }
    }

    /** The attempts that got something, each as protocol and port. */
    private static Set<String> successes(BiFunction<Integer, String, String> exchange) {
        return PORTS.parallelStream()
                .flatMap(port -> Map.of(
                                "read", exchange.apply(port, READ).contains(SECRET),
                                "join", exchange.apply(port, JOIN).startsWith(LEADERINFO),
                                "http", exchange.apply(port, READ_OVER_HTTP).startsWith("HTTP/1.1 200"))
                        .entrySet()
                        .stream()
                        .filter(Map.Entry::getValue)
                        .map(attempt -> attempt.getKey() + " " + port))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<String> fromAnotherPod(Namespace namespace, String pod) {
        String address = namespace.field("pod/" + pod, ".status.podIP");
        return successes((port, request) -> bytes(namespace.kubectl(
                "exec",
                "other",
                "--",
                "/bin/busybox",
                "sh",
                "-c",
                "(printf '%s'; sleep 1) | busybox nc -w 1 %s %d 2>/dev/null | busybox od -An -v -tx1"
                        .formatted(
                                request.chars()
                                        .mapToObj(each -> "\\%03o".formatted(each))
                                        .collect(Collectors.joining()),
                                address,
                                port))));
    }

    private static Set<String> throughPortForward(Namespace namespace, String pod) {
        return successes((port, request) -> forwarded(namespace, pod, port, request));
    }

    /** kubectl ends when a connection fails, so each attempt has its own. */
    private static String forwarded(Namespace namespace, String pod, int port, String request) {
        Pattern listening = Pattern.compile("Forwarding from 127.0.0.1:([0-9]+)");
        try (RunningProgram kubectl =
                RunningProgram.of(List.of("kubectl", "-n", namespace.name(), "port-forward", pod, ":" + port))) {
            String local = listening
                    .matcher(kubectl.awaitTold(listening.pattern()).told())
                    .results()
                    .findFirst()
                    .orElseThrow()
                    .group(1);
            return exchange(Integer.parseInt(local), request);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static String exchange(int port, String request) throws IOException {
        StringBuilder response = new StringBuilder();
        try (Socket socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), port)) {
            socket.setSoTimeout(2000);
            socket.getOutputStream().write(request.getBytes(ISO_8859_1));
            try {
                for (int next = socket.getInputStream().read();
                        next >= 0;
                        next = socket.getInputStream().read()) {
                    response.append((char) next);
                }
            } catch (SocketTimeoutException | SocketException e) {
                return response.toString(); // the member has said all, or has reset the connection
            }
        }
        return response.toString();
    }

    /** The client trusts the members, so only they can refuse. */
    private static String withTlsButNoCertificate(Namespace namespace) {
        String trusted = namespace.field("secret/" + RELEASE + "-zookeeper-tls-client", ".data.ca\\.crt");
        String script = "echo %s | busybox base64 -d >/tmp/ca.pem; CLIENT_JVMFLAGS='%s' zkCli.sh -server %s get /solr"
                .formatted(
                        trusted,
                        "-Dzookeeper.client.secure=true -Dzookeeper.ssl.trustStore.location=/tmp/ca.pem"
                                + " -Dzookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty",
                        "%s-zookeeper.%s.svc.cluster.local:2281".formatted(RELEASE, namespace.name()));
        return namespace
                .cluster()
                .tryKubectl("-n", namespace.name(), "exec", "other", "--", "/bin/busybox", "sh", "-c", script)
                .output();
    }

    private static String threadsAsThePageSays(Namespace namespace) {
        String script = ManualPage.of("security.md")
                .section("## Control token")
                .blocks("sh")
                .getLast();
        return Program.run(List.of("sh", "-c", script.replace("-n zk", "-n " + namespace.name())), "")
                .output();
    }

    private static void startPod(Namespace namespace) {
        namespace.kubectl(
                "run",
                "other",
                "--image",
                namespace.image(RELEASE),
                "--overrides",
                "{\"spec\": {\"terminationGracePeriodSeconds\": 0}}",
                "--command",
                "--",
                "sleep",
                "3600");
        namespace.kubectl("wait", "--for=condition=Ready", "pod/other", "--timeout=5m");
    }

    private static String zk(Namespace namespace, String... command) {
        List<String> line = new Arkeeper(namespace, RELEASE).line("zk");
        line.add("--");
        line.addAll(List.of(command));
        Program.Ended ended = Program.run(line, "");
        assertThat(ended.exitCode()).as(ended.output()).isZero();
        return ended.output();
    }

    private static String http(String path, String body) {
        return "POST %s HTTP/1.0\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s"
                .formatted(path, body.length(), body);
    }

    /** One character for each byte. */
    private static String bytes(String hex) {
        return new String(HexFormat.of().parseHex(hex.replaceAll("\\s", "")), ISO_8859_1);
    }
}
