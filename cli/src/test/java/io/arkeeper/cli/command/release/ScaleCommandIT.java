package io.arkeeper.cli.command.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.Run;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.helm.ChartRenderer;
import io.arkeeper.cli.helm.ChartValues;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.testing.FakeCluster;
import io.arkeeper.cli.testing.HelmSecret;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code scale} refuses, and what it waits for: with the real chart and Helm's rendering, and a fake cluster. */
final class ScaleCommandIT {

    private static final Path CHART = Path.of("..", "charts", "zookeeper").toAbsolutePath();
    private static final Instant LONG_AGO = Instant.parse("2026-11-23T11:00:00Z");

    @TempDir
    private Path state;

    private Run scale(FakeCluster cluster, String... words) {
        List<String> all = new ArrayList<>(List.of(words));
        all.addFirst("scale");
        return Run.of(Run.withCluster(state, CHART, cluster, ""), all.toArray(String[]::new));
    }

    private static HelmSecret release(int servers) {
        String manifest = new ChartRenderer(CHART, Optional.empty())
                .render("myzk", "prod", new ChartValues(List.of("servers: " + servers)));
        return new HelmSecret(1, "deployed", LONG_AGO, Map.of("servers", servers), manifest);
    }

    private static FakeCluster installed(int servers) {
        return FakeCluster.installed(release(servers)).withNodes(7);
    }

    private Run upgrade(FakeCluster cluster, String assignments) {
        return Run.of(Run.withCluster(state, CHART, cluster, ""), "upgrade", "--dry-run", "--set", assignments);
    }

    @Test
    void thoseThatStayAreNotRestartedWhileOthersNeedThemToLeave() {
        assertThat(upgrade(installed(3), "servers=1,logLevel=DEBUG"))
                .isEqualTo(new Run(
                        ExitCode.NO_SPARE,
                        "",
                        "error: myzk cannot have 1 voter and restart myzk-zookeeper-0 at the same time: no longer wanted:"
                                + " myzk-zookeeper-1, myzk-zookeeper-2, kept because without myzk-zookeeper-1 only 1 of 2"
                                + " voters is in sync (myzk-zookeeper-2), 2 are needed; waiting for myzk-zookeeper-0"
                                + " (not connected)."
                                + " Run two commands, one after the other. Nothing was changed.\n"));
        assertThat(upgrade(installed(5), "servers=3,logLevel=DEBUG").exitCode()).isEqualTo(ExitCode.OK);
        assertThat(upgrade(installed(3), "servers=1").exitCode()).isEqualTo(ExitCode.OK);
    }

    @Test
    void membersThatCannotAskWhetherTheyAreRemovedMayKeepTheirVote() {
        HelmSecret now = release(5);
        String blind =
                now.manifest().replace("automountServiceAccountToken: true", "automountServiceAccountToken: false");
        HelmSecret release = new HelmSecret(1, "deployed", now.changedAt(), now.values(), blind);

        Run run = upgrade(FakeCluster.installed(release).withNodes(7), "servers=1,rbac.create=false");
        assertThat(run.exitCode()).isEqualTo(ExitCode.NO_SPARE);
        assertThat(run.err())
                .startsWith(
                        "error: myzk cannot have 1 voter now: without rbac.create members cannot ask whether they are being removed and may stop while they still vote, and ")
                .endsWith(" Set rbac.create to true first, or remove fewer at once. Nothing was changed.\n");
        assertThat(upgrade(FakeCluster.installed(release).withNodes(7), "servers=3,rbac.create=false")
                        .exitCode())
                .isEqualTo(ExitCode.OK);
    }

    @Test
    void noMemberThatTheQuorumNeedsIsRestarted() {
        Run run = upgrade(installed(3).silent("myzk-zookeeper-0"), "logLevel=DEBUG");

        assertThat(run.exitCode()).isEqualTo(ExitCode.NO_SPARE);
        assertThat(run.err())
                .startsWith("error: myzk cannot be restarted now: myzk-zookeeper-1 would be restarted while"
                        + " myzk-zookeeper-0 is down (")
                .endsWith(", and the others are no quorum. Fix that first (run 'arkeeper doctor myzk -n prod'). Nothing"
                        + " was changed.\n");
        assertThat(upgrade(installed(3).silent("myzk-zookeeper-2"), "logLevel=DEBUG")
                        .exitCode())
                .isEqualTo(ExitCode.OK);
    }

