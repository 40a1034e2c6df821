package io.arkeeper.bundle.image;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.core.SecondJvm;
import io.arkeeper.core.backup.ProgramLine;
import io.arkeeper.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The rules of {@code fit-heap.sh} on made files of /proc and both versions of cgroups, of which a machine has only one.
 * Java is a script that prints its arguments. {@link TightMemoryIT} has real containers.
 */
final class FitHeapIT {

    private static final String CLIENT_ARGS = "@/opt/arkeeper/client.args";
    private static final List<String> ZK_CLI = List.of(CLIENT_ARGS, "org.apache.zookeeper.ZooKeeperMain", "-Xmx9g", "");

    @TempDir
    private Path root;

    private Path cgroup;

    @BeforeEach
    void install() throws IOException {
        executable(
                "fit-heap.sh",
                Files.readString(ImageScriptsIT.SCRIPTS.resolve("fit-heap.sh"))
                        .replace("/sys/fs/cgroup", root + "/cgroup")
                        .replace("/proc/", root + "/proc/"));
        executable("java", "#!/bin/sh\nprintf '%s\\n' \"$@\"\n");
        executable("jcmd", "#!/bin/sh\nprintf '%s\\n' \"$@\"\n");
        memberAnswers(200);
        cgroup = Files.createDirectories(root.resolve("cgroup"));
        Files.writeString(Files.createDirectories(root.resolve("proc/self")).resolve("cgroup"), "0::/\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0::/                           |                | memory.max
            0::/kubepods/a                 | kubepods/a     | memory.max
            5:cpu:/;4:memory:/pods/a;0::/  | memory         | memory.limit_in_bytes
            4:cpuset,memory:/pods/a;0::/b  | memory/pods/a  | memory.limit_in_bytes
            """)
    void aClientThatDoesNotFit_isRefusedWithTheLimitThatItNeeds(String own, String folder, String file)
            throws IOException {
        Files.writeString(root.resolve("proc/self/cgroup"), own.replace(';', '\n') + "\n");
        cgroup = Files.createDirectories(cgroup.resolve(folder == null ? "" : folder));
        container(file, 384, 256, 330, 0);

        Tool.Result refused = run(ZK_CLI);

        assertThat(refused.exitCode()).isEqualTo(SecondJvm.NO_MEMORY);
        assertThat(refused.output()).isEmpty();
        assertThat(SecondJvm.shortage(refused.errors()))
                .hasValue(
                        "too little memory beside the member: this program needs 80 MiB, and the container's limit of 384 MiB leaves 23 MiB;"
                                + " set resources.limits.memory to at least 456Mi and keep heap=256m");
        Files.writeString(cgroup.resolve(file), (456L << 20) + "\n");
        assertThat(heap(ZK_CLI)).isEqualTo(16);
    }

    @ParameterizedTest
    @ValueSource(strings = {"max", "9223372036854771712", "3221225472"})
    void withoutALimitOrWithRoom_theCommandIsUnchanged(String limit) throws IOException {
        container(1, 2048, 2100);
        Files.writeString(cgroup.resolve("memory.max"), limit + "\n");

        assertThat(run(ZK_CLI).output().lines()).containsExactlyElementsOf(ZK_CLI);
    }

    @Test
    void withoutAMemberOrACgroup_theCommandIsUnchanged() throws IOException {
        assertThat(run(ZK_CLI)).isEqualTo(new Tool.Result(0, String.join("\n", ZK_CLI) + "\n", ""));

        container(64, 256, 330);
        process(1, 330, "/opt/java/bin/java", CLIENT_ARGS, "io.arkeeper.member.Main", "check");
        assertThat(run(ZK_CLI).output().lines()).containsExactlyElementsOf(ZK_CLI);
    }

    @Test
    void theFilesOfATmpfsTakeMemory_andOtherFilesDoNot() throws IOException {
        container("memory.max", 700, 256, 360, 0);
        assertThat(heap(ZK_CLI)).isEqualTo(128);

        container("memory.max", 700, 256, 360, 300);
        assertThat(run(ZK_CLI).exitCode()).isEqualTo(SecondJvm.NO_MEMORY);
    }

    @Test
    void aReplayLeavesTheMembersUnusedHeap_andRoomForAClient() throws IOException {
        container(1600, 1024, 100);
        List<String> replay = replay(1152);

        assertThat(run(replay).output().lines().skip(replay.size() - 1))
                .filteredOn(word -> !word.startsWith("-XX:OnOutOfMemoryError="))
                .containsExactly("-Xms96m", "-Xmx248m", "-Xmn48m", replay.getLast());
    }

    @Test
    void aNewMemberLendsOnlyTheSmallestHeap() throws IOException {
        container(1200, 1024, 100);

        assertThat(heap(ZK_CLI)).isEqualTo(16);
        assertThat(run(replay(1152)).output().lines()).containsSubsequence("-Xmn48m", "-Xmx32m", "-Xmn8m");
    }

    @Test
    void aMemberLendsNothingToItsOwnVerification() throws IOException {
        container(1200, 1024, 100);
        long parent = ProcessHandle.current().pid();
        Files.move(root.resolve("proc/1"), root.resolve("proc/" + parent));
        Files.writeString(cgroup.resolve("cgroup.procs"), parent + "\n");

        assertThat(run(replay(1152)).exitCode()).isEqualTo(SecondJvm.NO_MEMORY);
    }

    @Test
    void aMemberThatIsNotReady_leavesItsUnusedHeapToARepair() throws IOException {
        container(1200, 1024, 100);
        assertThat(heap(List.of("-Xmx1073741824", "-cp", "a.jar", "io.arkeeper.member.storage.Compaction")))
                .isEqualTo(989);

        memberAnswers(503);
        assertThat(heap(replay(1152))).isEqualTo(958);
    }

    @Test
    void aMemberThatOnlyRefusesClients_keepsItsHeapAsAReadyOneDoes() throws IOException {
        container(1200, 1024, 100);
        memberAnswers(200);
        int besideAReadyMember = heap(replay(1152));

        executable("nc", "#!/bin/sh\necho 'HTTP/1.1 503 Status'; echo 'refuses clients, because its data differ'\n");

        assertThat(heap(replay(1152))).isEqualTo(besideAReadyMember);
    }

    @Test
    void theHeapOfALoneContainerIsAShareOfItsLimit() throws IOException {
        container(1024, 1, 100);
        process(
                1,
                100,
                "/opt/java/bin/java",
                "@/opt/arkeeper/member.args",
                "-XX:MaxRAMPercentage=50.0",
                "io.arkeeper.member.Main");

        assertThat(heap(List.of(CLIENT_ARGS, "--add-opens", "a/b=c", "-Xmx1g", "Tool")))
                .isEqualTo(232);
    }

    @Test
    void withoutTheChart_aRefusalNamesNoValue() throws IOException {
        container(384, 256, 360);

        assertThat(script().without("ARKEEPER_POD_NAME"::equals)
                        .arguments(root + "/jcmd")
                        .run()
                        .errors())
                .endsWith("raise that limit to at least 456Mi and keep the heap with ZOO_HEAP_SIZE=256\n");
    }

    @Test
    void anotherProgramCountsWithItsWholeHeap() throws IOException {
        container(700, 256, 360);
        process(7, 0, "/opt/java/bin/java", CLIENT_ARGS, "-Xmx200m", "Tool");

        assertThat(run(ZK_CLI).errors()).contains("wait until the other programs in this container have ended, or set");
    }

    @Test
    void aProgramWaitsForAnotherThatMeasures() throws IOException {
        container(700, 256, 360);
        process(7, 0, "/bin/sh", root + "/fit-heap.sh", "/opt/java/bin/java");
        executable("sleep", "#!/bin/sh\ntouch %s/waited\nexec /bin/sleep \"$@\"\n".formatted(root));

        CompletableFuture<Tool.Result> waiting = CompletableFuture.supplyAsync(() -> run(ZK_CLI));
        await().until(() -> Files.exists(root.resolve("waited")));
        Path command = Files.writeString(root.resolve("command"), "/opt/java/bin/java\0-Xmx200m\0Tool\0");
        Files.move(command, root.resolve("proc/7/cmdline"), ATOMIC_MOVE);

        assertThat(waiting.join().exitCode()).isEqualTo(SecondJvm.NO_MEMORY);
    }

    @Test
    void aProcessThatNeverEndsItsMeasuring_doesNotBlockOthers() throws IOException {
        container(700, 256, 360);
        process(7, 0, "/bin/sh", root + "/fit-heap.sh", "/opt/java/bin/java");
        executable("sleep", "#!/bin/sh\n");

        assertThat(heap(ZK_CLI)).isEqualTo(128);
    }

    @Test
    void aToolOfTheRuntimeGetsNoOptions() throws IOException {
        Tool jcmd = script().arguments(root + "/jcmd", "1", "VM.flags");

        container(460, 256, 360);
        assertThat(jcmd.ok().lines()).containsExactly("1", "VM.flags");
        container(384, 256, 360);
        assertThat(jcmd.run().exitCode()).isEqualTo(SecondJvm.NO_MEMORY);
    }

    private static List<String> replay(long heap) {
        List<String> arguments = new ArrayList<>(List.of(CLIENT_ARGS));
        arguments.addAll(ProgramLine.arguments(heap << 20));
        return arguments;
    }

    /** The last heap before the class, in MiB. */
    private int heap(List<String> arguments) {
        return run(arguments)
                .output()
                .lines()
                .takeWhile(word -> !word.matches("([a-z]+[.])*[A-Z]\\w+"))
                .map(word -> word.equals(CLIENT_ARGS) ? "-Xmx128m" : word)
                .filter(word -> word.matches("-Xmx[0-9]+m"))
                .map(word -> Integer.valueOf(word.replaceAll("\\D", "")))
                .toList()
                .getLast();
    }

    private Tool.Result run(List<String> arguments) {
        return script().arguments(root + "/java")
                .arguments(arguments.toArray(String[]::new))
                .run();
    }

    private Tool script() {
        return Tool.of(root + "/fit-heap.sh")
                .with(Map.of(
                        "PATH",
                        root + ":/usr/bin:/bin",
                        "ARKEEPER_CONFIG",
                        root.toString(),
                        "ARKEEPER_POD_NAME",
                        "zk-0"))
                .errorsApart();
    }

    private void memberAnswers(int status) throws IOException {
        executable("nc", "#!/bin/sh\necho 'HTTP/1.1 %d Status'\n".formatted(status));
    }

    private void container(long limit, long heap, long resident) throws IOException {
        container("memory.max", limit, heap, resident, 0);
    }

    /** All sizes are MiB. The page cache fills what the member and the tmpfs leave. */
    private void container(String file, long limit, long heap, long resident, long tmpfs) throws IOException {
        long cache = Math.max(0, limit - resident - tmpfs);
        Files.writeString(cgroup.resolve(file), (limit << 20) + "\n");
        Files.writeString(
                cgroup.resolve("memory.stat"),
                "file %d\nshmem %d\ninactive_anon %d\nactive_anon %d\nactive_file %d\n"
                        .formatted((cache + tmpfs) << 20, tmpfs << 20, tmpfs << 20, resident << 20, cache << 20));
        Files.writeString(cgroup.resolve("cgroup.procs"), "99\n"); // has ended
        process(
                1,
                resident,
                "/opt/java/bin/java",
                "@/opt/arkeeper/member.args",
                "-Xms1m",
                "-Xmx" + heap + "M",
                "io.arkeeper.member.Main");
    }

    private void process(int pid, long resident, String... command) throws IOException {
        Path folder = root.resolve("proc/" + pid);
        Files.writeString(Files.createDirectories(folder).resolve("cmdline"), String.join("\0", command) + "\0");
        Files.writeString(folder.resolve("status"), "Name:\tjava\nRssAnon:\t%8d kB\n".formatted(resident << 10));
        if (!Files.readAllLines(cgroup.resolve("cgroup.procs")).contains("" + pid)) {
            Files.writeString(cgroup.resolve("cgroup.procs"), pid + "\n", APPEND);
        }
    }

    private void executable(String name, String text) throws IOException {
        Files.setPosixFilePermissions(
                Files.writeString(root.resolve(name), text), PosixFilePermissions.fromString("rwx------"));
    }
}
