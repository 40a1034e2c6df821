package io.arkeeper.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.console.RunningConsole;
import io.arkeeper.cli.testing.StandInCluster;
import io.arkeeper.cli.testing.StandInServer;
import io.arkeeper.testing.Listeners;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * Runs each command that reaches a cluster with the real client and Helm, and lists the sockets of the process whenever
 * the stand-in API server gets a request. The stand-in starts no program and does not know every route, so a command may fail
 * after it has reached the members.
 */
@Timeout(120)
final class NoListenerIT {

    private static final List<String> TO_MEMBERS = List.of(
            "status",
            "doctor",
            "report --file FOLDER/report.tar.gz",
            "top",
            "application list",
            "application secret solr",
            "upgrade --set heap=1G --yes",
            "scale 5",
            "roll",
            "drill --yes",
            "zk -- ls /",
            "uninstall --yes",
            "member copies",
            "member export 1 set-aside FOLDER/copy",
            "member replace 1 --yes",
            "member resync 1",
            "recover --yes",
            "backup list",
            "backup now",
            "backup verify",
            "restore --yes",
            "history /solr",
            "export /solr --file FOLDER/solr.jsonl.gz",
            "import FOLDER/empty.jsonl --yes");

    private static final List<String> WITHOUT_RELEASE = List.of(
            "preflight", "install", "volumes --nodes node0,node1,node2 --folder /data", "adopt old myzk --follow-only");

    private static StandInCluster installed;

    @TempDir
    private Path folder;

    private final Set<InetSocketAddress> listeners = ConcurrentHashMap.newKeySet();
    private final Set<String> requests = ConcurrentHashMap.newKeySet();
    private volatile Set<InetSocketAddress> earlier = Set.of();

    @BeforeAll
    static void install(@TempDir Path state) throws IOException {
        installed = new StandInCluster();
        try (StandInServer server = new StandInServer(installed, _ -> Optional.empty())) {
            Run run = Run.of(
                    Run.withKubeconfig(state, server.kubeconfig(state)),
                    "install",
                    "--set",
                    "applications.solr.path=/solr");
            assertThat(run.exitCode()).as(run.toString()).isZero();
        }
    }

    @Test
    void noCommandThatReachesAClusterIsLeftOut() {
        List<String> lines = Stream.of(TO_MEMBERS, WITHOUT_RELEASE, List.of("console"))
                .flatMap(List::stream)
                .toList();

        assertThat(AllCommands.byName().entrySet())
                .filteredOn(command -> command.getValue().getCommandSpec().findOption("--kubeconfig") != null)
                .extracting(Map.Entry::getKey)
                .hasSizeGreaterThan(20)
                .allMatch(name -> lines.stream().anyMatch(line -> (line + " ").startsWith(name + " ")));
    }

    @ParameterizedTest
    @FieldSource("TO_MEMBERS")
    void aCommandThatReachesMembersDoesNotListen(String line) throws IOException {
        Files.writeString(folder.resolve("empty.jsonl"), "{}\n");

        Run run = run(line, installed.copy());

        assertThat(requests).as(run.toString()).anyMatch(path -> path.endsWith("/portforward"));
        assertThat(listeners).isEmpty();
    }

    @ParameterizedTest
    @FieldSource("WITHOUT_RELEASE")
    void norDoesOneThatPreparesARelease(String line) throws IOException {
        Run run = run(line, new StandInCluster());

        assertThat(requests).as(run.toString()).isNotEmpty();
        assertThat(listeners).isEmpty();
    }

    @Test
    void theConsoleListensOnceOnLoopback_andWantsItsToken() throws IOException {
        try (StandInServer server = serve(installed.copy());
                RunningConsole console = new RunningConsole(Run.withKubeconfig(folder, server.kubeconfig(folder)))) {
            console.ask("GET /api/status", "");

            assertThat(requests).anyMatch(path -> path.endsWith("/portforward"));
            assertThat(listeners)
                    .extracting(address -> address.getHostString() + ":" + address.getPort())
                    .containsExactly(console.host());
            assertThat(console.send("GET /api/status", "", "Host: " + console.host())
                            .status())
                    .isEqualTo(401);
        }
    }

    @Test
    void theApiRelayListensOnLoopback_andWantsItsToken() throws IOException {
        Set<String> responses = ConcurrentHashMap.newKeySet();
        try (StandInServer server = new StandInServer(installed.copy(), _ -> {
            noteListeners();
            listeners.forEach(address -> responses.add(responseWithoutToken(address)));
            return Optional.empty();
        })) {
            earlier = Listeners.ofThisProcess();
            Path kubeconfig = server.kubeconfig(folder);
            Files.writeString(
                    kubeconfig, Files.readString(kubeconfig).replace("{server:", "{tls-server-name: api, server:"));

            Run.of(Run.withKubeconfig(folder, kubeconfig), "status");
        }

        assertThat(listeners)
                .singleElement()
                .matches(address -> address.getAddress().isLoopbackAddress());
        assertThat(responses).containsExactly("HTTP/1.1 407 Proxy Authentication Required");
    }

    private static String responseWithoutToken(InetSocketAddress address) {
        try (Socket socket = new Socket(address.getAddress(), address.getPort())) {
            socket.getOutputStream().write("GET /version HTTP/1.0\r\n\r\n".getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8).strip();
        } catch (IOException e) {
            return e.toString();
        }
    }

    private Run run(String line, StandInCluster cluster) throws IOException {
        try (StandInServer server = serve(cluster)) {
            return Run.of(
                    Run.withKubeconfig(folder, server.kubeconfig(folder)),
                    Stream.of(line.split(" "))
                            .map(word -> word.replace("FOLDER", folder.toString()))
                            .toArray(String[]::new));
        }
    }

    private StandInServer serve(StandInCluster cluster) throws IOException {
        StandInServer server = new StandInServer(cluster, request -> {
            requests.add(request.path());
            noteListeners();
            return Optional.of(StandInServer.Fault.UNAVAILABLE)
                    .filter(_ -> request.path().endsWith("/exec"));
        });
        earlier = Listeners.ofThisProcess();
        return server;
    }

    private void noteListeners() {
        Listeners.ofThisProcess().stream()
                .filter(address -> !earlier.contains(address))
                .forEach(listeners::add);
    }
}
