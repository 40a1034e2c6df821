package io.arkeeper.systemtest.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** docs/measurements.md, and {@code scripts/measurements}, with which the scripts write its sections. */
@Tag("integration")
final class MeasurementsTest {

    private static final Path HOME = MeasurementsPage.HOME;
    private static final Pattern SECTION =
            Pattern.compile("(?:(?:^|[|] )section |^ +(?=[a-z]+[)] heading=))([a-z]+)[ )]", Pattern.MULTILINE);

    @TempDir
    private Path directory;

    private record Run(int exitCode, String output) {}

    /** Runs a script in Bash with the environment of the scripts that measure. */
    private Run bash(String script) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("bash", "-c", "set -eu; " + script)
                .directory(HOME.toFile())
                .redirectErrorStream(true);
        builder.environment()
                .putAll(Map.of(
                        "REPORT", page().toString(),
                        "COMMIT", "abc1234",
                        "HARDWARE", "2 CPUs"));
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Run(process.waitFor(), output);
    }

    private Path page() {
        return directory.resolve("page.md");
    }

    @Test
    void aSectionIsReplaced_andTheOthersStay() throws Exception {
        Files.writeString(page(), "# A\n<!-- a -->\nold\n<!-- /a -->\n<!-- b -->\nb\n<!-- /b -->\n");

        Run run = bash("""
                source scripts/measurements
                figure '`x`, until it serves' 4.7 s
                figure '`x`, until it serves' 12.2 s
                figure '`x`, until it serves' 5.0 s
                figure elections 2
                { printf 'Two\\nlines.\\n\\n'; figures; } | section a 'Heading' 'make x'
                """);

        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(page()).hasContent("""
                # A
                <!-- a -->
                ## Heading
                `make x`. Two lines.

                | | |
                |---|---|
                | `x`, until it serves | 4.7 to 12.2 s |
                | elections | 2 |

                Measured at commit abc1234 on 2 CPUs.
                <!-- /a -->
                <!-- b -->
                b
                <!-- /b -->
                """);
    }

    @Test
    void whatIsMissing_isSaid() throws Exception {
        Files.writeString(page(), "<!-- a -->\n");

        assertThat(bash("source scripts/measurements; figure x '' s"))
                .isEqualTo(new Run(
                        1, "error: no figure was found for 'x'; has the output that it is read from changed?\n"));
        assertThat(bash("source scripts/measurements; section a A 'make a' </dev/null")
                        .output())
                .endsWith("has no section between <!-- a --> and <!-- /a -->; add these two lines\n");
        assertThat(page()).hasContent("<!-- a -->\n");
    }

    @Test
    void thePageHasEachSectionThatAScriptWrites() throws IOException {
        String text = Files.readString(HOME.resolve("docs/measurements.md"));
        try (Stream<Path> scripts = Files.list(HOME.resolve("scripts"))) {
            List<String> sections = scripts.filter(Files::isRegularFile)
                    .flatMap(script -> sections(script).stream())
                    .toList();

            assertThat(sections)
                    .contains("load", "suites")
                    .allSatisfy(section -> assertThat(text)
                            .containsPattern("(?s)<!-- " + section + " -->\n## .+\n<!-- /" + section + " -->\n"));
        }
    }

    @Test
    void eachSection_endsWithItsMachineAndACommitWithoutChanges() throws IOException {
        String page = Files.readString(HOME.resolve("docs/measurements.md"));

        assertThat(found("(?s)<!-- [a-z]+ -->\\n(.*?)<!-- /", page))
                .isNotEmpty()
                .allSatisfy(section -> assertThat(section)
                        .matches("(?s).*\\n\\nMeasured at commit [0-9a-f]{8,} on \\d+ CPUs, [^\\n]+[.]\\n"));
    }

    @ParameterizedTest
    @CsvSource({
        "are about a fifth slower, The loads of applications, insert, ratio, -1",
        "Adding members to 100, Members that join under load, '100,000 znodes: both vote', ratio, 1",
        "a flood of writes is slower, A flood of requests, writes a second beside a quiet writer, 20 ms, -1",
        "has a worse p99, A flood of requests, p99 of the quiet writer, 20 ms, 1",
        "beside a flood waits longer, A flood of requests, median of the quiet writer, 0 ms, 1"
    })
    void aLoss_isNamedExactlyIfTheFiguresShowIt(String loss, String section, String row, String column, int worse)
            throws IOException {
        MeasurementsPage page = MeasurementsPage.read();
        double ratio = Double.parseDouble(page.cell(section, row, column).split(" ", 2)[0]);

        assertThat(page.section("Where Arkeeper loses").replaceAll("\\s+", " ").contains(loss))
                .as("whether the page says '%s' at a ratio of %s", loss, ratio)
                .isEqualTo(Double.compare(ratio, 1) == worse);
    }

    private static List<String> found(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(result -> String.valueOf(result.group(1)))
                .toList();
    }

    @Test
    void eachSection_isLinkedFromAPage() throws IOException {
        StringBuilder pages = new StringBuilder();
        for (Path page : files(".md", "README.md", "SECURITY.md", "docs", "charts/zookeeper")) {
            pages.append(Files.readString(page));
        }
        List<String> links = Pattern.compile("measurements[.]md#([a-z0-9-]+)")
                .matcher(pages)
                .results()
                .map(link -> link.group(1))
                .distinct()
                .toList();

        assertThat(MeasurementsPage.read().sections().keySet().stream()
                        .map(heading -> heading.toLowerCase(Locale.ROOT)
                                .replace(' ', '-')
                                .replaceAll("[^a-z0-9-]", "")))
                .as(
                        "the sections of docs/measurements.md and the links to them; remove a section that no page needs, with its benchmark")
                .containsExactlyInAnyOrderElementsOf(links);
    }

    @Test
    void exactlyTheTestsThatNeedACluster_areTagged() throws IOException {
        List<Path> tagged = new ArrayList<>();
        for (Path test : integrationTests()) {
            if (Files.readAllLines(test).contains("@Tag(\"cluster\")")) {
                tagged.add(test);
            }
        }

        assertThat(tagged)
                .as("the classes with @Tag(\"cluster\")")
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(testsThatNeedACluster());
    }

    private static List<Path> testsThatNeedACluster() throws IOException {
        Pattern asks = Pattern.compile(
                "\\bCluster[.]require|\\bClusterRequest[.]|getenv[(]\"KUBECONFIG\"[)]|\\bMigratePage[.]open");
        List<Path> tests = new ArrayList<>();
        for (Path test : integrationTests()) {
            if (test.toString().contains("systemtest/kube/")
                    || asks.matcher(Files.readString(test)).find()) {
                tests.add(test);
            }
        }
        return tests;
    }

    private static List<Path> integrationTests() throws IOException {
        return files(
                "T.java",
                "bundle/src/test",
                "charts/src/test",
                "cli/src/test",
                "member/src/test",
                "member-tools/src/test",
                "server/src/test",
                "system-test/src/test");
    }

    private static List<Path> files(String end, String... folders) throws IOException {
        List<Path> found = new ArrayList<>();
        for (String folder : folders) {
            try (Stream<Path> files = Files.walk(HOME.resolve(folder))) {
                files.filter(file -> file.toString().endsWith(end)).forEach(found::add);
            }
        }
        return found;
    }

    private static List<String> sections(Path script) {
        try {
            return SECTION.matcher(Files.readString(script))
                    .results()
                    .map(result -> result.group(1))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
