package io.arkeeper.cli.command.repair;

import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.command.ReleaseCommand;
import io.arkeeper.cli.command.TargetOptions;
import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.operation.Listener;
import io.arkeeper.cli.operation.repair.MemberResync;
import io.arkeeper.core.report.MemberReport;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "resync",
        description = {
            "Have one member move its data aside and resync from the leader.",
            "",
            "For a member whose database is damaged. It does not vote until it is synced, so it refuses if the others"
                    + " have no quorum without it, or if no member serves. A member of the wrong one of two ensembles"
                    + " accepts, even as leader, if the other ensemble has a quorum. Its old data stays on its volume"
                    + " (set-aside/) until you delete it. Where room is short, old snapshots and logs that no start needs are deleted.",
            "",
            TargetOptions.RULE
        },
        exitCodeList = {
            "0:it serves again",
            "2:a pod, a name, options or a kubeconfig that cannot be used; or earlier copies are in the way",
            "3:refused: the others would have no quorum, or no member serves",
            "5:not running, or not installed",
            "10:it did not serve in time"
        })
final class MemberResyncCommand extends ReleaseCommand {

    @Parameters(index = "0", paramLabel = "POD", description = "The pod, or its ordinal.")
    String pod;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            defaultValue = "300",
            description = "How long to wait until it serves again (default: ${DEFAULT-VALUE}).")
    int timeoutSeconds;

    @Mixin
    TargetOptions where = new TargetOptions();

    MemberResyncCommand(CliContext cli) {
        super(cli);
    }

    @Override
    public Integer call() throws InterruptedException {
        try (Ensemble ensemble = where.running(name, cli)) {
            Listener listener = listener(false);
            MemberReport synced = new MemberResync(ensemble, Duration.ofSeconds(timeoutSeconds), listener).run(pod);
            listener.step(synced.name() + " serves again");
            return ExitCode.OK;
        }
    }
}
