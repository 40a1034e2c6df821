package io.arkeeper.systemtest.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.core.report.MemberReport;
import io.arkeeper.systemtest.LocalShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.apache.zookeeper.ZooKeeper;

/** What the backup costs writes, how soon it has them, and what a restore takes. */
public record BackupBench(Path home, Path work, int turns) {
    private static final int SUBNET = 215; // and the next one
    private static final String TARGET = "ARKEEPER_BACKUP_TARGET";
    private static final String KEYS = "ARKEEPER_BACKUP_KEYS";
    private static final Duration WARM_UP = Duration.ofSeconds(20);
    private static final Duration TURN = Duration.ofSeconds(1);
    // A turn then begins with as much to archive as it leaves.
    private static final Duration LEAD_IN = Duration.ofMillis(300);
    private static final Duration PERIOD = Duration.ofSeconds(2); // of the archive

    /** Arguments: the member's distribution, an empty directory, the report's file, turns, and the most znodes. */
    public static void main(String[] arguments) throws Exception {
        BackupBench bench =
                new BackupBench(Path.of(arguments[0]), Path.of(arguments[1]), Integer.parseInt(arguments[3]));
        int znodes = Integer.parseInt(arguments[4]);
        Files.writeString(bench.key(), "k".repeat(32));
        Files.writeString(
                Path.of(arguments[2]),
                """
                Three members write an encrypted backup to a folder on the disk of all their logs. Writes of 1 KiB
                saturate the processors: medians of %d turns of 1 s, beside three members without a backup. %s.
                Ratios are taken in each turn, with the 95 %% confidence interval of their median. S3 is not measured: it
                adds TLS and two checksums. Restored znodes have 1 KiB of random bytes.

                | | |
                |---|---|
                """.formatted(bench.turns(), Requests.Round.KEY)
                        + bench.writes()
                        + bench.lag()
                        + bench.restore(znodes / 10)
                        + bench.restore(znodes));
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

    private Ensemble start(int number, Map<String, String> environment) throws IOException {
        return new Ensemble(
                LoadReport.Contender.ARKEEPER,
                new Ensemble.Setup(home, work, "512m", false, List.of(), environment),
                work.resolve("ensemble" + number),
                SUBNET + number);
    }

    private String writes() throws Exception {
        String keys = key().getParent().toString();
        try (Ensemble off = start(0, Map.of());
                Ensemble on = start(1, Map.of(TARGET, "file://" + work.resolve("backup"), KEYS, keys))) {
            off.send(Workload.TEXT_WRITES, WARM_UP);
            on.send(Workload.TEXT_WRITES, WARM_UP);
            return compare("JSON", Workload.TEXT_WRITES, off, on) + compare("random bytes", Workload.WRITES, off, on);
        }
    }

    private String compare(String data, Workload workload, Ensemble off, Ensemble on) throws Exception {
        Map<Ensemble, List<Requests.Round>> rounds = Turns.take(turns, List.of(off, on), each -> each, each -> {
            each.send(workload, LEAD_IN);
            return each.send(workload, TURN);
        });
        return row(
                "writes of %s a second, without and with the backup".formatted(data),
                "%s and %s: %s times the writes, %s times the p99",
                Requests.Round.cell(rounds.get(off)),
                Requests.Round.cell(rounds.get(on)),
                ratio(rounds.get(on), rounds.get(off), Requests.Round::perSecond),
                ratio(rounds.get(on), rounds.get(off), Requests.Round::p99));
    }

    /** The median of the turns' ratios, and its 95 % confidence interval: the square root of their number to each side. */
    private String ratio(List<Requests.Round> on, List<Requests.Round> off, ToDoubleFunction<Requests.Round> figure) {
        Figures ratios = Figures.of(
                IntStream.range(0, turns).boxed().toList(),
                turn -> figure.applyAsDouble(on.get(turn)) / figure.applyAsDouble(off.get(turn)));
        int outside = (int) Math.max(0, turns / 2.0 - Math.sqrt(turns));
        return String.format(
                Locale.ROOT,
                "%.3f [%.2f, %.2f]",
                ratios.median(),
                ratios.sorted().get(outside),
                ratios.sorted().get(turns - 1 - outside));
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
                Optional<Double> replaying = command.descendants()
                        .filter(process ->
                                process.info().commandLine().orElse("").endsWith("BackupProgram"))
                        .findFirst()
                        .flatMap(BackupBench::peakMebibytes);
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
