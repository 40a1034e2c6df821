package io.arkeeper.member.server.term.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.member.server.term.HoldOutcome;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Elections, moves, pauses and stalls in any mix. {@link History} and {@link Ensemble} check the invariants meanwhile. */
final class RandomFaultsTest {

    private static final int SEEDS = Integer.getInteger("term.seeds", 150);
    private static final int FAULTS = 16;

    @Test
    void aLockHasOneHolder_noWriteIsAppliedTwice_andNoWatchFiresForAnUncommittedChange() {
        Map<HoldOutcome, Integer> outcomes = new EnumMap<>(HoldOutcome.class);
        int expired = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            try {
                Ensemble ensemble = run(seed);
                ensemble.members.forEach(member ->
                        member.outcomes.forEach((outcome, count) -> outcomes.merge(outcome, count, Integer::sum)));
                expired += (int) ensemble.clients.stream()
                        .filter(client -> client.isExpired)
                        .count();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed %d: %s".formatted(seed, e.getMessage()), e);
            }
        }
        assertThat(outcomes).as("the faults end holds in each way").containsOnlyKeys(HoldOutcome.values());
        assertThat(expired).as("and free locks").isGreaterThan(SEEDS / 10);
    }

    private static Ensemble run(int seed) {
        Ensemble ensemble = new Ensemble(seed, seed % 3 == 0 ? 5 : 3, seed % 3 == 0 ? List.of(30) : List.of(4, 30));
        Timeline time = ensemble.time;
        for (int fault = 0; fault < FAULTS; fault++) {
            disturb(ensemble);
            time.runFor(time.random.nextLong(
                    time.oneOf(List.of(Timeline.SECOND / 4, Timeline.SECOND, 4 * Timeline.SECOND))));
        }
        time.runFor(30 * Timeline.SECOND);

        assertThat(ensemble.members)
                .as("all serve again")
                .allMatch(member -> member.serving().isPresent());
        return ensemble;
    }

    private static void disturb(Ensemble ensemble) {
        Timeline time = ensemble.time;
        Member member = time.random.nextBoolean() ? ensemble.leader() : time.oneOf(ensemble.members);
        Member other = time.oneOf(ensemble.others(member));
        long nanos = time.random.nextLong(time.oneOf(List.of(4 * Timeline.SECOND, 12 * Timeline.SECOND)));
        switch (time.random.nextInt(9)) {
            case 0 -> member.host.pause(nanos);
            case 1 -> member.host.cutFrom(other.host, nanos);
            case 2 -> Faults.isolate(ensemble, member, nanos);
            case 3 -> member.disk.stall(nanos);
            case 4 -> ensemble.members.forEach(each -> each.disk.slowDown(nanos));
            case 5, 6 -> member.host.run(member, member::endTerm);
            default ->
                ensemble.clients.stream()
                        .filter(client -> client.member().equals(other))
                        .forEach(client -> moveAway(client, nanos));
        }
    }

    /** Its last write reaches the former member late. */
    private static void moveAway(Client client, long lateNanos) {
        client.host.cutFrom(client.member().host, lateNanos / 4);
        client.host.after(Timeline.SECOND / 3, client::move);
    }
}
