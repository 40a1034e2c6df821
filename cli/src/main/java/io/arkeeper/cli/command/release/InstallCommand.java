package io.arkeeper.cli.command.release;

import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.command.ClusterOptions;
import io.arkeeper.cli.command.ReleaseCommand;
import io.arkeeper.cli.command.ValuesOptions;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.helm.ChartRenderer;
import io.arkeeper.cli.kube.Connection;
import io.arkeeper.cli.kube.client.Kubeconfig;
import io.arkeeper.cli.operation.release.ClusterRelease;
import io.arkeeper.cli.operation.release.Install;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "install",
        description = {
            "Install an ensemble in the cluster, and wait until it has acknowledged a write.",
            "",
            "Checks the cluster first, as `preflight` does, then installs the chart with Helm, then shows the state of"
                    + " each member and why one is not ready. After an interruption or a failure, run it again to"
                    + " continue."
        },
        exitCodeList = {
            "0:all members serve, and a write was acknowledged",
            "2:values, a name, options or a kubeconfig that cannot be used",
            "6:it is already installed, with other values or with a failed change; or another Helm may be changing it;"
                    + " or cleaning up would delete data",
            "8:a member ended with a failure that a restart will not fix",
            "10:not all members were ready in time",
            "16:the cluster cannot run it: a check failed"
        })
public final class InstallCommand extends ReleaseCommand {

    @Mixin
    ClusterOptions where = new ClusterOptions();

    @Mixin
    ValuesOptions given = new ValuesOptions();

    @Mixin
    TakeOverOption takeOver = new TakeOverOption();

    @Option(names = "--create-namespace", description = "Create the namespace if it does not exist.")
    boolean createNamespace;

    @Option(names = "--skip-preflight", description = "Install without checking the cluster first.")
    boolean skipPreflight;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            defaultValue = "300",
            description = "How long to wait until all members serve (default: ${DEFAULT-VALUE}).")
    int timeoutSeconds;

    public InstallCommand(CliContext cli) {
        super(cli);
    }

    @Override
    public Integer call() throws InterruptedException {
        Install.Request request = new Install.Request(given.read(), takeOver.given, createNamespace, skipPreflight);
        Kubeconfig kubeconfig = where.kubeconfig(cli);
        CompletableFuture<ChartRenderer> helm = CompletableFuture.supplyAsync(cli.installation()::chartRenderer);
        try (Connection connection = where.connect(cli, kubeconfig)) {
            ClusterRelease release = new ClusterRelease(connection, name, cli.installation());
            Install install = new Install(release, helm::join, listener(false), request);
            out().println(install.run(Duration.ofSeconds(timeoutSeconds)).text(release));
            return ExitCode.OK;
        }
    }
}
