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
    private static final Pattern SECTION = Pattern.compile("\n## (\\w+)\n\n\\*[^*]+\\* ");

    @Test
    void plainRules_areThoseOfThePrometheusRule() throws Exception {
        String rule = HELM.template(RELEASE).split("kind: PrometheusRule\n")[1].split("\n---")[0];

        compare(PLAIN, """
                # For rule_files of a Prometheus without the operator: the release myzk in the namespace zk, with the default
                # values. docs/monitoring.md says how to get the rules for other values. `make generate` writes this file.
                """ + rule.split("\nspec:\n")[1].stripTrailing().indent(-2));
    }

    @Test
    void eachAlert_hasARunbookThatBeginsWithItsSeverity() throws Exception {
        compareRunbooks(RUNBOOKS, "*LEVEL:*", "*LEVEL after DELAY:*", "**Fix:**");
    }

    @Test
    void eachAlert_hasAChineseRunbookThatBeginsWithItsSeverity() throws Exception {
        compareRunbooks(CHINESE_RUNBOOKS, "*LEVEL，立即触发。*", "*LEVEL，持续 DELAY 后触发。*", "**处理：**");
    }

    /** Each section says what the alert means, and has a paragraph that begins with {@code fix}. */
    private static void compareRunbooks(Path file, String atOnce, String delayed, String fix) throws Exception {
        Map<String, JsonObject> alerts = AlertsTest.rules(RELEASE);
        String page = Files.readString(file);

        assertThat(SECTION.matcher(page).results().map(section -> section.group(1)))
                .containsExactlyElementsOf(alerts.keySet());
        assertThat(Stream.of(page.split("\n## ")).skip(1))
                .allSatisfy(
                        section -> assertThat(section).containsPattern("\\* \\S.+\n\n" + Pattern.quote(fix) + " \\S"));
        compare(file, SECTION.matcher(page).replaceAll(section -> {
            JsonObject rule = alerts.get(section.group(1));
            String severity = rule.getAsJsonObject("labels").get("severity").getAsString();
            String delay = rule.get("for").getAsString();
            String head = (delay.equals("0s") ? atOnce : delayed)
                    .replace("LEVEL", severity)
                    .replace("DELAY", delay);
            return Matcher.quoteReplacement("\n## %s\n\n%s ".formatted(section.group(1), head));
        }));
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
