package io.arkeeper.cli.operation.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.adopt.AdoptionState;
import io.arkeeper.core.adopt.OldReading;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.MemberReport;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LiveComparisonTest {

    private static String answer(String version, String zxid, String mode) {
        return """
            Zookeeper version: %s-abc, built on 2024-10-17 23:21 UTC
            Latency min/avg/max: 0/0.0/0
            Outstanding: 0
            Zxid: %s
            Mode: %s
            Node count: 12
            """.formatted(version, zxid, mode);
    }

    /** The old server has 12 znodes. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3.10.0 | leader   | 0x200000005 | 0x200000005 | 12 |     | SAME      | 12 znodes, and no digest differs
            3.9.3  | leader   | 0x200000000 | 0x100000009 | 12 |     | SAME      | each member agrees
            3.4.14 | leader   | 0x200000005 | 0x200000005 | 13 |     | SAME      | each member agrees
            3.5.10 | leader   | 0x200000005 | 0x200000005 | 13 |     | DIFFERENT | 13 znodes, but the old leader has
            3.9.3  | leader   | 0x200000005 | 0x200000004 | 12 |     | DIFFERENT | zk-0 has zxid 0x200000004
            3.9.3  | leader   | 0x200000005 | 0x200000005 | 12 | 0x2 | DIFFERENT | the digest of zk-0 differs
            3.9.3  | leader   | 0x200000005 | 0x200000009 | 15 |     | UNDECIDED | later writes kept the members
            3.9.3  | follower | 0x200000005 | 0x200000005 | 12 |     | UNDECIDED | is not compared
            """)
    void membersAgreeWithTheLeader_orTheDifferenceIsNamed(
            String version,
            String mode,
            String oldZxid,
            String zxid,
            int znodes,
            String differsSince,
            LiveComparison.Verdict verdict,
            String sentence)
            throws InterruptedException {
        Map<String, Object> old = Map.of(
                "servers",
                Map.of("1", "LEADING"),
                "voters",
                List.of(1),
                "leader",
                1,
                "lagMillis",
                1,
                "coverage",
                "UNVERIFIED");
        Map<String, Object> fields = new HashMap<>(Map.of("name", "zk-0", "ready", true, "epoch", 2, "zxid", zxid));
        fields.putAll(Map.of("znodes", znodes, "adoption", Map.of("phase", "FOLLOWING", "old", old)));
        fields.put("differsSince", differsSince);
        AdoptionState state = new AdoptionState(
                List.of("zk-0"), Map.of("zk-0", Tree.strict(fields).as(MemberReport.class)));
        String answers = answer(version, oldZxid, mode).repeat(2);

        LiveComparison.Result result =
                new LiveComparison(() -> state, _ -> OldReading.parse(answers), Duration.ZERO).run();

        assertThat(result.sentence()).contains(sentence);
        assertThat(result.verdict()).isEqualTo(verdict);
    }
}
