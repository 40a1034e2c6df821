package io.arkeeper.systemtest.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.io.Directories;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.systemtest.adopt.OldEnsemble;
import io.arkeeper.systemtest.bench.Znodes;
import io.arkeeper.systemtest.disk.SmallVolumes;
import io.arkeeper.systemtest.harness.LocalShell;
import io.arkeeper.systemtest.harness.ReleasedMember;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.TestRelease;
import io.arkeeper.systemtest.harness.ZnodeDump;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * No sound volume is refused. Real servers of earlier versions write the volumes; then {@code member check} accepts them, and
 * a member of this build serves the same znodes. Tests with a release fetch its libraries.
 */
final class SoundVolumesST {

    private static final String FIRST = "5bb5195";
    private static final String V0_1_0 = "a0b1b765"; // the first with a backup
    private static final String V0_2_0 = "15475cf4";
    private static final String V0_3_0 = "6bf0658b"; // the first with compaction
    private static final String V0_4_0 = "c8e06c98";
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
    @Tag("long")
    @ValueSource(strings = {"3.5.10", "3.6.4", "3.7.2", "3.8.4", "3.9.3", "3.10.0"})
    void ofLaterPlainZooKeeper(String version) throws Exception {
        ofPlainZooKeeper(version);
    }

    @ParameterizedTest
    @Tag("long")
    @Tag("internet")
    @ValueSource(strings = {FIRST, V0_1_0, V0_2_0, V0_3_0, V0_4_0})
    void ofARelease(String commit) throws Exception {
        ReleasedMember member = ReleasedMember.of(commit, home);
        try (TestEnsemble ensemble = ensembleOf(member)) {
            VolumeHistory history = new VolumeHistory(new EarlierMembers(ensemble), kept);
            runAllEvents(history);

            upgradeAfterAKill(ensemble, member, history.znodes());
        }
        kept.assertNoneIsRefused();
    }

    /** The release does not know the notes of this build, and leaves them as they were. */
    @Test
    @Tag("internet")
    void afterARollback() throws Exception {
        ReleasedMember member = ReleasedMember.of(V0_4_0, home);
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

    @ParameterizedTest
    @Tag("long")
    @Tag("internet")
    @ValueSource(strings = {V0_3_0, V0_4_0})
    void afterACompaction(String commit) throws Exception {
        ReleasedMember member = ReleasedMember.of(commit, home);
        try (SmallVolumes volumes = new SmallVolumes("48m");
                TestEnsemble ensemble = TestEnsemble.of(root, TestRelease.of(1), member.distribution())) {
            String pod = ensemble.pod(0);
            Path volume = ensemble.pods().data(pod);
            mount(volumes, volume);
            EarlierMembers alone = new EarlierMembers(ensemble);
            alone.start(List.of(0));
            try (ZooKeeper client = TestEnsemble.connect(ensemble.clients())) {
                Znodes.create(client, 20, 3000); // too little for a snapshot, behind which logs could be deleted
            }
            ZnodeDump znodes = ZnodeDump.of(ensemble.clients());
            alone.kill(List.of(0));

            SmallVolumes.fill(volume, 4 << 20);
            alone.start(List.of(0));
            assertThat(ensemble.log(pod)).contains("replaced its snapshots and logs with one snapshot");
            alone.kill(List.of(0));
            SmallVolumes.free(volume);
            if (commit.equals(V0_3_0)) { // its compaction leaves no note that the snapshot needs no log
                kept.addWithoutLog("compacted", volume, znodes);
            } else {
                kept.add("compacted", volume, znodes);
            }

            alone.start(List.of(0));
            create(ensemble.clients(), "/after");
            upgradeAfterAKill(ensemble, member, znodes.with("/after"));
        }
        kept.assertNoneIsRefused();
    }

    @ParameterizedTest
    @Tag("long")
    @Tag("internet")
    @ValueSource(strings = {V0_1_0, V0_2_0, V0_3_0, V0_4_0})
    void afterARestore(String commit) throws Exception {
        ReleasedMember member = ReleasedMember.of(commit, home);
        try (LocalShell shell = new LocalShell(root, home)) {
            shell.up("");
            String servers = shell.instance().connectString();
            awaitArchived(shell, create(servers, "/first")); // the backup has no earlier moment than its first snapshot
            long moment = create(servers, "/before");
            ZnodeDump restored = ZnodeDump.of(servers);
            long lost = create(servers, "/lost");
            awaitArchived(shell, lost);

            shell.run("arkeeper restore --at " + Zxid.text(moment));
            keepAll("restored", shell, restored);
            shell.up("");
            assertThat(Zxid.epoch(create(servers, "/after"))).isGreaterThan(Zxid.epoch(lost) + 1000);
            keepAll("writes-after-restore", shell, restored.with("/after"));

            member.upgrade();
            shell.up("");
            assertThat(ZnodeDump.of(servers).differencesFrom(restored.with("/after")))
                    .isEmpty();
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

    private static void awaitArchived(LocalShell shell, long zxid) {
        await("the backup")
                .atMost(LocalShell.TIMEOUT)
                .until(() -> shell.leader()
                        .flatMap(MemberReport::backup)
                        .filter(backup -> backup.hasArchived(zxid))
                        .isPresent());
    }

    /** A member that shuts down cleanly has logged all that it has applied. */
    private void keepAll(String name, LocalShell shell, ZnodeDump znodes) throws IOException {
        shell.run("arkeeper down");
        for (Path volume : Directories.list(root.resolve("arkeeper/myzk/volumes"))) {
            kept.add(name, volume, znodes);
        }
    }

    /** Returns its zxid. */
    private static long create(String servers, String path) throws Exception {
        try (ZooKeeper client = TestEnsemble.connect(servers)) {
            client.create(path, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            return client.exists(path, false).getCzxid();
        }
    }

    private static void mount(SmallVolumes volumes, Path volume) {
        try {
            volumes.mount(volume);
        } catch (IOException e) {
            Assumptions.abort("SKIPPED: a full volume needs the permission to mount: " + e.getMessage());
        }
    }
}
