package io.arkeeper.cli.command.application;

import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.command.OutputOption;
import io.arkeeper.cli.command.ReleaseCommand;
import io.arkeeper.cli.command.TargetOptions;
import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.operation.top.ApplicationList;
import io.arkeeper.cli.operation.top.MemberApplications;
import io.arkeeper.cli.operation.top.MovingIn;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "list",
        description = {
            "Show each application with its use of its quota, and the clients that were refused or would be.",
            "",
            "An application is shown as enforced only if every member answers and has the same settings. Members remember"
                    + " refusals for a day, and until they restart. Changes nothing.",
            "",
            TargetOptions.RULE
        },
        exitCodeList = {
            "0:all members have answered",
            "2:a name, options or a kubeconfig that cannot be used; members older than 0.6.0",
            "5:not running, or not installed",
            "10:a member did not answer; the responses of the others are printed"
        })
final class ApplicationListCommand extends ReleaseCommand {

    @Mixin
    TargetOptions where = new TargetOptions();

    @Mixin
    OutputOption output = new OutputOption();

    ApplicationListCommand(CliContext cli) {
        super(cli);
    }

    @Override
    public Integer call() {
        try (Ensemble ensemble = where.running(name, cli)) {
            List<MemberApplications> members = MemberApplications.ofAll(ensemble, ensemble.status());
            ApplicationList list = ApplicationList.of(ensemble, members);
            MovingIn.warnings(ensemble, members, _ -> true)
                    .forEach(warning -> spec.commandLine().getErr().println("warning: " + warning));
            output.print(out(), list::toMap, () -> ApplicationTables.of(list));
            return list.unanswered().isEmpty() ? ExitCode.OK : ExitCode.TOO_LATE;
        }
    }
}
