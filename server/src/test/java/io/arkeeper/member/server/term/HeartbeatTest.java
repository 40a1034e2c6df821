package io.arkeeper.member.server.term;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.Failover;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

final class HeartbeatTest {

    private static final Duration TICK = Duration.ofSeconds(2);

    @Test
    void aLeaderOf020StillPromisesToStepDown_butTakesNoRenewals() {
        assertThat(Heartbeat.read(HexFormat.of().parseHex("00000000000007d001")))
                .contains(new Heartbeat(Optional.of(TICK), OptionalLong.empty(), false));
    }

    @Test
    void aFollowerOf020ReadsThePromise_andDoesNotHoldConnections() {
        Heartbeat heartbeat = new Heartbeat(Optional.of(TICK), OptionalLong.of(-5), true);

        assertThat(heartbeat.bytes()).asHexString().startsWith("00000000000007D000");
        assertThat(Heartbeat.read(heartbeat.bytes())).contains(heartbeat);
    }

    @Test
    void aLeaderOf030TakesRenewals_butGrantsNoLeases() {
        assertThat(Heartbeat.read(HexFormat.of().parseHex("00000000000007d0000000000000000005")))
                .contains(new Heartbeat(Optional.of(TICK), OptionalLong.of(5), false));
    }

    @Test
    void theShortestSessionLastsEightPeriods_withAnySyncTicks() {
        Duration shortest = TICK.multipliedBy(2);

        assertThat(Heartbeat.period(Failover.silenceLimit(TICK, 5), shortest)).hasMillis(250);
        assertThat(Heartbeat.period(Failover.silenceLimit(TICK, 100), shortest)).hasMillis(500);
        assertThat(Heartbeat.period(Failover.silenceLimit(TICK, 5), Duration.ofSeconds(1)))
                .hasMillis(125);
    }

    @Test
    void aProbeReadsAsAHeartbeatWithoutAPromise() {
        Heartbeat ordinary = new Heartbeat(Optional.empty(), OptionalLong.of(-5), true);

        assertThat(Heartbeat.read(Heartbeat.probe(-5))).contains(ordinary);
        assertThat(Heartbeat.isProbe(Heartbeat.probe(-5))).isTrue();
        assertThat(Heartbeat.isProbe(ordinary.bytes())).isFalse();
    }
}
