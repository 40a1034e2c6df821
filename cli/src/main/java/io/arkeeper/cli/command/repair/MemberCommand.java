package io.arkeeper.cli.command.repair;

import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.command.CommandGroup;
import io.arkeeper.cli.command.Subcommands;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Commands for the data of one member. */
@Command(
        name = "member",
        description = "Check one member's data, export an earlier copy, or resync or replace the member.")
public final class MemberCommand extends CommandGroup {

    private MemberCommand() {}

    /** @param arguments the arguments to run; without arguments, all commands are added */
    public static CommandLine with(CliContext cli, List<String> arguments) {
        return new Subcommands()
                .with("check", MemberCheckCommand.class, () -> new MemberCheckCommand(cli))
                .with("copies", MemberCopiesCommand.class, () -> new MemberCopiesCommand(cli))
                .with("export", MemberExportCommand.class, () -> new MemberExportCommand(cli))
                .with("replace", MemberReplaceCommand.class, () -> new MemberReplaceCommand(cli))
                .with("resync", MemberResyncCommand.class, () -> new MemberResyncCommand(cli))
                .addTo(new CommandLine(new MemberCommand()), arguments);
    }
}
