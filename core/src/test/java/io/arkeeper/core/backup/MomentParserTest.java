package io.arkeeper.core.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.arkeeper.core.InvalidSetting;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MomentParserTest {
    private final MomentParser parser =
            new MomentParser(Instant.parse("2026-11-02T12:00:00Z"), ZoneId.of("Europe/Berlin"));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2026-03-01T06:30:00Z           | 2026-03-01T06:30:00Z
            2026-03-01 14:30               | 2026-03-01T13:30:00Z
            2026-03-01 14:30:05,25 +0800   | 2026-03-01T06:30:05.250Z
            2026/3/1 14:30 Asia/Shanghai   | 2026-03-01T06:30:00Z
            2026年3月1日 １４：３０ utc    | 2026-03-01T14:30:00Z
            2026-07-01                     | 2026-06-30T22:00:00Z
            Yesterday  9:05                | 2026-11-01T08:05:00Z
            12:59                          | 2026-11-02T11:59:00Z
            10 minutes ago                 | 2026-11-02T11:50:00Z
            1h30m                          | 2026-11-02T10:30:00Z
            0X20000004F                    | 0x20000004f
            now                            | latest
            """)
    void readsWhatPeopleType_andWhatItWrites(String typed, String meant) {
        assertThat(parser.parse(typed)).hasToString(meant).isEqualTo(parser.parse(meant));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                 | expected a time or a zxid
            1772346600         | expected a time or a zxid
            03/01/2026         | expected a time or a zxid
            2 months ago       | expected a time or a zxid
            0xffffffffffffffff | expected a time or a zxid
            2026-02-30         | does not exist
            2026-10-25 02:30   | add the offset
            14:00              | expected a time in the past
            """)
    void refusesWhatIsAmbiguousOrImpossible(String typed, String why) {
        assertThatThrownBy(() -> parser.parse(typed))
                .isInstanceOf(InvalidSetting.class)
                .hasMessageContaining(why);
    }
}
