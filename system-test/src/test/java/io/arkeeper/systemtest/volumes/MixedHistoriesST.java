package io.arkeeper.systemtest.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.ServerRole;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.systemtest.harness.Children;
import io.arkeeper.systemtest.harness.LocalShell;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.TestRelease;
import io.arkeeper.systemtest.harness.ZnodeDump;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Histories in which members disagree about their configuration or their ensemble, and must all serve again. */
@Tag("long")
final class MixedHistoriesST {

    private static final String FIRST = "zk-zookeeper-0";
    private static final String SECOND = "zk-zookeeper-1";
    private static final String THIRD = "zk-zookeeper-2";
    private static final List<String> OTHERS = List.of(SECOND, THIRD);

    @TempDir
    private Path root;

    private LocalShell shell;
    private TestEnsemble ensemble;

    private void start(int servers) {
        shell = new LocalShell(root);
        ensemble = TestEnsemble.started(shell.instanceDirectory("zk").root(), servers, 3);
        ensemble.pods().publish(TestRelease.SUBNET);
    }

    @AfterEach
    void stop() {
        ensemble.close();
    }

    /** The empty member calls only the voters of its configuration, and that is itself. */
    @Test
    void anEmptyVoterFindsAnEnsembleThatWasRecoveredFromARemovedMember() throws Exception {
        start(3);
        ZnodeDump written = write("/written");
        ensemble.scale(1);
        ensemble.awaitVoters(1);
        ensemble.stop(FIRST);
        ensemble.wipe(FIRST);
        ensemble.scale(3);
        ensemble.pods().start(FIRST);
        ensemble.awaitReason(FIRST, "no leader can be elected");

        shell.run("arkeeper recover zk --timeout 90");

        ensemble.assertAllServe(written);
    }

    @Test
    void recoverHelpsIfAProposedConfigurationHasLostItsMajority() throws Exception {
        start(3);
        ZnodeDump written = write("/written");
        EnsembleConfig committed = config(THIRD);
        ensemble.stopAll();
        EnsembleConfig proposed = committed.without(MemberId.ofOrdinal(1)).atVersion(committed.version() + 1);
        Files.writeString(
                ensemble.pods().data(THIRD).resolve("conf/zoo.cfg.dynamic.next"),
                proposed.text() + "version=" + proposed.versionText());
        ensemble.wipe(FIRST);
        ensemble.pods().start();
        ensemble.awaitReason(THIRD, "arkeeper recover");
        ensemble.awaitReason(SECOND, "looking for a leader");
        ensemble.awaitReason(FIRST, "looking for a leader");

        shell.run("arkeeper recover zk --timeout 90");

        ensemble.assertAllServe(written);
    }

    /** Its version is the higher one, so ZooKeeper would spread it to the member with data. */
    @Test
    void emptyMembersGiveUpTheConfigurationOfAnEarlierEnsemble() throws Exception {
        start(1);
        ensemble.scale(3);
        OTHERS.forEach(ensemble.pods()::start);
        ensemble.awaitVoters(3);
        ensemble.stopAll();
        for (String pod : OTHERS) {
            ensemble.wipe(pod);
        }
        ensemble.pods().start();
        OTHERS.forEach(pod -> ensemble.awaitReason(pod, "no leader can be elected"));
        ZnodeDump written = replaceByAnEnsembleOfTheFirst();
        ensemble.stop(FIRST);

        ensemble.scale(3);
        OTHERS.forEach(ensemble.pods()::start);
        OTHERS.forEach(pod -> ensemble.awaitReason(pod, "no leader can be elected"));
        ensemble.pods().start(FIRST);

        ensemble.assertAllServe(written);
        ensemble.stop(SECOND);
        ensemble.pods().start(SECOND);
        ensemble.assertAllServe(written);
    }

