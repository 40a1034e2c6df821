package io.arkeeper.systemtest.harness;

import io.arkeeper.cli.local.PodStatus;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Collectors;

/** What each pod and member does, for the message of a failed test: CI keeps no files. */
public record EnsembleDiagnosis(TestEnsemble ensemble) {

    private static final int LINES = 12;
    private static final int WIDTH = 240;

    public String text() {
        return ensemble.statuses().stream()
                .map(pod -> "%s: %s, %d restarts; %s%n%s"
                        .formatted(pod.pod(), pod.state(), pod.restarts(), report(pod), endOfLog(pod)))
                .collect(Collectors.joining());
    }

    private String report(PodStatus pod) {
        return ensemble.ask(pod.pod())
                .map(report -> "reports %s as %s, %s: %s"
                        .formatted(
                                report.state(),
                                report.role().label(),
                                report.ready() ? "ready" : "not ready",
                                report.reason()))
                .orElse("no report");
    }

    private String endOfLog(PodStatus pod) {
        try {
            List<String> lines = ensemble.log(pod.pod())
                    .lines()
                    .filter(line -> !line.startsWith("\t")) // frames of stack traces
                    .filter(line -> !line.contains("ServerCnxn - ")) // clients that retry would fill the end
                    .toList();
            return lines.stream()
                    .skip(Math.max(0, lines.size() - LINES))
                    .map(line -> "    %s%n".formatted(line.substring(0, Math.min(line.length(), WIDTH))))
                    .collect(Collectors.joining());
        } catch (UncheckedIOException e) {
            return "    no log: %s%n".formatted(e.getCause());
        }
    }
}
