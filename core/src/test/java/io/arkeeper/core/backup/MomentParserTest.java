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
    @CsvSource({"Asia/Shanghai, 2026-03-01T06:30:00Z", "America/Chicago, 2026-03-01T20:30:00Z"})
    void anAbbreviationOfSeveralZonesMeansTheUsersOwn(ZoneId own, String meant) {
        assertThat(new MomentParser(parser.now(), own).parse("Sun Mar 01 14:30:00 CST 2026"))
                .hasToString(meant);
    }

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
            Sun Mar 01 06:30:05 UTC 2026   | 2026-03-01T06:30:05Z
            mtime = Sun Mar 01 14:30:05 CET 2026 | 2026-03-01T13:30:05Z
            mZxid = 0x20000004f            | 0x20000004f
            Sun Mar  1 14:30:05 JST 2026   | 2026-03-01T05:30:05Z
            Sun Mar  1 14:30:05 +04 2026   | 2026-03-01T10:30:05Z
            Sun Mar 01 14:30:05 GMT+08:00 2026 | 2026-03-01T06:30:05Z
            Sun Mar  1 02:30:05 PM UTC 2026 | 2026-03-01T14:30:05Z
            Sun 01 Mar 2026 12:30:05 AM UTC | 2026-03-01T00:30:05Z
            Wed  1 Jul 14:30:05 EDT 2026   | 2026-07-01T18:30:05Z
            Sun, 01 Mar 2026 14:30:05 +0800 | 2026-03-01T06:30:05Z
            Sun Mar 1 14:30:05 2026        | 2026-03-01T13:30:05Z
            Sun Oct 25 02:30:00 CEST 2026  | 2026-10-25T00:30:00Z
            Sun Oct 25 02:30:00 CET 2026   | 2026-10-25T01:30:00Z
            2026年 03月 01日 星期日 14:30:05 HKT | 2026-03-01T06:30:05Z
            2026年 3月 1日 星期日 14时30分05秒 UTC | 2026-03-01T14:30:05Z
            1772346600                     | 2026-03-01T06:30:00Z
            @1772346600.25                 | 2026-03-01T06:30:00.250Z
            1772346600250                  | 2026-03-01T06:30:00.250Z
            1772346600250000001            | 2026-03-01T06:30:00.250000001Z
            """)
    void readsWhatPeopleType_andWhatItWrites(String typed, String meant) {
        assertThat(parser.parse(typed)).hasToString(meant).isEqualTo(parser.parse(meant));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                 | expected a time or a zxid
            17723466002        | expected a time or a zxid
            8589934671         | write a zxid in hexadecimal
            Sun Mar 1 14:30:05 CST 2026  | CST can mean any of [+08:00, -05:00, -06:00]
            Sun Mar 1 14:30:05 CEST 2026 | CEST is no time zone on that day
            Mar 1 14:30        | expected a time or a zxid
            2026-03-01 14:30 AM | does not exist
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
