package io.arkeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.testing.FakeCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands on a fake cluster whose members report different versions. */
final class OldMembersTest {
    private static final String POD = "myzk-zookeeper-";

    private final FakeCluster cluster = FakeCluster.withEnsemble();

    @TempDir
    private Path state;

    private Run run(String line) {
        String[] words = line.replace("FOLDER", state.toString()).split(" ");
        return Run.of(Run.withCluster(state, cluster, ""), words);
    }

    private void runs(int ordinal, String version) {
        cluster.reporting(POD + ordinal, Map.of("version", version));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "import FOLDER/a.gz --yes",
                "export /a --file FOLDER/b.gz",
                "restore --yes",
                "restore --path /a --yes",
                "recover --yes",
                "member resync 1",
                "member replace 1 --yes",
                "drill --yes",
                "drill --load --for 1",
                "zk -- create /a"
            })
    void aCommandNamesEachOldMemberAndTheStep_andChangesNothing(String line) throws IOException {
        Files.writeString(state.resolve("a.gz"), "an export");
        runs(0, "0.5.0");
        runs(1, "0.6.0");
        runs(2, "0.1.0");

        Run run = run(line);

        assertThat(run.err())
                .isEqualTo(
                        "error: these members are older than 0.6.0: myzk-zookeeper-0 (0.5.0), myzk-zookeeper-2 (0.1.0);"
                                + " upgrade to 0.6.0 first, with the bundle of that version. Nothing was changed\n");
        assertThat(run.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(cluster.done()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.6.0", "0.7.0-SNAPSHOT", "0.10.0", "0.50.1", "1.0.0", "10.5.0", "development", ""})
    void otherVersionsPass(String version) {
        runs(2, version);

        assertThat(run("zk -- create /a").exitCode()).isEqualTo(ExitCode.OK);
    }

    @Test
    void membersThatDoNotAnswerOrNameNoVersionPass() {
        cluster.silent(POD + 1);

        assertThat(run("zk -- create /a").exitCode()).isEqualTo(ExitCode.OK);
    }

    @ParameterizedTest
    @ValueSource(strings = {"status", "doctor", "report --file FOLDER/report.tar.gz"})
    void aCommandThatOnlyReadsStillWorks(String line) {
        runs(0, "0.1.0");

        Run run = run(line);

        assertThat(run.err()).isEmpty();
        assertThat(run.exitCode()).isEqualTo(ExitCode.OK);
    }
}
