package io.arkeeper.cli.operation.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.ensemble.PodProcess;
import io.arkeeper.cli.operation.Listener;
import io.arkeeper.cli.testing.HeardSentences;
import io.arkeeper.cli.testing.NoEnsemble;
import io.arkeeper.core.backup.BackupList;
import io.arkeeper.core.backup.Moment;
import io.arkeeper.core.backup.PathDifference;
import io.arkeeper.core.backup.PathDifferences;
import io.arkeeper.core.backup.Verification;
import io.arkeeper.testing.GoldenJson;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.jr.ob.JSON;

/** The lines between the command and the backup program. */
final class BackupTasksTest {
    private static final String RANGES = """
"ranges":[{"timeline":2,"ensemble":"a","from":"2026-03-01T10:00:00Z","fromZxid":"0x0",\
"to":"2026-03-01T11:00:00.250Z","toZxid":"0x100000010","followedBy":"gap"}],"target":"file:///backup"\
""";

    private static final BackupSource OWN = new BackupSource(Optional.empty(), Optional.empty(), List.of());

    private final ByteArrayOutputStream sent = new ByteArrayOutputStream();
    private final List<PathDifferences> differences = new ArrayList<>();
    private boolean isConnectionLost;

    private record Script(OutputStream input, InputStream output, boolean hasEnded) implements PodProcess {
        @Override
        public OptionalInt exitCode(Duration timeout) {
            return OptionalInt.of(0);
        }

        @Override
        public void close() {
            // nothing is open
        }
    }

    private BackupTasks tasks(Listener listener, String... lines) {
        return BackupTasks.in(ensemble("", lines), OWN, listener);
    }

    /** One member, whose report has these further fields, and whose program prints these lines. */
    private Ensemble ensemble(String fields, String... lines) {
        return new NoEnsemble() {
            @Override
            public List<String> pods() {
                return List.of("zk-0");
            }

            @Override
            public HttpGet.Answer get(String pod, String path, Duration timeout) {
                return new HttpGet.Answer(200, """
{"name":"zk-0","id":1,"servers":1,"ready":true,"role":"leader"%s}""".formatted(fields));
            }

            @Override
            public HttpGet.Answer postControl(String pod, int controlPort, String path, String body) {
                return new HttpGet.Answer(200, "{\"heapBytes\":134217728}");
            }

            @Override
            public PodProcess java(String pod, List<String> arguments) {
                return new Script(
                        sent, new ByteArrayInputStream(String.join("\n", lines).getBytes(UTF_8)), isConnectionLost);
            }
        };
    }

    private void rehearseDespiteMismatch(String version) throws IOException, InterruptedException {
        Ensemble ensemble = ensemble(
                ",\"version\":\"%s\"".formatted(version), "RESULT {\"ensemble\":\"a\",\"epoch\":1,\"moment\":\"now\"}");
        Restore.Choices choices = new Restore.Choices(OWN, new Moment.Latest(), Optional.empty(), false, true, true);
        new Restore(ensemble, choices, new HeardSentences()).all(Duration.ZERO);
    }

    @Test
    void aRestoreIsRefusedBeforeItsProgramStarts_ifAMemberIsOld() {
        assertThatThrownBy(() -> rehearseDespiteMismatch("0.5.0"))
                .hasMessageContaining("older than 0.6.0: zk-0 (0.5.0)");
        assertThat(sent.size()).isZero();
    }

    @Test
    void theProgramIsAskedToAcceptADigestMismatch() throws Exception {
        rehearseDespiteMismatch("0.6.0");

        assertThat(sent.toString(UTF_8)).contains("\"acceptDigestMismatch\":true");
    }

    @Test
    void differencesAreRequestedAndArriveAsRecords() throws IOException {
        HeardSentences heard = new HeardSentences();
        PathDifferences found = new PathDifferences(
                List.of(new PathDifference(PathDifference.Kind.ACL, "/a b", "set the ACL of /a b")), 3);

        tasks(heard, "DIFFERENCES " + JSON.std.asString(found.toMap()), "RESULT {}")
                .run("path", Map.of(), differences::add);

        assertThat(sent.toString(UTF_8)).contains("\"differenceRecords\":true");
        assertThat(differences).containsExactly(found);
        assertThat(heard.all()).isEmpty();
        assertThat(found.lines())
                .containsExactly("  set the ACL of /a b", "  and 3 more; --dry-run lists all differences");
    }

