package io.arkeeper.cli.operation.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.local.LocalMembers;
import io.arkeeper.cli.testing.HeardSentences;
import io.arkeeper.cli.testing.NoEnsemble;
import io.arkeeper.core.recovery.DiskReport.Empty;
import io.arkeeper.core.recovery.DiskReport.Holds;
import io.arkeeper.core.recovery.DiskReport.Silent;
import io.arkeeper.core.recovery.OperatorChoices;
import io.arkeeper.testing.GoldenJson;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import tools.jackson.jr.ob.JSON;

/** Which requests a recovery sends, to which members, and in which order; the members are fakes. */
final class RecoveryTest {
    private static final OperatorChoices NO_CHOICES = new OperatorChoices(Optional.empty(), false, Set.of());

    /** Five members: their reports, the requests they received, and the effects. */
    private static final class LocalMembers extends NoEnsemble {

        private final Map<String, String> contents = new TreeMap<>();
        private final Map<String, String> disks = new TreeMap<>();
        private final Map<String, HttpGet.Answer> rooms = new TreeMap<>();
        private final List<String> orders = new ArrayList<>();
        private String leader = "";
        private String refusing = "";

        LocalMembers() {
            for (int ordinal = 0; ordinal < 5; ordinal++) {
                contents.put("zk-" + ordinal, "AWAITING_SYNC");
            }
        }

        LocalMembers holding(String pod, int epoch, String zxid) {
            contents.put(pod, "DATA");
            disks.put(pod, """
                    {"starts":true,"acceptedEpoch":%d,"currentEpoch":%d,"restorable":"%s","seen":"%s",
                     "lastAt":"2026-01-02T03:04:05Z","configVersion":"0x0","config":[%s],"findings":[]}
                    """.formatted(epoch, epoch, zxid, zxid, config(5)));
            return this;
        }

        private static String config(int voters) {
            List<String> lines = new ArrayList<>();
            for (int id = 1; id <= voters; id++) {
                lines.add("\"server.%d=zk-%d.b:2888:3888:participant;0.0.0.0:2181\"".formatted(id, id - 1));
            }
            return String.join(",", lines);
        }

        @Override
        public List<String> pods() {
            return List.copyOf(contents.keySet());
        }

        @Override
        public HttpGet.Answer get(String pod, String path, Duration timeout) {
            if (contents.get(pod).isEmpty()) {
                return new HttpGet.Answer(0, "does not answer yet");
            }
            return new HttpGet.Answer(200, """
                    {"name":"%s","id":%d,"ready":%s,"reason":"?","role":"?","startedAt":"2026-11-23T08:00:00Z","controlPort":8081,
                     "disk":{"content":"%s"},"configVersion":"0x0","config":[%s]}
                    """.formatted(
                    pod, Integer.parseInt(pod.substring(3)) + 1, !leader.isEmpty(), contents.get(pod), config(5)));
        }

        @Override
        public HttpGet.Answer getControl(String pod, int controlPort, String path, Duration timeout) {
            return path.startsWith("/room")
                    ? rooms.getOrDefault(pod, new HttpGet.Answer(200, "{}"))
                    : new HttpGet.Answer(200, disks.get(pod));
        }

        @Override
        public HttpGet.Answer postControl(String pod, int controlPort, String path, String body) {
            if (pod.equals(refusing)) {
                return new HttpGet.Answer(409, "another member serves by now");
            }
            orders.add(pod + " " + path + " " + body.replaceAll("\"id\":\"[^\"]*\"", "ID"));
            if (path.equals("/resync")) {
                contents.put(pod, "AWAITING_SYNC");
            } else {
                leader = pod;
            }
            return new HttpGet.Answer(202, "done");
        }
    }

    private final LocalMembers members = new LocalMembers();
    private final HeardSentences said = new HeardSentences();

    private void recover() throws InterruptedException {
        Recovery recovery = new Recovery(members, Duration.ofSeconds(20), said);
        recovery.run(recovery.readVolumes(), NO_CHOICES, Optional.empty());
    }

    @Test
    void theOthersMoveTheirDataAsideBeforeTheChosenOneLeads() throws Exception {
        members.holding("zk-1", 3, "0x300000009").holding("zk-4", 4, "0x400000002");

        recover();

        assertThat(members.orders.getFirst()).isEqualTo("zk-1 /resync zk-4");
        assertThat(members.orders.getLast())
                .startsWith("zk-4 /recover {")
                .contains("ID", "\"epoch\":4", "\"restorable\":\"0x400000002\"");
        assertThat(members.orders).hasSize(2);
        assertThat(said.all().getFirst()).contains("zk-4 becomes the only voter", "The data of zk-1 is moved aside");
        assertThat(said.all().stream().skip(1))
                .containsExactly(
                        "zk-1 moved its data aside",
                        "zk-4 serves again with its data up to 0x400000002",
                        "all members serve again");
    }

