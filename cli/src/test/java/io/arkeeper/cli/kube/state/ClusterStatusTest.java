package io.arkeeper.cli.kube.state;

import static io.arkeeper.cli.testing.Snapshots.pod;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.ensemble.status.StatusReport;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.kube.api.MissingRight;
import io.arkeeper.cli.testing.Snapshots;
import io.arkeeper.cli.testing.Views;
import io.arkeeper.core.report.MemberReport;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.jr.ob.JSON;

final class ClusterStatusTest {

    private static StatusReport status(Snapshots snapshots) {
        return new ClusterStatus(snapshots.take()).report();
    }

    @Test
    void twoLeadersAreNamed_andTheExitCodeIsNotZero() throws Exception {
        Map<String, Object> map = JSON.std.mapFrom(JSON.std.asString(
                status(Snapshots.of(3).member(0, Views.leads(1, 1))).toMap()));

        assertThat(map).containsEntry("leaders", List.of(pod(0), pod(2))).containsEntry("exitCode", 3);
    }

    @Test
    void aHealthyEnsemble() {
        StatusReport status = status(Snapshots.of(3));

        assertThat(status.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(status.table(Snapshots.NOW)).isEqualTo("""
                        NAME              NODE   READY  ROLE      EPOCH  ZXID         LAG  CONFIG       CLIENTS  DISK  RESTARTS  SINCE  REASON
                        myzk-zookeeper-0  node1  yes    follower  1      0x100000003  0    0x100000000  2        13%   0         2m0s   follows myzk-zookeeper-2 as voter in epoch 1
                        myzk-zookeeper-1  node2  yes    follower  1      0x100000003  0    0x100000000  2        13%   0         2m0s   follows myzk-zookeeper-2 as voter in epoch 1
                        myzk-zookeeper-2  node3  yes    leader    1      0x100000003  0    0x100000000  2        13%   0         2m0s   leads 3 voters in epoch 1

                        myzk-zookeeper-2 leads in epoch 1; 3 of 3 voters serve, so the ensemble can lose one.
                        """);
    }

    @Test
    void aMemberThatHasFailedToApplyATransactionIsNotHealthy() {
        StatusReport status = status(Snapshots.of(3).member(0, Views.afterApplyFailure(Views.follows(1, 3))));

        assertThat(status.exitCode()).isEqualTo(ExitCode.NO_SPARE);
        assertThat(status.remarks())
                .singleElement()
                .asString()
                .startsWith("myzk-zookeeper-0: its thread for applying transactions died in transaction 0x100000002");
    }

    @Test
    void withoutTheRightToAskMembersNoQuorumIsClaimedOrDenied() {
        StatusReport status = status(
                Snapshots.of(3).withoutRight(new MissingRight("jane", "get pods/portforward", "in namespace prod")));

        assertThat(status.exitCode()).isEqualTo(ExitCode.CLUSTER_DENIED);
        assertThat(status.sentence())
                .isEqualTo(
                        "Whether there is a quorum is not known: jane has no right to get pods/portforward in namespace"
                                + " prod; ask for a Role that allows it.");
    }

    @Test
    void aNumberOfReplicasThatHelmMayNotSet() {
        String refused =
                "The number of replicas of myzk-zookeeper was set by kubectl, so `helm upgrade` of Helm 4 fails with a"
                        + " conflict; run `doctor` to see what to do.";

        assertThat(status(Snapshots.of(5).scaledBy("kubectl").edit("replicas", "3", "5"))
                        .remarks())
                .contains(refused);
        assertThat(status(Snapshots.of(5).scaledBy("arkeeper")).remarks()).isEmpty();
    }

    @Test
    void observersAreShownAndCountedApart() throws IOException {
        StatusReport status = status(Snapshots.of(3).observed(2));

        assertThat(status.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(status.table(Snapshots.NOW))
                .contains("myzk-zookeeper-observer-1  node1  yes    observer")
                .endsWith("3 of 3 voters serve, so the ensemble can lose one. 2 of 2 observers serve.\n");
        assertThat(status.toMap()).containsEntry("voters", 3).containsEntry("observers", 2);
    }

    @Test
    void membersThatAreStillToJoin() {
        StatusReport status = status(Snapshots.of(3)
                .votersAsked(5)
                .leaderSays(
                        "wait",
                        "waiting for myzk-zookeeper-3 (not connected), myzk-zookeeper-4 (catching up): a member votes"
                                + " only once it is in sync",
                        "the StatefulSet wants 5"));

        assertThat(status.table(Snapshots.NOW)).endsWith("""
                myzk-zookeeper-4  -      no     -         -      -            -    -            -        -     -         -      no pod yet

                myzk-zookeeper-2 leads in epoch 1; 3 of 3 voters serve, so the ensemble can lose one.
                5 voters are wanted, 3 vote.
                membership: waiting for myzk-zookeeper-3 (not connected), myzk-zookeeper-4 (catching up): a member votes only once it is in sync.
                """);
        assertThat(status.toMap())
                .containsEntry("wanted", Map.of("voters", 5, "observers", 0))
                .containsEntry(
                        "membership",
                        Map.of(
                                "sentence",
                                "5 voters are wanted, 3 vote.",
                                "step",
                                "wait",
                                "reason",
                                "waiting for myzk-zookeeper-3 (not connected), myzk-zookeeper-4 (catching up): a"
                                        + " member votes only once it is in sync",
                                "target",
                                "the StatefulSet wants 5"));
    }

    @Test
    void membersThatLeaveAreMarked() {
        StatusReport status = status(Snapshots.of(3)
                .votersAsked(1)
                .pod(2, Snapshots::deleting)
                .leaderSays(
                        "remove",
                        "removing voter myzk-zookeeper-1 (id 2): it is no longer wanted; voters shrink from 3 to 2",
                        "the StatefulSet wants 1"));

        assertThat(status.table(Snapshots.NOW).lines().toList())
                .element(2)
                .asString()
                .endsWith("being removed: follows myzk-zookeeper-2" + " as voter in epoch 1");
        assertThat(status.table(Snapshots.NOW).lines().toList())
                .element(3)
                .asString()
                .endsWith("being removed: leads 3 voters in epoch 1");
        assertThat(status.table(Snapshots.NOW))
                .endsWith(
                        "1 voter is wanted, 3 vote.\nmembership: removing voter myzk-zookeeper-1 (id 2): it is no longer"
                                + " wanted; voters shrink from 3 to 2.\n");
        assertThat((List<?>) status.toMap().get("members"))
                .extracting(member -> String.valueOf(((Map<?, ?>) member).get("leaving")))
                .containsExactly("false", "true", "true");
    }

    @Test
    void withoutALeaderNoMemberJoins_andALeaderMayNotKnowTheNumbersYet() {
        assertThat(status(Snapshots.of(1).votersAsked(3)).remarks())
                .containsExactly(
                        "3 voters are wanted, 1 votes.",
                        "membership: no leader reports its next step; without a leader no member can join or leave.");
        assertThat(status(Snapshots.of(3)
                                .observersAsked(1)
                                .leaderSays("settled", "the configuration is the wanted one", "the ConfigMap wants 3"))
                        .remarks())
                .containsExactly(
                        "3 voters and 1 observer are wanted, 3 vote and 0 observe.",
                        "membership: the leader does not know the new numbers yet: the ConfigMap wants 3.");
    }

    @Test
    void clocksThatAreApart() {
        assertThat(status(Snapshots.of(3).member(0, Views.at(Views.follows(1, 3), Snapshots.NOW.minusSeconds(90))))
                        .remarks())
                .containsExactly("The members' clocks are 90 s apart; use the same time server on all nodes.");
        assertThat(status(Snapshots.of(3).member(0, Views.at(Views.follows(1, 3), Snapshots.NOW.minusSeconds(4))))
                        .remarks())
                .isEmpty();
    }

    @Test
    void aMemberThatIsDown() {
        StatusReport status = status(Snapshots.of(3)
                .silent(0)
                .pod(0, pod -> Snapshots.waiting(Snapshots.ended(pod, 4, "Error", 2), "CrashLoopBackOff", "back-off")));

        assertThat(status.exitCode()).isEqualTo(ExitCode.NO_SPARE);
        assertThat(status.table(Snapshots.NOW).lines().toList().get(1))
                .isEqualTo("myzk-zookeeper-0  node1  no     -         -      -            -    -            -        -"
                        + "     2         2m0s   ended 3 times, last with exit code 4 (disk full)");
    }

    @Test
    void theLastRestartIsExplained() {
        assertThat(status(Snapshots.of(3).pod(1, pod -> Snapshots.ended(pod, 137, "OOMKilled", 1)))
                        .table(Snapshots.NOW))
                .contains(
                        "follows myzk-zookeeper-2 as voter in epoch 1; restarted 2m0s ago after exit code 137 (killed,"
                                + " out of memory)");
    }

    @Test
    void noQuorum() {
        StatusReport status = status(Snapshots.of(3).withoutPod(0).withoutPod(1).member(2, Views.looks(3, 3)));

        assertThat(status.exitCode()).isEqualTo(ExitCode.NO_QUORUM);
        assertThat(status.sentence()).isEqualTo("No quorum: 0 of 3 voters serving, 2 needed.");
    }

    @Test
    void membersThatDoNotAnswerInTimeThoughTheirPodsAreReadyAreNoLostQuorum() {
        StatusReport status = status(Snapshots.of(3).silent(1).silent(2));

        assertThat(status.exitCode()).isEqualTo(ExitCode.TOO_LATE);
        assertThat(status.sentence())
                .isEqualTo("2 of 3 members did not answer within 2 s, though their pods are ready (myzk-zookeeper-1,"
                        + " myzk-zookeeper-2): whether there is a quorum is not known; 1 of 3 voters is known to serve,"
                        + " 2 are needed.");
        assertThat(status.toMap())
                .containsEntry("exitCode", ExitCode.TOO_LATE)
                .containsEntry("unheard", List.of("myzk-zookeeper-1", "myzk-zookeeper-2"));
    }

    @Test
    void theLeadersAnswerMayBeTheOneThatIsMissing() {
        StatusReport status = status(Snapshots.of(3).silent(2));

        assertThat(status.exitCode()).isEqualTo(ExitCode.TOO_LATE);
        assertThat(status.sentence())
                .isEqualTo(
                        "1 of 3 members did not answer within 2 s, though its pod is ready (myzk-zookeeper-2): whether"
                                + " there is a quorum is not known; 2 of 3 voters are known to serve, 2 are needed.");
    }

    @Test
    void membersWithoutAnAnswerDoNotCountIfTheyCannotDecide() {
        assertThat(status(Snapshots.of(3).silent(0)).exitCode()).isEqualTo(ExitCode.NO_SPARE);
        assertThat(status(Snapshots.of(3).silent(0).member(1, Views.looks(2, 3)).member(2, Views.looks(3, 3)))
                        .exitCode())
                .isEqualTo(ExitCode.NO_QUORUM);
        assertThat(status(Snapshots.of(3)
                                .silent(0)
                                .silent(1)
                                .pod(0, pod -> Snapshots.waiting(pod, "CrashLoopBackOff", "back-off"))
                                .member(2, Views.looks(3, 3)))
                        .exitCode())
                .isEqualTo(ExitCode.NO_QUORUM);
    }

    @Test
    void notInstalled() {
        StatusReport kept = status(Snapshots.of(3).uninstalled());

        assertThat(kept.exitCode()).isEqualTo(ExitCode.NOT_RUNNING);
        assertThat(kept.table(Snapshots.NOW))
                .isEqualTo("There is no myzk in namespace prod of context admin. Volume claims of an earlier release"
                        + " exist: `install` uses its data again.\n");
        assertThat(status(Snapshots.of(3).uninstalled().withoutClaims()).table(Snapshots.NOW))
                .isEqualTo("There is no myzk in namespace prod of context admin.\n");
    }

    @Test
    void aMemberWithoutDataHasNoLag() {
        MemberReport joining = Views.withZxid(Views.follows(1, 3), "0xffffffffffffffff"); // ZooKeeper's -1

        Map<String, Object> map = status(Snapshots.of(3).member(0, joining)).toMap();

        assertThat(((List<?>) map.get("members")).getFirst().toString())
                .contains("zxid=0xffffffffffffffff")
                .doesNotContain("lag=");
    }

    @Test
    void changesThatHaveNotEnded() {
        assertThat(status(Snapshots.of(3).rolling("uid-0", "uid-2", "gone")).remarks())
                .containsExactly(
                        "A rolling restart started and has not finished; still to be restarted: myzk-zookeeper-0,"
                                + " myzk-zookeeper-2. Run `roll` to continue.");
        assertThat(status(Snapshots.of(3).rolling("gone")).remarks())
                .containsExactly(
                        "A rolling restart started and has not finished; all were restarted, but not all serve yet."
                                + " Run `roll` to continue.");
        assertThat(status(Snapshots.of(3).pod(2, pod -> Snapshots.ofRevision(pod, "rev-0")))
                        .remarks())
                .containsExactly("Not yet of the newest revision: myzk-zookeeper-2; Kubernetes is replacing them.");
        assertThat(status(Snapshots.of(3).release(Snapshots.release("pending-upgrade", 2, "")))
                        .remarks())
                .containsExactly("Its upgrade started at 2026-11-23T11:58:00Z and has not finished.");
    }

    @Test
    void objectsThatWereEditedByHandAreNamed() {
        StatusReport status = status(Snapshots.of(3)
                .edit("Service/myzk-zookeeper", "spec.type", "ClusterIP", "NodePort")
                .edit("Service/myzk-zookeeper", "spec.selector.app", "zookeeper", "other")
                .withoutObject("ConfigMap/myzk-zookeeper"));

        assertThat(status.remarks())
                .containsExactly("2 objects differ from what the release applied: Service/myzk-zookeeper,"
                        + " ConfigMap/myzk-zookeeper; run `doctor` for details.");
        assertThat(status.toMap())
                .containsEntry("edited", List.of("Service/myzk-zookeeper", "ConfigMap/myzk-zookeeper"));
        assertThat(status(Snapshots.of(3).edit("replicas", "3", "2")).remarks())
                .containsExactly(
                        "1 object differs from what the release applied: StatefulSet/myzk-zookeeper; run `doctor` for"
                                + " details.");
    }

    @Test
    void forPrograms() throws IOException {
        Map<String, Object> map =
                JSON.std.mapFrom(JSON.std.asString(status(Snapshots.of(3)).toMap()));

        assertThat(map)
                .containsOnlyKeys(
                        "name",
                        "running",
                        "context",
                        "namespace",
                        "sentence",
                        "remarks",
                        "exitCode",
                        "chart",
                        "revision",
                        "helmStatus",
                        "edited",
                        "leader",
                        "voters",
                        "serving",
                        "majority",
                        "canLose",
                        "observers",
                        "observing",
                        "wanted",
                        "minAvailable",
                        "disruptionsAllowed",
                        "members")
                .containsEntry("leader", pod(2))
                .containsEntry("canLose", 1)
                .containsEntry("exitCode", 0);
        assertThat((Map<?, ?>) ((List<?>) map.get("members")).getFirst())
                .extracting(Object::toString)
                .asString()
                .isEqualTo(
                        "{name=myzk-zookeeper-0, id=1, ready=true, role=follower, epoch=1, zxid=0x100000003,"
                                + " configVersion=0x100000000, ensemble=00000000000000f1, connections=2, reason=follows"
                                + " myzk-zookeeper-2 as voter in epoch 1, lag=0, diskUsedPercent=13, leaving=false, node=node1, restarts=0, since=2026-11-23T11:58:00Z}");
    }
}
