package io.arkeeper.systemtest.adopt;

import io.arkeeper.cli.MemberTraining;
import io.arkeeper.cli.local.MemberDistribution;
import io.arkeeper.cli.local.PodStatus;
import io.arkeeper.cli.operation.Stopwatch;
import io.arkeeper.systemtest.bench.Znodes;
import io.arkeeper.systemtest.harness.RunningProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.apache.zookeeper.ZooKeeper;

/** The gap, time and memory of {@code adopt --local}. */
public final class AdoptBench {

    private static final int LARGE = 100_000; // more znodes need more than the default heap

    private AdoptBench() {}

    /** @param sizes a number of znodes for each round */
    public static String report(Path home, Path work, List<String> sizes) throws Exception {
        MemberDistribution member = new MemberDistribution(home);
        MemberTraining.train(member);
        StringBuilder report = new StringBuilder("""
                Members adopt three servers of 3.8.4 with znodes of 100 bytes, once a row. The old servers are killed while clients
                write. The gap is the longest pause of writes at the members.

                | znodes | heap | until all follow | gap at the switch | memory |
                |---|---|---|---|---|
                """);
        for (int round = 0; round < sizes.size(); round++) {
            Path root = Files.createDirectories(work.resolve("round-" + round));
            try (OldEnsemble old = new OldEnsemble(root, "3.8.4", List.of(1, 2, 3));
                    MovedEnsemble moved = new MovedEnsemble(root, member.home())) {
                String row = round(old, moved, Integer.parseInt(sizes.get(round)));
                System.out.print(row);
                report.append(row);
            }
        }
        return report.toString();
    }

    private static String round(OldEnsemble old, MovedEnsemble moved, int znodes) throws Exception {
        String heap = znodes > LARGE ? "1G" : "512M";
        old.configure("-Xmx" + heap, "-XX:TieredStopAtLevel=4");
        old.start(old.ids());
        fill(old, znodes);

        try (SessionWriter direct = new SessionWriter(old.clients(old.leader()))) {
            Stopwatch started = Stopwatch.sinceNow();
            RunningProgram adopt =
                    moved.adopt(old.servers(), "--set", "heap=" + heap).awaitTold("Waiting until all");
            double follows = seconds(started.elapsed());
            direct.writeWithoutPause();
            double gap = gap(moved.instance().connectString(), () -> old.kill(old.ids()));
            direct.moveTo(moved.instance().connectString());
            direct.awaitMore();
            if (adopt.awaitEnd().exitCode() != 0
                    || moved.state().reports().values().stream()
                            .anyMatch(report -> report.znodes().orElse(0L) < znodes)) {
                throw new IllegalStateException("not adopted whole: " + adopt.told());
            }
            return String.format(
                    Locale.ROOT,
                    "| %,d | %s | %.1f s | %.2f s | %d MiB |%n",
                    znodes,
                    heap,
                    follows,
                    gap,
                    peakMebibytes(moved));
        }
    }

    private static double gap(String servers, Runnable fault) throws IOException, InterruptedException {
        try (SessionWriter first = new SessionWriter(servers);
                SessionWriter second = new SessionWriter(servers);
                SessionWriter third = new SessionWriter(servers)) {
            List<SessionWriter> writers = List.of(first, second, third);
            writers.forEach(SessionWriter::writeWithoutPause);
            writers.forEach(SessionWriter::awaitMore);
            fault.run();
            writers.forEach(SessionWriter::awaitMore);
            return writers.stream()
                    .mapToDouble(writer -> seconds(writer.longestGap()))
                    .max()
                    .orElseThrow();
        }
    }

    private static double seconds(Duration time) {
        return time.toMillis() / 1000.0;
    }

    private static void fill(OldEnsemble old, int znodes) throws Exception {
        try (ZooKeeper client = new ZooKeeper(old.clients(old.leader()), 60_000, _ -> {})) {
            Znodes.create(client, znodes, 100);
        }
    }

    private static long peakMebibytes(MovedEnsemble moved) throws IOException {
        long most = 0;
        for (PodStatus pod : moved.instance().pods()) {
            String status = Files.readString(
                    Path.of("/proc/" + pod.process().orElseThrow().pid(), "status"));
            most = Math.max(most, Long.parseLong(status.replaceFirst("(?s).*VmHWM:\\s*(\\d+).*", "$1")) / 1024);
        }
        return most;
    }
}
