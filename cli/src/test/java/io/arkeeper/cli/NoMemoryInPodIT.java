package io.arkeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.testing.StandInCluster;
import io.arkeeper.cli.testing.StandInServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the user reads if a pod refuses a program, with the real client against a stand-in API server. */
final class NoMemoryInPodIT {

    private static final String SHORTAGE =
            "too little memory beside the member: set resources.limits.memory to at least 456Mi";
    private static final StandInCluster CLUSTER = new StandInCluster();

    @TempDir
    private static Path directory;

    @BeforeAll
    static void install() throws IOException {
        assertThat(run("install").exitCode()).isZero();
        CLUSTER.members().refuseJava("error: " + SHORTAGE + "\n");
        CLUSTER.members().say("/copies", """
                {"copies": [{"name": "set-aside", "at": "2026-11-23T09:00:00Z", "bytes": 5, "folders": ["/a"]}]}
                """);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "restore --yes",
                "backup verify",
                "zk -- ls /",
                "drill --yes",
                "drill --load --for 1",
                "member export 0 set-aside FOLDER"
            })
    void theCommandNamesTheLimit_andChangesNothing(String line) throws IOException {
        Run run = run(line.replace("FOLDER", directory.resolve("copy").toString()));

        assertThat(run.exitCode()).as(run.toString()).isEqualTo(ExitCode.MEMBER_FAILED);
        assertThat(run.toString()).contains(SHORTAGE);
        assertThat(CLUSTER.removed()).isEmpty();
        assertThat(CLUSTER.members().data().orders()).isEmpty();
    }

    private static Run run(String line) throws IOException {
        Path state = Files.createTempDirectory(directory, "run");
        try (StandInServer server = new StandInServer(CLUSTER, _ -> Optional.empty())) {
            return Run.of(Run.withKubeconfig(state, server.kubeconfig(state)), line.split(" ", -1));
        }
    }
}
