package io.arkeeper.systemtest.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.json.Tree;
import io.arkeeper.systemtest.harness.LocalShell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command {@code export} on three members that write snapshots all the time, and lose their leader. */
@Tag("long")
final class ExportST {
    private final AtomicBoolean writing = new AtomicBoolean(true);
    private final AtomicLong acknowledged = new AtomicLong();

    @TempDir
    private Path root;

    @Test
    void eachExportHoldsExactlyTheTransactionsUpToItsZxid() throws Exception {
        try (LocalShell shell = new LocalShell(root)) {
            shell.run("arkeeper up -d --timeout 300 --set heap=128M,servers=3,extraConfig.snapCount=200");
            try (ZooKeeper client = shell.connect()) {
                client.create("/app", null, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_WITH_TTL, null, 86_400_000);
                FutureTask<Void> writer = new FutureTask<>(() -> write(client));
                Thread.ofPlatform().start(writer);
                await().atMost(LocalShell.TIMEOUT).until(() -> acknowledged.get() > 0);
                try {
                    exportAndCompare(shell, client, "first.gz", () -> {});
                    exportAndCompare(shell, client, "election.gz", () -> {
                        await().atMost(LocalShell.TIMEOUT).until(ExportST::programRuns);
                        LocalShell.kill(shell.leader().orElseThrow());
                    });
                    exportAndCompare(shell, client, "later.gz", () -> {});
                } finally {
                    writing.set(false);
                    writer.get();
                }
            }
        }
    }

    private static boolean programRuns() {
        return ProcessHandle.current()
                .descendants()
                .anyMatch(process -> process.info().commandLine().orElse("").endsWith("BackupProgram"));
    }

    /** Each transaction adds the next number below /app. */
    private Void write(ZooKeeper client) throws InterruptedException, KeeperException {
        while (writing.get()) {
            try {
                List<OpResult> results = client.multi(List.of(
                        Op.create("/app/", "x".getBytes(UTF_8), OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL),
                        Op.setData("/app", null, -1)));
                acknowledged.set(
                        ((OpResult.SetDataResult) results.getLast()).getStat().getMzxid());
            } catch (KeeperException.ConnectionLossException e) {
                // the leader was killed
            }
        }
        return null;
    }

    private void exportAndCompare(LocalShell shell, ZooKeeper client, String file, Runnable meanwhile)
            throws Exception {
        long before = acknowledged.get();
        FutureTask<String> command = new FutureTask<>(() -> shell.run("arkeeper export /app --file " + file));
        Thread.ofPlatform().start(command);
        meanwhile.run();
        String said = command.get();

        List<Tree> lines = new ArrayList<>();
        shell.run("zcat %s >lines".formatted(file));
        for (String line : Files.readAllLines(root.resolve("lines"))) {
            lines.add(Tree.strict(JSON.std.mapFrom(line)));
        }
        long zxid = Long.decode(lines.getFirst().requiredText("zxid"));
        List<Tree> children = lines.subList(2, lines.size() - 1);
        assertThat(said).contains("as of zxid " + lines.getFirst().requiredText("zxid"));
        assertThat(zxid).isGreaterThan(before);
        assertThat(lines.get(1).requiredText("kind")).isEqualTo("ttl");
        assertThat(lines.get(1).requiredNumber("sequence")).isEqualTo(children.size());
        assertThat(children).allMatch(child -> child.requiredText("data").equals("eA=="));
        await().atMost(LocalShell.TIMEOUT).until(() -> acknowledged.get() > zxid);
        assertThat(child(client, children.size() - 1).getCzxid()).isLessThan(zxid);
        assertThat(child(client, children.size()).getCzxid()).isGreaterThan(zxid);
    }

    private static Stat child(ZooKeeper client, int number) throws InterruptedException, KeeperException {
        return client.exists("/app/%010d".formatted(number), false);
    }
}
