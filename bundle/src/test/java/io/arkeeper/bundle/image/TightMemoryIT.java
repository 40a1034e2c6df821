package io.arkeeper.bundle.image;

import static io.arkeeper.bundle.image.LoneContainers.CGROUPS;
import static io.arkeeper.bundle.image.LoneContainers.mount;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.bundle.image.LoneContainers.Container;
import io.arkeeper.bundle.testing.SilentProgress;
import io.arkeeper.core.SecondJvm;
import io.arkeeper.core.backup.ProgramLine;
import io.arkeeper.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.jr.ob.JSON;

/** Programs beside a real member, in a container whose memory limit has little room for them. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class TightMemoryIT {

    private static final String LIMIT_NAMED = "set resources.limits.memory to at least [0-9]+Mi";

    @TempDir
    static Path directory;

    private LoneContainers containers;

    @BeforeAll
    void build() throws IOException {
        ImageRequest request =
                ImageRequest.of(Checkout.member(), directory.resolve("image.tar"), Checkout.imageCache());
        containers = new LoneContainers(directory.resolve("c"), ImageBuilder.build(request, new SilentProgress()));
        MemberConfigFiles.write(Files.createDirectory(directory.resolve("config")), 1, 2000);
        Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost zk-0.zk.default.svc.cluster.local zk-0\n");
    }

    @AfterAll
    void close() {
        if (containers != null) {
            containers.close();
        }
    }

    @Test
    void anExportOfOneZnode_isRefusedBesideAFullHeap() throws Exception {
        try (Container member = member(256, 384)) {
            write(member, 900, 3);

            assertThat(export(member, "/d/0")).containsPattern(LIMIT_NAMED).endsWith("exit 75");
            assertNothingWasKilled(member);
        }
    }

    @Test
    void anExportThatIsTooLarge_namesTheLimitThatItNeeds() throws Exception {
        try (Container member = member(1024, 1200)) {
            write(member, 4000, 1);

            assertThat(export(member, "/d")).containsPattern(LIMIT_NAMED).doesNotContain("RESULT");
            assertNothingWasKilled(member);
        }
    }

    @Test
    void zkCliRunsBesideANewMember_andIsRefusedOnceThatHasUsedItsHeap() throws Exception {
        try (Container member = member(128, 256)) {
            assertThat(outcome(member, "zkCli.sh create /foo bar")).contains("Created /foo");
            write(member, 450, 8);

            assertThat(outcome(member, "zkCli.sh get /foo"))
                    .containsPattern(LIMIT_NAMED)
                    .endsWith("exit 75");
            assertNothingWasKilled(member);
        }
    }

    /** The heap is what the chart chooses for a new release with this limit. The log fills the page cache. */
    @Test
    void theChartsHeapLeavesRoomForOneClient_alsoIfSeveralStartTogether() throws Exception {
        try (Container member = member(162, 384)) {
            write(member, 600, 7);

            assertThat(outcome(member, "zkCli.sh create /foo bar")).contains("Created /foo");
            assertThat(outcome(member, "zkJava.sh io.arkeeper.member.Main check"))
                    .contains("nothing is lost");
            assertThat(outcome(member, "for _ in 1 2 3 4 5; do zkCli.sh stat /foo & done; wait"))
                    .contains("dataLength = 3", "wait until the other programs");
            assertNothingWasKilled(member);
        }
    }

    @Test
    void anExportTakesTheHeapThatFits() throws Exception {
        try (Container member = member(256, 700)) {
            write(member, 500, 4);

            assertThat(export(member, "/d")).contains("RESULT", "\"znodes\":501");
            assertNothingWasKilled(member);
        }
    }

    /** As the chart starts it; sizes are MiB. */
    private Container member(int heap, long limit) throws IOException {
        Path volume = Files.createTempDirectory(directory, "volume");
        Files.setPosixFilePermissions(volume, PosixFilePermissions.fromString("rwxrwxrwx"));
        List<String> options = List.of(
                "--memory-limit=" + (limit << 20),
                CGROUPS,
                mount(volume, "/var/lib/zookeeper"),
                mount(directory.resolve("config"), "/etc/arkeeper"),
                mount(directory.resolve("hosts"), "/etc/hosts"),
                "--env=ARKEEPER_POD_NAME=zk-0",
                "--env=ARKEEPER_NAMESPACE=default",
                "--env=ARKEEPER_CONFIG=/etc/arkeeper",
                "--env=ARKEEPER_DATA=/var/lib/zookeeper");
        return containers
                .runCommand(
                        options,
                        "/opt/arkeeper/bin/java",
                        "@/opt/arkeeper/member.args",
                        "-Xms" + heap + "m",
                        "-Xmx" + heap + "m",
                        "io.arkeeper.member.Main")
                .awaitHealthy();
    }

    /** Writes each of these znodes of 100 kB so many times, from a container of its own. */
    private void write(Container member, int znodes, int times) throws IOException, InterruptedException {
        String script = """
                data=$(head -c 100000 /dev/zero | tr '\\0' x)
                { echo create /d x
                  for i in $(seq 0 %1$d); do echo create /d/$i $data; done
                  for _ in $(seq 2 %2$d); do for i in $(seq 0 %1$d); do echo set /d/$i $data; done; done
                } | zkJava.sh io.arkeeper.member.client.LineClient 127.0.0.1:2181 30000 | grep -c '"ok":true'
                """.formatted(znodes - 1, times);
        try (Container client = containers.runCommand(List.of(member.network()), "sh", "-c", script)) {
            client.exitCode();
            assertThat(client.log().strip()).endsWith(Integer.toString(znodes * times + 1));
        }
    }

    /** As the command does it. The program ends at the end of its input, so that stays open. */
    private static String export(Container member, String path) throws IOException {
        Map<String, Object> request = new HashMap<>(
                JSON.std.mapFrom(member.exec("wget -qO- --post-data= http://127.0.0.1:8081/backup/program")));
        request.putAll(Map.of("task", "export", "path", path, "user", "test", "pod", "zk-0"));
        String command =
                SecondJvm.inPod(ProgramLine.arguments(((Number) request.get("heapBytes")).longValue())).stream()
                        .collect(Collectors.joining("' '", "'", "'"));
        return outcome(
                member,
                "mkfifo /tmp/in; exec 3<>/tmp/in; echo 'REQUEST %s' >&3; %s <&3"
                        .formatted(JSON.std.asString(request), command));
    }

    /** The output without the parts of an export file, and the exit code. */
    private static String outcome(Container member, String script) {
        return member.exec("{ %s; echo \"exit $?\"; } 2>&1 | grep -v '^WRITE '".formatted(script))
                .strip();
    }

    private static void assertNothingWasKilled(Container member) {
        assertThat(
                        member.exec(
                                "zkServer.sh status; cat /sys/fs/cgroup/memory.events /sys/fs/cgroup/memory/memory.oom_control || true"))
                .contains("Mode: ", "oom_kill 0");
    }
}
