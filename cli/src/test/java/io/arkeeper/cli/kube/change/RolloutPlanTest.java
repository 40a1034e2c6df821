package io.arkeeper.cli.kube.change;

import static io.arkeeper.cli.testing.Snapshots.pod;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.kube.objects.PodView;
import io.arkeeper.cli.kube.objects.StatefulSetView;
import io.arkeeper.cli.kube.release.RenderedManifest;
import io.arkeeper.cli.kube.state.RollPlan.Done;
import io.arkeeper.cli.kube.state.RollPlan.Restart;
import io.arkeeper.cli.kube.state.RollPlan.Step;
import io.arkeeper.cli.kube.state.RollPlan.Wait;
import io.arkeeper.cli.testing.Snapshots;
import io.arkeeper.cli.testing.Views;
import io.arkeeper.core.Cause;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RolloutPlanTest {

    private static final List<String> DOWNWARDS = List.of(pod(2), pod(1), pod(0));

    private static Snapshots outdated(int servers, int... ordinals) {
        Snapshots ensemble = Snapshots.of(servers);
        for (int ordinal : ordinals) {
            ensemble.pod(ordinal, pod -> Snapshots.ofRevision(pod, "rev-0"));
        }
        return ensemble;
    }

    private static Snapshots firstPending(Snapshots ensemble) {
        return ensemble.silent(0).pod(0, pod -> Snapshots.unschedulable(pod, "node1 is cordoned"));
    }

    private static Step next(Snapshots ensemble, boolean isSteady, String... stopped) {
        return new RolloutPlan(ensemble.take()).next(Set.of(stopped), isSteady);
    }

    private static VoterRestarts restarts(Snapshots ensemble, String strategy) {
        return restarts(ensemble, "{}", strategy);
    }

    private static VoterRestarts restarts(Snapshots ensemble, String before, String after) {
        return VoterRestarts.of(ensemble.take(), set(before), set(after).orElseThrow(), DOWNWARDS);
    }

    private static Optional<StatefulSetView> set(String strategy) {
        return RenderedManifest.of("""
                kind: StatefulSet
                metadata: {name: myzk-zookeeper}
                spec: {replicas: 3, updateStrategy: %s, template: {spec: {containers: [{name: zookeeper}]}}}
                """.formatted(strategy)).statefulSet();
    }

    @Test
    void kubernetesKeepsTheRolloutWhereItsOrderIsSafe() {
        assertThat(List.of(
                        restarts(Snapshots.of(3), "{}"),
                        restarts(Snapshots.of(3).withoutPod(2), "{}")))
                .containsOnly(new VoterRestarts(DOWNWARDS, false, false));
    }

    @Test
    void aPendingPodIsReplacedFirst_andNoOtherUntilItServes() {
        Snapshots before = firstPending(Snapshots.of(3));
        VoterRestarts restarts = restarts(before, "{}");

        assertThat(restarts).isEqualTo(new VoterRestarts(DOWNWARDS.reversed(), true, false));
        assertThat(RestartCheck.obstacle(before.take(), restarts)).isEmpty();
        assertThat(next(firstPending(outdated(3, 0, 1, 2)), false))
                .isEqualTo(new Restart(pod(0), "which does not serve"));
        assertThat(next(firstPending(outdated(3, 1, 2)), true))
                .isEqualTo(
                        new Wait("myzk-zookeeper-1 is not restarted yet: without myzk-zookeeper-1, only 1 of 3 voters"
                                + " would serve, which is no quorum"));
        assertThat(next(outdated(3, 1, 2), false)).isEqualTo(new Restart(pod(1), "a follower"));
        assertThat(next(outdated(3, 2), false)).isEqualTo(new Restart(pod(2), "the leader, last of all"));
        assertThat(next(outdated(3), false)).isEqualTo(new Done());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aVoterThatRefusesClientsCountsForTheQuorum_andTheCommandDoesNotWaitUntilItIsReady(int ordinal) {
        Snapshots before = Snapshots.of(3).refusingClients(pod(ordinal));
        VoterRestarts restarts = restarts(before, "{}");

        assertThat(restarts).isEqualTo(new VoterRestarts(List.of(pod(1), pod(0), pod(2)), true, false));
        assertThat(RestartCheck.obstacle(before.take(), restarts)).isEmpty();
        assertThat(next(outdated(3, 0, 1, 2).refusingClients(pod(ordinal)), false))
                .isEqualTo(new Restart(pod(1), "a follower"));
        assertThat(next(outdated(3, 0, 2).refusingClients(pod(ordinal)), false, pod(1)))
                .isEqualTo(new Restart(pod(0), "a follower"));
        assertThat(next(outdated(3, 2).refusingClients(pod(ordinal)), false, pod(1), pod(0)))
                .isEqualTo(new Restart(pod(2), "the leader, last of all"));
        assertThat(before.take().isSettled()).isTrue();
    }

    @Test
    void aVoterThatRefusesClientsIsNotRestartedIfTheQuorumNeedsIt() {
        assertThat(next(firstPending(outdated(3, 1)).refusingClients(pod(1)), true))
                .isInstanceOf(Wait.class);
    }

    @Test
    void aRolloutIsTakenOverIfAReplacedVoterRefusesClients() {
        assertThat(new RolloutPlan(outdated(5, 0).refusingClients(pod(4)).take()).needsTakeOver())
                .isTrue();
        assertThat(new RolloutPlan(outdated(5).refusingClients(pod(4)).take()).needsTakeOver())
                .isFalse();
    }

    @Test
    void theCommandReplacesObserversOnlyWhileKubernetesWaitsForOneThatRefusesClients() {
        Snapshots ensemble = Snapshots.of(3).observed(3).outdatedObserver(0).outdatedObserver(1);
        assertThat(new RolloutPlan(ensemble.take()).blockedObserver()).isEmpty();

        ensemble.refusingClients(Snapshots.observer(2));

        assertThat(new RolloutPlan(ensemble.take()).blockedObserver().map(PodView::name))
                .contains(Snapshots.observer(1));
    }

    @Test
    void theUsersStrategyStays_andAPartitionThatWouldCostTheQuorumIsRefused() {
        Snapshots ensemble = firstPending(Snapshots.of(3));

        assertThat(restarts(ensemble, "{type: OnDelete}")).isEqualTo(new VoterRestarts(List.of(), false, true));
        assertThat(RestartCheck.obstacle(ensemble.take(), restarts(ensemble, "{rollingUpdate: {partition: 1}}")))
                .isPresent();
    }

    @Test
    void aPartitionFromKubectlStays_andOneFromTheValuesGoesWithThem() {
        Snapshots ensemble = firstPending(Snapshots.of(3)).partition(2);

        assertThat(restarts(ensemble, "{rollingUpdate: {}}", "{rollingUpdate: {}}"))
                .isEqualTo(new VoterRestarts(List.of(pod(2)), false, true));
        assertThat(restarts(ensemble, "{rollingUpdate: {partition: 2}}", "{rollingUpdate: {}}"))
                .isEqualTo(new VoterRestarts(DOWNWARDS.reversed(), true, false));
    }

    @Test
    void aRolloutWithAPartitionIsNotTakenOver() {
        assertThat(new RolloutPlan(firstPending(outdated(3, 0, 1)).partition(2).take()).needsTakeOver())
                .isFalse();
    }

    @Test
    void aPodBelowThePartitionIsNotDeleted_becauseItWouldReturnUnchanged() {
        Snapshots ensemble = firstPending(outdated(3, 0, 1));

        assertThat(ensemble.take().stuck()).hasSize(1);
        assertThat(ensemble.partition(1).take().stuck()).isEmpty();
    }

    @Test
    void aPodOnADeadNodeIsNotCountedOn() {
        Snapshots three = Snapshots.of(3).silent(0).pod(0, Snapshots::onDeadNode);

        assertThat(RestartCheck.obstacle(three.take(), restarts(three, "{}"))).isPresent();
        assertThat(next(outdated(5, 0, 1).silent(0).pod(0, Snapshots::onDeadNode), true))
                .isEqualTo(new Restart(pod(1), "a follower"));
    }

    @Test
    void fiveVotersGoOnWithoutOne_unlessTheUpgradeMayBeWhyItIsDown() {
        Snapshots ensemble = firstPending(outdated(5, 1, 2, 3, 4));
        Snapshots noImage = outdated(5, 1, 2, 3, 4).silent(0).pod(0, pod -> Snapshots.waiting(pod, "ErrImagePull", ""));

        assertThat(next(ensemble, true)).isEqualTo(new Restart(pod(3), "a follower"));
        assertThat(List.of(next(ensemble, false), next(ensemble, true, pod(0)), next(noImage, true)))
                .containsOnly(new Wait("myzk-zookeeper-3 is not restarted yet: myzk-zookeeper-0 does not serve yet"));
    }

    @Test
    void aCrashLoopOfTheNewRevisionAlsoCountsBetweenTwoCrashes() {
        Snapshots ensemble = outdated(5, 1, 2, 3, 4).silent(0).pod(0, Snapshots::restarted);

        assertThat(next(ensemble, true)).isInstanceOf(Wait.class);
        assertThat(next(outdated(5, 1, 2, 3, 4).withoutPod(0), true)).isInstanceOf(Wait.class);
    }

    @Test
    void withoutAQuorumMembersAreReplaced_butNotInAnElectionOrARestore_orWithTheirData() {
        Snapshots ensemble = outdated(3, 2).withoutPod(0).withoutPod(1).member(2, Views.looks(3, 3));

        assertThat(next(ensemble, true)).isEqualTo(new Restart(pod(2), "which has no quorum"));
        assertThat(next(ensemble, false)).isInstanceOf(Wait.class);
        assertThat(next(ensemble.member(2, Views.says(3, 3, Cause.RESTORING, "restores")), true))
                .isInstanceOf(Wait.class);
        assertThat(next(ensemble.member(2, Views.looks(3, 3)).withoutClaims(), true))
                .isInstanceOf(Wait.class);
    }

    @Test
    void readyPodsThatDoNotAnswerMayBeAQuorum() {
        assertThat(next(outdated(3, 0, 1, 2).silent(0).silent(1).silent(2), true))
                .isInstanceOf(Wait.class);
    }

    @Test
    void aRolloutIsTakenOverIfAnotherPodStops() {
        assertThat(new RolloutPlan(firstPending(outdated(3, 0, 1)).take()).needsTakeOver())
                .isTrue();
        assertThat(new RolloutPlan(outdated(3, 0, 1)
                                .withoutPod(2)
                                .member(0, Views.looks(1, 3))
                                .take())
                        .needsTakeOver())
                .isFalse();
    }
}
