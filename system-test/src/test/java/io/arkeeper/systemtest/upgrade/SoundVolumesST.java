package io.arkeeper.systemtest.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.systemtest.adopt.OldEnsemble;
import io.arkeeper.systemtest.harness.LocalShell;
import io.arkeeper.systemtest.harness.ReleasedMember;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.TestRelease;
import io.arkeeper.systemtest.harness.ZnodeDump;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * No sound volume is refused. Real servers of plain ZooKeeper or of the last release write the volumes; then {@code member check}
 * accepts them, and a member of this build serves the same znodes. {@link StoredDataST} has the volumes of each release.
 */
@Tag("long")
final class SoundVolumesST {

    private static final String QUICK_STARTS = "extraEnv: [{name: JDK_JAVA_OPTIONS, value: '-XX:TieredStopAtLevel=1'}]";

    @TempDir
    private Path root;

    @TempDir
    private Path home;

    private KeptVolumes kept;

    @BeforeEach
    void noVolumesYet() {
        kept = new KeptVolumes(root.resolve("kept"));
    }

    @ParameterizedTest
    @ValueSource(strings = "3.4.14")
    void ofPlainZooKeeper(String version) throws Exception {
        try (OldEnsemble old = new OldEnsemble(root, version, EarlierServers.ALL)) {
            VolumeHistory.SETTINGS.forEach((key, value) -> old.configure(key + "=" + value));
            old.configure("autopurge.purgeInterval=1");
            VolumeHistory history = new VolumeHistory(new EarlierPlainServers(old), kept);
            runAllEvents(history);
            history.restoreOfASnapshot();
        }

        kept.assertNoneIsRefused();
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.5.10", "3.6.4", "3.7.2", "3.8.4", "3.9.3", "3.10.0"})
    void ofLaterPlainZooKeeper(String version) throws Exception {
        ofPlainZooKeeper(version);
    }

    /** The release leaves those notes of this build that it does not know as they were. */
    @Test
    @Tag("internet")
    void afterARollback() throws Exception {
        ReleasedMember member = ReleasedMember.last(home);
        member.upgrade();
        try (TestEnsemble ensemble = ensembleOf(member)) {
            VolumeHistory history = new VolumeHistory(new EarlierMembers(ensemble), kept);
            history.begin();
            history.fullSyncOfAnEmptyVolumeUnderWrites();
            history.truncation(member::rollBack);
            history.fullSync();
            history.purge();

            upgradeAfterAKill(ensemble, member, history.znodes());
        }
        kept.assertNoneIsRefused();
    }

    private static void runAllEvents(VolumeHistory history) throws Exception {
        history.begin();
        history.truncation(() -> {});
        history.emptyEpochs();
        history.fullSync();
        history.fullSyncOfAnEmptyVolumeUnderWrites();
        history.purge();
        history.killOfAllUnderWrites();
    }

    /** With the default ticks, a leader takes a proposal for two seconds after its followers froze. */
    private TestEnsemble ensembleOf(ReleasedMember member) {
        TestRelease release = TestRelease.WITH_DEFAULT_TICKS.with(QUICK_STARTS);
        for (var setting : VolumeHistory.SETTINGS.entrySet()) {
            release = release.with("extraConfig: {%s: %d}".formatted(setting.getKey(), setting.getValue()));
        }
        return TestEnsemble.of(root, release, member.distribution());
    }

    /** Unlike the kept copies, these volumes are unchanged and stay in their ensemble. */
    private static void upgradeAfterAKill(TestEnsemble ensemble, ReleasedMember member, ZnodeDump znodes)
            throws IOException {
        ensemble.names().forEach(ensemble.pods()::kill);
        ensemble.names().forEach(ensemble::awaitEnd);
        member.upgrade();
        new LocalShell(ensemble.pods().directory().root()).run("arkeeper member check volumes/*");
        ensemble.pods().start();
        ensemble.awaitStart(ensemble.names());
        for (String pod : ensemble.names()) {
            assertThat(ZnodeDump.of(ensemble.clientsOf(pod)).differencesFrom(znodes))
                    .as(pod)
                    .isEmpty();
        }
    }
}
