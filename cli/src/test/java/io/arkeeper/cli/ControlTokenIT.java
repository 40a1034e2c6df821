package io.arkeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.kube.api.Cluster;
import io.arkeeper.cli.kube.api.Cluster.PodName;
import io.arkeeper.cli.testing.StandInCluster;
import io.arkeeper.cli.testing.StandInServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands with the real client, against stand-in members that may require their token. */
final class ControlTokenIT {

    private static final PodName POD = new PodName("prod", "myzk-zookeeper-0");
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static StandInCluster installed;

    @TempDir
    private Path folder;

    private final List<String> programs = new CopyOnWriteArrayList<>();
    private StandInCluster cluster;
    private StandInServer server;

    @BeforeAll
    static void install(@TempDir Path state) throws IOException {
        installed = new StandInCluster();
        try (StandInServer server = new StandInServer(installed, _ -> Optional.empty())) {
            Run run = Run.of(Run.withKubeconfig(state, server.kubeconfig(state)), "install");
            assertThat(run.exitCode()).as(run.toString()).isZero();
        }
    }

    @BeforeEach
    void start() throws IOException {
        cluster = installed.copy();
        server = new StandInServer(cluster, request -> {
            if (request.path().endsWith("/exec")) {
                programs.add(request.target());
            }
            return Optional.empty();
        });
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    @Test
    void theTokenIsReadOnceForEachStartOfAMember_andAnOrderIsCarriedOutOnce() throws IOException {
        try (Cluster client = server.connect(folder)) {
            assertThat(client.ask(POD, 8081, "/copies", TIMEOUT).status()).isEqualTo(200);
            assertThat(programs).isEmpty();

            cluster.members().requireNewToken();
            assertThat(client.ask(POD, 8081, "/copies", TIMEOUT).status()).isEqualTo(200);
            assertThat(client.ask(POD, 8081, "/disk", TIMEOUT).status()).isEqualTo(200);
            assertThat(programs).hasSize(1);

            cluster.members().requireNewToken();
            assertThat(client.tell(POD, 8081, "/resync", "", TIMEOUT).status()).isEqualTo(200);
            assertThat(programs).hasSize(2);
            assertThat(cluster.members().data().orders()).containsExactly("myzk-zookeeper-0 /resync");
        }
    }

    @Test
    void withoutExec_statusWorks_doctorSaysWhatItLeftOut_andAChangeNamesThePermission() throws IOException {
        cluster.members().requireNewToken();
        assertThat(run("doctor").out()).doesNotContain("clients-not-checked");
        server.forbidExec();

        assertThat(run("status").exitCode()).isZero();
        Run doctor = run("doctor");
        assertThat(doctor.exitCode()).as(doctor.toString()).isZero();
        assertThat(doctor.out()).contains("[info clients-not-checked]", "pods/exec");
        Run resync = run("member", "resync", "1");
        assertThat(resync.exitCode()).as(resync.toString()).isEqualTo(ExitCode.CLUSTER_DENIED);
        assertThat(resync.err()).contains("auth.controlToken", "get and create pods/exec");
        assertThat(cluster.members().data().orders()).isEmpty();
    }

    @Test
    void aTokenThatCannotBeReadIsAFailureOfThatMember_withItsReason() throws IOException {
        cluster.members().requireNewToken();
        try (StandInServer failing = new StandInServer(
                        cluster,
                        request -> Optional.of(StandInServer.Fault.UNAVAILABLE)
                                .filter(_ -> request.path().endsWith("/exec")));
                Cluster client = failing.connect(folder)) {
            assertThat(client.ask(POD, 8081, "/copies", TIMEOUT).body())
                    .startsWith("its token cannot be read: ")
                    .contains("overloaded or restarting");
        }
    }

    private Run run(String... arguments) throws IOException {
        return Run.of(Run.withKubeconfig(folder, server.kubeconfig(folder)), arguments);
    }
}