    @Test
    void theOrderKeepsItsJson() throws Exception {
        GoldenJson.assertWritten("recovery-order", order(4, "0x400000002"), order(0, "0x0"));
    }

    private Map<String, Object> order(int epoch, String zxid) throws Exception {
        members.leader = "";
        members.holding("zk-4", epoch, zxid);
        recover();
        return JSON.std.mapFrom(
                members.orders.getLast().replace("zk-4 /recover ", "").replace("ID", "\"id\":\"random\""));
    }

    @Test
    void withoutAgreementNoRequestIsSent() {
        members.holding("zk-1", 3, "0x300000009").holding("zk-4", 4, "0x400000002");
        Recovery recovery = new Recovery(members, Duration.ofSeconds(20), new HeardSentences("n"));

        assertThatThrownBy(() -> recovery.run(recovery.readVolumes(), NO_CHOICES, Optional.empty()))
                .hasMessageStartingWith("not confirmed");
        assertThat(members.orders).isEmpty();
    }

    @Test
    void aMemberThatFallsSilentBeforeItsCopiesAreCheckedStopsTheRecovery() {
        members.holding("zk-1", 3, "0x300000009").holding("zk-4", 4, "0x400000002");
        Recovery recovery = new Recovery(members, Duration.ofSeconds(20), said);
        var found = recovery.readVolumes();
        members.contents.put("zk-4", "");

        assertThatThrownBy(() -> recovery.run(found, NO_CHOICES, Optional.empty()))
                .hasMessage("zk-4 no longer answers; run the same command again");
        assertThat(members.orders).isEmpty();
    }

    @Test
    void eachMemberThatLacksRoomIsNamedBeforeAnyRequestIsSent() {
        members.holding("zk-1", 3, "0x300000009").holding("zk-4", 4, "0x400000002");
        members.rooms.put("zk-1", new HttpGet.Answer(200, "{\"takesBytes\": 2097152}"));
        members.rooms.put(
                "zk-4",
                new HttpGet.Answer(200, "{\"snapshotBytes\": 3145728, \"recoveryRefusal\": \"it lacks room\"}"));

        assertThatThrownBy(this::recover)
                .hasMessageContainingAll(
                        "zk-4: it lacks room. Nothing was changed",
                        "zk-1: beside its present data, its volumes have room for 2.0 MiB, and the new data take 3.0 MiB");
        assertThat(members.orders).isEmpty();
    }

    @Test
    void aMemberThatCannotCheckItsRoomStopsTheRecovery() {
        members.holding("zk-1", 3, "0x300000009").holding("zk-4", 4, "0x400000002");
        members.rooms.put("zk-4", new HttpGet.Answer(0, "connection reset"));

        assertThatThrownBy(this::recover).hasMessageContaining("zk-4 does not tell whether its volumes have room");
        assertThat(members.orders).isEmpty();
    }

    @Test
    void afterARefusalNoFurtherRequestIsSent() {
        members.holding("zk-1", 3, "0x300000009").holding("zk-4", 4, "0x400000002");
        members.refusing = "zk-1";

        assertThatThrownBy(this::recover)
                .isInstanceOf(CommandFailure.class)
                .hasMessage("zk-1 refused: another member serves by now; run the same command again to read the disks"
                        + " again");
        assertThat(members.orders).isEmpty();
    }

    @Test
    void anInterruptedRecoveryContinues() throws Exception {
        members.holding("zk-1", 3, "0x300000009").holding("zk-4", 4, "0x400000002");
        members.refusing = "zk-4";
        assertThatThrownBy(this::recover).isInstanceOf(CommandFailure.class);
        members.refusing = "";

        recover();

        assertThat(members.orders).hasSize(2);
        assertThat(members.orders.getLast()).startsWith("zk-4 /recover {");
    }

    @Test
    void membersReportsAreReadCorrectly() {
        members.holding("zk-1", 3, "0x300000009");
        members.contents.put("zk-2", "");
        members.contents.put("zk-3", "DAMAGED");
        members.disks.put("zk-3", """
                {"starts":false,"restorable":"none","seen":"0x300000001","findings":
                 [{"file":"log.1","offset":16,"what":"bad","damage":true}]}
                """);

        var words = new MemberDisks(members).read();

        assertThat(words.get("zk-0")).isEqualTo(new Empty());
        assertThat(words.get("zk-2")).isEqualTo(new Silent("does not answer yet"));
        assertThat(((Holds) words.get("zk-1")).disk())
                .extracting(disk -> disk.restorable(), disk -> disk.currentEpoch(), disk -> disk.starts())
                .containsExactly(0x300000009L, 3L, true);
        assertThat(((Holds) words.get("zk-3")).disk())
                .extracting(
                        disk -> disk.restorable(),
                        disk -> disk.seen(),
                        disk -> disk.damage().orElse(""))
                .containsExactly(-1L, 0x300000001L, "log.1 at byte 16: bad");
    }
}
