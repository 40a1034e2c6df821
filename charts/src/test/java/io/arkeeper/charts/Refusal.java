package io.arkeeper.charts;

import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.arkeeper.charts.Helm.RefusedByHelm;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The chart's own sentences in Helm's error messages. */
final class Refusal {

    private static final Pattern BY_TEMPLATE = Pattern.compile(
            "execution error at \\((?:parent/charts/)?zookeeper/templates/validate\\.yaml:\\d+:\\d+\\): (?:\\d+ problems:\\n- )?(.*?)"
                    + "(?:\\n\\nUse --debug flag to render out invalid YAML)?\\s*",
            Pattern.DOTALL);

    private Refusal() {}

    /** The sentences of validate.yaml. */
    static List<String> problems(Helm helm, Release release) {
        return List.of(only(BY_TEMPLATE, message(helm, release)).split("\n- "));
    }

    static String message(Helm helm, Release release) {
        RefusedByHelm refused = catchThrowableOfType(RefusedByHelm.class, () -> helm.template(release));
        if (refused == null) {
            throw new AssertionError("Helm accepted, expected a refusal of " + release);
        }
        return refused.getMessage();
    }

    private static String only(Pattern expected, String message) {
        Matcher matcher = expected.matcher(message);
        if (!matcher.matches()) {
            throw new AssertionError("not refused as expected: " + message);
        }
        return matcher.group(1);
    }
}
