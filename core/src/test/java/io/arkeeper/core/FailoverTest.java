package io.arkeeper.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FailoverTest {

    @ParameterizedTest
    @CsvSource({"2000,5,2000", "4000,5,4000", "2000,10,4000", "2000,2,2000", "400,5,1000", "100,5,500"})
    void silenceIsBorneForATick_inProportionLongerWithMoreSyncTicks_andNeverBeyondThem(
            int tick, int syncTicks, int limit) {
        assertThat(Failover.silenceLimit(Duration.ofMillis(tick), syncTicks)).isEqualTo(Duration.ofMillis(limit));
    }
}
