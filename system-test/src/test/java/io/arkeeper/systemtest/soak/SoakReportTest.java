package io.arkeeper.systemtest.soak;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class SoakReportTest {

    private static final SoakReport REPORT = new SoakReport(
            Duration.ofMinutes(60),
            7,
            Map.of(Fault.CUT_LINK, "no network namespace can be made"),
            Optional.of("tbf: 300 kbit/s"),
            12);

    @Test
    void saysWhatWasTestedAndWhatWasNot() {
        Tally tally = new Tally();
        tally.add(7, result(List.of(Fault.KILL_ALL, Fault.SLOW_DOWN), 1, 5_100, List.of()));
        tally.add(
                8,
                result(List.of(Fault.KILL_ALL), 0, 6_200, List.of("/w/1 was acknowledged and is not there at zk-0")));
        tally.broke(9, new IllegalStateException("not within 60 s: all run"));

        assertThat(REPORT.text(tally)).endsWith("""
                        In 60 minutes with 3 faults of 2 kinds, it checked 2,000 operations, 1,800 events and 60 locks, and found 2 violations.
                        Writes paused for at most 6.2 s. The files of a minority are damaged again and again, and members repaired themselves
                        12 times without a command. A repair of an undamaged member is a violation.
                        """);
        assertThat(REPORT.details(tally)).startsWith("""
                        rounds: 3, SEED 7 to 9
                        operations of unknown outcome: 20
                        connections with a watch that outlived an election: 14, with 500 events afterwards
                        locks kept through an election: 10
                        numbers of servers: 3, 5
                        pairs of faults at once: 1
                        compare-and-sets: 400, 80 of them refused
                        ephemeral znodes seen to go during the faults: 6
                        writes under a lock: 160
                        longest time without an acknowledged write: seed 8
                        faults:
                             2 kill -9 of all at once
                             1 what a member sends arrives late (tbf: 300 kbit/s)
                        left out:
                          kill -9 of the leader: it never happened in these rounds
                        """).contains("""
                          a link is cut: no network namespace can be made
                        """).endsWith("""
                        violations:
                          seed 8: /w/1 was acknowledged and is not there at zk-0
                          seed 9: the round broke off: not within 60 s: all run
                        """);
    }

    @Test
    void saysSoWhereNothingWasLeftOutAndNothingWasViolated() {
        Tally tally = new Tally();
        tally.add(7, result(List.of(Fault.values()), 0, 1_000, List.of()));

        assertThat(REPORT.details(tally)).endsWith("left out:\n  none\nviolations:\n  none\n");
    }

    private static SoakRound.Result result(List<Fault> faults, int pairs, long pauseMillis, List<String> violations) {
        CheckedCounts checked = new CheckedCounts(
                1_000, 10, 200, 40, 3, new WatchCheck.Counts(900, 7, 250), new LockCheck.Counts(30, 5, 80));
        return new SoakRound.Result(faults, Set.of(3, 5), pairs, checked, Duration.ofMillis(pauseMillis), violations);
    }
}
