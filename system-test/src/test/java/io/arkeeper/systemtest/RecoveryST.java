package io.arkeeper.systemtest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.core.Cause;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.member.storage.DatabaseFiles;
import io.arkeeper.member.storage.Layout;
import io.arkeeper.member.testing.VolumeFaults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A recovery either changes nothing, or finishes. */
final class RecoveryST {

    private static final String UP = "arkeeper up -d --set heap=128M,purgeHours=0 --timeout ";
    private static final String RECOVER = "arkeeper recover --accept-loss --timeout 120";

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

            try (ZooKeeper client = shell.connect()) {
                assertThat(client.getChildren("/later", false)).hasSizeGreaterThanOrEqualTo(19);
            }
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
