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
                "application list",
                "top",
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

    @Test
    void statusStillWorks_andDoctorNamesThem() {
        assertThat(run("doctor").out()).doesNotContain("older than");
        runs(0, "0.1.0");

        assertThat(run("status").exitCode()).isEqualTo(ExitCode.OK);
        assertThat(run("doctor").out())
                .contains("These members are older than 0.6.0: myzk-zookeeper-0 (0.1.0).", "upgrade to 0.6.0 first");
    }

    /** Members of 0.2.0 show the password of a digest login without a colon as its user. */
    @Test
    void noReportIsWritten() {
        runs(1, "0.2.0");

        Run run = run("report --file FOLDER/report.tar.gz");

        assertThat(run.err()).contains("older than 0.6.0: myzk-zookeeper-1 (0.2.0)");
        assertThat(run.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(state).isDirectoryNotContaining("glob:**report*");
    }
}
