package io.arkeeper.cli.kube.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.cli.ensemble.HttpGet.Answer;
import io.arkeeper.cli.ensemble.ParallelRequests;
import io.arkeeper.cli.ensemble.PodProcess;
import io.arkeeper.cli.kube.api.Cluster;
import io.arkeeper.cli.kube.api.Cluster.PodName;
import io.arkeeper.cli.testing.StandInCluster;
import io.arkeeper.cli.testing.StandInServer;
import io.arkeeper.testing.LoadBalancer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real client behind a load balancer that drops connections after 20 idle seconds, as in kubeadm's example. */
final class IdleConnectionsIT {

    private static final PodName POD = new PodName("prod", "myzk-zookeeper-0");
    private static final Duration LONGEST_IDLE = Duration.ofSeconds(20);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final StandInCluster objects = new StandInCluster();
    private StandInServer server;
    private LoadBalancer balancer;
    private Cluster cluster;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        objects.put("/api/v1/namespaces/prod/pods/" + POD.name(), """
                apiVersion: v1
                kind: Pod
                spec: {containers: [{name: zookeeper}]}
                status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
                """);
        server = new StandInServer(objects, _ -> Optional.empty());
        Path file = server.kubeconfig(folder);
        KubeconfigFiles files = new KubeconfigFiles(Map.of(), folder);
        int port = URI.create(files.read(Optional.of(file), Optional.empty()).server())
                .getPort();
        balancer = new LoadBalancer(port, LONGEST_IDLE);
        Files.writeString(file, Files.readString(file).replace(":" + port, ":" + balancer.port()));
        cluster = StandInServer.client(files.read(Optional.of(file), Optional.empty()));
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
        balancer.close();
        server.close();
    }

    /** The stand-in's program prints a line, and then waits for its input. */
    private PodProcess waitingProgram() throws IOException {
        PodProcess program = cluster.exec(POD, List.of("sh", "-c", "kill -KILL"));
        assertThat(program.output().read()).isEqualTo('\n');
        return program;
    }

    private static void assertEndsAfterItsInput(PodProcess program) throws IOException, InterruptedException {
        assertThat(program.hasEnded()).isFalse();
        program.input().write('\n');
        program.input().flush();
        assertThat(program.exitCode(TIMEOUT)).hasValue(0);
        assertThat(program.hasEnded()).isTrue();
    }

    @Test
    void theConnectionToAWaitingProgramIsNotSilent() throws Exception {
        try (PodProcess program = waitingProgram()) {
            long before = balancer.carriedBytes();

            await().atMost(TIMEOUT).until(() -> balancer.carriedBytes() > before);

            assertEndsAfterItsInput(program);
        }
    }

    @Test
    @Tag("long")
    void aProgramAndASlowResponseOutlastTheLimit() throws Exception {
        CompletableFuture<Answer> late = new CompletableFuture<>();
        server.answerInPods((_, _) -> late.join());
        CompletableFuture<Answer> asked = ParallelRequests.ask(() -> cluster.tell(POD, 8081, "/slow", "", TIMEOUT));
        try (PodProcess program = waitingProgram()) {
            Thread.sleep(LONGEST_IDLE.plusSeconds(6));

            assertEndsAfterItsInput(program);
        }
        late.complete(new Answer(200, "done"));
        assertThat(asked.join()).isEqualTo(new Answer(200, "done"));
    }

    /** As for a pager. The pause is longer than two pings, and than the 30 s that fabric8 waits with OkHttp. */
    @Test
    @Tag("long")
    void withoutALoadBalancer_outputWaitsForAReaderThatPauses(@TempDir Path folder) throws Exception {
        try (Cluster direct = server.connect(folder);
                PodProcess program = direct.exec(POD, List.of("head", "-c", "1000000", "/dev/zero"))) {
            Thread.sleep(Duration.ofSeconds(35));

            assertThat(program.output().transferTo(OutputStream.nullOutputStream()))
                    .isEqualTo(1_000_000);
            assertThat(program.exitCode(TIMEOUT)).hasValue(0);
        }
    }

    @Test
    @Tag("long")
    void aChangeAfterAQuestionIsNotSentIntoADroppedConnection() throws Exception {
        String maps = "/api/v1/namespaces/prod/configmaps";
        objects.put(maps + "/a", "{}");
        cluster.get(maps + "/a");
        Thread.sleep(LONGEST_IDLE.plusSeconds(3));

        // Without a uid, a deletion cannot be repeated.
        assertThat(cluster.delete(maps + "/a", Map.of("preconditions", Map.of())))
                .isTrue();
        assertThat(objects.get(maps + "/a")).isEmpty();
    }
}
