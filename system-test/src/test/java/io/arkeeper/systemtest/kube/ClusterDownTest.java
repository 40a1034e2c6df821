package io.arkeeper.systemtest.kube;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.systemtest.harness.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** {@code scripts/cluster/down} on a folder of the test, in which {@code cat} stands for a machine. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the test cluster needs Linux")
final class ClusterDownTest {

    @TempDir
    private Path directory;

    @Test
    void aMachineIsStopped_butNotALaterProcessWithTheIdOfAnother() throws IOException {
        Process machine = new ProcessBuilder("cat").start();
        Process later = new ProcessBuilder("cat").start();
        try {
            Program.Ended down = bash("""
                    source ../scripts/cluster/common
                    mkdir -p "$state"/machines/node{1,2} && touch "$state/made-by-up"
                    identity_of %d >"$state/machines/node1/process"
                    identity_of %d | awk '{print $1, $2 - 1, $3}' >"$state/machines/node2/process"
                    ../scripts/cluster/down
                    identity_of %2$d >/dev/null && echo "the later process runs"
                    """.formatted(machine.pid(), later.pid()));

            assertThat(down).isEqualTo(new Program.Ended(0, "the later process runs\n"));
            assertThat(machine.onExit()).succeedsWithin(Duration.ofMinutes(1));
            assertThat(directory).isEmptyDirectory();
        } finally {
            machine.destroy();
            later.destroy();
        }
    }

    @Test
    void aFolderThatUpDidNotMake_stays() throws IOException {
        Path file = Files.createFile(
                Files.createDirectory(directory.resolve("cluster")).resolve("notes"));

        Program.Ended down = bash("../scripts/cluster/down");

        assertThat(down.exitCode()).isOne();
        assertThat(down.output()).contains("is not the folder of a test cluster");
        assertThat(file).exists();
    }

    private Program.Ended bash(String script) {
        String state = "ARKEEPER_CLUSTER_HOME=" + directory.resolve("cluster");
        return Program.run(List.of("env", state, "bash", "-ec", script), "");
    }
}
