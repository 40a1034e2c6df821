package io.arkeeper.cli.command.backup;

import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.command.ReleaseCommand;
import io.arkeeper.cli.command.TargetOptions;
import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.operation.backup.NewSnapshot;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "now",
        description = {
            "Archive a snapshot, and wait until it is complete.",
            "",
            "Transactions are archived all the time. A snapshot makes restores faster, and independent of older files.",
            "",
            TargetOptions.RULE
        },
        exitCodeList = {
            "0:the snapshot is archived",
            "2:there is no backup, or options or a kubeconfig cannot be used",
            "4:no member leads",
            "5:not running, or not installed",
            "10:it was not archived in time",
            "18:the backup's target or key cannot be used"
        })
final class BackupNowCommand extends ReleaseCommand {
    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            defaultValue = "600",
            description = "How long to wait for the snapshot (default: ${DEFAULT-VALUE}).")
    int timeoutSeconds;

    @Mixin
    TargetOptions where = new TargetOptions();

    BackupNowCommand(CliContext cli) {
        super(cli);
    }

    @Override
    public Integer call() throws InterruptedException {
        try (Ensemble ensemble = where.running(name, cli)) {
            NewSnapshot snapshot = NewSnapshot.archive(ensemble, Duration.ofSeconds(timeoutSeconds));
            out().printf("%s has a new snapshot, and all transactions up to %s.%n", snapshot.target(), snapshot.upTo());
            return ExitCode.OK;
        }
    }
}
