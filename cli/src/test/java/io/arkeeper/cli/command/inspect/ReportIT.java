package io.arkeeper.cli.command.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.Run;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.local.InstanceDirectory;
import io.arkeeper.cli.local.StateHome;
import io.arkeeper.cli.testing.UnpackedReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The report of a real member that logs all it can. Every secret and all data have the word PLANTED. */
final class ReportIT {
    private static final Path CHART = Path.of("..", "charts", "zookeeper").toAbsolutePath();
    private static final Path MEMBER =
            Path.of("..", "member", "target", "dist").toAbsolutePath().normalize();
    private static final String POD = "reported-zookeeper-0";
    private static final String VALUES = """
            {servers: 1, heap: 64M, logLevel: DEBUG, auditLog: true, tls: {enabled: true, plaintextClients: true},
             chroots: [{path: /shop, acl: ["digest:shop:PLANTEDxm6YcTAhz05Hph5gvu9M=:cdrwa"]}],
             extraEnv: [{name: JDK_JAVA_OPTIONS, value: -Dsome.thing=PLANTED-option}],
             extraConfig: {vendor.licence: PLANTED-licence}}
            """;

    @TempDir
    private Path state;

    private Run run(String typed, String... arguments) {
        return Run.of(Run.context(state, CHART, MEMBER, typed), arguments);
    }

    @AfterEach
    void stop() {
        run("", "down", "reported");
    }

    @Test
    void ofALogInText() throws IOException {
        hasNothingThatWasPlanted("text");
    }

    @Test
    @Tag("long")
    void ofALogInJson() throws IOException {
        hasNothingThatWasPlanted("json");
    }

    private void hasNothingThatWasPlanted(String format) throws IOException {
        Path values = Files.writeString(state.resolve("values.yaml"), VALUES);
        Path users = Files.writeString(state.resolve("users.env"), "app=PLANTED-password\n");
        Run up = run(
                "",
                "up",
                "reported",
                "--detach",
                "-f",
                values.toString(),
                "--users",
                users.toString(),
                "--set",
                "logFormat=" + format);
        assertThat(up.err()).isEmpty();
        Run typed = run("""
                create /a PLANTED-first
                set /a PLANTED-second
                addauth digest me:PLANTED-login
                setAcl /a digest:me:PLANTEDxm6YcTAhz05Hph5gvu9O=:r
                get /a
                addauth digest PLANTED-no-colon
                create /dubbo%3A%2F%2Fh%3A20880%2FS%3Ftoken%3DPLANTED
                create /ds
                create -e /ds/scott:PLANTED@db
                get /ds/scott:PLANTED@db
                """, "zk", "reported");
        assertThat(typed.out()).contains("PLANTED-second");
        InstanceDirectory directory = new StateHome(state).of("reported");
        assertThat(Files.readString(directory.log(POD))).contains("PLANTED-option", "PLANTEDxm6", "\"audit\":true");
        List<String> planted = Stream.concat(
                        Stream.of("PLANTED"),
                        Files.readAllLines(directory.client().key()).stream().filter(line -> line.length() == 64))
                .toList();

        UnpackedReport running = report("running");
        stop();
        UnpackedReport stopped = report("stopped");

        for (UnpackedReport report : List.of(running, stopped)) {
            assertThat(planted.stream().flatMap(text -> report.linesWith(text).stream()))
                    .isEmpty();
            assertThat(report.file("logs/" + POD + ".log"))
                    .contains("setAcl /a to [digest:me:[masked]", "create /ds/[masked]")
                    .doesNotContain(" DEBUG [");
            assertThat(report.file("values.yaml")).contains("logLevel: DEBUG");
        }
        assertThat(running.file("index.txt")).contains("Nothing is missing.");
        assertThat(running.file("members/" + POD + "/metrics.txt"))
                .contains("znode_count", "_per_namespace_sum{key=\"[masked]\"");
        assertThat(running.file("members/" + POD + "/metrics.txt").lines())
                .noneMatch(line -> line.contains("[masked]") && !line.contains("_per_namespace"));
        assertThat(running.file("top/last-hour.json")).contains("\"/a\"", "\"/ds/[masked]\"", "\"me\"");
        assertThat(running.file("members/" + POD + "/threads.txt")).contains("QuorumPeer");
        assertThat(stopped.file("index.txt")).contains("- members: reported is not running");
    }

    private UnpackedReport report(String name) throws IOException {
        Path file = state.resolve(name + ".tar.gz");
        assertThat(run("", "report", "reported", "--file", file.toString()).exitCode())
                .isEqualTo(ExitCode.OK);
        return UnpackedReport.of(file);
    }
}
