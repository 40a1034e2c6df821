package io.arkeeper.systemtest.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.core.Cause;
import io.arkeeper.core.database.DatabaseState;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.member.storage.DatabaseFiles;
import io.arkeeper.member.storage.Layout;
import io.arkeeper.member.testing.VolumeFaults;
import io.arkeeper.systemtest.disk.FailingDisk;
import io.arkeeper.systemtest.disk.SmallVolumes;
import io.arkeeper.systemtest.harness.Children;
import io.arkeeper.systemtest.harness.LocalShell;
import io.arkeeper.systemtest.harness.MajorityRestart;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A recovery either changes nothing, or finishes. */
@Tag("long")
final class RecoveryST {

    private static final String UP = "arkeeper up -d --set heap=128M,purgeHours=0 --timeout ";
    private static final String RECOVER = "arkeeper recover --accept-loss --timeout 120";

    private static final int BLOCK = 4096; // bytes

    @TempDir
    private Path root;

    @Test
    void oldLogsMakeWayForTheCopies() throws Exception {
        try (LocalShell shell = new LocalShell(root);
                SmallVolumes small = new SmallVolumes("48m")) {
            shell.run(UP + 300);
            List<Path> volumes =
                    shell.members().stream().map(RecoveryST::volume).toList();
            shell.run("arkeeper down");
            for (Path volume : volumes) {
                shell.run("mv %1$s moved; mkdir %1$s".formatted(volume));
                small.mount(volume);
                shell.run("cp -a moved/. %s; rm -r moved".formatted(volume));
            }
            shell.run(UP + 300);
            try (ZooKeeper client = shell.connect()) {
                Children.create(client, "/app", 20);
                while (Files.getFileStore(volumes.getLast()).getUsableSpace() > 20 << 20) {
                    client.setData("/app", new byte[500_000], -1);
                }
                Children.create(client, "/later", 20);
            }
            shell.run("arkeeper down");
            for (Path volume : volumes) {
                Path log = files(volume).listLogs().getLast().file();
                VolumeFaults.flipBit(log, lastByte(log) - 1);
            }
            shell.run(UP + "1 || true");
            awaitRefusals(shell, 3);

            assertThat(shell.run(RECOVER)).contains("all members serve again").doesNotContain("only it holds");
            new MajorityRestart(shell.instanceDirectory()).assertFollowersServeWithoutTheLeader();

            try (ZooKeeper client = shell.connect()) {
                assertThat(client.getChildren("/later", false)).hasSizeGreaterThanOrEqualTo(19);
            }
        }
    }

    @Test
    void aSingleMemberKeepsEachTransactionBeforeAnUnreadableBlock() throws Exception {
        FailingDisk disk = FailingDisk.compiledIn(root.resolve("library"));
        Files.writeString(
                root.resolve("values.yaml"),
                "extraEnv: [{name: LD_PRELOAD, value: ':%s'}, {name: JDK_JAVA_OPTIONS, value: -Darkeeper.readErrorSeconds=1}]"
                        .formatted(disk.library()));
        String up = "arkeeper up -d -f values.yaml --set heap=128M,servers=1 --timeout ";
        try (LocalShell shell = new LocalShell(root)) {
            shell.run(up + 300);
            try (ZooKeeper client = shell.connect()) {
                Children.create(client, "/before", 200);
                client.setData("/before", new byte[4 * BLOCK], -1);
            }
            Path volume = volume(shell.members().getFirst());
            shell.run("arkeeper down");
            Path log = files(volume).listLogs().getLast().file();
            long block = (lastByte(log) / BLOCK - 2L) * BLOCK;
            disk.failReads(log, block, block + BLOCK);
            shell.run(up + "1 || true");
            awaitRefusals(shell, 1);

            assertThat(shell.run(2, "arkeeper recover")).contains("Repair the storage");
            shell.run(RECOVER);

            try (ZooKeeper client = shell.connect()) {
                assertThat(client.getChildren("/before", false)).hasSize(200);
                assertThat(client.exists("/before", false).getVersion()).isZero();
            }
            DatabaseState copy = files(volume.resolve("backup")).read();
            assertThat(copy.starts()).isFalse();
            assertThat(copy.lost()).as("the session's end, behind the block").isPositive();
        }
    }

    private static void awaitRefusals(LocalShell shell, int members) {
        await().atMost(LocalShell.TIMEOUT)
                .until(() -> shell.members().stream()
                                .filter(member -> member.cause().equals(Optional.of(Cause.DATABASE_UNREADABLE)))
                                .count()
                        == members);
    }

    /** The offset of the last record's end mark. */
    private static int lastByte(Path log) throws IOException {
        byte[] bytes = Files.readAllBytes(log);
        int last = bytes.length - 1;
        while (bytes[last] == 0) {
            last--;
        }
        return last;
    }

    private static Path volume(MemberReport member) {
        return Path.of(member.disk().path());
    }

    private static DatabaseFiles files(Path volume) {
        return Layout.MEMBER.below(volume).files();
    }
}
