package io.arkeeper.systemtest.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code scripts/bench all} in a checkout of its own, where Maven and Java only note their calls. */
@Tag("integration")
final class BenchAllTest {

    @TempDir
    private Path directory;

    private record Run(int exitCode, String output) {}

    @BeforeEach
    void checkOut() throws Exception {
        Run made = bash("""
                mkdir bin checkout && cd checkout && mkdir scripts docs
                cp "$SOURCE"/scripts/{bench,measurements} scripts && cp "$SOURCE/docs/measurements.md" docs
                program() { printf '#!/bin/bash\\n%s\\n' "$2" >"$1" && chmod +x "$1"; }
                program scripts/jdk 'find_jdk() { :; }'
                program scripts/bench-cluster 'echo cluster >>"$JAVA_HOME/calls"'
                program arkeeper ''
                program ../bin/mvn 'if [[ $* == *package ]]; then echo build >>"$JAVA_HOME/calls"; fi'
                program ../bin/java 'name=${@: -1}; echo "$name" >>"$JAVA_HOME/calls"
                    [[ $name != "${FAILS-}" ]] && echo "New $name." >"${@: -2:1}/report"'
                git init -q && git add . && git -c user.name=a -c user.email=a@example.com commit -qm a
                """);
        assertThat(made.exitCode()).as(made.output()).isZero();
    }

    @Test
    void eachRunsOnce_alsoAfterAFailure_andNamesTheCleanCommit() throws Exception {
        Run run = bash("cd checkout; echo >>docs/measurements.md; FAILS=join scripts/bench all");

        assertThat(run.exitCode()).as(run.output()).isOne();
        assertThat(run.output()).endsWith("their sections stay as they were: join\n");
        assertThat(calls())
                .startsWith("build")
                .doesNotHaveDuplicates()
                .containsSubsequence("handover", "load", "join", "backup")
                .doesNotContain("cluster");
        String commit =
                bash("git -C checkout rev-parse --short=8 HEAD").output().strip();
        assertThat(Files.readString(directory.resolve("checkout/docs/measurements.md")))
                .contains("`make bench NAME=handover`. New handover.\n\nMeasured at commit " + commit + " on ")
                .contains("`make bench NAME=backup`. New backup.\n\nMeasured at commit " + commit + " on ")
                .doesNotContainPattern("Measured at commit " + commit + ".*\n<!-- /join -->");
    }

    @Test
    void aKubeconfigAlone_isNoRequestToMeasureOnItsCluster() throws Exception {
        Run run = bash("KUBECONFIG=/dev/null checkout/scripts/bench all");

        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(calls()).doesNotContain("cluster");
    }

    @Test
    void aRequestedCluster_comesLast() throws Exception {
        Run run = bash("ARKEEPER_TEST_KUBECONFIG=/dev/null checkout/scripts/bench all");

        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(calls()).endsWith("cluster");
    }

    @Test
    void aChange_isRefused_andASingleBenchmarkNamesIt() throws Exception {
        Run run = bash("cd checkout; touch New.java; scripts/bench all");

        assertThat(run.exitCode()).isOne();
        assertThat(run.output()).contains("commit or remove these changes first", "New.java");
        assertThat(directory.resolve("calls")).doesNotExist();
        assertThat(bash("checkout/scripts/bench join").output()).contains("-dirty on ");
    }

    private List<String> calls() throws IOException {
        return Files.readAllLines(directory.resolve("calls"));
    }

    private Run bash(String script) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("bash", "-ec", script)
                .directory(directory.toFile())
                .redirectErrorStream(true);
        builder.environment().clear();
        builder.environment()
                .putAll(Map.of(
                        "SOURCE",
                        MeasurementsPage.HOME.toString(),
                        "JAVA_HOME",
                        directory.toString(),
                        "PATH",
                        directory + "/bin:" + System.getenv("PATH")));
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Run(process.waitFor(), output);
    }
}
