package io.arkeeper.cli.status;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.command.ClusterOptions.Connection;
import io.arkeeper.cli.command.NoInstance;
import io.arkeeper.cli.command.OutputFormat;
import io.arkeeper.cli.command.ReleaseCommand;
import io.arkeeper.cli.command.TargetKind;
import io.arkeeper.cli.command.TargetOptions;
import io.arkeeper.cli.kube.EnsembleSnapshotReader;
import io.arkeeper.cli.local.Instance;
import io.arkeeper.cli.local.InstanceDirectory;
import io.arkeeper.core.report.MemberReport;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "status",
        description = {
            "Show the leader, the state of each member, and whether the ensemble can lose a member now.",
            "",
            TargetKind.RULE
        },
        mixinStandardHelpOptions = true,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:serving, and can lose a member",
            "1:a bug of Arkeeper's",
            "2:a name, options or a kubeconfig that cannot be used",
            "3:serving, but the next loss stops writes, or a member has failed to apply a transaction",
            "4:no quorum",
            "5:not running, or not installed",
            "10:members did not answer in time although their pods are ready: whether there is a quorum is not known",
            "14:the cluster cannot be reached, or fails",
            "15:the cluster denies it: credentials, or a right that is named"
        })
public final class StatusCommand extends ReleaseCommand {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final String CLEAR = "\u001b[H\u001b[J";

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            defaultValue = "table",
            description = "${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    OutputFormat format;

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
    public Integer call() throws IOException, InterruptedException {
        return switch (where.of(name, cli)) {
            case LOCAL -> show(this::local);
            case CLUSTER -> {
                try (Connection connection = where.connect(cli)) {
                    EnsembleSnapshotReader reader = connection.snapshots(name);
                    yield show(() -> new ClusterStatus(reader.read()).report());
                }
            }
        };
    }

    private int show(Supplier<StatusReport> reports) throws IOException, InterruptedException {
        PrintWriter out = spec.commandLine().getOut();
        StatusReport report = reports.get();
        out.print(text(report));
        out.flush();
        while (watch) {
            Thread.sleep(POLL_INTERVAL);
            StatusReport next = reports.get();
            if (cli.isTerminal() && format == OutputFormat.table) {
                out.print(CLEAR + text(next));
            } else if (!next.asMap().equals(report.asMap())) {
                out.print(System.lineSeparator() + text(next));
            }
            out.flush();
            report = next;
        }
        return report.exitCode();
    }

    private String text(StatusReport report) throws IOException {
        return switch (format) {
            case json ->
                JSON.std.with(JSON.Feature.PRETTY_PRINT_OUTPUT).asString(report.asMap()) + System.lineSeparator();
            case table -> report.table(Instant.now());
        };
    }

    private StatusReport local() {
        Optional<Instance> instance = cli.state().instance(name.text());
        return instance.filter(Instance::runs)
                .map(this::running)
                .orElseGet(() -> LocalStatus.notRunning(
                        name.text(),
                        directory(),
                        instance.isPresent()
                                ? "%s is not running; its data is in %s."
                                        .formatted(name, directory().root())
                                : NoInstance.sentence(name, cli.state())));
    }

    private StatusReport running(Instance instance) {
        Map<String, MemberReport> answers = LocalMembers.ask(instance);
        return LocalStatus.running(instance, directory(), answers, LocalMembers.membership(instance, answers));
    }

    private InstanceDirectory directory() {
        return cli.state().of(name.text());
    }
}
