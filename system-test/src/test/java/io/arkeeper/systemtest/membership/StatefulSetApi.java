package io.arkeeper.systemtest.membership;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.arkeeper.testing.TestAuthority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A fake Kubernetes API on loopback that has only the voters' StatefulSet, so that a test can do what {@code kubectl scale} does. */
final class StatefulSetApi implements AutoCloseable {

    private static final String ADDRESS = "127.0.0.1";
    private static final String VOTERS = "/apis/apps/v1/namespaces/test/statefulsets/zk-zookeeper";

    /** Relative to a member's working directory, because the kubelet would replace a path below /tmp by the pod's own. */
    private static final String SERVICE_ACCOUNT = "service-account";

    private final ExecutorService executor = Executors.newCachedThreadPool();
    private final HttpsServer server;
    private volatile int replicas;
    private volatile boolean isAvailable = true;

    /** @param root of the ensemble */
    StatefulSetApi(Path root, int replicas) throws IOException {
        Path serviceAccount = Files.createDirectories(root.resolve(SERVICE_ACCOUNT));
        this.replicas = replicas;
        TestAuthority authority = new TestAuthority("kubernetes");
        Files.writeString(serviceAccount.resolve("token"), "test");
        Files.writeString(serviceAccount.resolve("ca.crt"), authority.certificate());
        server = HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral(ADDRESS), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(authority.context(authority.issue(ADDRESS))));
        server.setExecutor(executor);
        server.createContext("/", this::respond);
        server.start();
    }

    /** The chart's values that give members this API. */
    String values() {
        return """
                extraEnv:
                  - {name: KUBERNETES_SERVICE_HOST, value: '%s'}
                  - {name: KUBERNETES_SERVICE_PORT, value: '%d'}
                  - {name: KUBERNETES_SERVICE_ACCOUNT, value: '%s'}
                """.formatted(ADDRESS, server.getAddress().getPort(), SERVICE_ACCOUNT);
    }

    /** Changes only the StatefulSet: no pod is started or stopped. */
    void scale(int to) {
        replicas = to;
    }

    /** While it is not available, each response has the status 503. */
    void setAvailable(boolean available) {
        isAvailable = available;
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            if (!isAvailable || !exchange.getRequestURI().getPath().equals(VOTERS)) {
                exchange.sendResponseHeaders(isAvailable ? 404 : 503, -1);
                return;
            }
            byte[] body = "{\"metadata\":{},\"spec\":{\"replicas\":%d}}"
                    .formatted(replicas)
                    .getBytes(UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        executor.shutdownNow();
    }
}
