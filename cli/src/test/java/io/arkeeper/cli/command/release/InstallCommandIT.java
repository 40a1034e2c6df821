package io.arkeeper.cli.command.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.Run;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.helm.ChartRenderer;
import io.arkeeper.cli.helm.ChartValues;
import io.arkeeper.cli.testing.FakeCluster;
import io.arkeeper.cli.testing.HelmSecret;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code install} does if a release exists already, with the real chart, Helm itself and a fake cluster. */
final class InstallCommandIT {

    private static final Path CHART = Path.of("..", "charts", "zookeeper").toAbsolutePath();
    private static final Instant LONG_AGO = Instant.parse("2026-11-23T11:00:00Z");
    private static final String UNREACHABLE = "error: Helm says: "; // there is no API server for Helm itself

    private static final Map<String, String> RENDERED = new ConcurrentHashMap<>(); // by values; it takes a moment

    @TempDir
    private Path state;

    private Run install(FakeCluster cluster, String... words) {
        List<String> all = new ArrayList<>(List.of(words));
        all.addFirst("install");
        all.addAll(List.of("--skip-preflight", "--timeout", "0"));
        return Run.of(Run.withCluster(state, CHART, cluster, ""), all.toArray(String[]::new));
    }

    private static HelmSecret release(int revision, String status, String values) {
        String manifest = RENDERED.computeIfAbsent(
                values,
                given -> new ChartRenderer(CHART, Optional.empty())
                        .render("myzk", "prod", new ChartValues(List.of(given))));
        return new HelmSecret(revision, status, LONG_AGO, Map.of(), manifest);
    }

    private static HelmSecret release(int revision, String status) {
        return release(revision, status, "");
    }

