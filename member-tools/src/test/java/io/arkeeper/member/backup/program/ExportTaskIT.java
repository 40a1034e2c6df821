package io.arkeeper.member.backup.program;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.backup.ProgramLine;
import io.arkeeper.member.config.MemberSettings;
import io.arkeeper.member.disk.DiskPaths;
import io.arkeeper.member.testing.TestMember;
import io.arkeeper.testing.TestNames;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** What an export says, from a real member whose log has a volume of its own. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ExportTaskIT {
    @TempDir
    static Path root;

    private TestMember member;
    private Path snapshots;

    @BeforeAll
    void start() throws Exception {
        TestNames.lead("127.0.77.1");
        MemberSettings settings = TestMember.withTxnLog(TestMember.settings(root, 0, 1), root.resolve("txnlog"));
        snapshots = new DiskPaths(settings.data(), settings.txnLog()).snapshots();
        member = TestMember.start(settings);
        member.awaitReady(Duration.ofMinutes(2));
        member.create("/small", "a");
    }

    @AfterAll
    void stop() {
        member.close();
    }

    /** Returns the program's lines, without the file. */
    private List<String> export(String path, Runnable beforeAnotherAttempt) throws Exception {
        Map<String, Object> request = new TreeMap<>(JSON.std.mapFrom(
                member.control(HttpRequest.newBuilder().POST(HttpRequest.BodyPublishers.noBody()), "/backup/program")
                        .body()));
        request.putAll(Map.of("task", "export", "path", path, "user", "test", "pod", "zk-0"));
        ByteArrayOutputStream out = new ByteArrayOutputStream() {
            @Override
            public void flush() {
                if (toString(UTF_8).contains("starting again")) {
                    beforeAnotherAttempt.run();
                }
            }
        };
        String line = new ProgramLine(ProgramLine.Kind.REQUEST, JSON.std.asString(request)).line();
        BackupProgram.run(new ByteArrayInputStream(line.getBytes(UTF_8)), out);
        return out.toString(UTF_8)
                .lines()
                .filter(each -> !each.startsWith("WRITE"))
                .toList();
    }

    @Test
    void anExportWhoseFilesAreReplacedStartsAgain_andFailsAtTheThirdTime() throws Exception {
        Path syncedAt = Files.writeString(snapshots.resolve("syncedAt"), Long.toString(1L << 40));

        assertThat(export("/small", () -> {}))
                .filteredOn(line -> !line.startsWith("PROGRESS"))
                .map(line -> line.replaceFirst("a leader has replaced the data after \\w+", "…"))
                .containsExactly(
                        "SAY starting again: …",
                        "SAY starting again: …",
                        "FAILED /small cannot be read from zk-0 (…), nothing was exported; run 'arkeeper doctor', and then the command again");

        assertThat(export("/small", () -> syncedAt.toFile().delete()).getLast())
                .startsWith("RESULT")
                .contains("\"znodes\":1,");
    }

    @Test
    void aLargeExportShowsProgress() throws Exception {
        member.create("/large", "");
        try (ZooKeeper client = new ZooKeeper(member.clients(), 10_000, _ -> {})) {
            client.multi(IntStream.range(0, ExportTask.QUICK_ZNODES)
                    .mapToObj(number -> PathRestoreFixture.creation("/large/" + number, CreateMode.PERSISTENT))
                    .toList());
        }

        List<String> lines = export("/large", () -> {});

        assertThat(lines.getFirst()).startsWith("PROGRESS ");
        assertThat(lines.getLast()).contains("\"znodes\":5001,");
    }
}
