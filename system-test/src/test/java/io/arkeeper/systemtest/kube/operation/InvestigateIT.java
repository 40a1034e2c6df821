package io.arkeeper.systemtest.kube.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.harness.Program;
import io.arkeeper.systemtest.harness.RunningProgram;
import io.arkeeper.systemtest.kube.Arkeeper;
import io.arkeeper.systemtest.kube.Cluster;
import io.arkeeper.systemtest.kube.Namespace;
import io.arkeeper.systemtest.kube.Writer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of docs/investigate.md and the console, on members with TLS, a user and a backup. */
@Tag("cluster")
public final class InvestigateIT {
    private static final Duration DEADLINE = Duration.ofMinutes(3);
    private static final String VALUES = """
        tls: {enabled: true, plaintextClients: true}
        auth: {users: {existingSecret: users}}
        backup: {target: 'file:///backup', existingClaim: backup}
        """;

    @TempDir
    private Path directory;

    @Test
    void theyNameThePodOfAClient_andTheConsoleOutlivesItsPortForwards() throws Exception {
        try (Namespace namespace = Cluster.require().namespace("investigate")) {
            namespace.kubectl("create", "secret", "generic", "users", "--from-literal=solr=planted-password");
            namespace.cluster().apply(namespace.name(), """
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: backup}
        spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}
        """);
            namespace.install("myzk", Namespace.SMALL, VALUES);
            Arkeeper arkeeper = new Arkeeper(namespace, "myzk");
            String client = namespace.name() + "/writer";
            try (Writer writer = Writer.start(namespace, "myzk", "")) {
                writer.awaitProgress(DEADLINE);
                await().atMost(DEADLINE)
                        .untilAsserted(
                                () -> assertThat(arkeeper.run("top").output()).contains(client));
                writer.assertNothingLost("top");
            }
            namespace.zkCli("writer", "-server", "myzk-zookeeper", "create", "/gone", "its-content");
            namespace.zkCli("writer", "-server", "myzk-zookeeper", "delete", "/gone");

            await().atMost(DEADLINE)
                    .untilAsserted(
                            () -> assertThat(arkeeper.run("history", "/gone").output())
                                    .containsPattern("delete .*" + client));
            assertThat(arkeeper.run(
                                    "report",
                                    "--file",
                                    directory.resolve("report.tar.gz").toString())
                            .exitCode())
                    .isZero();
            assertThat(Program.run(
                                    List.of(
                                            "tar",
                                            "-xzOf",
                                            directory.resolve("report.tar.gz").toString()),
                                    "")
                            .output())
                    .contains("3 of 3 voters serve")
                    .doesNotContain("planted-password", "its-content");

            try (RunningProgram console =
                    arkeeper.begin("console", "--port", "0").awaitTold("token=[0-9a-f]+\n")) {
                URI address = URI.create(console.told().replaceFirst("(?s).*(http://\\S+).*", "$1"));
                assertThat(ask(address, "children?path=/")).contains("written-steadily");
                Map<String, String> before = namespace.pods("myzk");
                // kubectl can wait for ever for a pod whose successor has the same name.
                namespace.kubectl("delete", "pods", "-l", "app.kubernetes.io/instance=myzk", "--wait=false");
                await().atMost(DEADLINE)
                        .untilAsserted(() -> assertThat(namespace.pods("myzk").values())
                                .hasSize(3)
                                .doesNotContainAnyElementsOf(before.values()));
                await().atMost(DEADLINE)
                        .untilAsserted(() -> assertThat(ask(address, "status")).contains("3 of 3 voters serve"));
                assertThat(ask(address, "search?path=/&text=steadily")).contains("written-steadily");
                assertThat(ask(address, "history?path=/gone")).contains("\"pod\":\"writer\"", "--path /gone");
            }
        }
    }

    public static String ask(URI console, String request) throws IOException, InterruptedException {
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(
                            HttpRequest.newBuilder(console.resolve("/api/" + request))
                                    .header("Authorization", console.getQuery().replace("token=", "Bearer "))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString())
                    .body();
        }
    }
}
