package io.arkeeper.cli.kube.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.arkeeper.cli.Main;
import io.arkeeper.testing.TestAuthority;
import io.arkeeper.testing.Tool;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The API server's name has two addresses, and it listens on the second. Only a new JVM can be given a hosts file. */
final class ServerAddressesIT {

    private static final TestAuthority AUTHORITY = new TestAuthority("cluster");
    private static final String FIRST = "127.0.0.2";
    private static final String ANSWER_OF_THE_SERVER = "rejected the credentials";

    @TempDir
    private Path folder;

    private HttpsServer server;
    private int port;

    @BeforeEach
    void start() throws IOException {
        server = HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(AUTHORITY.context(AUTHORITY.issue("api.test"))));
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(401, -1);
            }
        });
        server.start();
        port = server.getAddress().getPort();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private String status(String scheme) throws IOException {
        Path hosts = Files.writeString(folder.resolve("hosts"), FIRST + " api.test\n127.0.0.1 api.test\n");
        Files.writeString(folder.resolve("ca.crt"), AUTHORITY.certificate());
        Path kubeconfig = Files.writeString(folder.resolve("kubeconfig"), """
                clusters: [{name: c, cluster: {server: "%s://api.test:%d", certificate-authority: ca.crt}}]
                users: [{name: u, user: {token: t}}]
                contexts: [{name: c, context: {cluster: c, user: u}}]
                current-context: c
                """.formatted(scheme, port));
        return Tool.ofJdk("java")
                .arguments("-XX:TieredStopAtLevel=1", "-Djdk.net.hosts.file=" + hosts)
                .arguments("-cp", System.getProperty("java.class.path"), Main.class.getName())
                .arguments("status", "--kubeconfig", kubeconfig.toString())
                .without(name -> name.matches("(?i).*_proxy"))
                .run()
                .output();
    }

    @Test
    void theFirstAddressRefuses() throws IOException {
        assertThat(status("https")).contains(ANSWER_OF_THE_SERVER);
    }

    @Test
    void theFirstAddressIsUnresponsive() throws IOException {
        try (ServerSocket full = new ServerSocket(port, 1, InetAddress.ofLiteral(FIRST))) {
            fillBacklog(full);

            assertThat(status("https")).contains(ANSWER_OF_THE_SERVER);
        }
    }

    /** Linux then drops each further attempt. A connection keeps its place after its client has closed it. */
    private static void fillBacklog(ServerSocket listener) throws IOException {
        while (true) {
            try (Socket socket = new Socket()) {
                socket.connect(listener.getLocalSocketAddress(), 500);
            } catch (SocketTimeoutException isFull) {
                return;
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"https", "http"})
    void allAddressesRefuse(String scheme) throws IOException {
        server.stop(0);

        assertThat(status(scheme)).containsPattern("cannot be reached: .*onnection .*refused");
    }
}
