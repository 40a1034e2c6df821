package io.arkeeper.cli.operation.adopt;

import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.local.LocalEnsemble;
import io.arkeeper.cli.local.MemberDistribution;
import io.arkeeper.cli.local.NoInstance;
import io.arkeeper.cli.local.StateHome;
import io.arkeeper.cli.operation.Installation;
import io.arkeeper.cli.operation.Listener;
import io.arkeeper.cli.operation.adopt.AdoptResult.Outcome;
import io.arkeeper.cli.operation.up.Down;
import io.arkeeper.cli.operation.up.LocalSecret;
import io.arkeeper.core.adopt.FollowOrder;
import io.arkeeper.core.adopt.OldServers;
import io.arkeeper.core.adopt.OldSettings;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** {@code adopt --local}: the new members run on this machine, and the user stops the old servers. */
public record LocalAdoption(Installation installation, StateHome state, AdoptRequest request, Listener listener) {
    public AdoptResult run(OutsideServers old, List<LocalSecret> users) throws IOException, InterruptedException {
        OldSettings settings = old.settings();
        FollowOrder order = old.order(settings);

        MemberProcesses local = members();
        requireAdopted();
        requireSame(order.servers());
        settings.warnings().forEach(listener::warning);
        if (local.instance().isEmpty()) {
            OldServerProbe.requireRunning(order.servers());
            listener.step("starting the members of " + request.name());
            local.create(settings, request.values(), users, listener);
        } else if (!local.areRunning()) {
            listener.step("starting the members of %s again".formatted(request.name()));
            local.start(request.values(), users);
        }
        try (Ensemble members = ensemble()) {
            Adoption adoption = new Adoption(members, listener, request.timeout(), local::requireAlive);
            boolean follows = adoption.follow(order);
            if (follows) {
                local.directory().adopted().writeServers(order.servers());
                adoption.compare(id -> OldServerProbe.read(old.clientAddress(id, settings)), request.acceptLoss());
                showHowToSwitch(adoption.state().oldLeader());
            }
            if (request.followOnly()) {
                return follows
                        ? new AdoptResult(Outcome.FOLLOWING, Optional.empty())
                        : new AdoptResult(
                                Outcome.NOTHING_TO_FOLLOW,
                                "The old ensemble has stopped. Run this command without --follow-only to complete the switch.");
            }
            adoption.switchOnceStopped(order, request.acceptLoss());
        }
        if (OldServerProbe.anyRuns(order.servers())) {
            listener.warning("old servers run again, and the new ensemble does not get their writes; stop them");
        }
        return new AdoptResult(
                Outcome.ADOPTED, """

        %s serves on its own.

          connect  %s
          next     %s

        Disable the old servers: if they start again, they serve outdated data to clients that list them.""".formatted(request.name(), members().connectString(), line("status")));
    }

    private void showHowToSwitch(Optional<Long> leader) {
        String then = request.followOnly()
                ? "Then run this command without --follow-only, before you stop the old servers."
                : """
        Then stop the old servers: the followers first, the leader%s half a second later.
        Waiting until all have stopped. After Ctrl-C, the same command continues.""".formatted(leader.map(id -> " (now server " + id + ")").orElse(""));
        listener.note("""

        The members are following the old ensemble and serve clients.

          connect  %s

        Move the clients to these addresses.
        %s
        To undo: %s --local --abort
        """.formatted(members().connectString(), then, line("adopt")));
    }

    public AdoptResult abort() throws IOException, InterruptedException {
        MemberProcesses local = members();
        if (local.instance().isEmpty()) {
            return new AdoptResult(Outcome.NOTHING_TO_UNDO, NoInstance.sentence(request.name(), state));
        }
        requireAdopted();
        if (!local.areRunning()) {
            listener.note("Starting the members, to see whether they have switched.");
            local.startAsBefore();
        }
        boolean hadData;
        try (Ensemble members = ensemble()) {
            Adoption adoption = new Adoption(members, listener, request.timeout(), local::requireAlive);
            adoption.awaitPhases();
            adoption.requireUndoable();
            hadData = adoption.state().anyHoldsData()
                    || local.directory().adopted().servers().isPresent();
            if (hadData && !adoption.oldServes()) {
                throw new CommandFailure(
                        ExitCode.NOT_VERIFIED,
                        "the old ensemble does not serve, so the members may have the only copy of its data. Start the old servers and run this again, or complete the switch without --abort. '%s --delete-data' deletes the copy nevertheless"
                                .formatted(line("down")));
            }
        }
        new Down(state, request.name(), listener).stop(local.instance().orElseThrow());
        local.directory().delete();
        return new AdoptResult(
                Outcome.UNDONE,
                hadData
                        ? "Its copy of the data is deleted. The old servers have every write."
                        : "It had no data yet, and is deleted.");
    }

    private void requireAdopted() {
        if (members().instance().isPresent() && !members().directory().adopted().exist()) {
            throw new CommandFailure(
                    ExitCode.ALREADY_RUNNING,
                    "%s exists and has data of its own; adopt into a new name. Nothing was changed"
                            .formatted(request.name()));
        }
    }

    private void requireSame(OldServers given) throws IOException {
        Optional<OldServers> earlier = members().directory().adopted().servers();
        if (earlier.isPresent() && !earlier.get().sharesServerWith(given)) {
            throw new CommandFailure(
                    ExitCode.ALREADY_RUNNING,
                    "%s has the data of the old servers %s; name these, or adopt into a new name. Nothing was changed"
                            .formatted(request.name(), earlier.get().text()));
        }
    }

    private MemberProcesses members() {
        return new MemberProcesses(installation, state, request.name());
    }

    private Ensemble ensemble() {
        return new LocalEnsemble(
                request.name(), state, new MemberDistribution(installation.member()), installation.command());
    }

    private String line(String command) {
        return installation.line(command + " " + request.name());
    }
}
