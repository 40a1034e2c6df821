package io.arkeeper.cli.command.inspect;

import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.command.OutputOption;
import io.arkeeper.cli.command.ReleaseCommand;
import io.arkeeper.cli.command.TargetOptions;
import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.operation.report.Report;
import io.arkeeper.cli.operation.report.ReportResult;
import io.arkeeper.cli.text.Plural;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "report",
        description = {
            "Write one file with state, findings, events, logs, values and metrics, for a support request.",
            "",
            "The file is an archive of plain text without secrets and without the data of znodes. Its index.txt says what"
                    + " is in it, what was masked, and what could not be collected. Changes nothing.",
            "",
            TargetOptions.RULE
        },
        exitCodeList = {
            "0:the file was written, also if parts are missing or the ensemble is not healthy",
            "2:the file exists; a name, options or a kubeconfig that cannot be used; members older than 0.6.0",
            "7:the file cannot be written"
        })
public final class ReportCommand extends ReleaseCommand {
    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "A new file for the archive (default: arkeeper-report-NAME-TIME.tar.gz).")
    Optional<Path> file = Optional.empty();

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            defaultValue = "30",
            description = "How long to wait for all responses together (default: ${DEFAULT-VALUE}).")
    int timeoutSeconds;

    @Mixin
    TargetOptions where = new TargetOptions();

    @Mixin
    OutputOption output = new OutputOption();

    public ReportCommand(CliContext cli) {
        super(cli);
    }

    @Override
    public Integer call() {
        if (timeoutSeconds < 1) {
            throw new CommandFailure(
                    ExitCode.BAD_INPUT, "--timeout is %d, expected at least 1 second".formatted(timeoutSeconds));
        }
        try (Ensemble ensemble = where.find(name, cli)) {
            ReportResult result =
                    new Report(ensemble, InstantSource.system()).write(file, Duration.ofSeconds(timeoutSeconds));
            output.print(out(), result::toMap, () -> text(result));
            return ExitCode.OK;
        }
    }

    private static String text(ReportResult result) {
        List<String> lines = new ArrayList<>(List.of(result.sentence()));
        Map<String, List<String>> missing = new LinkedHashMap<>();
        result.missing()
                .forEach(part -> missing.computeIfAbsent(part.why(), _ -> new ArrayList<>())
                        .add(part.what()));
        missing.forEach((why, parts) -> lines.add("Not collected: %s: %s".formatted(String.join(", ", parts), why)));
        lines.add("Wrote %s (%s and an index, %d KiB)."
                .formatted(
                        result.file(), Plural.of(result.files().size(), "file"), Math.ceilDiv(result.bytes(), 1024)));
        lines.add("Before you send it, unpack it with `tar -xzf` and read index.txt.");
        return String.join(System.lineSeparator(), lines) + System.lineSeparator();
    }
}
