package io.arkeeper.core.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.report.Coverage;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class CoverageClockTest {

    private static final String SERVING = "LEADING FOLLOWING FOLLOWING";
    private static final String ALONE = "LEADING STOPPED STOPPED";

    private final CoverageClock clock = new CoverageClock(0);

    private Coverage at(long millis, String states, boolean linked) {
        clock.advance(Duration.ofMillis(millis).toNanos(), Seen.old(states, linked, Coverage.UNKNOWN));
        return clock.coverage();
    }

    @Test
    void onlyAMarkerFromAfterTheLossOfTheMajorityVerifies() {
        assertThat(at(0, SERVING, true)).isEqualTo(Coverage.UNKNOWN);
        at(100, ALONE, true);
        clock.returned(clock.marker());
        assertThat(at(200, ALONE, true)).isEqualTo(Coverage.UNVERIFIED);
        clock.returned(clock.marker());
        assertThat(at(900_000, "STOPPED STOPPED STOPPED", false)).isEqualTo(Coverage.VERIFIED);
        assertThat(at(900_020, "LOOKING LOOKING STOPPED", false)).isEqualTo(Coverage.UNVERIFIED);
    }

    @Test
    void aLongElectionCostsNothing_butALeaderThatIsNotFollowedDoes() {
        clock.returned(clock.marker());
        assertThat(at(60_000, "STOPPED LOOKING LOOKING", false)).isEqualTo(Coverage.UNVERIFIED);
        assertThat(at(61_100, "STOPPED LEADING FOLLOWING", false)).isEqualTo(Coverage.UNKNOWN);
        clock.returned(clock.marker());
        assertThat(clock.coverage()).isEqualTo(Coverage.UNVERIFIED);
    }

    @Test
    void aLinkThatReturnsNoMarkerCoversNothing() {
        clock.returned(clock.marker());
        assertThat(at(2900, SERVING, true)).isEqualTo(Coverage.UNVERIFIED);
        assertThat(at(3100, "SILENT SILENT SILENT", true)).isEqualTo(Coverage.UNKNOWN);
    }
}
