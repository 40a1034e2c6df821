package io.arkeeper.cli.command.backup;

import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.command.CommandGroup;
import io.arkeeper.cli.command.Subcommands;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;

@Command(name = "backup", description = "List or verify the backup that the members write, or add a snapshot.")
public final class BackupCommand extends CommandGroup {

    private BackupCommand() {}

    /** @param arguments the arguments to run; without arguments, all commands are added */
    public static CommandLine with(CliContext cli, List<String> arguments) {
        return new Subcommands()
                .with("list", BackupListCommand.class, () -> new BackupListCommand(cli))
                .with("now", BackupNowCommand.class, () -> new BackupNowCommand(cli))
                .with("verify", BackupVerifyCommand.class, () -> new BackupVerifyCommand(cli))
                .addTo(new CommandLine(new BackupCommand()), arguments);
    }
}
