package io.arkeeper.systemtest.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.io.Directories;
import io.arkeeper.core.json.Tree;
import io.arkeeper.systemtest.disk.SmallVolumes;
import io.arkeeper.systemtest.harness.LocalShell;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.TestRelease;
import io.arkeeper.systemtest.harness.ZnodeDump;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The volumes and backups that each release has written open with the members of this build. */
final class StoredDataST {

    private static final String VOLUMES = "volumes";
    private static final String WRITTEN = "/written";

    @TempDir
    private Path root;

    @TempDir
    private Path unpacked;

    static List<String> releases() throws IOException {
        return StoredState.releases();
    }

    @ParameterizedTest
    @MethodSource("releases")
    void threeMembersFindEachZnode_andWriteOn(String release) throws Exception {
        startAndWrite(StoredState.unpack(release, "ensemble", unpacked));
    }

    /** 0.4.0 does not know the notes of later members, and has left them as they were. */
    @Test
    @Tag("long")
    void theSameHoldsAfterARollback() throws Exception {
        startAndWrite(StoredState.unpack("0.4.0", "rolled-back", unpacked));
    }

    private void startAndWrite(StoredState state) throws Exception {
        new LocalShell(state.directory()).run("arkeeper member check volumes/*");
        try (TestEnsemble ensemble = TestEnsemble.of(root, TestRelease.WITH_DEFAULT_TICKS)) {
            putVolumes(state, ensemble);
            ensemble.pods().start();
            ensemble.awaitStart(ensemble.names());
            ensemble.assertAllServe(state.znodes());

            write(ensemble.clients());
            ensemble.assertAllServe(state.znodes().with(WRITTEN));
            assertThat(ensemble.names())
                    .allSatisfy(pod -> assertThat(ensemble.repairLines(pod)).isEmpty());
        }
    }

    @ParameterizedTest
    @Tag("long")
    @MethodSource("releases")
    void noSoundVolumeIsRefused(String release) throws Exception {
        KeptVolumes kept = new KeptVolumes(root);
        for (Path directory :
                Directories.list(StoredState.unpack(release, "single", unpacked).directory())) {
            String name = directory.getFileName().toString();
            ZnodeDump znodes = new StoredState(directory).znodes();
            if (release.equals("0.3.0") && name.equals("compacted")) { // it left no note that the snapshot needs no log
                kept.addWithoutLog(name, directory.resolve("volume"), znodes);
            } else {
                kept.add(name, directory.resolve("volume"), znodes);
            }
        }

        kept.assertNoneIsRefused();
    }

    @ParameterizedTest
    @Tag("long")
    @MethodSource("releases")
    void restoredMembersContinueTheirBackup_andBothOfItsTimelinesRestore(String release) throws Exception {
        StoredState state = StoredState.unpack(release, "restored", unpacked);
        try (LocalShell shell = new LocalShell(root)) {
            continueBackup(state, shell);

            shell.run("arkeeper restore --from %s/backup --at %s".formatted(state.directory(), state.zxid()));
            assertThat(znodesOf(shell).znodes()).containsOnlyKeys("/first", "/before", "/lost");
            shell.run("arkeeper restore --from %s/backup".formatted(state.directory()));
            assertThat(znodesOf(shell).differencesFrom(state.znodes())).isEmpty();
        }
    }

    /** CVE-2026-100300: members of 0.1.0 log the transaction, and never start again. */
    @Test
    @Tag("long")
    void volumesAndBackupsWithAQuotaThatTheirReleaseCannotApplyOpen() throws Exception {
        StoredState state = StoredState.unpack("0.1.0", "quota", unpacked);
        String quotas = "arkeeper zk -- ls /zookeeper/quota";
        try (LocalShell shell = new LocalShell(root)) {
            continueBackup(state, shell);
            assertThat(shell.run(quotas)).contains("zookeeper_limits");
            String history = shell.run("arkeeper history /after -o json 2>/dev/null");
            assertThat(Tree.of("the output", JSON.std.mapFrom(history)).trees("changes"))
                    .map(change -> change.requiredText("path") + " "
                            + change.tree("client").text("address").orElse("-"))
                    .as("0.1.0 recorded no clients")
                    .containsExactly("/after -");

            shell.run("arkeeper restore --from %s/backup --at %s".formatted(state.directory(), state.zxid()));
            assertThat(znodesOf(shell).differencesFrom(state.znodes())).isEmpty();
            assertThat(shell.run(quotas)).contains("zookeeper_limits");
        }
    }

    /** The members get a copy of the backup, because their retention deletes what is older than a few days. */
    private void continueBackup(StoredState state, LocalShell shell) throws Exception {
        state.copy(VOLUMES, shell.instanceDirectory().root().resolve(VOLUMES));
        state.copy("backup", root.resolve("backup"));
        shell.up("");
        assertThat(znodesOf(shell).differencesFrom(state.znodes())).isEmpty();

        write(shell.instance().connectString());
        assertThat(shell.run("arkeeper backup now; arkeeper backup verify --all"))
                .contains("is verified");
    }

    @Test
    @Tag("long")
    void volumesThatTheirReleaseHasFilledWithLogsComeBack() throws Exception {
        StoredState state = StoredState.unpack("0.2.0", "full", unpacked);
        ZnodeDump.Znode acknowledged = state.znodes().znodes().get("/large");
        try (SmallVolumes volumes = new SmallVolumes("48m");
                TestEnsemble ensemble = TestEnsemble.of(root, TestRelease.WITH_DEFAULT_TICKS.with("heap: 256M"))) {
            ensemble.mount(volumes);
            putVolumes(state, ensemble);
            ensemble.names().forEach(pod -> SmallVolumes.fill(ensemble.pods().data(pod), 0));

            ensemble.pods().start();
            ensemble.awaitReady();

            for (String pod : ensemble.names()) {
                ZnodeDump.Znode large =
                        ZnodeDump.of(ensemble.clientsOf(pod)).znodes().get("/large");
                assertThat(large.data()).isEqualTo(acknowledged.data());
                assertThat(large.version()).isBetween(acknowledged.version(), acknowledged.version() + 1);
            }
        }
    }

    private static void putVolumes(StoredState state, TestEnsemble ensemble) throws IOException {
        for (String pod : ensemble.names()) {
            state.copy(VOLUMES + "/datadir-" + pod, ensemble.pods().data(pod));
        }
    }

    private static ZnodeDump znodesOf(LocalShell shell) {
        return ZnodeDump.of(shell.instance().connectString());
    }

    private static void write(String servers) throws Exception {
        try (ZooKeeper client = TestEnsemble.connect(servers)) {
            client.create(WRITTEN, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
    }
}
