package io.arkeeper.member.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.MemberId;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class SearchScheduleTest {

    private static final MemberId PEER = new MemberId(2);

    private Duration now = Duration.ZERO;
    private final SearchSchedule schedule = new SearchSchedule(() -> now.toNanos());

    @Test
    void aSearchSlowsDownAndEnds() {
        assertThat(schedule.pause()).isEmpty();
        schedule.add(PEER);
        assertThat(schedule.pause()).contains(Duration.ofMillis(30));

        now = Duration.ofSeconds(5);
        assertThat(schedule.pause()).contains(Duration.ofMillis(500));

        now = Duration.ofMinutes(1);
        assertThat(schedule.pause()).isEmpty();
        assertThat(schedule.has(PEER)).isFalse();
    }

    @Test
    void theLatestSearchSetsTheRateUntilItsMemberIsFound() {
        schedule.add(PEER);
        now = Duration.ofSeconds(10);
        schedule.add(new MemberId(3));
        assertThat(schedule.pause()).contains(Duration.ofMillis(30));

        schedule.remove(new MemberId(3));
        assertThat(schedule.pause()).contains(Duration.ofMillis(500));
    }
}
