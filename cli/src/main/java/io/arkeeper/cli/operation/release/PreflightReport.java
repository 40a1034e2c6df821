package io.arkeeper.cli.operation.release;

import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.kube.preflight.Check;
import io.arkeeper.cli.kube.preflight.Check.Fail;
import io.arkeeper.core.json.FieldWriter;
import java.util.List;
import java.util.Map;

/**
 * The output of {@code preflight}: a line for each check, or JSON.
 *
 * <pre>
 * exitCode, checks[]: subject, level (ok, warn, fail), sentence
 * </pre>
 */
public record PreflightReport(List<Check> checks) {

    /** The checks that failed, each with its subject. */
    List<String> failures() {
        return checks.stream()
                .filter(Fail.class::isInstance)
                .map(check -> check.subject() + ": " + check.sentence())
                .toList();
    }

    public int exitCode() {
        return failures().isEmpty() ? ExitCode.OK : ExitCode.CLUSTER_UNFIT;
    }

    public String lines() {
        int width = checks.stream()
                .mapToInt(check -> check.subject().length())
                .max()
                .orElse(0);
        StringBuilder lines = new StringBuilder();
        for (Check check : checks) {
            lines.append("%-4s  %s  %s%n"
                    .formatted(
                            check.level(),
                            check.subject() + " ".repeat(width - check.subject().length()),
                            check.sentence()));
        }
        return lines.toString();
    }

    public Map<String, Object> toMap() {
        return new FieldWriter()
                .put("exitCode", exitCode())
                .put("checks", checks)
                .toMap();
    }
}
