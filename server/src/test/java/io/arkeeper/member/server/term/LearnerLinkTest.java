package io.arkeeper.member.server.term;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LearnerLinkTest {

    private final LearnerLink link = new LearnerLink();

    private List<Boolean> looks(long... packets) {
        return Arrays.stream(packets).mapToObj(link::followsWithoutProof).toList();
    }

    @Test
    void theArrivalOfPacketsCounts_onceALearnerHasRepeatedNoHeartbeatInThreeLooks() {
        assertThat(looks(1, 2, 2, 3, 3, 4)).containsExactly(false, false, false, true, false, true);
    }

    @Test
    void neverForALearnerThatRepeatsHeartbeats() {
        link.repeated(0);

        assertThat(looks(1, 2, 3, 4)).containsOnly(false);
    }

    @Test
    void itHasOneProbeAtATime() {
        LearnerLink probed = new LearnerLink();
        assertThat(probed.takesProbe(10)).isTrue();

        probed.repeated(9);
        assertThat(probed.takesProbe(11)).isFalse();

        probed.repeated(10);
        assertThat(probed.takesProbe(12)).isTrue();
    }
}