    @Test
    void membersThatAreDownAfterAnInterruptedUpgradeDoNotPreventTheNext() {
        HelmSecret three = release(3);
        FakeCluster cluster = installed(3)
                .keeping(new HelmSecret(2, "pending-upgrade", LONG_AGO, three.values(), three.manifest()))
                .silent("myzk-zookeeper-1");

        assertThat(upgrade(cluster, "logLevel=DEBUG").exitCode()).isEqualTo(ExitCode.OK);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5})
    void withoutAQuorumNoMemberJoinsOrLeaves(int servers) {
        FakeCluster cluster = installed(3)
                .looking("myzk-zookeeper-0")
                .looking("myzk-zookeeper-1")
                .looking("myzk-zookeeper-2");

        Run run = scale(cluster, Integer.toString(servers));

        assertThat(run)
                .isEqualTo(new Run(
                        ExitCode.NO_QUORUM,
                        "",
                        ("error: myzk cannot have %d %s now: No quorum: 0 of 3 voters serving, 2 needed. Fix"
                                        + " that first (run 'arkeeper doctor myzk -n prod'). Nothing was changed.%n")
                                .formatted(servers, servers == 1 ? "voter" : "voters")));
        assertThat(cluster.done()).isEmpty();
    }

    @Test
    void aShortElectionIsWaitedFor() {
        String leader = "myzk-zookeeper-2";
        FakeCluster cluster = installed(3).looking(leader);
        cluster.meanwhile("/pods?labelSelector", 2, () -> cluster.reporting(leader, Map.of("version", "0.6.0")));

        Run run = scale(cluster, "5", "--dry-run");

        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        assertThat(run.out()).contains("3 members become 5\n");
    }

    @Test
    void theLastMemberOfAnElectionIsWaitedFor() {
        String follower = "myzk-zookeeper-0";
        FakeCluster cluster = installed(3).looking(follower);
        cluster.meanwhile("/pods?labelSelector", 2, () -> cluster.reporting(follower, Map.of("version", "0.6.0")));

        Run run = scale(cluster, "1", "--dry-run");

        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        assertThat(run.out()).contains("3 members become 1\n");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aChangeThatArrivesDuringPlanningIsTheBaseOfThePlan(boolean elects) {
        String leader = "myzk-zookeeper-4";
        FakeCluster cluster = installed(5).keeping(release(3));
        if (elects) {
            cluster.looking(leader);
        }
        cluster.meanwhile(
                "/pods?labelSelector",
                elects ? 2 : 1,
                () -> cluster.reporting(leader, Map.of("version", "0.6.0"))
                        .keeping(pendingToFive(LONG_AGO).in("deployed")));

        Run run = scale(cluster, "7", "--dry-run");

        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        assertThat(run.out())
                .startsWith("myzk was changed in the meantime; planning again\n")
                .contains("5 members become 7\n");
    }

    @Test
    void anUnknownQuorumIsReportedAsUnknown() {
        FakeCluster cluster = installed(3).silent("myzk-zookeeper-0").silent("myzk-zookeeper-1");

        Run run = scale(cluster, "5");

        assertThat(run.exitCode()).isEqualTo(ExitCode.NO_QUORUM);
        assertThat(run.err())
                .isEqualTo(
                        "error: myzk cannot have 5 voters now: 2 of 3 members did not answer within 2 s, though their pods"
                                + " are ready (myzk-zookeeper-0, myzk-zookeeper-1): whether there is a quorum is not known; 1 of 3"
                                + " voters is known to serve, 2 are needed. Fix that first (run 'arkeeper doctor myzk"
                                + " -n prod'). Nothing was changed.\n");
        assertThat(cluster.done()).isEmpty();
    }

    @Test
    void moreMembersThanNodesAreRefusedBeforeTheyAreWaitedFor() {
        FakeCluster cluster = FakeCluster.installed(release(3)).withNodes(4, "node0", "node3");

        Run run = scale(cluster, "5");

        assertThat(run.exitCode()).isEqualTo(ExitCode.CLUSTER_UNFIT);
        assertThat(run.out()).contains("3 members become 5\n");
        assertThat(run.err())
                .isEqualTo(
                        "error: nodes: 3 of 4 nodes can take members (node3 is cordoned), servers=5 with"
                                + " antiAffinity=hard need 5; correct those nodes, add nodes or set antiAffinity=soft; nothing was changed\n");
        assertThat(cluster.done()).isEmpty();
    }

    @Test
    void skipPreflightDoesNotRequireNodes_andRemovedMembersNeedNone() {
        Run run = scale(FakeCluster.installed(release(3)).withNodes(3), "5", "--dry-run", "--skip-preflight");
        assertThat(run.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(run.out())
                .contains("nodes: 3 of 3 nodes can take members, servers=5 with antiAffinity=hard need 5;");

        Run fewer = scale(FakeCluster.installed(release(5)), "3", "--dry-run");
        assertThat(fewer.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(fewer.out()).contains("5 members become 3\n").doesNotContain("nodes:");
    }

    @Test
    void aMissingRightToListNodesIsReported() {
        ClusterFailure denied = new ClusterFailure(ClusterFailure.Kind.FORBIDDEN, 403, "no");
        Run run = scale(FakeCluster.installed(release(3)).failingExactly("/api/v1/nodes", denied), "5", "--dry-run");

        assertThat(run.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(run.out())
                .contains("nodes: you may not list nodes, so it is unknown whether there is one for each member\n")
                .doesNotContain("cpu, memory");
    }

    @Test
    void withoutAnswersNoMemberIsRemoved() {
        FakeCluster cluster = installed(3)
                .silent("myzk-zookeeper-0")
                .silent("myzk-zookeeper-1")
                .silent("myzk-zookeeper-2");

        Run run = scale(cluster, "1");

        assertThat(run.exitCode()).isEqualTo(ExitCode.NO_QUORUM);
        assertThat(run.err())
                .isEqualTo(
                        "error: myzk cannot have 1 voter now: No member answers, so the voters are not known. Fix that"
                                + " first (run 'arkeeper doctor myzk -n prod'). Nothing was changed.\n");
        assertThat(cluster.done()).isEmpty();
    }

    @Test
    void whatWasScaledToZeroComesBackAsItWasAndNotOtherwise() {
        FakeCluster cluster = installed(3).scaledTo(0);
        List.of(0, 1, 2).forEach(ordinal -> cluster.without("myzk-zookeeper-" + ordinal));

        assertThat(scale(cluster, "1", "--dry-run").exitCode()).isEqualTo(ExitCode.NO_QUORUM);
        Run back = scale(cluster, "3", "--dry-run");
        assertThat(back.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(back.out()).startsWith("edited by hand, will be reset to the chart's value: replicas\n");
    }

    @Test
    void aMemberThatTheQuorumNeedsIsNotRemoved() {
        FakeCluster cluster = installed(5).silent("myzk-zookeeper-0").silent("myzk-zookeeper-1");

        Run run = scale(cluster, "3");

        assertThat(run)
                .isEqualTo(new Run(
                        ExitCode.BAD_INPUT,
                        "",
                        "error: myzk cannot have 3 voters now: no longer wanted: myzk-zookeeper-3, myzk-zookeeper-4, kept"
                                + " because without myzk-zookeeper-3 only 2 of 4 voters are in sync (myzk-zookeeper-2,"
                                + " myzk-zookeeper-4), 3 are needed; waiting for myzk-zookeeper-0 (not connected),"
                                + " myzk-zookeeper-1 (not connected). Fix that first (run 'arkeeper doctor"
                                + " myzk -n prod'). Nothing was"
                                + " changed.\n"));
        assertThat(cluster.done()).isEmpty();
    }

    @Test
    void growingDoesNotWaitForMembersThatAreDown_andReportsDifferentClocks() {
        FakeCluster cluster =
                installed(3).silent("myzk-zookeeper-0").withClock("myzk-zookeeper-1", FakeCluster.NOW.minusSeconds(90));

        Run run = scale(cluster, "5", "--dry-run");

        assertThat(run.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(run.out()).endsWith("""
                        3 members become 5
                        no pod restarts
                        The members' clocks are 90 s apart; use the same time server on all nodes.
                        """);
        assertThat(cluster.done()).isEmpty();
    }

    @Test
    void podsThatAnotherVersionOfTheChartMadeAreNotRestartedByTheWay() {
        HelmSecret now = release(3);
        String earlier = now.manifest().replaceAll("(image: .*zookeeper:)[^\"\\s]+", "$13.9.4-0.0.9");
        FakeCluster cluster =
                FakeCluster.installed(new HelmSecret(1, "deployed", now.changedAt(), now.values(), earlier));

        Run run = scale(cluster, "5");

        assertThat(run)
                .isEqualTo(new Run(
                        ExitCode.BAD_INPUT,
                        "",
                        "error: myzk-zookeeper-2, myzk-zookeeper-1, myzk-zookeeper-0 would also be restarted,"
                                + " because another version of the chart created them; run 'arkeeper upgrade"
                                + " myzk -n prod' first. Nothing was changed.\n"));
    }

    @Test
    void scaleWaitsForAnotherChangeAndStartsFromItsResult() {
        HelmSecret three = release(3);
        Instant begun = Instant.now();
        FakeCluster cluster = installed(5).keeping(three).keeping(pendingToFive(begun));
        cluster.meanwhile(
                "/secrets?labelSelector=owner",
                3, // the search for Flux reads them first
                () -> cluster.keeping(pendingToFive(begun).in("deployed")));

        Run run = scale(cluster, "7", "--dry-run");

        assertThat(run.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(run.out())
                .startsWith("another change of myzk started at %s; waiting for it to finish%n".formatted(begun))
                .contains("5 members become 7\n");
        assertThat(cluster.done()).isEmpty();
    }

    private static HelmSecret pendingToFive(Instant begun) {
        HelmSecret five = release(5);
        return new HelmSecret(2, "pending-upgrade", begun, five.values(), five.manifest());
    }

    @Test
    void aDryRunAfterAnInterruptedChangeShowsTheNextChangeAndRemovesNothing() {
        FakeCluster cluster = installed(3).keeping(pendingToFive(LONG_AGO));

        Run run = scale(cluster, "5", "--dry-run");

        assertThat(run.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(run.out())
                .startsWith("a change started at 2026-11-23T11:00:00Z and has not finished; this one replaces it\n")
                .contains("3 members become 5\n");
        assertThat(cluster.done()).isEmpty();
    }

    @Test
    void aRefusalOverAChangeThatWasInterruptedChangesNothing() {
        FakeCluster cluster = installed(3)
                .keeping(pendingToFive(LONG_AGO))
                .silent("myzk-zookeeper-0")
                .silent("myzk-zookeeper-1")
                .looking("myzk-zookeeper-2");

        assertThat(scale(cluster, "5").exitCode()).isEqualTo(ExitCode.NO_QUORUM);
        assertThat(cluster.done()).isEmpty();
    }

    @Test
    void aLaterScaleReplacesAnEarlierOne() {
        FakeCluster cluster = installed(5).silent("myzk-zookeeper-0");
        cluster.meanwhile("/statefulsets", 5, () -> cluster.scaledTo(3));

        Run run = scale(cluster, "5", "--timeout", "20");

        assertThat(run.exitCode()).isEqualTo(ExitCode.ALREADY_RUNNING);
        assertThat(run.err())
                .isEqualTo(
                        "error: myzk should now have 3 voters, not 5: another command changed it in the meantime; run"
                                + " 'arkeeper status myzk -n prod' to see its progress\n");
        assertThat(cluster.done()).isEmpty();
    }
}
