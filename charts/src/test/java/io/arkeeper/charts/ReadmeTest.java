package io.arkeeper.charts;

import static io.arkeeper.charts.InProcessHelm.HELM;
import static io.arkeeper.charts.Release.MYZK;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import io.arkeeper.testing.ManualPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The chart's README has the defaults of values.yaml and needs no manual, and its examples and those of docs/platforms.md render. */
class ReadmeTest {

    private static final Path README = Release.CHART.resolve("README.md");

    @Test
    void mainParameters_haveTheDefaultsOfValuesYaml() throws IOException {
        List<MatchResult> shown = Files.readAllLines(README).stream()
                .takeWhile(line -> !line.equals("## All values"))
                .filter(line -> line.startsWith("| "))
                .flatMap(row ->
                        Pattern.compile("`([\\w.]+): ([^`]+)`").matcher(row).results())
                .toList();

        assertThat(shown)
                .hasSize(22)
                .allSatisfy(value ->
                        assertThat(defaultOf(value.group(1))).as(value.group(1)).isEqualTo(value.group(2)));
    }

    @ParameterizedTest
    @CsvSource({"zookeeper/README.md, 5", "../docs/platforms.md, 4"})
    void exampleValues_render(Path page, int count) throws Exception {
        List<String> examples = Pattern.compile("```yaml\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(page))
                .results()
                .map(block -> block.group(1))
                .toList();

        assertThat(examples).hasSize(count);
        for (String example : examples) {
            assertThat(HELM.render(MYZK.with(example)).objects()).hasSizeGreaterThanOrEqualTo(9);
        }
    }

    @Test
    void exampleOfARefusal_isTheChartsMessage() throws IOException {
        List<String> problems =
                Refusal.problems(HELM, MYZK.with("{minAvailable: 1, resources: {requests: {memory: 1Gi}}}"));

        assertThat(Files.readString(README)).contains("2 problems:\n- " + String.join("\n- ", problems) + "\n```");
    }

    @Test
    void links_stayInTheChart_becauseItsPackageHasNoManual() throws IOException {
        assertThat(found("]\\(([^)#]+)"))
                .isNotEmpty()
                .filteredOn(link -> !link.startsWith("https://"))
                .allSatisfy(link -> assertThat(Release.CHART.resolve(link)).startsWith(Release.CHART));
    }

    @Test
    void pagesOfTheManualThatItNames_exist() throws IOException {
        assertThat(found("(docs/[\\w/-]+[.]md)"))
                .isNotEmpty()
                .allSatisfy(page -> assertThat(Path.of("..", page)).isRegularFile());
    }

    @Test
    void theMap_hasEachFolderOfTemplates() throws IOException {
        try (Stream<Path> entries = Files.list(Release.CHART.resolve("templates"))) {
            assertThat(found("(?m)^\\| `templates/(\\w+)/`"))
                    .containsExactlyInAnyOrderElementsOf(entries.filter(Files::isDirectory)
                            .map(folder -> folder.getFileName().toString())
                            .toList());
        }
    }

    @Test
    void commandsToInstallAndToTestAFailover_areThoseOfTheQuickStart() throws IOException {
        assertThat(found("(?s)```shell\n(.*?)```").stream().flatMap(String::lines))
                .filteredOn(line -> !line.matches("helm test .*|kubectl delete persistentvolumeclaim .*"))
                .isNotEmpty()
                .isSubsetOf(ManualPage.of("quick-start.md").commands().stream()
                        .map(line -> line.replaceFirst(" +# .*", ""))
                        .toList());
    }

    private static List<String> found(String regex) throws IOException {
        return Pattern.compile(regex)
                .matcher(Files.readString(README))
                .results()
                .map(result -> result.group(1))
                .toList();
    }

    private static String defaultOf(String value) {
        JsonElement found = Schema.defaults();
        for (String key : value.split("\\.", -1)) {
            found = found.getAsJsonObject().get(key);
        }
        return found.getAsString();
    }
}
