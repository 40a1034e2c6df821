package io.arkeeper.cli.command.local;

import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.command.ReleaseCommand;
import io.arkeeper.cli.command.ValuesOptions;
import io.arkeeper.cli.ensemble.DnsLabel;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.operation.Stopwatch;
import io.arkeeper.cli.operation.up.LocalSecret;
import io.arkeeper.cli.operation.up.LocalStart;
import io.arkeeper.cli.operation.up.UpWatch;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "up",
        description = {
            "Run an ensemble on this machine, with the same chart and the same member program as in a cluster.",
            "",
            "Each pod becomes a process with its own loopback address and its pod's DNS name. The probes in the"
                    + " manifest decide which member is ready, and members that exit are restarted as in Kubernetes.",
            "",
            "So that three members fit on a laptop, the heap is " + LocalStart.LAPTOP_HEAP
                    + " unless you set it; requested memory, CPU and storage are not reserved.",
        },
        exitCodeList = {
            "0:the ensemble serves (with --detach), or was stopped by `down`",
            "2:values, a name or options that cannot be used",
            "6:it is already running",
            "7:a port, the state directory or this operating system cannot be used",
            "8:a member ended with a failure that a restart will not fix",
            "10:not all members were ready in time (with --detach)",
            "130:stopped by Ctrl-C",
            "143:stopped by SIGTERM"
        })
public final class UpCommand extends ReleaseCommand {

    private static final int LONGEST_NAMESPACE = 63;

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAMESPACE",
            defaultValue = "default",
            description = "Namespace in the members' DNS names (default: ${DEFAULT-VALUE}).")
    String namespace;

    @Mixin
    ValuesOptions given = new ValuesOptions();

    @Mixin
    UsersOption users = new UsersOption();

    @Mixin
    BackupOptions backup = new BackupOptions();

    @Option(
            names = {"-d", "--detach"},
            description = "Return when the ensemble serves, and leave it running.")
    boolean detach;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            defaultValue = "60",
            description = "How long --detach waits until all members are ready (default: ${DEFAULT-VALUE}).")
    int timeoutSeconds;

    public UpCommand(CliContext cli) {
        super(cli);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Stopwatch stopwatch = Stopwatch.sinceTheProcessStarted();
        DnsLabel.require("the namespace", namespace, LONGEST_NAMESPACE, "default");
        List<LocalSecret> secrets = Stream.concat(users.secrets().stream(), backup.secrets().stream())
                .toList();
        LocalStart start = new LocalStart(cli.installation(), cli.state(), name, namespace);
        UpWatch watch = start.watched(given.read(), secrets, !detach, listener(false));
        UpReport report = new UpReport(start, stopwatch, out());
        if (detach) {
            return report.print(watch.untilItServes(Duration.ofSeconds(timeoutSeconds)), timeoutSeconds);
        }
        Runtime.getRuntime().addShutdownHook(new Thread(watch::stop, "ctrl-c"));
        watch.untilItEnds(serving -> {
            report.printHowToUse(serving);
            out().println("Ctrl-C stops it; the data stays.");
            out().flush();
        });
        return ExitCode.OK;
    }
}
