package io.arkeeper.core.database;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a transaction log holds.
 *
 * @param file its name
 * @param start the zxid in its name
 * @param runs the transactions that can be read from its start
 * @param beyond intact transactions behind damage, which ZooKeeper does not reach
 * @param lastAt when the last of {@code runs} was made
 * @param findings at most one, where {@code runs} end
 */
public record LogContent(
        String file,
        long start,
        List<ZxidRun> runs,
        List<ZxidRun> beyond,
        Optional<Instant> lastAt,
        List<Finding> findings) {

    public LogContent {
        runs = List.copyOf(runs);
        beyond = List.copyOf(beyond);
        findings = List.copyOf(findings);
    }

    public long records() {
        return runs.stream().mapToLong(ZxidRun::count).sum();
    }

    /** This log, where another has its zxid. ZooKeeper replays one or both in any order, and truncates only one. */
    public LogContent beside(LogContent other) {
        String what = ("it has %d readable transactions and the same zxid as %s, which has %d; keep the one that the"
                        + " member wrote last, or its repair, move the other out of the folder, and restart the member")
                .formatted(readable(), other.file, other.readable());
        Finding finding = new Finding(file, 0, what, Finding.Weight.FATAL);
        return new LogContent(file, start, List.of(), intact().toList(), Optional.empty(), List.of(finding));
    }

    private long readable() {
        return intact().mapToLong(ZxidRun::count).sum();
    }

    Stream<ZxidRun> intact() {
        return Stream.concat(runs.stream(), beyond.stream());
    }

    boolean isFatal() {
        return findings.stream().anyMatch(finding -> finding.weight() == Finding.Weight.FATAL);
    }
}
