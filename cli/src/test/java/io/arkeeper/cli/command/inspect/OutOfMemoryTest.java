package io.arkeeper.cli.command.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.Run;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.testing.FakeCluster;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code status} and {@code doctor} in a cluster, after exit codes that a member shares with its JVM. */
final class OutOfMemoryTest {
    private static final String POD = "myzk-zookeeper-1";
    private static final String LOGGED = "2026-11-23T11:00:00.000Z INFO  [main] Member - loading its database\n";
    private static final String FULL_HEAP = "Terminating due to java.lang.OutOfMemoryError: Java heap space\n";
    private static final String RAISE_HEAP =
            "`arkeeper upgrade myzk -n prod --set heap=SIZE,resources.requests.memory=SIZE`";

    private static final String SERVES = "{running: {startedAt: '2026-11-23T11:00:01Z'}}";
    private static final String BACKS_OFF = "{waiting: {reason: CrashLoopBackOff}}";

    @TempDir
    private Path state;

    private final FakeCluster cluster = FakeCluster.withEnsemble();

    private void pod(String name, String now, int lastExit) {
        cluster.put("/api/v1/namespaces/prod/pods/" + name, """
                metadata: {name: %1$s, uid: old, labels: {controller-revision-hash: rev-1}}
                spec: {nodeName: node-of-%1$s}
                status:
                  conditions: [{type: Ready, status: "%2$s"}]
                  containerStatuses:
                  - restartCount: 2
                    state: %3$s
                    lastState: {terminated: {exitCode: %4$d, reason: Error, finishedAt: "2026-11-23T11:00:00Z"}}
                """.formatted(
                        name, now.equals(SERVES) ? "True" : "False", now, lastExit));
    }

    private String said(String command) {
        return Run.of(Run.withCluster(state, cluster, ""), (command + " -n prod").split(" "))
                .out()
                .replaceAll("\\s+", " ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"status", "doctor"})
    void aFullHeapIsNamed_alsoOnceTheMemberServesAgain(String command) {
        pod(POD, SERVES, 3);
        cluster.logging(POD, true, LOGGED + FULL_HEAP + LOGGED);

        assertThat(said(command))
                .contains(POD + " ran out of heap", RAISE_HEAP)
                .doesNotContain("foreign", "No problem");
    }

    @ParameterizedTest
    @ValueSource(strings = {"status", "doctor"})
    void aFullHeapIsNamed_whileAllMembersAreDown(String command) {
        List<String> pods = List.of("myzk-zookeeper-0", POD, "myzk-zookeeper-2");
        for (String pod : pods) {
            pod(pod, BACKS_OFF, 3);
            cluster.logging(pod, true, FULL_HEAP);
        }

        assertThat(said(command))
                .contains("last with exit code 3 (out of heap)", "ran out of heap", RAISE_HEAP)
                .doesNotContain("foreign", "another member's");
    }

    @Test
    void theFindingHasItsOwnCode_andComesFirst() {
        pod(POD, BACKS_OFF, 3);
        cluster.logging(POD, true, FULL_HEAP);

        assertThat(said("doctor -o json")).containsSubsequence("\"out-of-memory\"", "\"pod-crashing\"");
    }

    @Test
    void aContainerThatWasNotStartedAgainYet_hasTheReasonInItsCurrentLog() {
        pod(POD, "{terminated: {exitCode: 3, reason: Error}}", 137);
        cluster.logging(POD, true, LOGGED).logging(POD, false, FULL_HEAP);

        assertThat(said("status")).contains("last with exit code 3 (out of heap)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3 | Terminating due to java.lang.OutOfMemoryError: GC overhead limit exceeded                    | heap          | heap=SIZE
            3 | INFO half a lineTerminating due to java.lang.OutOfMemoryError: Java heap space               | heap          | heap=SIZE
            3 | Terminating due to java.lang.OutOfMemoryError: Metaspace                                     | metaspace     | MaxMetaspaceSize
            3 | Terminating due to java.lang.OutOfMemoryError: Compressed class space                        | metaspace     | MaxMetaspaceSize
            3 | Terminating due to java.lang.OutOfMemoryError: Requested array size exceeds VM limit         | memory        | last run
            1 | Caused by: java.lang.OutOfMemoryError: Cannot reserve 65536 bytes of direct buffer memory    | direct memory | MaxDirectMemorySize
            1 | {"className":"java.lang.OutOfMemoryError","message":"unable to create native thread: limit"} | threads       | number of processes
            """)
    void eachKindOfMemoryHasItsAdvice(int exitCode, String line, String kind, String advice) {
        pod(POD, BACKS_OFF, exitCode);
        cluster.logging(POD, true, LOGGED + line + "\n");

        assertThat(said("doctor"))
                .contains("%s ran out of %s (".formatted(POD, kind), advice)
                .doesNotContain("foreign");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-11-23T11:00:00.000Z ERROR [main] Main - this volume belongs to prod/other-0",
                "{\"level\":\"ERROR\",\"threadName\":\"main\",\"loggerName\":\"io.arkeeper.member.Main\"}"
            })
    void aForeignVolumeKeepsItsExitCode_alsoAfterAnErrorThatTheMemberSurvived(String last) {
        pod(POD, BACKS_OFF, 3);
        cluster.logging(POD, true, "java.lang.OutOfMemoryError: unable to create native thread\n" + last + "\n");

        assertThat(said("doctor"))
                .contains("exit code 3 (foreign disk)", "whether a volume is another member's")
                .doesNotContain("out of");
    }

    @Test
    void withoutTheLog_neitherMeaningIsChosen() {
        pod(POD, BACKS_OFF, 3);
        cluster.logging(POD, true, "unable to retrieve container logs");
        String both = "exit code 3 (out of heap, or foreign disk)";
        assertThat(said("status")).contains(both);

        cluster.failing("/log?", new ClusterFailure(ClusterFailure.Kind.FORBIDDEN, 403, "you may not read logs"));
        assertThat(said("doctor")).contains(both, "OutOfMemoryError").doesNotContain("give each claim its own");
    }

    @Test
    void noLogIsReadAfterOtherExitCodes() {
        pod(POD, SERVES, 137);

        assertThat(said("status")).contains("exit code 137 (killed)");
        assertThat(cluster.asked()).noneMatch(path -> path.contains("/log?"));
    }
}
