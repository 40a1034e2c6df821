package io.arkeeper.systemtest.bench;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.cli.MemberTraining;
import io.arkeeper.cli.local.MemberDistribution;
import io.arkeeper.core.json.Tree;
import io.arkeeper.systemtest.harness.LocalShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.ZooKeeper;

/** How long {@code export} takes beside writes, and how much memory its program needs. */
final class ExportBench {
    private static final int BYTES = 100;
    private static final int WRITES_PER_SECOND = 100;
    private static final int LARGER_RUNS = 3;

    private record Candidate(String name, LocalShell shell, boolean hasWrites) {}

    private record Run(double seconds, double mebibytes, double writesPerSecond) {}

    private final ZooKeeper client;
    private int znodes = 1; // the root

    private ExportBench(ZooKeeper client) {
        this.client = client;
    }

    static String report(Path member, Path work, int turns, int most) throws Exception {
        MemberTraining.train(new MemberDistribution(member));
        LocalShell released = new LocalShell(work, PreviousRelease.member());
        try (LocalShell shell = new LocalShell(work, member)) {
            shell.run("arkeeper up -d --timeout 300 --set servers=1,heap=1G");
            try (ZooKeeper client = shell.connect()) {
                ExportBench bench = new ExportBench(client);
                Candidate before = new Candidate("version " + PreviousRelease.VERSION, released, false);
                Candidate now = new Candidate("this version", shell, true);
                Map<String, List<Run>> paired = bench.measure(most / 10, turns, before, now);
                Figures ratios = Figures.paired(paired.get(now.name()), paired.get(before.name()), Run::seconds);
                System.out.printf(
                        Locale.ROOT,
                        "Beside writes, this version takes %.2f times as long as %s without writes (%.2f at worst).%n",
                        ratios.median(),
                        PreviousRelease.VERSION,
                        ratios.worst());
                return """
                        One member holds znodes of %s bytes, and a client writes during the export. The first row has %s
                        runs, and each other row has %s.

                        | Znodes | Writes a second | Median | Worst | Memory |
                        |---|---|---|---|---|
                        """.formatted(BYTES, turns, LARGER_RUNS)
                        + bench.row(paired.get(now.name()))
                        + bench.row(bench.measure(most / 2, LARGER_RUNS, now).get(now.name()))
                        + bench.row(bench.measure(most, LARGER_RUNS, now).get(now.name()));
            }
        }
    }

    private Map<String, List<Run>> measure(int wanted, int turns, Candidate... candidates) throws Exception {
        Znodes.add(client, znodes - 1, wanted - 1, BYTES);
        znodes = wanted;
        return Turns.take(turns, List.of(candidates), Candidate::name, this::run);
    }

    private String row(List<Run> runs) {
        return String.format(
                Locale.ROOT,
                "| %,d | %.0f | %.1f s | %.1f s | %.0f MiB |%n",
                znodes,
                Figures.of(runs, Run::writesPerSecond).median(),
                Figures.of(runs, Run::seconds).median(),
                Figures.of(runs, Run::seconds).worst(),
                Figures.of(runs, Run::mebibytes).worst());
    }

    private Run run(Candidate candidate) throws Exception {
        Path directory = candidate.shell().directory();
        AtomicInteger acknowledged = new AtomicInteger();
        long start = System.nanoTime();
        double peak = 0;
        Process command = candidate.shell().begin("arkeeper export / --file export.gz -o json >result 2>progress");
        try (ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor()) {
            ScheduledFuture<?> writes = writer.scheduleAtFixedRate(
                    () -> {
                        if (candidate.hasWrites()) {
                            write(acknowledged);
                        }
                    },
                    0,
                    1000 / WRITES_PER_SECOND,
                    TimeUnit.MILLISECONDS);
            while (!command.waitFor(Duration.ofMillis(50))) {
                peak = Math.max(peak, BackupBench.programMebibytes(command).orElse(0.0));
            }
            writes.cancel(false);
        }
        double seconds = (System.nanoTime() - start) / 1e9;
        if (command.exitValue() != 0) {
            throw new IOException(Files.readString(directory.resolve("progress")));
        }
        Files.delete(directory.resolve("export.gz"));
        Tree result = Tree.of("the result", JSON.std.mapFrom(Files.readString(directory.resolve("result"))));
        if (result.requiredNumber("znodes") != znodes || !result.isTrue("consistent")) {
            throw new IOException("expected %s consistent znodes: %s".formatted(znodes, result.asMap()));
        }
        return new Run(seconds, peak, acknowledged.get() / seconds);
    }

    private void write(AtomicInteger acknowledged) {
        client.setData(
                Znodes.path(acknowledged.get() % (znodes - 1)),
                new byte[BYTES],
                -1,
                (code, _, _, _) -> acknowledged.addAndGet(code == 0 ? 1 : 0),
                null);
    }
}
