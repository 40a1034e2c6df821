package io.arkeeper.cli.command.backup;

import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.command.ReleaseCommand;
import io.arkeeper.cli.command.TargetOptions;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.operation.backup.VerifiedBackup;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "verify",
        description = {
            "Replay the backup, and compare it with the digests that ZooKeeper logged.",
            "",
            "Runs as a separate process in a follower's pod, and changes no znode.",
            "In a checkout, --from with a folder also works without an ensemble.",
            "",
            TargetOptions.RULE
        },
        exitCodeList = {
            "0:the backup can be restored",
            "2:there is no backup, or options or a kubeconfig cannot be used",
            "4:no voter answers",
            "5:not running, or not installed",
            "8:the program that reads backups could not run in the pod, or was killed",
            "11:the backup is damaged, or lacks transactions that the ensemble has committed",
            "18:the backup's target or key cannot be used"
        })
final class BackupVerifyCommand extends ReleaseCommand {
    @Mixin
    SourceOptions source = new SourceOptions();

    @Mixin
    TargetOptions where = new TargetOptions();

    @Option(names = "--all", description = "Replay every snapshot, not only the newest.")
    boolean all;

    BackupVerifyCommand(CliContext cli) {
        super(cli);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        VerifiedBackup verified = new BackupReader(cli, name, where, source.source())
                .read(listener(false), tasks -> VerifiedBackup.verify(tasks, all));
        verified.behind().ifPresent(sentence -> out().printf("The backup is behind: %s.%n", sentence));
        out().printf("%s is verified.%n", verified.target());
        return ExitCode.OK;
    }
}
