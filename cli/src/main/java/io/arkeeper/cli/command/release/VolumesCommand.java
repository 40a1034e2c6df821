package io.arkeeper.cli.command.release;

import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.command.ClusterOptions;
import io.arkeeper.cli.command.ReleaseCommand;
import io.arkeeper.cli.command.ValuesOptions;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.kube.Connection;
import io.arkeeper.cli.kube.client.Kubeconfig;
import io.arkeeper.cli.kube.storage.LocalVolumes;
import io.arkeeper.cli.kube.storage.NodeHosts.Host;
import io.arkeeper.cli.operation.release.Volumes;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "volumes",
        description = {
            "Print a StorageClass and local PersistentVolumes, for a cluster without a provisioner.",
            "",
            "Pipe the output into `kubectl apply -f -`. Standard error says what to run on each node, and which values"
                    + " to install with. Give the name, the namespace and the values that `install` will get. The"
                    + " command changes nothing, and asks the cluster only for the nodes' kubernetes.io/hostname labels."
        },
        exitCodeList = {
            "0:printed",
            "2:values, a name, options or a kubeconfig that cannot be used; an unknown node, or too few nodes"
        })
public final class VolumesCommand extends ReleaseCommand {

    @Option(
            names = "--nodes",
            required = true,
            split = ",",
            paramLabel = "NODE",
            description =
                    "The nodes that get volumes. More nodes than members leave room for `scale` and `member replace`.")
    List<String> nodes = new ArrayList<>();

    @Option(
            names = "--folder",
            required = true,
            paramLabel = "FOLDER",
            description = "The folder on each node below which the volumes are.")
    String folder;

    @Option(
            names = "--txn-log-folder",
            paramLabel = "FOLDER",
            description = "Another folder for the volumes of txnLog.storage, such as one on a faster device.")
    Optional<String> logFolder = Optional.empty();

    @Option(
            names = "--offline",
            description =
                    "Ask no cluster, as without a kubeconfig: --nodes has the nodes' kubernetes.io/hostname labels.")
    boolean offline;

    @Mixin
    ClusterOptions where = new ClusterOptions();

    @Mixin
    ValuesOptions given = new ValuesOptions();

    public VolumesCommand(CliContext cli) {
        super(cli);
    }

    @Override
    public Integer call() {
        print(plan(new Volumes(cli.installation(), name, given.read(), nodes, folder, logFolder)));
        return ExitCode.OK;
    }

    private Volumes.Result plan(Volumes volumes) {
        if (!where.hasKubeconfig(cli)) {
            return volumes.withoutCluster(where.namespaceWithoutKubeconfig());
        }
        Kubeconfig kubeconfig = where.kubeconfig(cli);
        if (offline) {
            return volumes.withoutCluster(where.namespace(kubeconfig));
        }
        try (Connection connection = where.connect(cli, kubeconfig)) {
            return volumes.in(connection);
        }
    }

    private void print(Volumes.Result result) {
        LocalVolumes volumes = result.volumes();
        out().print(volumes.yaml());
        out().flush();
        PrintWriter err = spec.commandLine().getErr(); // another program reads standard output
        if (!result.areHostsChecked()) {
            err.println("warning: no cluster was asked; check that --nodes has the values that"
                    + " 'kubectl get nodes -L kubernetes.io/hostname' prints in its last column");
        }
        err.printf(
                "Run as root on %s:%n", result.hosts().stream().map(Host::node).collect(Collectors.joining(", ")));
        volumes.nodeCommands().forEach(line -> err.println("  " + line));
        err.printf(
                "Then install %s in namespace %s with the same values and:%n  --set %s%n",
                name, result.namespace(), String.join(",", volumes.assignments()));
        err.flush();
    }
}
