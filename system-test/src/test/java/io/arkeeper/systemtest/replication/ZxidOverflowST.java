package io.arkeeper.systemtest.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.tools.attach.VirtualMachine;
import io.arkeeper.cli.local.PodStatus;
import io.arkeeper.cli.local.release.ReleaseReader;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.systemtest.harness.CheckedWrites;
import io.arkeeper.systemtest.harness.LocalShell;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.TestRelease;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The counter of the zxid has 32 bits, and a new epoch must begin before it overflows. */
@Tag("long")
final class ZxidOverflowST {

    private static final int LEFT = 500; // transactions of the first epoch

    /** Members load it as an agent. With the property each later epoch would begin with a gap, as no real one does. */
    public static final class OnlyThisEpoch {

        private OnlyThisEpoch() {}

        public static void agentmain(String arguments) {
            System.clearProperty("zookeeper.testingonly.initialZxid");
        }
    }

    @Test
    void itCostsOneElection_andNoProcessConnectionWriteOrBackup(@TempDir Path root) throws Exception {
        TestRelease release = TestRelease.WITH_DEFAULT_TICKS
                .with("extraConfig: {testingonly.initialZxid: '%d'}".formatted(Zxid.endOf(0) - LEFT))
                .with("backup: {target: 'file://%s', existingClaim: %s}"
                        .formatted(root.resolve("backup"), ReleaseReader.THIS_MACHINE));
        try (TestEnsemble ensemble = TestEnsemble.started(root, release)) {
            loadAgent(ensemble, root.resolve("agent.jar"));
            List<KeeperState> states = new CopyOnWriteArrayList<>();
            List<ZooKeeper> holders = new ArrayList<>();
            for (String pod : ensemble.names()) {
                ZooKeeper holder =
                        new ZooKeeper(ensemble.clientsOf(pod), 30_000, event -> states.add(event.getState()));
                holders.add(holder);
                holder.create("/" + pod, null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            }
            long first = holders.getFirst().setData("/", null, -1).getMzxid();
            assertThat(Zxid.endOf(Zxid.epoch(first)) - first).isLessThan(LEFT);
            awaitArchived(ensemble, first);

            try (CheckedWrites writes = CheckedWrites.to(ensemble)) {
                writes.awaitMore(LEFT);
                writes.stopAndCheck(ensemble);
            }

            assertThat(ensemble.restarts().values()).as("restarts").containsOnly(0);
            assertThat(states).containsOnly(KeeperState.SyncConnected);
            for (ZooKeeper holder : holders) {
                assertThat(holder.getEphemerals()).hasSize(1);
            }
            long last = holders.getFirst().setData("/", null, -1).getMzxid();
            assertThat(Zxid.epoch(last)).isEqualTo(Zxid.epoch(first) + 1);
            awaitArchived(ensemble, last);
            assertThat(new LocalShell(root)
                            .run("arkeeper backup list --from backup; arkeeper backup verify --from backup"))
                    .containsPattern(
                            "\n1 .* 0x%xf{5}\\w{3} +%s +nothing\n\n".formatted(Zxid.epoch(first), Zxid.text(last)))
                    .contains("is verified");
            for (ZooKeeper holder : holders) {
                holder.close();
            }
        }
    }

    private static void awaitArchived(TestEnsemble ensemble, long zxid) {
        await("the backup has " + Zxid.text(zxid))
                .atMost(TestEnsemble.DEADLINE)
                .until(() -> ensemble.ask(ensemble.leader())
                        .flatMap(MemberReport::backup)
                        .filter(backup ->
                                backup.hasArchived(zxid) && backup.snapshotAt().isPresent())
                        .isPresent());
    }

    private static void loadAgent(TestEnsemble ensemble, Path jar) throws Exception {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes().putValue("Agent-Class", OnlyThisEpoch.class.getName());
        String file = OnlyThisEpoch.class.getName().replace('.', '/') + ".class";
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest);
                InputStream in = OnlyThisEpoch.class.getResourceAsStream("/" + file)) {
            out.putNextEntry(new JarEntry(file));
            in.transferTo(out);
        }
        for (PodStatus pod : ensemble.statuses()) {
            VirtualMachine member = VirtualMachine.attach(
                    Long.toString(pod.process().orElseThrow().pid()));
            member.loadAgent(jar.toString());
            member.detach();
        }
    }
}
