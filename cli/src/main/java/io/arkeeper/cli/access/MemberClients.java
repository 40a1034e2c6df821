package io.arkeeper.cli.access;

import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.command.ClusterOptions.Connection;
import io.arkeeper.cli.command.CommandFailure;
import io.arkeeper.cli.command.ExitCode;
import io.arkeeper.cli.command.NoInstance;
import io.arkeeper.cli.command.ReleaseName;
import io.arkeeper.cli.command.TargetOptions;
import io.arkeeper.cli.kube.EnsembleSnapshot;
import io.arkeeper.cli.local.Instance;
import io.arkeeper.cli.status.ClusterStatus;
import java.util.Optional;

/** Finds the ensemble that a command is about, on this machine or in a cluster. */
public final class MemberClients {

    private MemberClients() {}

    /** @throws CommandFailure if there is none, or it does not run */
    public static MemberClient open(CliContext cli, ReleaseName name, TargetOptions where) {
        return switch (where.of(name, cli)) {
            case LOCAL -> local(cli, name);
            case CLUSTER -> inCluster(where.connect(cli), name);
        };
    }

    /** The same for an ensemble on this machine. */
    public static MemberClient local(CliContext cli, ReleaseName name) {
        return new LocalMemberClient(running(cli, name), cli.installation().member());
    }

    private static Instance running(CliContext cli, ReleaseName name) {
        Optional<Instance> instance = cli.state().instance(name.text());
        if (instance.isEmpty()) {
            throw new CommandFailure(ExitCode.NOT_RUNNING, NoInstance.sentence(name, cli.state()));
        }
        return instance.filter(Instance::isSupervised)
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.NOT_RUNNING,
                        "%s is not running, and this command needs its members; start it with '%s'"
                                .formatted(name, cli.installation().line("up " + name + " --detach"))));
    }

    private static MemberClient inCluster(Connection connection, ReleaseName name) {
        boolean opened = false;
        try {
            EnsembleSnapshot snapshot = connection.snapshots(name).read().requireAnswers();
            MemberClient client = snapshot.set()
                    .map(set -> new KubernetesMemberClient(connection, snapshot.podNames(), set.httpPort()))
                    .orElseThrow(
                            () -> new CommandFailure(ExitCode.NOT_RUNNING, new ClusterStatus(snapshot).sentence()));
            opened = true;
            return client;
        } finally {
            if (!opened) {
                connection.close();
            }
        }
    }
}
