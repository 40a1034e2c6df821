package io.arkeeper.core.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.backup.TimelineId;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BackupOwnerTest {

    /** Each character stands for an identity of 16 of it. */
    @ParameterizedTest
    @CsvSource({
        "aab, aaaaaaaaaaaaaaaa, 1 2",
        "00a, aaaaaaaaaaaaaaaa, 2 3",
        "0ba, aaaaaaaaaaaaaaaa, 1 2 3",
        "0b, aaaaaaaaaaaaaaaa, ''",
        "00, aaaaaaaaaaaaaaaa 0000000000000000, ''",
        "00, aaaaaaaaaaaaaaaa 000002-0000000000000000-0, 2"
    })
    void zerosProveNothing(String writers, String names, String owned) {
        List<TimelineId> all = IntStream.range(0, writers.length())
                .mapToObj(at -> new TimelineId(
                        at + 1, new EnsembleId(writers.substring(at, at + 1).repeat(16)), Instant.EPOCH))
                .toList();
        BackupOwner owner = new BackupOwner(List.of(names.split(" ")));

        assertThat(String.join(
                        " ",
                        all.stream()
                                .filter(timeline -> owner.owns(timeline, all))
                                .map(timeline -> Integer.toString(timeline.number()))
                                .toList()))
                .isEqualTo(owned);
    }
}
