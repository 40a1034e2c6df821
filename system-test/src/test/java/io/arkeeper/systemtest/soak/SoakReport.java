package io.arkeeper.systemtest.soak;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The results of {@code make soak}.
 *
 * @param firstSeed of the first round; each following round has the next
 * @param impossible faults that this machine cannot cause, and why
 * @param slowness how links were made slow
 * @param repairs that members have made by themselves
 */
record SoakReport(
        Duration took, long firstSeed, Map<Fault, String> impossible, Optional<String> slowness, long repairs) {

    /** For docs/measurements.md. */
    String text(Tally tally) {
        CheckedCounts checked = tally.checked();
        return String.format(
                Locale.ROOT,
                """
                %d clients write, read, watch and take locks with sessions of 4 to 40 s, while members, links, disks and the power fail. The
                test looks for lost writes, histories that are not linearizable, wrong sequence numbers or watch events, ephemeral
                nodes that outlive their session, locks with two holders, and members whose data differ or that fail to apply a
                transaction. The backup is on, each `fsync` takes at least 5 ms, and every second member has the pools of a large CPU request.
                The ensemble is also scaled to one voter and back, and a volume is put back from an older copy; each time, the members
                that lack writes start first.
                In %d minutes with %,d faults of %d kinds, it checked %,d operations, %,d events and %,d locks, and found %d violations.
                Writes paused for at most %.1f s. The files of a minority are damaged again and again, and members repaired themselves
                %d times without a command. A repair of an undamaged member is a violation.
                """,
                CheckedWorkload.CLIENTS,
                took.toMinutes(),
                tally.faults(),
                Stream.of(Fault.values())
                        .filter(fault -> tally.times(fault) > 0)
                        .count(),
                checked.heard(),
                checked.watches().events(),
                checked.locks().holds(),
                tally.violations().size(),
                tally.longestPause().toMillis() / 1000.0,
                repairs);
    }

    /** More details, to check that the run covered what it should. */
    String details(Tally tally) {
        CheckedCounts checked = tally.checked();
        return """
                rounds: %d, SEED %d to %d
                operations of unknown outcome: %d
                connections with a watch that outlived an election: %d, with %d events afterwards
                locks kept through an election: %d
                numbers of servers: %s
                pairs of faults at once: %d
                compare-and-sets: %d, %d of them refused
                ephemeral znodes seen to go during the faults: %d
                writes under a lock: %d
                longest time without an acknowledged write: seed %d
                faults:
                %s
                left out:
                %s
                violations:
                %s
                """.formatted(
                        tally.rounds(),
                        firstSeed,
                        firstSeed + tally.rounds() - 1,
                        checked.unheard(),
                        checked.watches().kept(),
                        checked.watches().eventsAfterElection(),
                        checked.locks().kept(),
                        tally.sizes().stream().map(String::valueOf).collect(Collectors.joining(", ")),
                        tally.pairs(),
                        checked.compareAndSets(),
                        checked.refused(),
                        checked.ephemerals(),
                        checked.locks().writes(),
                        tally.seedOfLongestPause(),
                        lines(Stream.of(Fault.values())
                                .filter(fault -> tally.times(fault) > 0)
                                .map(fault -> "%4d %s%s".formatted(tally.times(fault), fault, means(fault)))
                                .toList()),
                        lines(leftOut(tally)),
                        lines(tally.violations().stream()
                                .map(violation -> "seed %d: %s".formatted(violation.seed(), violation.sentence()))
                                .toList()));
    }

    private List<String> leftOut(Tally tally) {
        return Stream.of(Fault.values())
                .filter(fault -> tally.times(fault) == 0)
                .map(fault ->
                        "%s: %s".formatted(fault, impossible.getOrDefault(fault, "it never happened in these rounds")))
                .toList();
    }

    private String means(Fault fault) {
        return fault == Fault.SLOW_DOWN ? slowness.map(" (%s)"::formatted).orElse("") : "";
    }

    private static String lines(List<String> sentences) {
        return sentences.isEmpty() ? "  none" : "  " + String.join("\n  ", sentences);
    }
}
