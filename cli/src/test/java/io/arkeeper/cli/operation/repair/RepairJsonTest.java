package io.arkeeper.cli.operation.repair;

import static io.arkeeper.testing.GoldenJson.assertWrittenAndRead;

import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.testing.NoEnsemble;
import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.json.FieldWriter;
import io.arkeeper.core.recovery.DiskSummary;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What the command makes of a member's answers about its volume, also if a field is missing or wrong. */
final class RepairJsonTest {

    private static final Instant AT = Instant.parse("2026-11-23T09:00:00Z");

    /** It does not serve, and has one answer on its control port. */
    private static final class OneMember extends NoEnsemble {
        private final Map<?, ?> answer;

        OneMember(Map<?, ?> answer) {
            this.answer = answer;
        }

        @Override
        public List<String> pods() {
            return List.of("zk-0");
        }

        @Override
        public HttpGet.Answer get(String pod, String path, Duration timeout) {
            return new HttpGet.Answer(200, "{\"name\":\"zk-0\",\"id\":1,\"disk\":{\"content\":\"DATA\"}}");
        }

        @Override
        public HttpGet.Answer getControl(String pod, int controlPort, String path, Duration timeout) {
            return new HttpGet.Answer(200, JsonText.withNulls(answer));
        }
    }

    @Test
    void disk() {
        Map<String, Object> full = new FieldWriter()
                .put("starts", true)
                .put("acceptedEpoch", 14)
                .put("currentEpoch", 13)
                .put("restorable", "0x6")
                .put("seen", "0x9")
                .put("lastAt", AT)
                .put("findings", List.of(Map.of("file", "log.4", "offset", 16, "what", "bad", "damage", true)))
                .toMap();

        assertWrittenAndRead("command-disk", RepairJsonTest::answer, RepairJsonTest::disk, disk(full), disk(Map.of()));
    }

    private static DiskSummary disk(Map<?, ?> answer) {
        return new MemberDisks(new OneMember(answer)).read().get("zk-0").data().orElseThrow();
    }

    /** The command does not use {@code lost} and {@code snapshots}. */
    private static Map<String, Object> answer(DiskSummary disk) {
        return new FieldWriter()
                .put("starts", disk.starts())
                .put("restorable", Zxid.text(disk.restorable()))
                .put("seen", Zxid.text(disk.seen()))
                .put("lost", 2)
                .put("lastAt", disk.lastAt())
                .put("acceptedEpoch", disk.acceptedEpoch())
                .put("currentEpoch", disk.currentEpoch())
                .put(
                        "findings",
                        disk.damage().map(RepairJsonTest::finding).stream().toList())
                .put("snapshots", List.of())
                .toMap();
    }

    private static FieldWriter finding(String sentence) {
        String[] parts = sentence.split(" at byte |: ");
        return new FieldWriter()
                .put("file", parts[0])
                .put("offset", parts[1].equals("16") ? (Object) 16 : parts[1])
                .put("what", parts[2])
                .put("damage", true);
    }

    private record Copies(List<MemberCopies.Copy> listed, Optional<String> problem) {}

    @Test
    void copies() {
        Map<String, Object> copy = Map.of("name", "backup", "at", AT.toString(), "bytes", 5, "folders", List.of("/a"));

        assertWrittenAndRead(
                "command-copies",
                RepairJsonTest::answer,
                RepairJsonTest::copies,
                copies(Map.of("copies", List.of(copy), "refusal", "no room")),
                copies(Map.of()));
    }

    private static Copies copies(Map<?, ?> answer) {
        OneMember member = new OneMember(answer);
        MemberCopies copies = new MemberCopies(member);
        return new Copies(
                copies.list().copies(),
                copies.problem(new MemberDisks(member).self("zk-0").orElseThrow()));
    }

    private static Map<String, Object> answer(Copies copies) {
        List<FieldWriter> listed = copies.listed().stream()
                .map(copy -> new FieldWriter()
                        .put("name", copy.name())
                        .put("at", copy.made())
                        .put("bytes", copy.size().bytes())
                        .put("folders", copy.folders()))
                .toList();
        return new FieldWriter()
                .put("copies", listed)
                .put("refusal", copies.problem().map(why -> why.replaceAll("^zk-0: |\\. Nothing was changed$", "")))
                .toMap();
    }
}
