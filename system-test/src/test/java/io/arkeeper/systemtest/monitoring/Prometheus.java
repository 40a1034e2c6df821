package io.arkeeper.systemtest.monitoring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.core.json.Tree;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.testing.OtherPrograms;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A real Prometheus on loopback that scrapes an ensemble each second, and evaluates the chart's rules as often. */
final class Prometheus implements AutoCloseable {

    private static final String ADDRESS = "127.0.0.1";

    private final Process process;
    private final int port;

    /** The targets have the labels that the operator gives those of a PodMonitor. */
    Prometheus(Path directory, TestEnsemble ensemble) throws IOException {
        Path program = OtherPrograms.require("prometheus");
        Files.createDirectories(directory);
        Files.writeString(directory.resolve("rules.yaml"), rules(ensemble.manifest()));
        Files.writeString(directory.resolve("prometheus.yaml"), """
                global: {scrape_interval: 1s, evaluation_interval: 1s}
                rule_files: [rules.yaml]
                scrape_configs: [{job_name: test/zk-zookeeper, static_configs: %s}]
                """.formatted(ensemble.names().stream()
                .map(pod ->
                        "{targets: ['%s:8080'], labels: {namespace: test, pod: %s, container: zookeeper, endpoint: http}}"
                                .formatted(ensemble.pods().address(pod), pod))
                .toList()));
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.ofLiteral(ADDRESS))) {
            port = free.getLocalPort();
        }
        process = new ProcessBuilder(
                        program.toString(),
                        "--config.file=prometheus.yaml",
                        "--storage.tsdb.path=data",
                        "--web.listen-address=" + ADDRESS + ":" + port)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
    }

    /** The rule file in a manifest, cut out as docs/monitoring.md does it. */
    static String rules(String manifest) {
        return manifest.split("\nkind: PrometheusRule\n")[1].split("\n---")[0].split("\nspec:\n")[1];
    }

    void awaitReady() {
        await("Prometheus is ready")
                .atMost(TestEnsemble.DEADLINE)
                .until(() -> get("/-/ready").isSuccess());
    }

    /** The series that a query has now, without those whose value is not a number. */
    List<Map<String, String>> query(String expr) throws IOException {
        return data("/api/v1/query?query=" + URLEncoder.encode(expr, UTF_8)).trees("result").stream()
                .filter(series -> !series.items("value").getLast().equals("NaN"))
                .map(series -> series.textsByKey("metric"))
                .toList();
    }

    /** The alerts that a query for {@code ALERTS} has, each as its name and its pod. */
    List<String> alerts(String expr) throws IOException {
        return query(expr).stream()
                .map(labels -> (labels.get("alertname") + " " + labels.getOrDefault("pod", "")).strip())
                .toList();
    }

    /** The rules, with {@code health} and {@code alerts}. */
    List<Tree> loadedRules() throws IOException {
        return data("/api/v1/rules").trees("groups").getFirst().trees("rules");
    }

    private Tree data(String path) throws IOException {
        HttpGet.Answer answer = get(path);
        assertThat(answer.status()).as("%s: %s", path, answer.body()).isEqualTo(200);
        return Tree.of(path, JSON.std.mapFrom(answer.body())).tree("data");
    }

    private HttpGet.Answer get(String path) {
        return HttpGet.from(ADDRESS, port, path, Duration.ofSeconds(20));
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
