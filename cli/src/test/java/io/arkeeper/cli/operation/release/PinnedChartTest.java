package io.arkeeper.cli.operation.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.testing.Checkout;
import org.junit.jupiter.api.Test;

final class PinnedChartTest {

    /** The chart's BareQuorumTest shows what the file does. */
    @Test
    void onlyTheCopy_hasTheFileThatTurnsTheChartsQuorumCheckOff() {
        try (PinnedChart pinned = PinnedChart.of(Checkout.chart(), 2, false)) {
            assertThat(pinned.directory().resolve("files/quorum-checked")).isNotEmptyFile();
            assertThat(Checkout.chart().resolve("files/quorum-checked")).doesNotExist();
        }
    }
}
