package io.arkeeper.bundle.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the image's scripts pass on to Java, which is here a script that prints its arguments and environment. */
final class ImageScriptsIT {

    static final Path SCRIPTS = Path.of("src/main/resources/io/arkeeper/bundle/image/bin");
    private static final Map<String, String> OPTIONS =
            Map.of("JDK_JAVA_OPTIONS", "-Da=1", "JAVA_TOOL_OPTIONS", "-Db=2", "_JAVA_OPTIONS", "-Dc=3");

    @TempDir
    private Path home;

    @BeforeEach
    void install() throws IOException {
        Path bin = Files.createDirectory(home.resolve("bin"));
        executable(bin.resolve("java"), "#!/bin/sh\nprintf '%s\\n' \"$@\"\nenv\n");
        try (Stream<Path> scripts = Files.list(SCRIPTS)) {
            for (Path script : scripts.toList()) {
                executable(bin.resolve(script.getFileName()), Files.readString(script));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"zkCli.sh", "zkSnapShotToolkit.sh", "zkTxnLogToolkit.sh", "zkJava.sh"})
    void inAMembersPod_javaGetsNoneOfTheMembersOptions(String script) throws IOException {
        assertThat(run(script, Map.of("ARKEEPER_POD_NAME", "myzk-zookeeper-0")))
                .startsWith("@/opt/arkeeper/client.args")
                .contains("two words", "LC_ALL=C.UTF-8")
                .noneMatch(line -> line.contains("_OPTIONS="));
    }

    @Test
    void inAClientsPod_theOptionsAreForTheClient() throws IOException {
        assertThat(run("zkCli.sh", Map.of("CLIENT_JVMFLAGS", "-Dd=4 -De=5")))
                .startsWith("@/opt/arkeeper/client.args", "-Dd=4", "-De=5", "org.apache.zookeeper.ZooKeeperMain")
                .contains("JDK_JAVA_OPTIONS=-Da=1", "JAVA_TOOL_OPTIONS=-Db=2", "_JAVA_OPTIONS=-Dc=3");
    }

    @Test
    void aSnapshotThatDoesNotFitIntoTheHeap_endsWithTheCure() throws IOException {
        executable(home.resolve("bin/java"), "#!/bin/sh\ncase $* in *+ExitOnOutOfMemoryError*) exit 3 ;; esac\n");

        assertThat(run("zkSnapShotToolkit.sh", Map.of()))
                .anyMatch(line -> line.endsWith("run: SERVER_JVMFLAGS=-Xmx1g zkSnapShotToolkit.sh two words"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ZOO_HEAP_SIZE   | ` 256 `                      |      | -Xmx256m
            ZK_SERVER_HEAP  | "300"                        |      | -Xmx300m
            KAFKA_HEAP_OPTS | "-Xms1G -Xmx1G"              |      | -Xmx1G
            JVMFLAGS        | -Xmx1g -XX:+UseZGC -Xmx2g    |      | -Xmx2g
            ZOO_HEAP_SIZE   | much                         |      |
            ZOO_HEAP_SIZE   | 256                          | zk-0 |
            """)
    void withoutTheChart_theLauncherPassesOnTheHeapOfOtherImages(String name, String value, String pod, String heap)
            throws IOException {
        Path launcher = launcher();
        List<String> arguments = List.of("@/opt/arkeeper/member.args", "io.arkeeper.member.Main");

        String output = Tool.of(launcher.toString())
                .arguments(arguments.toArray(String[]::new))
                .without(variable -> !variable.equals("PATH"))
                .with(pod == null ? Map.of(name, value) : Map.of(name, value, "ARKEEPER_POD_NAME", pod))
                .ok();

        assertThat(output.lines().takeWhile(line -> !line.contains("=")))
                .containsExactlyElementsOf(Stream.concat(Stream.ofNullable(heap), arguments.stream())
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -Xmx64m io.arkeeper.member.client.WriteAndRead |      | @/opt/arkeeper/member.args
            -Dfile=/a.sh io.arkeeper.member.Main           |      | @/opt/arkeeper/member.args
            org.apache.zookeeper.ZooKeeperMain             |      | @/opt/arkeeper/member.args
            echo hello                                     |      | hello
            /bin/echo hello                                |      | hello
            zkCli.sh -server zookeeper                     |      | @/opt/arkeeper/client.args
            zkServer.sh start-foreground                   |      | -XX:MaxRAMPercentage=50
            zkServer.sh start-foreground /conf/zoo.cfg     |      | -XX:MaxRAMPercentage=50
            zkServer.sh start-foreground /other.cfg        |      | expected only start-foreground
            zkServer.sh start-foreground                   | zk-0 | delete the pod
            """)
    void theEntryPointRunsAProgram_andGivesOptionsAndClassesToJava(String command, String pod, String expected)
            throws IOException {
        Path launcher = launcher();

        Tool.Result result = Tool.of(launcher.toString(), "@/opt/arkeeper/member.args")
                .arguments(command.split(" ", -1))
                .without(_ -> true)
                .with(Map.of("PATH", home + "/bin:/usr/bin:/bin", "JAVA_HOME", home.toString()))
                .with(pod == null ? Map.of() : Map.of("ARKEEPER_POD_NAME", pod))
                .run();

        assertThat(result.output().lines().limit(2)).anyMatch(line -> line.contains(expected));
    }

    @ParameterizedTest
    @CsvSource({"@/opt/arkeeper/client.args, true", "-version, true", "@/opt/arkeeper/member.args, false"})
    void theLauncherFitsEachHeapButTheMembers(String first, boolean fits) throws IOException {
        executable(home.resolve("bin/fit-heap.sh"), "#!/bin/sh\necho fitted\nexec \"$@\"\n");

        assertThat(Tool.of(launcher().toString(), first).ok()).startsWith(fits ? "fitted\n" + first : first);
    }

    private Path launcher() throws IOException {
        Path launcher = home.resolve("java");
        executable(
                launcher,
                Files.readString(SCRIPTS.resolve("launcher.sh"))
                        .replace("/opt/java", home.toString())
                        .replace("/opt/arkeeper/bin", home + "/bin"));
        return launcher;
    }

    private List<String> run(String script, Map<String, String> variables) throws IOException {
        return Tool.of(home.resolve("bin").resolve(script).toString(), "two words")
                .without(name -> !name.equals("PATH"))
                .with(Map.of("JAVA_HOME", home.toString()))
                .with(OPTIONS)
                .with(variables)
                .run()
                .output()
                .lines()
                .toList();
    }

    private static void executable(Path file, String text) throws IOException {
        Files.setPosixFilePermissions(Files.writeString(file, text), PosixFilePermissions.fromString("rwx------"));
    }
}
