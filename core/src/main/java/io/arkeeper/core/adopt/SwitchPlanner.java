package io.arkeeper.core.adopt;

import io.arkeeper.core.adopt.SwitchStep.AwaitMembers;
import io.arkeeper.core.adopt.SwitchStep.AwaitOld;
import io.arkeeper.core.adopt.SwitchStep.Hold;
import io.arkeeper.core.adopt.SwitchStep.Refuse;
import io.arkeeper.core.adopt.SwitchStep.Switch;
import io.arkeeper.core.report.AdoptionPhase;
import io.arkeeper.core.report.AdoptionReport;
import io.arkeeper.core.report.Coverage;
import io.arkeeper.core.report.OldEnsembleReport;
import io.arkeeper.core.report.SwitchOrder;
import java.util.List;
import java.util.Optional;

/**
 * Decides the next step of the switch from the members' reports alone, so an interrupted command continues anywhere.
 *
 * <p><b>Invariants:</b>
 *
 * <ol>
 *   <li>No member is held before the old ensemble has ended.
 *   <li>No member switches before all with data are held. So none follows the old ensemble beside the new one.
 *   <li>The new ensemble begins with the highest zxid of all members.
 *   <li>The same held members give the same order, also in two commands at once.
 * </ol>
 *
 * @param acceptLoss whether to switch although no member saw the old ensemble end, or a member's data differ
 */
public record SwitchPlanner(OldEnd end, boolean acceptLoss) {
    /**
     * Old servers that start again need this many elections to reach the new zxids. Until then they refuse each client
     * that has seen the new ensemble.
     */
    private static final long EPOCH_DISTANCE = 1000;

    /** When the old ensemble counts as ended. */
    public enum OldEnd {
        /** The command has stopped a majority for good. */
        MAJORITY_STOPPED,
        /** The user stops the servers, so anything less may be a restart. */
        ALL_STOPPED
    }

    public SwitchStep next(AdoptionState state) {
        List<String> following = state.in(AdoptionPhase.FOLLOWING);
        List<String> held = state.in(AdoptionPhase.HELD);
        if (state.isSwitched()) {
            return following.isEmpty()
                    ? new Switch(orders(state, AdoptionPhase.SWITCHED).getFirst(), held)
                    : new Hold(following);
        }
        if (!hasEnded(state)) {
            return state.views().findAny().isEmpty()
                    ? new AwaitMembers("no member reports on the old servers")
                    : new AwaitOld("old servers: " + state.old().states());
        }
        if (!state.unknown().isEmpty()) {
            return new AwaitMembers(
                    "waiting for %s: any member may have the last write".formatted(String.join(", ", state.unknown())));
        }
        if (state.reports().values().stream()
                .anyMatch(report -> report.disk().content().isEmpty())) {
            return new AwaitMembers("a member checks its volume");
        }
        return refusal(state)
                .<SwitchStep>map(Refuse::new)
                .orElseGet(() -> following.isEmpty() ? new Switch(order(state), held) : new Hold(following));
    }

    private boolean hasEnded(AdoptionState state) {
        OldEnsembleReport best = state.old();
        if (best.servers().isEmpty() || (state.oldLeader().isPresent() && best.coverage() != Coverage.VERIFIED)) {
            return false;
        }
        boolean noneRuns = state.views().noneMatch(OldEnsembleReport::anyRuns);
        return switch (end) {
            case ALL_STOPPED -> noneRuns && (acceptLoss || state.views().anyMatch(OldEnsembleReport::isStopped));
            case MAJORITY_STOPPED ->
                state.views().noneMatch(OldEnsembleReport::hasLeader)
                        && (best.lacksMajority() || (noneRuns && best.coverage() == Coverage.UNKNOWN));
        };
    }

    private Optional<String> refusal(AdoptionState state) {
        int voters = state.pods().size();
        if (state.reports().values().stream()
                .flatMap(report -> report.config().stream())
                .anyMatch(config -> config.voters().size() != voters)) {
            return Optional.of("the value servers has changed since the members began to follow; set it back, and scale"
                    + " after the switch");
        }
        if (state.reports().values().stream()
                        .filter(report -> report.disk().holdsData())
                        .count()
                <= voters / 2) {
            return Optional.of("most new members have no copy of the data; start the old servers again, then run this"
                    + " command again");
        }
        if (state.old().coverage() == Coverage.UNKNOWN && !acceptLoss) {
            return Optional.of(
                    "no member followed the old ensemble until it stopped, so its last writes may be missing;"
                            + " start the old servers again and run this command again, or add --accept-loss");
        }
        return state.differing()
                .filter(_ -> !acceptLoss)
                .map(difference -> difference + "; start the old servers again and begin anew after --abort, or add"
                        + " --accept-loss")
                .or(state::problem);
    }

    private static SwitchOrder order(AdoptionState state) {
        List<SwitchOrder> proposed = orders(state, AdoptionPhase.HELD);
        return new SwitchOrder(
                proposed.stream().mapToLong(SwitchOrder::zxid).max().orElseThrow(),
                proposed.stream().mapToLong(SwitchOrder::epoch).max().orElseThrow() + EPOCH_DISTANCE,
                proposed.getFirst().ensemble(),
                state.old().coverage());
    }

    private static List<SwitchOrder> orders(AdoptionState state, AdoptionPhase phase) {
        return state.in(phase).stream()
                .map(pod -> state.of(pod).flatMap(AdoptionReport::order).orElseThrow())
                .toList();
    }
}
