package io.arkeeper.cli.command.adopt;

import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.command.ClusterOptions;
import io.arkeeper.cli.command.ValuesOptions;
import io.arkeeper.cli.command.YesOption;
import io.arkeeper.cli.command.local.UsersOption;
import io.arkeeper.cli.ensemble.DnsLabel;
import io.arkeeper.cli.ensemble.ReleaseName;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.helm.ChartValues;
import io.arkeeper.cli.kube.Connection;
import io.arkeeper.cli.operation.Listener;
import io.arkeeper.cli.operation.adopt.AdoptRequest;
import io.arkeeper.cli.operation.adopt.AdoptResult;
import io.arkeeper.cli.operation.adopt.LocalAdoption;
import io.arkeeper.cli.operation.adopt.kube.ClusterAdoption;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "adopt",
        description = {
            "Take over a running ZooKeeper ensemble with its data and sessions.",
            "",
            "New members follow the old ensemble without a vote and serve clients. Once the old servers have stopped, the"
                    + " members continue on their own. After an interruption, the same command continues.",
            "",
            "The command moves the Services of the StatefulSet OLD and stops it. With --servers it waits until you have"
                    + " stopped the old servers. --volumes takes over a stopped ensemble."
        },
        exitCodeList = {
            "0:the new ensemble has acknowledged a write; or --follow-only or --abort is done",
            "2:values, a name or options that cannot be used",
            "5:the old ensemble does not run",
            "6:an ensemble of this name has data of its own, or has begun another adoption",
            "7:a port, the state directory or this operating system cannot be used",
            "8:a member ended with a failure that a restart will not fix",
            "10:the members did not follow or switch in time",
            "11:not switched or not undone, because writes could be lost",
            "14:the cluster does not answer, or refuses a request",
            "15:the cluster rejects the credentials, or a right is missing",
            "16:a check of the cluster, the old ensemble or its volumes failed"
        })
public final class AdoptCommand implements Callable<Integer> {
    private static final int LONGEST_NAME = 63;

    @Parameters(
            paramLabel = "[OLD] NAME",
            arity = "0..2",
            hideParamSyntax = true,
            description = "The old StatefulSet (not with --servers), and the name of the new release (default: "
                    + ReleaseName.DEFAULT + ").")
    List<String> names = new ArrayList<>();

    @Option(names = "--local", description = "Run the new members on this machine, as `up` does.")
    boolean local;

    @Mixin
    OldServerOptions oldServers = new OldServerOptions();

    @Mixin
    UsersOption users = new UsersOption();

    @Mixin
    ValuesOptions values = new ValuesOptions();

    @Mixin
    ClusterOptions cluster = new ClusterOptions();

    @Mixin
    InClusterOptions inCluster = new InClusterOptions();

    @Option(
            names = "--follow-only",
            description = "Return once the members follow. Run it again without this to switch.")
    boolean followOnly;

    @Option(
            names = "--abort",
            description =
                    "Go back to the old servers. Before the switch this deletes the members' copy of the data; after it, their claims stay.")
    boolean abort;

    @Option(
            names = "--accept-loss",
            description =
                    "Switch although no member saw the old servers stop, or the data differ from theirs. With --abort: remove members that have switched; the old servers lack their writes.")
    boolean acceptLoss;

    @Mixin
    YesOption yes = new YesOption();

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            defaultValue = "300",
            description = "How long each step waits for the new members (default: ${DEFAULT-VALUE}).")
    int timeoutSeconds;

    @Spec
    CommandSpec spec;

    private final CliContext cli;

    public AdoptCommand(CliContext cli) {
        this.cli = cli;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        refuse(timeoutSeconds < 1, "--timeout must be at least 1 second");
        refuse(abort && followOnly, "--abort cannot be combined with --follow-only");
        refuse(abort && acceptLoss && local, "--local --abort works only before the switch; leave --accept-loss out");
        Listener listener = cli.listener(spec.commandLine().getOut(), yes.isGiven);
        return local ? adoptLocally(listener) : adoptInCluster(listener);
    }

    private int adoptLocally(Listener listener) throws IOException, InterruptedException {
        refuse(names.size() > 1, "--local takes one name, that of the new ensemble; list the old servers in --servers");
        refuse(cluster.areGiven(), "--local cannot be combined with --kubeconfig, --context or --namespace");
        refuse(
                inCluster.areGiven(),
                "--local cannot be combined with --volumes and its options, --dns-ttl or --skip-preflight");
        LocalAdoption adoption = new LocalAdoption(cli.installation(), cli.state(), request(0), listener);
        return render(abort ? adoption.abort() : adoption.run(oldServers.servers(), users.secrets()));
    }

    private int adoptInCluster(Listener listener) throws InterruptedException {
        refuse(users.isGiven(), "--users needs --local; in a cluster, set auth.users.existingSecret");
        boolean isOutside = oldServers.areGiven();
        refuse(
                isOutside && names.size() > 1,
                "name either the old StatefulSet, or its servers with --servers and --old-config");
        refuse(!isOutside && names.isEmpty(), "name the old StatefulSet, or list the old servers in --servers");
        if (isOutside && inCluster.volumes) {
            throw new CommandFailure(
                    ExitCode.BAD_INPUT, "--volumes needs the name of a StatefulSet; leave --servers out");
        }
        AdoptRequest request = request(isOutside ? 0 : 1);
        String statefulSet = isOutside ? "" : statefulSet();
        inCluster.requireUsable(followOnly);
        try (Connection connection = cluster.connect(cli)) {
            return render(run(
                    new ClusterAdoption(connection, cli.installation(), request, inCluster.skipPreflight, listener),
                    statefulSet));
        }
    }

    private AdoptResult run(ClusterAdoption adoption, String statefulSet) throws InterruptedException {
        if (abort) {
            return adoption.abort(statefulSet);
        }
        if (oldServers.areGiven()) {
            return adoption.ofOutside(oldServers.servers());
        }
        return inCluster.volumes
                ? adoption.ofVolumes(statefulSet, inCluster.copy, inCluster.dependency, inCluster.replicas)
                : adoption.ofRunning(statefulSet, inCluster.dnsTtl());
    }

    private String statefulSet() {
        String set = names.getFirst().replaceFirst("^(sts|statefulsets?([.]apps)?)/", ""); // as kubectl prints it
        DnsLabel.require("the StatefulSet", set, LONGEST_NAME, "old-zookeeper");
        return set;
    }

    /** An abort uses no values, so their files need not exist any more. */
    private AdoptRequest request(int nameAt) {
        ReleaseName name = new ReleaseName(names.size() > nameAt ? names.get(nameAt) : ReleaseName.DEFAULT);
        ChartValues given = values.areGiven() && !abort ? values.read() : ChartValues.NONE;
        return new AdoptRequest(name, given, followOnly, acceptLoss, Duration.ofSeconds(timeoutSeconds));
    }

    private int render(AdoptResult result) {
        PrintWriter out = spec.commandLine().getOut();
        result.summary().ifPresent(out::println);
        out.flush();
        return result.outcome() == AdoptResult.Outcome.NOTHING_TO_FOLLOW ? ExitCode.NOT_RUNNING : ExitCode.OK;
    }

    private void refuse(boolean wrong, String sentence) {
        if (wrong) {
            throw new ParameterException(spec.commandLine(), sentence);
        }
    }
}
