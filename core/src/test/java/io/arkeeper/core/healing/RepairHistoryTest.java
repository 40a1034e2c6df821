package io.arkeeper.core.healing;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

final class RepairHistoryTest {

    private static final Instant NOW = Instant.parse("2027-01-10T00:00:00Z");

    private static RepairHistory daysAgo(int... days) {
        RepairHistory history = RepairHistory.NONE;
        for (int each : days) {
            history = history.with(RepairKind.DAMAGED_AT_START, "a reason", NOW.minus(Duration.ofDays(each)));
        }
        return history;
    }

    @Test
    void theThirdRepairOfAWeekIsTheLast_untilTheFirstIsAWeekOld() {
        assertThat(daysAgo(6, 3).allowsAnother(HealingSettings.DEFAULT, NOW).yes())
                .isTrue();
        assertThat(daysAgo(6, 3, 0).allowsAnother(HealingSettings.DEFAULT, NOW).reason())
                .contains("suspect", "3 repairs");
        assertThat(daysAgo(7, 3, 0).allowsAnother(HealingSettings.DEFAULT, NOW).yes())
                .isTrue();
    }

    @Test
    void snapshotsForMissingFilesUseNoAllowance_andOnlyTheLastIsListed() {
        RepairHistory history = daysAgo(6, 3);
        for (int i = 0; i < 5; i++) {
            history = history.with(RepairKind.FILES_MISSING, "a reason", NOW);
        }

        assertThat(history.allowsAnother(HealingSettings.DEFAULT, NOW).yes()).isTrue();
        assertThat(history.recent()).hasSize(3);
        assertThat(history.totals()).containsEntry("files-missing", 5L);
    }

    @Test
    void oldRepairsAreOnlyCounted() {
        RepairHistory history = daysAgo(300, 200, 100, 0);

        assertThat(history.recent()).hasSize(1);
        assertThat(history.totals()).containsEntry("damaged-at-start", 4L);
    }

    @Test
    void repairsUnderAClockThatWasYearsAheadDoNotCount() {
        assertThat(daysAgo(-900, -900, -900).isSuspect(HealingSettings.DEFAULT, NOW))
                .isFalse();
    }
}
