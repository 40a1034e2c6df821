package io.arkeeper.charts;

import static io.arkeeper.charts.InProcessHelm.HELM;
import static io.arkeeper.charts.Release.MYZK;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares what follows from files/alerts.yaml, or writes it with {@code make generate}. */
@Tag("generate")
class AlertFilesTest {

    private static final Release RELEASE = MYZK.in("zk").with("prometheusRule: {enabled: true}");
    private static final Path PLAIN = Release.CHART.resolve("files/prometheus-rules.yaml");
    private static final Path RUNBOOKS = Path.of("..", "docs", "runbooks.md");
    private static final Path CHINESE_RUNBOOKS = RUNBOOKS.resolveSibling("runbooks.zh-CN.md");
    private static final Pattern SECTION = Pattern.compile("(?s)\n## (\\w+)\n.*?(?=\n- \\*\\*)");

    @Test
    void plainRules_areThoseOfThePrometheusRule() throws Exception {
        String rule = HELM.template(RELEASE).split("kind: PrometheusRule\n")[1].split("\n---")[0];

        compare(PLAIN, """
                # For rule_files of a Prometheus without the operator: the release myzk in the namespace zk, with the default
                # values. docs/monitoring.md says how to get the rules for other values. `make generate` writes this file.
                """ + rule.split("\nspec:\n")[1].stripTrailing().indent(-2));
    }

    @Test
    void eachAlert_hasARunbookThatBeginsWithItsRule() throws Exception {
        compareRunbooks(RUNBOOKS, "**Meaning:**", "**Impact:**", "**Diagnosis:**", "**Fix:**");
    }

    @Test
    void eachAlert_hasAChineseRunbookThatBeginsWithItsRule() throws Exception {
        compareRunbooks(CHINESE_RUNBOOKS, "**含义：**", "**影响：**", "**诊断：**", "**处理：**");
    }

    private static void compareRunbooks(Path file, String... parts) throws Exception {
        Map<String, JsonObject> alerts = AlertsTest.rules(RELEASE);
        String page = Files.readString(file);

        assertThat(SECTION.matcher(page).results().map(section -> section.group(1)))
                .containsExactlyElementsOf(alerts.keySet());
        assertThat(Stream.of(page.split("\n## ")).skip(1))
                .allSatisfy(section -> assertThat(section).containsSubsequence(parts));
        compare(
                file,
                SECTION.matcher(page)
                        .replaceAll(section -> Matcher.quoteReplacement(head(alerts.get(section.group(1))))));
    }

    private static String head(JsonObject rule) {
        String duration = rule.get("for").getAsString();
        return "\n## %s\n\n```promql\n# %s, %s\n%s\n```\n"
                .formatted(
                        rule.get("alert").getAsString(),
                        rule.getAsJsonObject("labels").get("severity").getAsString(),
                        duration.equals("0s") ? "at once" : "after " + duration,
                        rule.get("expr")
                                .getAsString()
                                .replace("namespace=\"zk\", pod=~\"myzk-zookeeper-[0-9]+\"", "…"));
    }

    private static void compare(Path file, String expected) throws IOException {
        if (Boolean.getBoolean("generate")) {
            Files.writeString(file, expected);
            return;
        }
        assertThat(Files.readString(file))
                .as("%s; make generate rewrites it", file)
                .isEqualTo(expected);
    }
}
