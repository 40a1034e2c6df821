package io.arkeeper.systemtest.bench;

import io.arkeeper.systemtest.bench.Requests.Round;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The results of {@code make bench NAME=load}.
 *
 * @param ownShare of the machine's processors that the load generator took
 */
record LoadReport(String zooKeeper, double ownShare, List<Row> fastDisk, List<Row> slowDisk, List<Usage> usages) {

    /** One load on one kind of disk. */
    record Row(String load, Map<Side, List<Round>> rounds) {

        private double ratio(Side side, Side other) {
            return Figures.paired(rounds.get(side), rounds.get(other), Round::perSecond)
                    .median();
        }

        private String line() {
            Side plain = Side.fasterPlain(rounds);
            return String.format(
                    Locale.ROOT,
                    "| %s | %s | %s | %.2f |",
                    load,
                    plain.cell(rounds),
                    Side.OWN.cell(rounds),
                    ratio(Side.OWN, plain));
        }

        private String lineOfRelease() {
            return String.format(
                    Locale.ROOT,
                    "  %s: %s, %.2f times plain ZooKeeper; this version %.2f times that%n",
                    load,
                    Side.RELEASED.cell(rounds),
                    ratio(Side.RELEASED, Side.fasterPlain(rounds)),
                    ratio(Side.OWN, Side.RELEASED));
        }
    }

    /** For docs/measurements.md. */
    String text() {
        return """
                Operations a second of sessions that await each answer, beside plain ZooKeeper %s without metrics. Plain ZooKeeper runs
                with its defaults and with `commitProcessor.numWorkerThreads=0`; each row has the faster one, and a star marks the second.
                The servers have a heap of 512 MiB, and warm up for %d s with each load. The ratios are paired, from %d turns of %s s. The
                load generator is one thread, checks each result, and took %.0f %% of the CPUs. Brackets hold the p99 and the servers' CPU time
                per operation, in ms.

                | Load | One operation |
                |---|---|
                | mix | `getData` (70 %%) or `setData` of 1 KiB |
                | write | `setData` of 1 KiB |
                | lock | the lock recipe, with four sessions for each lock: create, list, watch the predecessor, delete |
                | insert | a `multi` of three creations of 200 bytes and a `setData`, then a `multi` that deletes them, as ClickHouse adds parts |
                | registry | after an event, `getChildren` of 200 names of 70 bytes, as kazoo and the Java client send it; one session adds and removes a child |
                | listing | the same with `getChildren2`, as Curator sends it |
                | churn | connect, create an ephemeral node, close the session; with `limits.sessionsPerSecond=0` |
                | sync | a `sync`; alone, one is under way at a time, at each server in turn |

                | fast disk | plain ZooKeeper | Arkeeper | ratio |
                |---|---|---|---|
                %s

                | `fsync` of %d ms | plain ZooKeeper | Arkeeper | ratio |
                |---|---|---|---|
                %s

                The next figures are measured once, for %d s, and less is better. Plain ZooKeeper has the lower figure of its two settings.

                | | plain ZooKeeper | Arkeeper | ratio |
                |---|---|---|---|
                %s
                """.formatted(
                        zooKeeper,
                        LoadBench.WARM_UP.toSeconds(),
                        fastDisk.getFirst().rounds().get(Side.OWN).size(),
                        LoadBench.TURN.toMillis() / 1000.0,
                        100 * ownShare,
                        fastDisk.stream().map(Row::line).collect(Collectors.joining("\n")),
                        SideEnsembles.SLOW_FSYNC.toMillis(),
                        slowDisk.stream().map(Row::line).collect(Collectors.joining("\n")),
                        LoadBench.IDLE.toSeconds(),
                        usages.stream().map(Usage::row).collect(Collectors.joining("\n")));
    }

    /** For the terminal. A loss that users would notice belongs in the release notes. */
    String comparisonWithRelease() {
        StringBuilder text = new StringBuilder("Version %s:%n".formatted(PreviousRelease.VERSION));
        fastDisk.forEach(row -> text.append(row.lineOfRelease()));
        slowDisk.forEach(row -> text.append(row.lineOfRelease()));
        usages.forEach(usage -> text.append(String.format(
                Locale.ROOT, "%s: %.0f%n", usage.what(), usage.figures().get(Side.RELEASED))));
        return text.toString();
    }
}
