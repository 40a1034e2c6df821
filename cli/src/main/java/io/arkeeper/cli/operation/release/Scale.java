package io.arkeeper.cli.operation.release;

import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.helm.ChartRenderer;
import io.arkeeper.cli.helm.ChartValues;
import io.arkeeper.cli.operation.Listener;
import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.Ports;
import io.arkeeper.core.Topology;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Changes the number of voters and observers by an upgrade that restarts no member, and waits until these serve. */
public record Scale(ClusterRelease target, Supplier<ChartRenderer> chart, Listener listener, Request request) {

    /**
     * @param observers empty if their number stays
     * @param takeOver whether an unfinished change by another Helm process counts as interrupted
     * @param skipPreflight whether to scale even if no node has room
     */
    public record Request(
            int servers,
            Optional<Integer> observers,
            boolean takeOver,
            boolean dryRun,
            boolean skipPreflight,
            Duration timeout) {

        /** Uses the members' own check of the numbers, so that the message is the same. 0 parks the ensemble. */
        public Request {
            try {
                new Topology("", "", "", "", Ports.DEFAULT, servers == 0 ? 1 : servers, observers.orElse(0));
            } catch (InvalidSetting e) {
                throw new CommandFailure(ExitCode.BAD_INPUT, e.getMessage());
            }
        }
    }

    /** @return empty after a dry run */
    public Optional<Serving> run() throws InterruptedException {
        FluxOwner.warn(target, listener, "set %s in its spec.values".formatted(String.join(" and ", assignments())));
        new ReleaseGuard(target).untilNoneInterferes(command(), listener, this::attempt);
        return request.dryRun()
                ? Optional.empty()
                : Optional.of(new ClusterWatch(target, listener)
                        .expecting(request.servers())
                        .untilItServes(request.timeout()));
    }

    private String command() {
        return "scale " + request.servers();
    }

    private List<String> assignments() {
        List<String> assignments = new ArrayList<>(List.of("servers=" + request.servers()));
        request.observers().ifPresent(number -> assignments.add("observers=" + number));
        return assignments;
    }

    private boolean attempt(boolean isFirst) throws InterruptedException {
        List<String> assignments = assignments();
        String inGit = "set %s in the values".formatted(String.join(" and ", assignments));
        BaseRevision base =
                BaseRevision.await(target, listener, command(), inGit, request.takeOver() && isFirst, request.dryRun());
        if (base.release().values().containsKey("replicaCount")) { // it would win over the default of servers
            assignments.add("replicaCount=" + request.servers());
        }
        ChartValues values = base.values().with(assignments);
        new RefusedValues(target).warning(base.release(), values).ifPresent(listener::warning);
        PlannedChange planned = new ChangePlanner(target, chart).plan(base, values);
        refuseGrowth(planned);
        refuseRestarts(planned);
        planned.lines().forEach(listener::note);
        if (!request.skipPreflight()) {
            ReleaseGuard.refuse(ExitCode.CLUSTER_UNFIT, planned.misfits());
            target.admission().require(planned.creatingPods(), listener::warning);
        }
        if (request.servers() == 0 && !request.dryRun() && !planned.now().isParked()) {
            listener.require("This stops all members of %s in %s.".formatted(target.name(), target.place()));
        }
        return request.dryRun() || !planned.isNeeded() || new ReleaseChange(target, planned).carryOut();
    }

    /** The values of a failed upgrade may have a larger size. Only {@code upgrade} waits for the volumes. */
    private void refuseGrowth(PlannedChange planned) {
        if (!planned.growth().isEmpty()) {
            throw new CommandFailure(
                    ExitCode.BAD_INPUT,
                    "the volumes of %s would also be enlarged; run '%s' first. Nothing was changed."
                            .formatted(target.name(), target.line("upgrade")));
        }
    }

    /** A different version of the chart may change the pods. The user must decide about that restart separately. */
    private void refuseRestarts(PlannedChange planned) {
        if (planned.restarts().isHeld() && planned.plan().restarts().isEmpty()) {
            throw new CommandFailure(
                    ExitCode.BAD_INPUT,
                    "an upgrade of %s has not finished; run '%s' first, or add --set servers=%d to that command. Nothing was changed."
                            .formatted(target.name(), target.line("upgrade"), request.servers()));
        }
        List<String> restarts = planned.plan().restarts();
        if (!restarts.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.BAD_INPUT,
                    "%s would also be restarted, because another version of the chart created them; run '%s' first. Nothing was changed."
                            .formatted(String.join(", ", restarts), target.line("upgrade")));
        }
    }
}
