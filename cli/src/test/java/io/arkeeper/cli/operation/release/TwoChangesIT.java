package io.arkeeper.cli.operation.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.arkeeper.cli.Run;
import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.helm.ChartRenderer;
import io.arkeeper.cli.helm.ChartValues;
import io.arkeeper.cli.testing.FakeCluster;
import io.arkeeper.cli.testing.HelmSecret;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.jr.ob.JSON;

/** Another change comes between a command's plan and its change. Helm has no API server here, so it changes nothing. */
final class TwoChangesIT {

    private static final Path CHART = Path.of("..", "charts", "zookeeper").toAbsolutePath();
    private static final String AGAIN = "myzk was changed in the meantime; planning again\n";
    private static final String HELM_WAS_CALLED = "error: Helm says: ";

    private static HelmSecret first;
    private static HelmSecret second;

    @TempDir
    private Path state;

    private final FakeCluster cluster = FakeCluster.installed(first);

    @BeforeAll
    static void render() {
        first = revision(1, Map.of());
        second = revision(2, Map.of("logLevel", "WARN"));
    }

    @Test
    void anUpgrade_plansAgainFromTheOtherChange_andAsksAgain() {
        Run run = answeringOnce("upgrade --set logLevel=DEBUG", () -> cluster.keeping(second));

        assertThat(run.out())
                .containsSubsequence(
                        "logLevel=INFO", "Continue?", AGAIN, "logLevel=WARN", "logLevel=DEBUG", "Continue?");
        assertThat(run.err()).startsWith("error: not confirmed, nothing was changed");
    }

    @Test
    void anUpgrade_isRefused_ifAMemberFailedWhileItAsked() {
        Run run = answeringOnce("upgrade --set logLevel=DEBUG", () -> cluster.silent("myzk-zookeeper-0"));

        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.NO_SPARE);
    }

    @Test
    void scale_plansAgain() {
        cluster.withNodes(5).meanwhile("/api/v1/nodes", 1, () -> cluster.keeping(second));

        assertThat(run("scale 5").out()).contains(AGAIN);
    }

    @Test
    void takeOver_isNotForAChangeThatStartedLater() {
        cluster.keeping(first.in("pending-install").byHelm());

        Run run = answeringOnce(
                "upgrade --take-over",
                () -> cluster.keeping(second.in("pending-upgrade").byHelm()));

        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.ALREADY_RUNNING);
        assertThat(cluster.done()).isEmpty();
    }

    @Test
    void install_doesNotRemoveWhatAnotherHasInstalledOverTheSameFailedAttempt() {
        cluster.keeping(first.in("failed")).withoutRoom();
        cluster.meanwhile("/statefulsets", 2, () -> cluster.keeping(first)); // the rendering reads them first

        Run run = run("install --skip-preflight --set logLevel=DEBUG");

        assertThat(run.out()).isEqualTo(AGAIN);
        assertThat(run.err())
                .contains("is installed in namespace prod of context admin with other values")
                .doesNotContain(HELM_WAS_CALLED);
    }

    @Test
    void aPinnedChart_rendersOnlyAsItsRevision_andLeavesNothingBehind() {
        Path directory;
        try (PinnedChart same = PinnedChart.of(CHART, 1, false);
                PinnedChart later = PinnedChart.of(CHART, 2, false)) {
            directory = same.directory();
            assertThat(render(same.directory(), Map.of())).isEqualTo(first.manifest());
            assertThatThrownBy(() -> render(later.directory(), Map.of()))
                    .hasMessageContaining("another change of the release came first");
        }
        assertThat(directory).doesNotExist();
    }

    private Run run(String line) {
        return Run.of(Run.withCluster(state, CHART, cluster, ""), line.split(" "));
    }

    /** Something happens while the first question is open. Later questions get no answer. */
    private Run answeringOnce(String line, Runnable meanwhile) {
        CliContext cli = Run.withCluster(state, CHART, cluster, "y\n");
        InputStream input = new InputStream() {
            @Override
            public int read() throws IOException {
                meanwhile.run();
                return cli.input().read();
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                meanwhile.run();
                return cli.input().read(bytes, offset, length);
            }
        };
        return Run.of(
                new CliContext(cli.installation(), cli.state(), input, false, cli.kubeconfigs(), chosen -> cluster),
                line.split(" "));
    }

    private static HelmSecret revision(int number, Map<String, Object> values) {
        return new HelmSecret(number, "deployed", Instant.EPOCH, values, render(CHART, values));
    }

    private static String render(Path chart, Map<String, Object> values) {
        return new ChartRenderer(chart, Optional.empty())
                .render("myzk", "prod", new ChartValues(List.of(JSON.std.asString(values))));
    }
}
