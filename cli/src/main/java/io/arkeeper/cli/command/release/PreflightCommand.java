package io.arkeeper.cli.command.release;

import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.command.ClusterOptions;
import io.arkeeper.cli.command.OutputOption;
import io.arkeeper.cli.command.ReleaseCommand;
import io.arkeeper.cli.command.ValuesOptions;
import io.arkeeper.cli.helm.ChartValues;
import io.arkeeper.cli.kube.Connection;
import io.arkeeper.cli.operation.release.ClusterRelease;
import io.arkeeper.cli.operation.release.PreflightChecks;
import io.arkeeper.cli.operation.release.PreflightReport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "preflight",
        description = {
            "Check whether the cluster can run the ensemble, and change nothing.",
            "",
            "Checks the cluster's version, your permissions, nodes, free CPU and memory, storage classes, claims of an"
                    + " earlier release, quotas, Pod Security, the image, DNS, and objects of other owners that select or"
                    + " repel the members. A check that you have no permission to"
                    + " make is a warning."
        },
        exitCodeList = {
            "0:the cluster can run it, perhaps with warnings",
            "2:values, a name, options or a kubeconfig that cannot be used",
            "15:the cluster does not accept the credentials",
            "16:the cluster cannot run it: a check failed"
        })
public final class PreflightCommand extends ReleaseCommand {

    @Mixin
    ClusterOptions where = new ClusterOptions();

    @Mixin
    ValuesOptions given = new ValuesOptions();

    @Option(names = "--create-namespace", description = "Expect that `install` will create the namespace.")
    boolean createNamespace;

    @Mixin
    OutputOption output = new OutputOption();

    public PreflightCommand(CliContext cli) {
        super(cli);
    }

    @Override
    public Integer call() {
        ChartValues values = given.read();
        try (Connection connection = where.connect(cli)) {
            ClusterRelease release = new ClusterRelease(connection, name, cli.installation());
            PreflightReport report = PreflightChecks.of(release, values).all(createNamespace);
            output.print(out(), report::toMap, report::lines);
            return report.exitCode();
        }
    }
}
