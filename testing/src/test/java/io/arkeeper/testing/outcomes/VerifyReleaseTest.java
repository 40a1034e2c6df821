package io.arkeeper.testing.outcomes;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.testing.Checkout;
import io.arkeeper.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code scripts/verify-release} in a repository whose steps only note their calls. */
@Tag("integration")
final class VerifyReleaseTest {

    private static final String CHANGE_THE_SERVER = "echo >>server/src/main/A.java; git commit -qam b; ";

    @TempDir
    private Path directory;

    @BeforeEach
    void checkOut() throws IOException {
        Files.createDirectories(directory.resolve("checkout"));
        Tool.Result made = bash("""
                mkdir -p ../bin scripts .ci testing/target server/src/main && touch server/src/main/A.java
                cp "$SOURCE"/scripts/{verify-release,jdk} scripts && cp -r "$SOURCE/testing/target/classes" testing/target
                program() { printf '#!/bin/bash\\n%s\\n' "$2" >"$1" && chmod +x "$1"; }
                program ../bin/make 'echo "$1" >>../calls; if [[ $1 == "${AT-}" ]]; then eval "$DO"; fi'
                program .ci/try 'make try'
                program .ci/readme 'echo make test'
                program .ci/beside-ensemble '"$@"'
                program .ci/cluster 'make ci-cluster'
                program scripts/peers ''
                program scripts/released ''
                echo /.arkeeper-build >.gitignore
                git init -q && git config user.name a && git config user.email a@example.com
                git add . && git commit -qm release
                git rev-parse HEAD >scripts/last-release && git add . && git commit -qm a
                """);
        assertThat(made.exitCode()).as(made.output()).isZero();
    }

    @Test
    void itGoesOnAfterAFailure_andThenRepeatsOnlyThatStep() throws IOException {
        Tool.Result first = bash("AT=check DO=false scripts/verify-release");

        assertThat(first.exitCode()).as(first.output()).isOne();
        assertThat(first.output()).contains("| check | failed |", "| soak | skipped: server, member and core have not");
        assertThat(takeCalls())
                .containsExactly(
                        "try",
                        "test",
                        "check",
                        "test-integration",
                        "ci-cluster",
                        "test-zookeeper",
                        "test-suites",
                        "test-long",
                        "test-cluster");

        Tool.Result second = bash("scripts/verify-release");

        assertThat(second.exitCode()).as(second.output()).isZero();
        assertThat(second.output()).contains("| check | passed when repeated |", "| cluster | passed |");
        assertThat(takeCalls()).containsExactly("check");
    }

    @Test
    void eachStepGetsTheExpectedSkipsOfCi_andNoChoiceOfTests() {
        assertThat(
                        bash("TESTS=TlsIT AT=test-cluster DO='echo \"[${TESTS-}] $ARKEEPER_TEST_EXPECTED_SKIPS\"' scripts/verify-release")
                                .output())
                .containsPattern("\\[] /.*/checkout/.ci/expected-skips\n");
    }

    @Test
    void itResumesAfterAStop() throws IOException {
        Tool.Result stopped = bash("""
                AT=test-long DO='trap "echo cleaned up; exit" TERM; kill $MAIN; sleep 600 & wait' MAIN=$$ exec scripts/verify-release
                """);

        assertThat(stopped.exitCode()).as(stopped.output()).isNotZero();
        assertThat(stopped.output()).containsSubsequence("cleaned up", "| long | stopped |", "| cluster | not run |");
        assertThat(takeCalls()).endsWith("test-long");

        assertThat(bash("scripts/verify-release").output()).contains("| long | passed |");
        assertThat(takeCalls()).containsExactly("test-long", "test-cluster");
    }

    @Test
    void aNewCommitRunsAll_andAChangeOfTheServerAddsTheHours() throws IOException {
        bash("scripts/verify-release");
        takeCalls();

        assertThat(bash(CHANGE_THE_SERVER + "HOURS=no scripts/verify-release").output())
                .contains("| twin | skipped: HOURS=no |");
        assertThat(takeCalls()).startsWith("try").endsWith("test-cluster");

        assertThat(bash("scripts/verify-release").exitCode()).isZero();
        assertThat(takeCalls()).containsExactly("soak", "twin");
    }

    @Test
    void aFailedHourIsNotHidden_byLeavingTheHoursOut() {
        bash(CHANGE_THE_SERVER + "AT=soak DO=false scripts/verify-release");

        Tool.Result without = bash("HOURS=no scripts/verify-release");

        assertThat(without.output()).contains("| soak | failed |");
        assertThat(without.exitCode()).isOne();
    }

    @Test
    void changesThatAreNotCommitted_areRefused_alsoIfTheyComeDuringAStep() throws IOException {
        assertThat(bash("touch New.java; scripts/verify-release").output()).contains("no commit", "New.java");
        assertThat(directory.resolve("calls")).doesNotExist();

        assertThat(bash("rm New.java; AT=test DO='touch New.java' scripts/verify-release")
                        .output())
                .contains("no commit");
        assertThat(takeCalls()).containsExactly("try", "test");

        assertThat(bash("rm New.java; scripts/verify-release").output()).contains("| quick | passed when repeated |");
        assertThat(takeCalls()).startsWith("test");
    }

    private List<String> takeCalls() throws IOException {
        List<String> calls = Files.readAllLines(directory.resolve("calls"));
        Files.delete(directory.resolve("calls"));
        return calls;
    }

    private Tool.Result bash(String script) {
        return Tool.of("bash", "-ec", script)
                .in(directory.resolve("checkout"))
                .without(name -> name.equals("HOURS"))
                .with(Map.of(
                        "SOURCE", Checkout.root().toString(),
                        "JAVA_HOME", System.getProperty("java.home"),
                        "PATH", directory + "/bin:" + System.getenv("PATH")))
                .run();
    }
}
