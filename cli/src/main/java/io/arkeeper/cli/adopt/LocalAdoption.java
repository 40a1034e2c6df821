package io.arkeeper.cli.adopt;

import io.arkeeper.cli.access.MemberClient;
import io.arkeeper.cli.access.MemberClients;
import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.command.ExitCode;
import io.arkeeper.cli.command.NoInstance;
import io.arkeeper.cli.local.Instance;
import io.arkeeper.cli.local.InstanceDirectory;
import io.arkeeper.cli.local.release.ChartValues;
import io.arkeeper.cli.terminal.Timeline;
import io.arkeeper.cli.up.DownCommand;
import io.arkeeper.core.adopt.FollowOrder;
import io.arkeeper.core.adopt.OldSettings;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
/** {@code adopt --local}: the new members run on this machine, and the user stops the old servers. */
record LocalAdoption(CliContext cli, AdoptRequest request, PrintWriter out) {
    int run(OldServerOptions old, UsersOption users) throws IOException, InterruptedException {
        OldSettings settings = old.settings();
        FollowOrder order = old.order(settings);
        ChartValues values = request.values().read(LocalStart.LAPTOP_VALUES, settings.values()).with(List.of("adopt=true"));
        Timeline timeline = new Timeline(out);
        settings.warnings().forEach(warning -> timeline.tell("warning: " + warning));
        if (instance().isEmpty()) {
            OldServerOptions.requireRunning(order.servers());
        }
        if (instance().filter(Instance::isSupervised).isEmpty()) {
            timeline.tell("starting the members of " + request.name());
            new LocalStart(cli, request.name(), instance().map(Instance::namespace).orElse("default")).inBackground(values, users, request.timeout());
        }
        try (MemberClient members = MemberClients.local(cli, request.name())) {
            Adoption adoption = new Adoption(members, timeline, request.timeout());
            boolean follows = adoption.follow(order);
            if (follows) {
                showHowToSwitch(adoption.state().oldLeader());
            }
            if (request.followOnly()) {
                return follows ? ExitCode.OK : nothingToFollow();
            }
            adoption.switchOnceStopped(order, request.acceptLoss());
        }
        out.printf("%n%s serves on its own.%n%n  connect  %s%n  next     %s%n%n", request.name(), connectString(), line("status"));
        out.println("Disable the old servers: if they start again, they serve outdated data to clients that list them.");
        return ExitCode.OK;
    }

    private int nothingToFollow() {
        out.println("The old ensemble has stopped. Run this command without --follow-only to complete the switch.");
        return ExitCode.NOT_RUNNING;
    }

    private void showHowToSwitch(Optional<Long> leader) {
        out.printf("%nThe members are following the old ensemble and serve clients.%n%n  connect  %s%n%n", connectString());
        out.println("Move the clients to these addresses.");
        if (request.followOnly()) {
            out.println("Then run this command without --follow-only, before you stop the old servers.");
        } else {
            out.printf("Then stop the old servers: the followers first, the leader%s half a second later.%n", leader.map(id -> " (now server " + id + ")").orElse(""));
            out.println("Waiting until all have stopped. After Ctrl-C, the same command continues.");
        }
        out.printf("To undo: %s --local --abort%n%n", line("adopt"));
        out.flush();
    }

    int abort() throws IOException, InterruptedException {
        if (instance().isEmpty()) {
            out.println(NoInstance.sentence(request.name(), cli.state()));
            return ExitCode.OK;
        }
        try (MemberClient members = MemberClients.local(cli, request.name())) {
            new Adoption(members, new Timeline(out), request.timeout()).requireUndoable();
        }
        InstanceDirectory directory = cli.state().of(request.name().text());
        DownCommand.stop(instance().orElseThrow(), directory, out);
        directory.delete();
        out.println("Its copy of the data is deleted. The old servers have every write.");
        return ExitCode.OK;
    }

    private Optional<Instance> instance() {
        return cli.state().instance(request.name().text());
    }

    private String connectString() {
        Instance instance = instance().orElseThrow();
        return instance.secureConnectString().orElseGet(instance::connectString);
    }

    private String line(String command) {
        return cli.installation().line(command + " " + request.name());
    }
}
