package io.arkeeper.member.healing;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.database.Finding;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class LastingReadErrorsTest {

    private static final Finding GAP = Finding.damage("log.5", 0, "transactions are missing");

    private final LastingReadErrors errors = new LastingReadErrors();

    @Test
    void anErrorCountsOnceItHasStayedAtOnePlaceForTwoMinutes() {
        assertThat(read(0, errorAt(4096))).isEmpty();
        assertThat(read(1, errorAt(4096))).isEmpty();
        assertThat(read(2, errorAt(4096))).contains(List.of(errorAt(4096)));
    }

    @Test
    void anErrorThatMovesOrPassesBeginsAnew() {
        assertThat(read(0, errorAt(4096))).isEmpty();
        assertThat(read(3, errorAt(8192))).isEmpty();
        assertThat(read(4)).contains(List.of());
        assertThat(read(9, errorAt(8192))).isEmpty();
    }

    @Test
    void aGapCountsAtOnce_unlessAFileCouldNotBeRead() {
        assertThat(read(0, GAP)).contains(List.of(GAP));
        assertThat(errors.judge(List.of(GAP), List.of(GAP, errorAt(0)), 0)).isEmpty();
    }

    private Optional<List<Finding>> read(int minute, Finding... found) {
        return errors.judge(
                List.of(found), List.of(found), Duration.ofMinutes(minute).toNanos());
    }

    private static Finding errorAt(long offset) {
        return new Finding("snapshot.3", offset, "it cannot be read further", Finding.Kind.READ_ERROR);
    }
}
