package io.arkeeper.member.start;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.arkeeper.member.testing.MemberProcess;
import io.arkeeper.testing.TestAuthority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member with an empty volume beside the PVCs of another chart, with a server that answers as Kubernetes' API does. */
final class EarlierClaimsIT {

    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final String FILE = "earlier-claims.properties";
    private static final Map<String, String> BY_NAME = Map.of(FILE, "claim=data-zk-0\n");
    private static final String CLAIMS = "/api/v1/namespaces/test/persistentvolumeclaims";
    private static final String OLD_CLAIM = CLAIMS + "/data-zk-0";

    @TempDir
    private Path root;

    private final Map<String, String> objects = new ConcurrentHashMap<>();
    private final AtomicInteger requestsForClaims = new AtomicInteger();
    private volatile int status = 200;
    private HttpsServer api;

    @BeforeEach
    void startApi() throws IOException {
        TestAuthority authority = new TestAuthority("cluster");
        Files.writeString(root.resolve("token"), "secret");
        Files.writeString(root.resolve("ca.crt"), authority.certificate());
        api = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        api.setHttpsConfigurator(new HttpsConfigurator(authority.context(authority.issueForServers("127.0.0.1"))));
        api.createContext("/", this::answer);
        api.start();
        objects.put(OLD_CLAIM, "{\"metadata\": {\"name\": \"data-zk-0\"}}");
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String query = exchange.getRequestURI().getQuery();
            String path = exchange.getRequestURI().getPath() + (query == null ? "" : "?" + query);
            if (path.startsWith(CLAIMS)) {
                requestsForClaims.incrementAndGet();
            }
            exchange.sendResponseHeaders(status == 200 && !objects.containsKey(path) ? 404 : status, 0);
            exchange.getResponseBody().write(objects.getOrDefault(path, "{}").getBytes(UTF_8));
        }
    }

    @AfterEach
    void stopApi() {
        api.stop(0);
    }

    private MemberProcess start(Map<String, String> config) throws IOException {
        Map<String, String> pod = Map.of(
                "KUBERNETES_SERVICE_HOST", "127.0.0.1",
                "KUBERNETES_SERVICE_PORT", Integer.toString(api.getAddress().getPort()),
                "KUBERNETES_SERVICE_ACCOUNT", root.toString());
        return MemberProcess.start(root, pod, config, "");
    }

    /** The member's report, once it has decided whether to form an ensemble. */
    private static String decision(MemberProcess member) throws Exception {
        await().atMost(DEADLINE).until(member::log, log -> log.contains("startEmpty") || log.contains("forms a new"));
        assertThat(member.log()).doesNotContain("forms a new");
        return member.report();
    }

    @Test
    void itWaits_untilStartEmptyRemovesTheFile() throws Exception {
        try (MemberProcess member = start(BY_NAME)) {
            assertThat(decision(member)).contains("earlier-data", "data-zk-0", "'arkeeper adopt zk'", "\"EMPTY\"");

            Files.delete(root.resolve("config").resolve(FILE));

            member.awaitReady();
        }
    }

    @Test
    @Tag("long")
    void itWaitsThroughAFailureOfTheApiServer_untilTheClaimIsDeleted() throws Exception {
        try (MemberProcess member = start(BY_NAME)) {
            decision(member);

            status = 503;
            int before = requestsForClaims.get();
            await().atMost(DEADLINE).until(() -> requestsForClaims.get() >= before + 2);
            assertThat(decision(member)).contains("earlier-data");

            objects.clear();
            status = 200;
            member.awaitReady();
        }
    }

    @Test
    @Tag("long")
    void claimsOfAnotherName_areFoundByTheLabelsOfTheRelease() throws Exception {
        objects.clear();
        objects.put(CLAIMS + "?labelSelector=app.kubernetes.io/component=zookeeper", """
                {"items": [
                  {"metadata": {"name": "data-bitnami-1", "labels": {"app.kubernetes.io/instance": "shop"}}},
                  {"metadata": {"name": "data-log-bitnami-1", "labels": {"app.kubernetes.io/instance": "shop"}}},
                  {"metadata": {"name": "data-foreign-0", "labels": {"app.kubernetes.io/instance": "other"}}}]}
                """);
        objects.put(CLAIMS + "?labelSelector=app=zookeeper", """
                {"items": [
                  {"metadata": {"name": "data-incubator-0", "labels": {"release": "shop"}}},
                  {"metadata": {"name": "datadir-zk-0", "labels": {"app.kubernetes.io/instance": "shop"}}}]}
                """);

        try (MemberProcess member = start(Map.of(FILE, "claim=data-zk-0\nrelease=shop\n"))) {
            assertThat(decision(member)).contains("(data-bitnami-1, data-incubator-0)", "'arkeeper adopt bitnami'");
        }
    }

    @ParameterizedTest
    @Tag("long")
    @ValueSource(ints = {403, 503})
    void aMemberThatCannotReadClaims_formsAnEnsemble(int answer) throws Exception {
        status = answer;

        try (MemberProcess member = start(BY_NAME)) {
            assertThat(member.awaitReady().log()).doesNotContain("startEmpty");
        }
    }

    @Test
    void aMemberWithoutAnApiServerFormsAnEnsemble_andWithDataItNeverLooks() throws Exception {
        Path token = root.resolve("token");
        Files.delete(token);
        try (MemberProcess member = start(BY_NAME)) {
            member.awaitReady();
        }
        Files.writeString(token, "secret");

        try (MemberProcess member = start(BY_NAME)) {
            member.awaitReady();
        }
        assertThat(requestsForClaims).hasValue(0);
    }

    @Test
    @Tag("long")
    void aMemberThatAdopts_neverLooks() throws Exception {
        try (MemberProcess member = start(Map.of(FILE, "claim=data-zk-0\n", "adopt", "true"))) {
            await().atMost(DEADLINE).until(member::log, log -> log.contains("waits for 'arkeeper adopt'"));
        }
        assertThat(requestsForClaims).hasValue(0);
    }
}
