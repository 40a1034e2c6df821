package io.arkeeper.cli.command.repair;

import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.command.ReleaseCommand;
import io.arkeeper.cli.command.TargetOptions;
import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.operation.repair.MemberCopies;
import io.arkeeper.cli.text.TextTable;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "copies",
        description = {
            "List the copies of earlier data on the members' volumes.",
            "",
            "`restore`, `recover` and `member resync` leave them, and no command deletes them.",
            "",
            TargetOptions.RULE
        },
        exitCodeList = {
            "0:the copies of all members are listed",
            "2:a name, options or a kubeconfig that cannot be used",
            "5:not running, not installed, or a member did not list its copies"
        })
final class MemberCopiesCommand extends ReleaseCommand {

    @Mixin
    TargetOptions where = new TargetOptions();

    MemberCopiesCommand(CliContext cli) {
        super(cli);
    }

    @Override
    public Integer call() {
        try (Ensemble ensemble = where.running(name, cli)) {
            MemberCopies.Listing listing = new MemberCopies(ensemble).list();
            TextTable table = new TextTable(List.of("MEMBER", "COPY", "MADE", "SIZE", "FOLDERS"));
            listing.copies()
                    .forEach(copy -> table.row(List.of(
                            copy.pod(),
                            copy.name(),
                            copy.made().toString(),
                            copy.size().toString(),
                            String.join(" ", copy.folders()))));
            out().print(table);
            listing.unlisted()
                    .forEach(pod -> out().printf("%s does not answer, or its version does not list copies.%n", pod));
            out().flush();
            return listing.unlisted().isEmpty() ? ExitCode.OK : ExitCode.NOT_RUNNING;
        }
    }
}