    /** As {@code helm install --wait} leaves it when its time is over or when it is killed. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            failed          | Its last change failed: a test.
            pending-install | Its installation started at 2026-11-23T11:00:00Z and has not finished.
            """)
    void anEnsembleThatServesIsInstalled_whateverHelmCallsIt(String status, String trouble) {
        FakeCluster cluster = FakeCluster.installed(release(1, status));

        Run run = install(cluster);

        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        assertThat(run.out())
                .startsWith(
                        "myzk is installed in namespace prod of context admin with these values; nothing to change\n"
                                + "Helm's status was wrong: " + trouble + " It is now marked as deployed.\n");
        assertThat(cluster.done())
                .contains("PATCH sh.helm.release.v1.myzk.v1")
                .noneMatch(done -> done.startsWith("DELETE"));
        assertThat(install(cluster).out()).doesNotContain("Helm's status was wrong");
    }

    @Test
    void anotherHelmThatMayStillWaitForThePodsIsLeftToItsWork() {
        FakeCluster cluster =
                FakeCluster.installed(release(1, "pending-install").byHelm());

        Run run = install(cluster);

        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        assertThat(run.out())
                .contains("Another Helm is changing myzk in namespace prod of context admin: it started at"
                        + " 2026-11-23T11:00:00Z and has not finished (pending-install).\n");
        assertThat(cluster.done()).allMatch(done -> done.startsWith("POST myzk-zookeeper-2/")); // the write
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            failed           | 1 | Its last change failed: a test.
            pending-install  | 1 | Its installation started at 2026-11-23T11:00:00Z and has not finished.
            failed           | 2 | Its last change failed: a test.
            pending-upgrade  | 2 | Its upgrade started at 2026-11-23T11:00:00Z and has not finished.
            pending-rollback | 3 | Its upgrade started at 2026-11-23T11:00:00Z and has not finished.
            superseded       | 2 | Helm reports its status as superseded.
            """)
    void anEnsembleThatServesWithOtherValuesIsNotTakenDown(String status, int revision, String trouble) {
        FakeCluster cluster = FakeCluster.installed(release(revision, status));

        Run run = install(cluster, "--set", "logLevel=DEBUG");

        assertThat(run)
                .isEqualTo(new Run(
                        ExitCode.ALREADY_RUNNING,
                        "",
                        ("error: myzk is installed in namespace prod of context admin, and its last change"
                                        + " failed or was interrupted: %s Installing it again would stop its members"
                                        + " (myzk-zookeeper-0 serves); run 'arkeeper upgrade myzk -n prod ...' instead. Nothing"
                                        + " was changed.%n")
                                .formatted(trouble)));
        assertThat(cluster.done()).isEmpty();
    }

    @Test
    void membersThatAreDownMayHaveData() {
        FakeCluster cluster = FakeCluster.installed(release(1, "failed")).scaledTo(0);
        List.of(0, 1, 2).forEach(ordinal -> cluster.without("myzk-zookeeper-" + ordinal));

        Run run = install(cluster);

        assertThat(run.exitCode()).isEqualTo(ExitCode.ALREADY_RUNNING);
        assertThat(run.err()).contains("(its pods are down and there may be data in datadir-myzk-zookeeper-0, ");
        assertThat(cluster.done()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"failed, 1", "pending-install, 1", "uninstalled, 4"})
    void anInstallationOfWhichNoMemberHasEverRunIsCleanedUp(String status, int revision) {
        FakeCluster cluster = FakeCluster.installed(release(revision, status)).withoutRoom();

        Run run = install(cluster, "--set", "logLevel=DEBUG");

        assertThat(run.out()).isEqualTo("cleaning up an earlier attempt (its volume claims stay)\n");
        assertThat(run.err()).startsWith(UNREACHABLE);
    }

    @Test
    void anInstallationOfAnotherHelmIsOnlyRemovedWithTakeOver() {
        FakeCluster cluster =
                FakeCluster.installed(release(1, "pending-install").byHelm()).withoutRoom();

        assertThat(install(cluster, "--set", "logLevel=DEBUG"))
                .isEqualTo(new Run(
                        ExitCode.ALREADY_RUNNING,
                        "",
                        "error: Another Helm is changing myzk in namespace prod of context admin: it started at"
                                + " 2026-11-23T11:00:00Z and has not finished (pending-install). With --wait that"
                                + " takes until all pods are ready, so wait until it finishes. If that Helm was"
                                + " killed, continue with 'arkeeper install"
                                + " myzk -n prod --take-over'. Nothing was changed.\n"));
        assertThat(install(cluster, "--set", "logLevel=DEBUG", "--take-over").out())
                .isEqualTo("cleaning up an earlier attempt (its volume claims stay)\n");
    }

    @ParameterizedTest
    @CsvSource({"uninstalling, 1", "uninstalling, 7"})
    void aRemovalThatWasInterruptedIsEndedFirst_unlessAMemberServes(String status, int revision) {
        Run refused = install(FakeCluster.installed(release(revision, status)));
        assertThat(refused.exitCode()).isEqualTo(ExitCode.ALREADY_RUNNING);
        assertThat(refused.err())
                .isEqualTo("error: myzk is being removed from namespace prod of context admin, and myzk-zookeeper-0"
                        + " serves: Its removal started at 2026-11-23T11:00:00Z and has not finished. Finish"
                        + " the removal with 'arkeeper"
                        + " uninstall myzk -n prod', then install. Nothing was changed.\n");

        Run run = install(FakeCluster.installed(release(revision, status)).withoutRoom());
        assertThat(run.out()).isEqualTo("finishing an interrupted removal (its volume claims stay)\n");
        assertThat(run.err()).startsWith(UNREACHABLE);
    }

    @ParameterizedTest
    @CsvSource({"failed, 1", "pending-install, 1", "uninstalling, 3"})
    void nothingIsCleanedUpWhereTheDataWouldGoWithIt(String status, int revision) {
        FakeCluster cluster = FakeCluster.installed(release(revision, status, "claimRetention: {whenDeleted: Delete}"))
                .withoutRoom();

        Run run = install(cluster);

        assertThat(run)
                .isEqualTo(new Run(
                        ExitCode.ALREADY_RUNNING,
                        "",
                        "error: an earlier attempt to install myzk must be removed first. That also deletes"
                                + " datadir-myzk-zookeeper-0,"
                                + " datadir-myzk-zookeeper-1, datadir-myzk-zookeeper-2, because its"
                                + " StatefulSet deletes"
                                + " its volume claims (claimRetention.whenDeleted=Delete). If you do not need"
                                + " their data, run 'arkeeper uninstall myzk -n prod', which asks first, and"
                                + " then install. Nothing was changed.\n"));
        assertThat(cluster.done()).isEmpty();
    }

    @Test
    void aReleaseOfAnotherChartIsNotInstalledOver() {
        HelmSecret failed = release(1, "failed");
        String others = failed.manifest().replaceAll("arkeeper.io/config-checksum", "checksum");
        FakeCluster cluster = FakeCluster.installed(new HelmSecret(1, "failed", failed.changedAt(), Map.of(), others));

        Run run = install(cluster);

        assertThat(run.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(run.err())
                .startsWith(
                        "error: myzk in namespace prod of context admin is a release of another chart, zookeeper-0.1.0;");
        assertThat(cluster.done()).isEmpty();
    }

    @Test
    void whatIsInstalledWithTheseValuesIsOnlyWatched_alsoWhereTheChartMakesTheCertificates() {
        FakeCluster cluster = FakeCluster.installed(release(1, "deployed", "tls: {enabled: true}"));

        Run run = install(cluster, "--set", "tls.enabled=true");

        assertThat(run.err()).doesNotContain("other values");
        assertThat(run.out())
                .startsWith(
                        "myzk is installed in namespace prod of context admin with these values; nothing to change\n");
        assertThat(cluster.done()).allMatch(done -> done.startsWith("POST myzk-zookeeper-2/")); // the write
    }

    @ParameterizedTest
    @CsvSource({"tls.selfSignedDays=30", "tls.extraNames[0]=zk.example.com", "servers=5"})
    void otherValuesAreRefused_alsoWhereOnlyCertificatesWouldDiffer(String other) {
        FakeCluster cluster = FakeCluster.installed(release(1, "deployed", "tls: {enabled: true}"));

        Run run = install(cluster, "--set", "tls.enabled=true", "--set", other);

        assertThat(run)
                .isEqualTo(new Run(
                        ExitCode.ALREADY_RUNNING,
                        "",
                        "error: myzk is installed in namespace prod of context admin with other values or by another"
                                + " version; change it with 'arkeeper upgrade myzk -n prod ...'\n"));
    }
}