    @Test
    void aProgramsLinesComeBeforeItsQuestion_andItIsToldOfARefusal() {
        HeardSentences heard = new HeardSentences("n");
        BackupTasks tasks = tasks(heard, "SAY   create /a", "CONFIRM /a gets its state.", "RESULT {}");

        assertThatThrownBy(() -> tasks.run("path", Map.of(), differences::add)).hasMessageStartingWith("not confirmed");

        assertThat(heard.all()).containsExactly("  create /a", "/a gets its state.");
        assertThat(sent.toString(UTF_8)).endsWith("NONE \n");
    }

    @Test
    void aProgramThatEndsWithoutAResultIsAFailure() {
        assertThatThrownBy(() -> tasks(new HeardSentences(), "Killed").list(false))
                .hasMessageContaining("in zk-0 ended early (Killed)");
    }

    @Test
    void aProgramThatEndsAfterTheAnswer_mayHaveWrittenAPart() {
        assertThatThrownBy(() -> tasks(new HeardSentences(), "CONFIRM /a gets its state.", "Killed")
                        .run("path", Map.of()))
                .hasMessageContaining("Only a part of the changes may have been made");
    }

    @Test
    void aProgramThatEndsBeforeTheAnswer_hasWrittenNothing() {
        isConnectionLost = true;

        assertThatThrownBy(() -> tasks(new HeardSentences(), "CONFIRM /a gets its state.")
                        .run("path", Map.of()))
                .hasMessageEndingWith("Nothing was changed")
                .hasMessageNotContaining("Only a part");
        assertThat(sent.toString(UTF_8)).doesNotContain("OK");
    }

    @Test
    void aSignalTellsTheProgramToStop_andTheUserWhatThatLeaves() {
        HeardSentences heard = new HeardSentences();

        new WritingProgram(new Script(sent, InputStream.nullInputStream(), false), heard).stop();

        assertThat(sent.toString(UTF_8)).isEqualTo("NONE \n");
        assertThat(heard.all()).singleElement().asString().contains("interrupted", "Only a part of the changes");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{%s}",
                "{\"checkedAll\":false,\"missing\":[\"a log\"],%s,\"verification\":{\"at\":\"2026-03-01T10:30:00Z\",\"passed\":false}}"
            })
    void aListHasTypedPeriods_andItsJsonClaimsNothingThatTheProgramDidNotSay(String form) throws IOException {
        String json = form.formatted(RANGES);

        BackupList list = tasks(new HeardSentences(), "RESULT " + json).list(false);

        assertThat(list.periods())
                .containsExactly(new BackupList.Period(
                        2,
                        "a",
                        Instant.parse("2026-03-01T10:00:00Z"),
                        0,
                        Instant.parse("2026-03-01T11:00:00.250Z"),
                        0x100000010L,
                        BackupList.After.GAP));
        assertThat(JSON.std.asString(list.toMap())).isEqualTo(json);
    }

    @Test
    void aListKeepsItsJson() {
        Instant from = Instant.parse("2026-03-01T10:00:00Z");
        List<BackupList.Period> periods = Stream.of(BackupList.After.values())
                .map(after -> new BackupList.Period(2, "a", from, 1, from.plusMillis(250), 0x100000010L, after))
                .toList();
        Optional<BackupList.FileCheck> check = Optional.of(new BackupList.FileCheck(true, List.of("a log")));

        GoldenJson.assertWrittenAndRead(
                "command-backup-list",
                BackupList::toMap,
                this::list,
                new BackupList(check, periods, "s3://b", Optional.of(new Verification(from, true))),
                new BackupList(Optional.empty(), List.of(), "s3://b", Optional.empty()));
    }

    private BackupList list(Map<?, ?> result) {
        try {
            String json = JSON.std.with(JSON.Feature.WRITE_NULL_PROPERTIES).asString(result);
            return tasks(new HeardSentences(), "RESULT " + json).list(false);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
