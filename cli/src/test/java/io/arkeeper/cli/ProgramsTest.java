package io.arkeeper.cli;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Each program needs a test that starts it as the command or the chart does: in its own JVM, with the same argument file
 * and flags. In the JVM of a test, a program has that JVM's class path and system properties, which hides faults.
 */
final class ProgramsTest {

    private static final Pattern MAIN = Pattern.compile("\\bvoid main\\(");
    private static final String DRILL = "RealMembersIT#upStatusDrillDown";
    private static final String FIRST_LAUNCH = "FirstLaunchIT#theLauncherWritesTheAotCachesOfCommandAndMember";

    /** Main classes below {@code io.arkeeper}, and their tests below this package. */
    private static final Map<String, String> TESTS = Map.ofEntries(
            entry("cli.Main", "LauncherIT#argumentsAndFileNamesAreUtf8WhateverTheLocale"),
            entry("cli.MemberTraining", FIRST_LAUNCH),
            entry("cli.Rehearsal", FIRST_LAUNCH),
            entry("cli.operation.up.Supervisor", DRILL),
            entry("member.Main", DRILL),
            entry("member.VolumeTool", "operation.adopt.kube.VolumePodIT#thePodsCommandInspectsAVolume"),
            entry("member.backup.program.BackupProgram", "MemberToolsIT#exportAndImportKeepATtlNodeAndItsChildren"),
            entry("member.client.LineClient", DRILL),
            entry("member.client.SuperuserShell", "RealMembersIT#zkIsTheSuperuserOfMembersThatRunHere"),
            entry("member.client.WriteAndRead", "MemberToolsIT#theChartsTestPodWritesAndReads"),
            entry("member.export.ExportProgram", "MemberToolsIT#aCopyOnTheVolumeIsExportedAsABackup"));

    /** Neither the command nor the chart starts these. */
    private static final List<String> STARTED_BY_A_MEMBER = List.of("member.storage.Compaction");

    @Test
    void eachProgramIsListed() throws IOException {
        List<String> programs = new ArrayList<>();
        try (Stream<Path> modules = Files.list(Path.of(".."))) {
            for (Path sources : modules.filter(module -> !module.endsWith("testing"))
                    .map(module -> module.resolve("src/main/java/io/arkeeper"))
                    .filter(Files::isDirectory)
                    .toList()) {
                programs.addAll(mainClasses(sources));
            }
        }
        programs.removeAll(STARTED_BY_A_MEMBER);

        assertThat(programs)
                .as("for a new program, write a test that starts it as the command does, and add both to TESTS")
                .containsExactlyInAnyOrderElementsOf(TESTS.keySet());
    }

    @Test
    void eachListedTestExists_andIsNotLong() {
        assertThat(TESTS.values()).allSatisfy(name -> {
            String[] parts = name.split("#", 2);
            Class<?> type = Class.forName(
                    "io.arkeeper.cli." + parts[0], false, getClass().getClassLoader());
            List<Method> tests = Stream.of(type.getDeclaredMethods())
                    .filter(method -> method.getName().equals(parts[1]) && method.isAnnotationPresent(Test.class))
                    .toList();
            assertThat(tests).as(name).hasSize(1);
            assertThat(Stream.of(type, tests.getFirst())
                            .flatMap(
                                    element -> AnnotationSupport.findRepeatableAnnotations(element, Tag.class).stream())
                            .map(Tag::value))
                    .as("the tags of %s", name)
                    .doesNotContain("long");
        });
    }

    private static List<String> mainClasses(Path sources) throws IOException {
        List<String> names = new ArrayList<>();
        try (Stream<Path> files = Files.walk(sources)) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".java")).toList()) {
                if (MAIN.matcher(Files.readString(file)).find()) {
                    names.add(sources.relativize(file)
                            .toString()
                            .replace(".java", "")
                            .replace('/', '.'));
                }
            }
        }
        return names;
    }
}