    @Test
    void ofTwoEnsemblesThatServeTheSmallerOneStopsAndKeepsItsData() throws Exception {
        start(3);
        ZnodeDump written = write("/written");
        replaceByAnEnsembleOfTheFirst();
        ensemble.scale(3);
        ensemble.pods().pause(FIRST);
        OTHERS.forEach(ensemble.pods()::start);
        ensemble.awaitStart(OTHERS);

        ensemble.pods().resume(FIRST);
        ensemble.awaitReason(FIRST, "only one may serve");

        assertThat(ensemble.pods().data(FIRST).resolve("set-aside")).doesNotExist();
        shell.run("arkeeper member resync %s zk --timeout 90".formatted(FIRST));
        ensemble.assertAllServe(written);
    }

    /** A configuration's version is the zxid of its change, so in an earlier epoch no later change would count. */
    @Test
    void anOldVolumeThatTakesANewerConfigurationLeadsInALaterEpoch() throws Exception {
        start(3);
        ensemble.stop(FIRST);
        ensemble.copyVolume(FIRST);
        ensemble.pods().start(FIRST);
        ensemble.awaitVoters(3);
        for (int election = 0; election < 3; election++) {
            ensemble.loseLeader();
        }
        ensemble.scale(1);
        ensemble.awaitVoters(1);
        long epochOfConfig = Zxid.epoch(config(FIRST).version());
        ensemble.stop(FIRST);
        ensemble.putBackVolume(FIRST);
        ensemble.recordFile().delete();

        ensemble.pods().start(FIRST);

        ensemble.awaitRole(FIRST, ServerRole.LEADER);
        assertThat(ensemble.member(FIRST).requiredNumber("epoch")).isGreaterThan(epochOfConfig);
    }

    @Test
    void aMemberStopsWaitingOnceTheOtherEnsembleIsScaledAway() throws Exception {
        start(3);
        replaceByAnEnsembleOfTheFirst();
        ensemble.scale(3);
        ensemble.stop(FIRST);
        OTHERS.forEach(ensemble.pods()::start);
        ensemble.awaitStart(OTHERS);
        ensemble.pods().start(FIRST);
        ensemble.awaitReason(FIRST, "only one may serve");

        ensemble.scale(1);
        OTHERS.forEach(pod -> ensemble.pods().kill(pod, false));

        ensemble.awaitRole(FIRST, ServerRole.LEADER);
    }

    @Test
    void undoingAScaleUpWithAnOldVolumeNeedsConsentToTheLoss() throws Exception {
        start(1);
        ensemble.stop(FIRST);
        ensemble.copyVolume(FIRST);
        ensemble.scale(3);
        ensemble.pods().start();
        ensemble.awaitVoters(3);
        write("/written");
        ensemble.awaitRecord(Children.lastZxid(ensemble.clientsOf(FIRST), "/written"));
        ensemble.stopAll();
        ensemble.putBackVolume(FIRST);

        ensemble.pods().start(FIRST);

        ensemble.awaitReason(FIRST, "behind the ensemble's record");
        assertThat(shell.run(ExitCode.BAD_INPUT, "arkeeper recover zk --lost %s --lost %s".formatted(SECOND, THIRD)))
                .contains("--accept-loss");
    }

    private ZnodeDump replaceByAnEnsembleOfTheFirst() throws Exception {
        ensemble.stopAll();
        ensemble.wipe(FIRST);
        ensemble.scale(1);
        ensemble.pods().start(FIRST);
        ensemble.awaitRole(FIRST, ServerRole.LEADER);
        return write("/of-the-first");
    }

    private EnsembleConfig config(String pod) {
        return ensemble.ask(pod).flatMap(MemberReport::config).orElseThrow();
    }

    private ZnodeDump write(String parent) throws Exception {
        Children.create(ensemble.clientsOf(FIRST), parent, 20);
        for (String pod : ensemble.running()) {
            assertThat(Children.at(ensemble.clientsOf(pod), parent)).isEqualTo(20);
        }
        return ZnodeDump.of(ensemble.clientsOf(FIRST));
    }
}
