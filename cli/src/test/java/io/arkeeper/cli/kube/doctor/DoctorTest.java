package io.arkeeper.cli.kube.doctor;

import static io.arkeeper.cli.testing.Snapshots.claim;
import static io.arkeeper.cli.testing.Snapshots.pod;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.arkeeper.cli.ensemble.doctor.Finding;
import io.arkeeper.cli.ensemble.doctor.FindingCode;
import io.arkeeper.cli.ensemble.doctor.MemberAdvice;
import io.arkeeper.cli.ensemble.doctor.Severity;
import io.arkeeper.cli.kube.release.HelmRelease;
import io.arkeeper.cli.testing.Snapshots;
import io.arkeeper.cli.testing.Views;
import io.arkeeper.core.Cause;
import io.arkeeper.core.MemberExit;
import io.arkeeper.core.report.DiskUsage;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.core.report.TlsReport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DoctorTest {

    private static List<Said> examine(Snapshots snapshots) {
        return Said.by(Doctor.examine(snapshots.take()));
    }

    @Test
    void aParkedEnsemble_isNotToldToDeleteItsClaims() {
        Snapshots parked =
                Snapshots.of(3).votersAsked(0).withoutPod(0).withoutPod(1).withoutPod(2);

        assertThat(Doctor.examine(parked.take())).extracting(Finding::code).containsExactly(FindingCode.PARKED);
        assertThat(parked.take().unusedClaims()).isEmpty();
        assertThat(parked.take().sentence()).isEqualTo("myzk is parked at zero members; its volumes keep the data.");
    }

    @Test
    void aHealthyEnsembleNeedsNothing() {
        assertThat(examine(Snapshots.of(3))).isEmpty();
        assertThat(examine(Snapshots.of(1))).isEmpty();
    }

    @Test
    void findingsHaveACodeAndAPod_andTheMostUrgentComesFirst() {
        Snapshots oneDown = Snapshots.of(3)
                .member(1, Views.afterApplyFailure(Views.follows(2, 3)))
                .withoutPod(0);

        assertThat(Doctor.examine(oneDown.take()))
                .extracting(Finding::code, Finding::severity, Finding::pod)
                .containsExactly(
                        tuple(FindingCode.APPLY_FAILED, Severity.CRITICAL, Optional.of("myzk-zookeeper-1")),
                        tuple(FindingCode.POD_ABSENT, Severity.WARNING, Optional.of("myzk-zookeeper-0")));
    }

    @Test
    void withoutAQuorumItsCausesAreCritical_andComeBeforeIt() {
        assertThat(Doctor.examine(Snapshots.of(3)
                        .withoutPod(0)
                        .withoutPod(2)
                        .member(1, Views.looks(2, 3))
                        .take()))
                .allMatch(finding -> finding.severity() == Severity.CRITICAL)
                .extracting(Finding::code)
                .containsExactly(
                        FindingCode.POD_ABSENT,
                        FindingCode.MEMBER_NOT_SERVING,
                        FindingCode.POD_ABSENT,
                        FindingCode.NO_QUORUM);
    }

    @Test
    void aPodWithoutRoom() {
        assertThat(examine(Snapshots.of(3)
                        .silent(0)
                        .pod(0, pod -> Snapshots.unschedulable(pod, "0/3 nodes: 3 Insufficient memory."))))
                .containsExactly(new Said(
                        "myzk-zookeeper-0: no node can run it: 0/3 nodes: 3 Insufficient memory.",
                        "no node has enough free memory: lower resources.requests.memory and heap, or add a node"));
    }

    @Test
    void anImageThatIsNotThere() {
        assertThat(examine(Snapshots.of(3).silent(0).pod(0, pod -> Snapshots.waiting(pod, "ErrImagePull", "not found")))
                        .getFirst())
                .isEqualTo(new Said(
                        "myzk-zookeeper-0: the image arkeeper/zookeeper:3.9.6-0.1.0 cannot be pulled: not found.",
                        "check image.registry, image.repository and image.tag, the pull secret, and whether the node"
                                + " reaches the registry; or load the image onto the nodes"));
    }

    @Test
    void lostQuorumNamesTheMissingMembers() {
        List<Said> findings =
                examine(Snapshots.of(3).withoutPod(0).withoutPod(2).member(1, Views.looks(2, 3)));

        assertThat(findings)
                .contains(new Said(
                        "No quorum: 0 of 3 voters serve, 2 are needed; not serving: myzk-zookeeper-0,"
                                + " myzk-zookeeper-1, myzk-zookeeper-2.",
                        "fix the members above, any 2 of them, and keep their volumes; no write is"
                                + " accepted without a majority"));
    }

    @Test
    void membersThatDoNotAnswerInTimeMayHaveAQuorum() {
        assertThat(examine(Snapshots.of(3).silent(0).silent(1)))
                .contains(
                        new Said(
                                "2 of 3 members did not answer within 2 s, though their pods are ready"
                                        + " (myzk-zookeeper-0,"
                                        + " myzk-zookeeper-1): whether there is a quorum is not known; 1 of 3 voters"
                                        + " is known to"
                                        + " serve, 2 are needed.",
                                "check the load of these pods and of their nodes, and whether `kubectl port-forward` reaches them"))
                .extracting(Said::sentence)
                .noneMatch(sentence -> sentence.startsWith("No quorum"));
    }

    private static String adviceOn(FindingCode code, Snapshots ensemble) {
        return Doctor.examine(ensemble.take()).stream()
                .filter(finding -> finding.code() == code)
                .findFirst()
                .orElseThrow()
                .advice();
    }

    private static Snapshots exited(int servers, int exitCode) {
        return Snapshots.of(servers)
                .silent(0)
                .pod(0, pod -> Snapshots.waiting(Snapshots.ended(pod, exitCode, "Error", 3), "CrashLoopBackOff", ""));
    }

    @Test
    void deletedFilesAreNoReasonToCheckTheDisk() {
        assertThat(adviceAfterRepair("files-missing")).startsWith("stop what deletes its files");
        assertThat(adviceAfterRepair("damaged-while-running")).startsWith("check the disk");
    }

    private String adviceAfterRepair(String kind) {
        Map<String, String> repair = Map.of("at", "2026-01-01T00:00:00Z", "kind", kind, "reason", "log.1");
        MemberReport member = Views.with(
                Views.follows(1, 3), "healing", Map.of("enabled", true, "suspect", false, "repairs", List.of(repair)));
        return adviceOn(FindingCode.MEMBER_REPAIRED, Snapshots.of(3).member(0, member));
    }

    private static MemberReport suspect(MemberReport member) {
        return Views.with(member, "healing", Map.of("enabled", true, "suspect", true, "damage", "log.1 at byte 16"));
    }

    @Test
    void aSuspectVolumeIsReplacedOnlyIfTheOthersAreAQuorumWithoutIt() {
        assertThat(adviceOn(FindingCode.DISK_SUSPECT, Snapshots.of(3).member(0, suspect(Views.follows(1, 3)))))
                .contains("delete its volume claims");

        for (Snapshots needed : List.of(
                Snapshots.of(1).member(0, suspect(Views.leads(1, 1))),
                Snapshots.of(3).member(0, suspect(Views.follows(1, 3))).withoutPod(1))) {
            assertThat(adviceOn(FindingCode.DISK_SUSPECT, needed))
                    .contains("keep its volume")
                    .doesNotContain("delete");
            assertThat(adviceOn(FindingCode.FILE_DAMAGED, needed))
                    .contains("before any restart")
                    .doesNotContain("resync");
        }
    }

    @Test
    void aSingleMemberIsNotToldToDropItsData() {
        assertThat(List.of(
                        adviceOn(FindingCode.POD_CRASHING, exited(1, 6)),
                        adviceOn(FindingCode.VOLUME_LOST, Snapshots.of(1).claim(Snapshots.claim(0, "Lost", "5Gi"))),
                        adviceOn(
                                FindingCode.MEMBER_NOT_SERVING,
                                Snapshots.of(1).member(0, Views.says(1, 1, Cause.DATABASE_UNREADABLE, "?"))),
                        adviceOn(
                                FindingCode.MEMBER_NOT_SERVING,
                                Snapshots.of(1).member(0, Views.says(1, 1, Cause.TRANSACTION_FAILED, "?")))))
                .allSatisfy(advice -> assertThat(advice).doesNotContain("resync", "delete"));
    }

    @Test
    void anExitCodeWithSeveralCausesIsNotTakenForOneOfThem() {
        assertThat(adviceOn(FindingCode.POD_CRASHING, exited(3, 3))).doesNotContain("belongs to another member");
        assertThat(adviceOn(FindingCode.POD_CRASHING, exited(3, 5))).contains("I/O error");
    }

    @Test
    void aMemberThatRestartsToAskTheOthersNeedsNoOtherVolume() {
        assertThat(MemberAdvice.afterExit(Optional.of(MemberExit.FOREIGN_DISK), "read its log", true))
                .contains("\"restarts, to\"");
    }

    @Test
    void aDamagedDatabase() {
        assertThat(examine(Snapshots.of(3)
                                .silent(1)
                                .pod(
                                        1,
                                        pod -> Snapshots.waiting(
                                                Snapshots.ended(pod, 6, "Error", 3), "CrashLoopBackOff", "")))
                        .getFirst())
                .isEqualTo(new Said(
                        "myzk-zookeeper-1: ended 4 times, last with exit code 6 (database unreadable).",
                        "its log names the damaged file; while the others have quorum, `arkeeper member"
                                + " resync` syncs it from the leader"));
    }

    @Test
    void aMemberThatWasKilledForItsMemory() {
        assertThat(examine(Snapshots.of(3).pod(0, pod -> Snapshots.ended(pod, 137, "OOMKilled", 1))))
                .containsExactly(
                        new Said(
                                "myzk-zookeeper-0 serves again; it was restarted 1 time, last after exit code 137 (killed, out"
                                        + " of memory).",
                                "raise resources.limits.memory (heap plus 1 GiB; with a backup, twice the heap plus 512 MiB), or lower heap"));
    }

    @Test
    void aNormalStopIsNoFinding_unlessTheKubeletAskedForIt() {
        Snapshots restarted = Snapshots.of(3).pod(0, pod -> Snapshots.ended(pod, 0, "Completed", 1));
        assertThat(examine(restarted)).isEmpty();

        assertThat(examine(restarted.event(
                        "Pod", "myzk-zookeeper-0", "Killing", "Container zookeeper failed liveness probe")))
                .singleElement()
                .asString()
                .contains("last after exit code 0 (a normal stop)");
    }

    @Test
    void aDiskThatIsAlmostFull() {
        MemberReport full = Views.withRoom(Views.follows(1, 3), 5, 100);

        assertThat(examine(Snapshots.of(3).member(0, full)))
                .extracting(Said::sentence)
                .containsExactly("myzk-zookeeper-0: its volume is 95% full.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10 | , but its database and copies take only 10 B | other files fill the disk: delete some, or enlarge the disk itself; a larger `storage` does not help on a disk that is shared, as with local-path or NFS
            80 | ''                                           | make the volume larger with `upgrade --set storage=SIZE` if the storage class allows it
               | ''                                           | make the volume larger with `upgrade --set storage=SIZE` if the storage class allows it; on a disk that is shared, as with local-path or NFS, free space on that disk instead
            """)
    void theAdviceOnAFullDiskDependsOnWhoseFilesFillIt(Long own, String share, String advice) {
        MemberReport full =
                Views.with(Views.follows(1, 3), "disk", new DiskUsage(5, 100, 1, 1, Optional.ofNullable(own)).toMap());

        assertThat(examine(Snapshots.of(3).member(0, full)))
                .containsExactly(new Said(
                        "myzk-zookeeper-0: its volume is 95% full" + share + ".",
                        advice + "; a full volume stops the member"));
    }

    @Test
    void aCertificateThatEndsSoon() {
        TlsReport tls = Views.tls(
                true,
                true,
                Snapshots.NOW.plus(Duration.ofDays(9)),
                Optional.empty(),
                Optional.of("the certificate expires in 9 days, at 2027-01-01T00:00:00Z; renew it"));

        assertThat(examine(Snapshots.of(3).member(0, Views.withTls(Views.follows(1, 3), tls))))
                .extracting(Said::sentence)
                .containsExactly(
                        "myzk-zookeeper-0: the certificate expires in 9 days, at 2027-01-01T00:00:00Z; renew it.");
    }

    @Test
    void aMemberThatHasFailedToApplyATransaction() {
        assertThat(examine(Snapshots.of(3).member(0, Views.afterApplyFailure(Views.follows(1, 3)))))
                .extracting(Said::sentence)
                .containsExactly(
                        "myzk-zookeeper-0: its thread for applying transactions died in transaction 0x100000002 at"
                                + " 1970-01-01T00:00:00Z (NullPointerException).");
    }

    @Test
    void clocksThatAreApart() {
        MemberReport behind = Views.at(Views.follows(1, 3), Snapshots.NOW.minusSeconds(6));

        assertThat(examine(Snapshots.of(3).member(0, behind)))
                .containsExactly(new Said(
                        "The members' clocks are 6 s apart.",
                        "use the same time server on all nodes: certificates and logs depend on these clocks"));
    }

    @Test
    void observersMayShareANodeWithAVoterAndAreWell() {
        assertThat(examine(Snapshots.of(3).observed(2))).isEmpty();
    }

    @Test
    void anObserverThatDoesNotBelongYet() {
        assertThat(examine(Snapshots.of(3).observed(2).member(0, Views.observed(Views.follows(1, 3), 3, 2))))
                .isEmpty();
        assertThat(Doctor.examine(Snapshots.of(3).observed(1).observersAsked(2).take()))
                .extracting(Finding::sentence)
                .contains("3 voters and 2 observers are wanted, 3 vote and 1 observes: no leader reports its next step;"
                        + " without a leader no member can join or leave.");
    }

    @Test
    void whatTheLeaderDoesAboutTheMembership() {
        assertThat(examine(Snapshots.of(3)
                        .votersAsked(1)
                        .pod(2, Snapshots::deleting)
                        .leaderSays("wait", "no longer wanted: myzk-zookeeper-2, kept", "the StatefulSet wants 1")))
                .containsExactly(new Said(
                        "1 voter is wanted, 3 vote: no longer wanted: myzk-zookeeper-2, kept.",
                        "wait while members join or leave; `status --watch` shows the progress"));
    }

    @Test
    void aVolumeOfAnotherEnsemble() {
        String reason = "this volume belongs to ensemble 00000000000000f2, but myzk-zookeeper-2 (serving) belongs to"
                + " 00000000000000f1. If that is the right ensemble, run 'arkeeper member resync myzk-zookeeper-0'";

        assertThat(examine(Snapshots.of(3)
                        .member(
                                0,
                                Views.belongingTo("00000000000000f2", Views.says(1, 3, Cause.OTHER_ENSEMBLE, reason)))))
                .containsExactlyInAnyOrder(
                        new Said(
                                "myzk-zookeeper-0: %s.".formatted(reason),
                                "its volume holds the data of another ensemble, which is not mixed with this one's: if"
                                        + " its data are the wrong ones, `arkeeper member resync"
                                        + " myzk-zookeeper-0 myzk -n prod` moves them aside, once the right ensemble has a quorum;"
                                        + " if they are the right ones, bring back the other volumes of its ensemble, and resync"
                                        + " the members of the wrong one"),
                        new Said(
                                "The volumes belong to different ensembles: myzk-zookeeper-1, myzk-zookeeper-2 of"
                                        + " 00000000000000f1; myzk-zookeeper-0 of 00000000000000f2.",
                                "no member mixes them: those of the ensemble that serves continue, the others wait and"
                                        + " report what they wait for"));
    }

    @Test
    void membersThatShareANode() {
        assertThat(examine(Snapshots.of(3).pod(0, pod -> Snapshots.onNode(pod, "node2"))))
                .containsExactly(new Said(
                        "myzk-zookeeper-0 and myzk-zookeeper-1 share node node2: the loss of that node stops the"
                                + " ensemble.",
                        "add nodes and set antiAffinity=hard"));
    }

    @Test
    void aStatefulSetThatWasEditedByHand() {
        assertThat(examine(Snapshots.of(3).edit("replicas", "3", "2")))
                .extracting(Said::sentence)
                .containsExactly("The StatefulSet was edited by hand: replicas is 2, the release says 3.");
    }

    @Test
    void objectsThatWereEditedOrDeletedByHand() {
        assertThat(examine(Snapshots.of(3)
                        .edit("Service/myzk-zookeeper", "spec.type", "ClusterIP", "NodePort")
                        .withoutObject("ConfigMap/myzk-zookeeper")))
                .containsExactly(
                        new Said(
                                "ConfigMap/myzk-zookeeper was deleted.",
                                "run `upgrade` without values: it creates it again"),
                        new Said(
                                "Service/myzk-zookeeper was edited by hand: spec.type is NodePort, the release says"
                                        + " ClusterIP.",
                                "set it in the values and run `upgrade`, or run `upgrade` without values to undo it"));
    }

    @Test
    void changesThatWereInterrupted() {
        assertThat(examine(Snapshots.of(3).rolling("uid-0", "gone")))
                .containsExactly(new Said(
                        "A rolling restart started and has not finished; still to be restarted: myzk-zookeeper-0.",
                        "run `roll` again to continue"));
        assertThat(examine(Snapshots.of(3).pod(0, pod -> Snapshots.ofRevision(pod, "rev-0"))))
                .extracting(Said::sentence)
                .containsExactly("Not yet of the newest revision: myzk-zookeeper-0.");
        assertThat(examine(Snapshots.of(3).release(Snapshots.release("failed", 1, "quota"))))
                .extracting(Said::sentence)
                .containsExactly("The release has a problem. Its last change failed: quota.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            failed       | 1 | run `upgrade` again with the same values
            failed       | 2 | run `upgrade` again with the same values
            uninstalling | 1 | `uninstall` finishes the removal and keeps the volume claims; `upgrade --take-over` keeps the ensemble
            uninstalling | 5 | `uninstall` finishes the removal and keeps the volume claims; `upgrade --take-over` keeps the ensemble
            """)
    void anEnsembleThatServesMustNotBeInstalledAgain(String status, int revision, String advice) {
        assertThat(examine(Snapshots.of(3).release(Snapshots.release(status, revision, "quota"))))
                .extracting(Said::advice)
                .containsExactly(advice);
    }

    @ParameterizedTest
    @CsvSource({"pending-install, 1", "pending-upgrade, 2", "pending-rollback, 3"})
    void aChangeOfAnotherHelmIsWaitedFor(String status, int revision) {
        assertThat(examine(Snapshots.of(3).release(Snapshots.release(status, revision, "quota"))))
                .extracting(Said::advice)
                .containsExactly(
                        "another Helm may be changing it, which with --wait takes until all pods are ready: wait until"
                                + " it finishes; if it was killed, run `upgrade --take-over` again with the same"
                                + " values");
    }

    @Test
    void onlyAnInstallationOfWhichNoMemberHasEverRunIsCleanedUp() {
        HelmRelease failed = Snapshots.release("failed", 1, "quota");
        Snapshots neverRan = Snapshots.of(1)
                .silent(0)
                .pod(0, pod -> Snapshots.unschedulable(pod, "Insufficient cpu"))
                .release(failed);

        assertThat(examine(neverRan))
                .extracting(Said::advice)
                .contains("run `install` again with the same values: it cleans up, keeps the volume claims and"
                        + " continues");
        assertThat(examine(neverRan.deletingItsClaims()))
                .extracting(Said::advice)
                .contains("run `uninstall`, which asks because it also deletes the volume claims, and then `install`");
    }

    @Test
    void claimsThatNoMemberUses() {
        assertThat(examine(Snapshots.of(3).claim(claim(3, "Bound", "1Gi"))))
                .extracting(Said::sentence)
                .containsExactly("No member uses datadir-myzk-zookeeper-3 any more.");
        assertThat(examine(Snapshots.of(3).uninstalled()))
                .extracting(Said::sentence)
                .containsExactly("Volume claims of an earlier release exist: datadir-myzk-zookeeper-0,"
                        + " datadir-myzk-zookeeper-1, datadir-myzk-zookeeper-2.");
        assertThat(examine(Snapshots.of(3).claim(claim(1, "Lost", "1Gi"))))
                .extracting(Said::sentence)
                .containsExactly("The volume of datadir-myzk-zookeeper-1 is lost.");
    }

    @Test
    void aBudgetThatBlocksEveryDrain() {
        assertThat(examine(Snapshots.of(3).budget(3, 0)))
                .containsExactly(new Said(
                        "The PodDisruptionBudget (minAvailable 3) allows no evictions although all members serve.",
                        "lower minAvailable to 2, so that nodes can be drained"));
    }

    @Test
    void aBudgetThatLetsTheQuorumGo() {
        assertThat(examine(Snapshots.of(5).budget(2, 3)))
                .containsExactly(new Said(
                        "The PodDisruptionBudget (minAvailable 2) allows the eviction of 3 of 5 voters at once, and so"
                                + " the loss of the quorum.",
                        "`arkeeper scale 5` sets the number in the chart too, and the budget with it"));
        assertThat(examine(Snapshots.of(5).budget(3, 2))).isEmpty();
        assertThat(examine(Snapshots.of(3).budget(2, 1))).isEmpty();
    }

    @Test
    void aQuotaThatAllowsNoMorePods() {
        assertThat(examine(Snapshots.of(3)
                                .withoutPod(2)
                                .member(1, Views.leads(2, 3))
                                .event(
                                        "StatefulSet",
                                        "myzk-zookeeper",
                                        "FailedCreate",
                                        "create Pod " + pod(2) + " in StatefulSet failed error: exceeded quota: small"))
                        .getFirst()
                        .advice())
                .isEqualTo("raise the quota of the namespace, or lower resources.requests");
    }
}
