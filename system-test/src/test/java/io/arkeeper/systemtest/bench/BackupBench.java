package io.arkeeper.systemtest.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.core.report.MemberReport;
import io.arkeeper.systemtest.harness.LocalShell;
import io.arkeeper.testing.MountedSecret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.zookeeper.ZooKeeper;

/** What the backup costs writes, how soon it has them, and what a restore takes. */
record BackupBench(Path home, Path work) {
    private static final Duration PERIOD = Duration.ofSeconds(2); // of the archive

    static String report(Path home, Path work, int runs, int znodes) throws Exception {
        BackupBench bench = new BackupBench(home, work);
        BackupCost cost = new BackupCost(
                bench.home(), bench.work().resolve("cost"), bench.key().getParent());
        new MountedSecret(bench.key().getParent()).put(Map.of("key", "k".repeat(32)));
        return cost.measure(runs) + """

                The next figures are for a folder, one client and znodes of 1 KiB.

                | | |
                |---|---|
                """ + bench.lag() + bench.restore(znodes / 10) + bench.restore(znodes);
    }

    private Path key() throws IOException {
        return Files.createDirectories(work.resolve("secret")).resolve("key");
    }

    @SuppressWarnings("AnnotateFormatMethod") // the annotation is not on the class path
    private static String row(String what, String format, Object... figures) {
        String row = "| " + what + " | " + String.format(Locale.ROOT, format, figures) + " |\n";
        System.out.print(row);
        return row;
    }

    private LocalShell shell() throws IOException {
        return new LocalShell(Files.createTempDirectory(work, "local"), home);
    }

    private String lag() throws Exception {
        try (LocalShell shell = shell()) {
            shell.up("--backup-key " + key());
            shell.run("arkeeper backup now");
            try (ZooKeeper client = shell.connect()) {
                ArchiveLag lag = new ArchiveLag(client, shell.directory().resolve("backup"));
                List<Double> steady = lag.write(PERIOD.multipliedBy(5));
                List<Double> killed = new ArrayList<>();
                for (int kill = 0; kill < 3; kill++) {
                    while (shell.members().stream().filter(MemberReport::ready).count() < 3) {
                        lag.write(PERIOD);
                    }
                    lag.write(PERIOD);
                    lag.catchUp();
                    lag.write(PERIOD.minusMillis(200)); // the worst moment is just before the next file
                    LocalShell.kill(shell.leader().orElseThrow());
                    killed.addAll(lag.catchUp());
                }
                return lagRow("an acknowledged write is in the backup after", steady)
                        + lagRow("the same if the leader is killed before it archives", killed);
            }
        }
    }

    private static String lagRow(String what, List<Double> seconds) {
        Figures figures = Figures.of(seconds, each -> each);
        return row(what, "%.1f s, at worst %.1f s", figures.median(), figures.worst());
    }

    private String restore(int znodes) throws Exception {
        try (LocalShell shell = shell()) {
            shell.up("--set heap=2G --backup-key " + key());
            try (ZooKeeper client = shell.connect()) {
                Znodes.create(client, znodes, 1024);
            }
            shell.run("arkeeper backup now");
            long start = System.nanoTime();
            long replayed = start;
            double peak = 0;
            Process command = shell.begin("arkeeper restore --yes");
            while (!command.waitFor(Duration.ofMillis(50))) {
                Optional<Double> replaying = programMebibytes(command);
                if (replaying.isPresent()) {
                    peak = replaying.get();
                    replayed = System.nanoTime();
                }
            }
            long end = System.nanoTime();
            if (command.exitValue() != 0
                    || shell.leader().flatMap(MemberReport::znodes).orElse(0L) < znodes) {
                throw new IOException(new String(command.getInputStream().readAllBytes(), UTF_8));
            }
            return row(
                    String.format(Locale.ROOT, "`restore` of %,d znodes, until all members serve", znodes),
                    "%.1f s; the replay takes %.1f s and %.0f MiB",
                    (end - start) / 1e9,
                    (replayed - start) / 1e9,
                    peak);
        }
    }

    /** The peak memory of the program that reads the backup for a command; empty unless it runs. */
    static Optional<Double> programMebibytes(Process command) {
        return command.descendants()
                .filter(process -> process.info().commandLine().orElse("").endsWith("BackupProgram"))
                .findFirst()
                .flatMap(BackupBench::peakMebibytes);
    }

    /** Empty once the process has ended. */
    private static Optional<Double> peakMebibytes(ProcessHandle process) {
        try {
            return Files.readAllLines(Path.of("/proc/" + process.pid(), "status")).stream()
                    .filter(line -> line.startsWith("VmHWM:"))
                    .map(line -> Double.parseDouble(line.replaceAll("\\D", "")) / 1024)
                    .findFirst();
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
