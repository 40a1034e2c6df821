package io.arkeeper.systemtest.bench;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.json.Tree;
import io.arkeeper.systemtest.harness.LocalShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** How long {@code history} takes for a long log, and how much memory its program needs. */
final class HistoryBench {
    private static final int BYTES = 200;
    private static final int ZNODES = 1000;
    private static final int IN_FLIGHT = 500;

    private record Run(double seconds, double mebibytes) {}

    private final LocalShell shell;
    private final ZooKeeper client;
    private int written;

    private HistoryBench(LocalShell shell, ZooKeeper client) {
        this.shell = shell;
        this.client = client;
    }

    static String report(Path member, Path work, int runs, int transactions) throws Exception {
        Files.writeString(work.resolve("key"), "k".repeat(32));
        try (LocalShell shell = new LocalShell(work, member)) {
            shell.up("--set servers=1,heap=512M --backup-key key");
            shell.run("arkeeper backup now");
            try (ZooKeeper client = shell.connect()) {
                HistoryBench bench = new HistoryBench(shell, client);
                bench.createZnodes();
                return """
One member has an encrypted backup in a folder. Each transaction writes %d bytes to one of %d znodes. Each row has %d runs.

| Transactions | `history` of | Median | Worst | Memory |
|---|---|---|---|---|
""".formatted(BYTES, ZNODES, runs)
                        + bench.rows(transactions / 4, runs)
                        + bench.rows(transactions, runs);
            }
        }
    }

    private void createZnodes() throws KeeperException, InterruptedException {
        client.create("/app", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        client.multi(IntStream.range(0, ZNODES)
                .mapToObj(
                        number -> Op.create("/app/" + number, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT))
                .toList());
    }

    private String rows(int transactions, int runs) throws Exception {
        writeUpTo(transactions);
        return row("one znode", "/app/0", Math.ceilDiv(written, ZNODES) + 1, runs)
                + row("all znodes", "/app", written + ZNODES + 1, runs);
    }

    private void writeUpTo(int transactions) throws InterruptedException, IOException {
        Semaphore room = new Semaphore(IN_FLIGHT);
        AtomicInteger failed = new AtomicInteger();
        Random random = new Random(written);
        for (; written < transactions; written++) {
            byte[] data = new byte[BYTES];
            random.nextBytes(data);
            room.acquire();
            client.setData(
                    "/app/" + written % ZNODES,
                    data,
                    -1,
                    (code, _, _, _) -> {
                        failed.addAndGet(code == 0 ? 0 : 1);
                        room.release();
                    },
                    null);
        }
        room.acquire(IN_FLIGHT);
        if (failed.get() > 0) {
            throw new IOException(failed + " writes failed");
        }
    }

    private String row(String what, String path, int changes, int runs) throws Exception {
        List<Run> found = new ArrayList<>();
        for (int run = 0; run < runs; run++) {
            found.add(run(path, changes));
        }
        Figures seconds = Figures.of(found, Run::seconds);
        return String.format(
                Locale.ROOT,
                "| %,d | %s | %.1f s | %.1f s | %.0f MiB |%n",
                written,
                what,
                seconds.median(),
                seconds.worst(),
                Figures.of(found, Run::mebibytes).worst());
    }

    private Run run(String path, int changes) throws Exception {
        long start = System.nanoTime();
        double peak = 0;
        Process command = shell.begin("arkeeper history %s -o json >result 2>progress".formatted(path));
        while (!command.waitFor(Duration.ofMillis(50))) {
            peak = Math.max(peak, BackupBench.programMebibytes(command).orElse(0.0));
        }
        double seconds = (System.nanoTime() - start) / 1e9;
        String progress = Files.readString(shell.directory().resolve("progress"));
        if (command.exitValue() != 0) {
            throw new IOException(progress);
        }
        Tree result = Tree.of(
                "the result",
                JSON.std.mapFrom(Files.readString(shell.directory().resolve("result"))));
        long found = result.trees("changes").size() + result.requiredNumber("omitted");
        if (found != changes) {
            throw new IOException("%s has %s changes, expected %s".formatted(path, found, changes));
        }
        return new Run(seconds, peak);
    }
}
