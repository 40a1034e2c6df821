package io.arkeeper.systemtest.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.systemtest.bench.BusyReport.Variant;
import io.arkeeper.systemtest.bench.Requests.Round;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class BusyReportTest {

    @Test
    void mediansOfAllTurnsStandBesideTheirRatiosToTheBetterPlainServers() {
        BusyReport report = new BusyReport(
                "3.9.6",
                0.254,
                Map.of(
                        "writes",
                        sides(
                                rounds(1_000, 9_000, 2_000),
                                rounds(1_900, 1_900, 9_999),
                                rounds(6_000, 1, 7_000),
                                rounds(3_000, 100, 4_000)),
                        "TLS",
                        sides(rounds(5), rounds(10), rounds(16), rounds(20))),
                List.of(new Usage("bytes", sides(1600.0, 1500.0, 1000.0, 1200.0))),
                List.of(new Variant("with TLS", List.of(new Round(100, 9, 0.25)), rounds(400))));

        assertThat(report.text())
                .contains("for 3 samples of 1 s after a warm-up of 60 s")
                .doesNotContain(PreviousRelease.VERSION)
                .contains("The load generator took 25 % of the CPUs.")
                .contains("| TLS | 10 (5, 0.100) * | 20 (5, 0.100) | 2.00 |\n")
                .contains("| writes | 2000 (5, 0.100) | 3000 (5, 0.100) | 1.50 |\n")
                .contains("| bytes | 1500 | 1200 | 0.80 |\n")
                .contains("| members with TLS | 100 (9, 0.250) | 0.25 | 2.50 |\n");
        assertThat(report.comparisonWithRelease().lines())
                .containsExactlyInAnyOrder(
                        "Ratios to version 0.6.0:",
                        "  TLS, requests a second: 1.25",
                        "  writes, requests a second: 0.57",
                        "  bytes: 1.20");
    }

    private static <T> Map<Side, T> sides(T plain, T withoutPool, T released, T own) {
        return Map.of(Side.PLAIN, plain, Side.PLAIN_WITHOUT_POOL, withoutPool, Side.RELEASED, released, Side.OWN, own);
    }

    private static List<Round> rounds(double... perSecond) {
        return Arrays.stream(perSecond)
                .mapToObj(each -> new Round(each, 5, 0.1))
                .toList();
    }
}
