package io.arkeeper.systemtest.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.ServerRole;
import io.arkeeper.systemtest.harness.Children;
import io.arkeeper.systemtest.harness.LocalShell;
import io.arkeeper.systemtest.harness.LogSentence;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.TestRelease;
import io.arkeeper.systemtest.harness.ZnodeDump;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An ensemble that once had a single voter never becomes two ensembles. */
final class SplitEnsembleST {

    private static final String FIRST = "zk-zookeeper-0";
    private static final String SECOND = "zk-zookeeper-1";
    private static final String THIRD = "zk-zookeeper-2";
    private static final List<String> OTHERS = List.of(SECOND, THIRD);

    @TempDir
    private Path root;

    /** Without the record, only the second member's volume knows of the removals. */
    @Test
    void removedMembersElectNoLeaderUntilTheOnlyVoterAnswers() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 3, 3)) {
            ZnodeDump written = scaleDownWhileTheThirdIsDown(ensemble);
            ensemble.stop(FIRST);
            ensemble.recordFile().delete();

            ensemble.scale(3);

            assertOthersWaitForTheFirst(ensemble, written);
        }
    }

    @Test
    @Tag("long")
    void removedMembersAlsoWaitWithTheRecord() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 3, 3)) {
            ZnodeDump written = scaleDownWhileTheThirdIsDown(ensemble);
            ensemble.awaitRecord(Children.lastZxid(ensemble.clientsOf(FIRST), "/written"));
            ensemble.stop(FIRST);

            ensemble.scale(3);

            assertOthersWaitForTheFirst(ensemble, written);
        }
    }

    @Test
    @Tag("long")
    void afterKubectlScaleTheFirstMemberJoinsWithAnEmptyVolume() throws Exception {
        try (StatefulSetApi api = new StatefulSetApi(root, 1);
                TestEnsemble ensemble = startOneMember(root, api)) {
            ZnodeDump written = kubectlScaleToThree(ensemble, api);
            ensemble.stop(FIRST);
            ensemble.wipe(FIRST);

            ensemble.pods().start(FIRST);

            ensemble.assertAllServe(written);
        }
    }

    /** Without the record, only the StatefulSet shows that there are other members. */
    @Test
    @Tag("long")
    void afterKubectlScaleAnEmptyFirstMemberWaitsForTheOthers() throws Exception {
        try (StatefulSetApi api = new StatefulSetApi(root, 1);
                TestEnsemble ensemble = startOneMember(root, api)) {
            ZnodeDump written = kubectlScaleToThree(ensemble, api);
            ensemble.stopAll();
            ensemble.wipe(FIRST);
            ensemble.recordFile().delete();

            ensemble.pods().start(FIRST);
            ensemble.assertNoneServes(List.of(FIRST));
            OTHERS.forEach(ensemble.pods()::start);

            ensemble.assertAllServe(written);
        }
    }

    /** The first member can learn of the others from nowhere, so it forms a new ensemble. An administrator must then choose. */
    @Test
    @Tag("long")
    void votersKeepTheirDataBesideANewEnsembleOfTheFirstMember() throws Exception {
        LocalShell shell = new LocalShell(root);
        Path instance = shell.instanceDirectory("zk").root();
        try (StatefulSetApi api = new StatefulSetApi(instance, 1);
                TestEnsemble ensemble = startOneMember(instance, api)) {
            ensemble.pods().publish(TestRelease.SUBNET);
            ZnodeDump written = kubectlScaleToThree(ensemble, api);
            ensemble.stopAll();
            ensemble.wipe(FIRST);
            ensemble.recordFile().delete();
            api.setAvailable(false);
            ensemble.pods().start(FIRST);
            ensemble.awaitRole(FIRST, ServerRole.LEADER);

            ensemble.pods().start(SECOND);
            ensemble.assertNoneServes(List.of(SECOND));
            ensemble.pods().start(THIRD);
            ensemble.assertNoneServes(OTHERS);
            OTHERS.forEach(pod -> ensemble.awaitReason(pod, "arkeeper member resync"));
            api.setAvailable(true);
            shell.run("arkeeper member resync %s zk --timeout 60".formatted(FIRST));

            ensemble.assertAllServe(written);
        }
    }

    @Test
    @Tag("long")
    void aVolumeFromBeforeAScaleUpTakesTheNewerConfigurationAtItsStart() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 1, 3)) {
            ZnodeDump written = copyTheFirstVolumeAndScaleUp(ensemble);
            ensemble.stop(FIRST);
            ensemble.putBackVolume(FIRST);
            int before = ensemble.log(FIRST).length();

            ensemble.pods().start(FIRST);

            ensemble.assertAllServe(written);
            assertThat(ensemble.log(FIRST).substring(before))
                    .doesNotContain(LogSentence.STATE_CHANGED.text() + "leading");
        }
    }

    /** It uses an epoch again while it leads alone, so its zxids do not show that its writes are not those of the others. */
    @Test
    @Tag("long")
    void aVolumeFromBeforeAScaleUpTakesTheNewerConfigurationWhileItLeads() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 1, 3)) {
            ZnodeDump written = copyTheFirstVolumeAndScaleUp(ensemble);
            ensemble.stopAll();
            ensemble.putBackVolume(FIRST);
            ensemble.recordFile().delete();
            ensemble.pods().start(FIRST);
            ensemble.awaitRole(FIRST, ServerRole.LEADER);
            Children.create(ensemble.clientsOf(FIRST), "/alone", 5);

            OTHERS.forEach(ensemble.pods()::start);

            ensemble.assertAllServe(written);
        }
    }

    private static ZnodeDump scaleDownWhileTheThirdIsDown(TestEnsemble ensemble) throws Exception {
        ensemble.awaitVoters(3);
        ensemble.stop(THIRD);
        ensemble.leader();
        ensemble.scale(1);
        ensemble.stopBeyond(1);
        ensemble.awaitVoters(1);
        return write(ensemble);
    }

    private static void assertOthersWaitForTheFirst(TestEnsemble ensemble, ZnodeDump written) {
        OTHERS.forEach(ensemble.pods()::start);
        ensemble.assertNoneServes(OTHERS);
        ensemble.pods().start(FIRST);
        ensemble.assertAllServe(written);
    }

    private static TestEnsemble startOneMember(Path instance, StatefulSetApi api) {
        return TestEnsemble.started(instance, 1, TestRelease.of(3).with(api.values()));
    }

    /** The ConfigMap keeps {@code servers=1}. */
    private static ZnodeDump kubectlScaleToThree(TestEnsemble ensemble, StatefulSetApi api) throws Exception {
        api.scale(3);
        OTHERS.forEach(ensemble.pods()::start);
        ensemble.awaitVoters(3);
        return write(ensemble);
    }

    private static ZnodeDump copyTheFirstVolumeAndScaleUp(TestEnsemble ensemble) throws Exception {
        Children.create(ensemble.clientsOf(FIRST), "/copied", 5);
        ensemble.stop(FIRST);
        ensemble.copyVolume(FIRST);
        ensemble.scale(3);
        ensemble.pods().start();
        ensemble.awaitVoters(3);
        return write(ensemble);
    }

    /** Returns all znodes, once each running member has them. */
    private static ZnodeDump write(TestEnsemble ensemble) throws Exception {
        Children.create(ensemble.clientsOf(FIRST), "/written", 100);
        for (String pod : ensemble.running()) {
            assertThat(Children.at(ensemble.clientsOf(pod), "/written")).isEqualTo(100);
        }
        return ZnodeDump.of(ensemble.clientsOf(FIRST));
    }
}
