package io.arkeeper.cli.command.inspect;

import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.command.OutputOption;
import io.arkeeper.cli.command.ReleaseCommand;
import io.arkeeper.cli.command.TargetOptions;
import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.status.StatusReport;
import java.time.Duration;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "status",
        description = {
            "Show the leader, the state of each member, and whether the ensemble can lose a member now.",
            "",
            TargetOptions.RULE
        },
        exitCodeList = {
            "0:serving, and can lose a member",
            "2:a name, options or a kubeconfig that cannot be used",
            "3:serving, but the next loss stops writes, two members lead, or a member has failed to apply a transaction",
            "4:no quorum",
            "5:not running, or not installed",
            "10:members did not answer in time although their pods are ready: whether there is a quorum is not known"
        })
public final class StatusCommand extends ReleaseCommand {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final String CLEAR = "\u001b[H\u001b[J";

    @Mixin
    OutputOption output = new OutputOption();

    @Option(
            names = {"-w", "--watch"},
            description = "Repeat every second and show what has changed, until Ctrl-C.")
    boolean watch;

    @Mixin
    TargetOptions where = new TargetOptions();

    public StatusCommand(CliContext cli) {
        super(cli);
    }

    @Override
    public Integer call() throws InterruptedException {
        try (Ensemble ensemble = where.find(name, cli)) {
            StatusReport report = ensemble.status();
            print(text(report));
            while (watch) {
                Thread.sleep(POLL_INTERVAL);
                StatusReport next = ensemble.status();
                if (cli.isTerminal() && !output.isJson()) {
                    print(CLEAR + text(next));
                } else if (!next.toMap().equals(report.toMap())) {
                    print(System.lineSeparator() + text(next));
                }
                report = next;
            }
            return report.exitCode();
        }
    }

    private String text(StatusReport report) {
        return output.render(report::toMap, () -> report.table(Instant.now()));
    }

    private void print(String text) {
        out().print(text);
        out().flush();
    }
}
