package io.arkeeper.cli.operation.adopt;

import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.TreeFit;
import io.arkeeper.cli.ensemble.Wait;
import io.arkeeper.cli.ensemble.health.EnsembleHealth;
import io.arkeeper.cli.ensemble.health.OldMembers;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.operation.Listener;
import io.arkeeper.cli.operation.Stopwatch;
import io.arkeeper.core.adopt.AdoptionState;
import io.arkeeper.core.adopt.FollowOrder;
import io.arkeeper.core.adopt.OldReading;
import io.arkeeper.core.adopt.SwitchPlanner;
import io.arkeeper.core.adopt.SwitchPlanner.OldEnd;
import io.arkeeper.core.adopt.SwitchStep;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.report.AdoptionPhase;
import io.arkeeper.core.report.AdoptionReport;
import io.arkeeper.core.report.Coverage;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.core.report.OldEnsembleReport;
import io.arkeeper.core.report.SwitchOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The steps of an adoption, wherever the members run. All state is on the members' volumes, so each step can be repeated
 * after an interruption.
 */
public final class Adoption {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50); // clients wait meanwhile during the switch
    private static final Duration POLL_INTERVAL_WHILE_OLD_SERVES = Duration.ofMillis(150);

    private static final Duration LONGEST_SEARCH = Duration.ofSeconds(30); // of members for an old leader that runs

    /** Asks an old server about its data. */
    public interface OldServerReader {
        Optional<OldReading> read(long id);
    }

    private final NewVoters voters;
    private final Listener listener;
    private final Duration timeout;
    private final Runnable requireAlive;
    private final Map<String, String> lastSteps = new HashMap<>();
    private final Set<String> ordered = new HashSet<>();

    /** @param timeout for each step */
    public Adoption(Ensemble members, Listener listener, Duration timeout) {
        this(members, listener, timeout, () -> {});
    }

    /** @param requireAlive is called while a member does not answer, and throws if it never will */
    Adoption(Ensemble members, Listener listener, Duration timeout, Runnable requireAlive) {
        this.requireAlive = requireAlive;
        this.voters = new NewVoters(members);
        this.listener = listener;
        this.timeout = timeout;
    }

    public AdoptionState state() {
        return voters.state();
    }

    /**
     * Has all voters follow the old ensemble, and waits until they do.
     *
     * @return false where it is too late for that: the old servers have stopped, or the members have switched
     */
    public boolean follow(FollowOrder order) throws InterruptedException {
        Stopwatch waiting = Stopwatch.sinceNow();
        while (true) {
            AdoptionState state = state();
            if (state.isSwitched()) {
                return false;
            }
            OldMembers.refuse(state.reports().values());
            if (state.hasOwnData() && state.reports().size() == state.pods().size()) {
                throw new CommandFailure(
                        ExitCode.ALREADY_RUNNING,
                        "this ensemble has data of its own, which stays as it is; adopt into a new name");
            }
            if (!giveOrder(state, order)) {
                if (state.problem().isPresent()) {
                    throw new CommandFailure(
                                    ExitCode.BAD_INPUT,
                                    state.problem().get(),
                                    "the new members stay: run the command again once that is fixed, or remove them with --abort")
                            .namingWayBack();
                }
                if (state.allFollow()) {
                    state.pods()
                            .forEach(pod ->
                                    listener.step(progress(state.reports().get(pod))));
                    state.reports()
                            .get(state.pods().getFirst())
                            .load()
                            .flatMap(TreeFit::warning)
                            .ifPresent(listener::warning);
                    return true;
                }
                if (state.old().lacksMajority()
                        && state.reports().values().stream()
                                .anyMatch(report -> report.disk().holdsData())) {
                    return false;
                }
                stepIfChanged(
                        "old",
                        state.oldLeader()
                                .map(id -> "the members copy the data from old server " + id)
                                .orElse("waiting for the members to find the old leader"));
            }
            pause(waiting, state, "not all members follow the old ensemble");
        }
    }

    /** Whether a member needed it. Held members follow again only once the old ensemble is back. */
    private boolean giveOrder(AdoptionState state, FollowOrder order) {
        if (!state.isBeforeSwitch() || (state.isHeld() && state.views().noneMatch(OldEnsembleReport::hasLeader))) {
            return false;
        }
        List<String> pods = state.pods().stream()
                .filter(pod -> state.of(pod)
                        .filter(report -> report.phase() != AdoptionPhase.FOLLOWING || !ordered.contains(pod))
                        .isPresent())
                .toList();
        ordered.addAll(voters.post(state, pods, FollowOrder.PATH, order.toMap()));
        return !pods.isEmpty();
    }

    private static String progress(MemberReport member) {
        OldEnsembleReport old = member.adoption().orElseThrow().old();
        return "%s follows old server %s: %s znodes, zxid %s, lag %s ms"
                .formatted(
                        member.name(),
                        old.leader().orElseThrow(),
                        member.znodes().orElse(0L),
                        member.zxid().orElse("none"),
                        old.lagMillis().orElseThrow());
    }

    /**
     * Compares the members, which follow, with the old leader.
     *
     * @throws CommandFailure if they differ, and the user has not accepted that
     */
    public void compare(OldServerReader old, boolean acceptLoss) throws InterruptedException {
        LiveComparison.Result result = new LiveComparison(this::state, old, POLL_INTERVAL_WHILE_OLD_SERVES).run();
        if (result.differs() && !acceptLoss) {
            throw new CommandFailure(
                            ExitCode.NOT_VERIFIED,
                            result.sentence(),
                            "the old servers still serve. Begin anew after --abort, or add --accept-loss to switch to the members' data")
                    .namingWayBack();
        }
        if (result.verdict() == LiveComparison.Verdict.SAME) {
            listener.step(result.sentence());
        } else {
            listener.warning(result.sentence());
        }
    }

    /** Whether the members see that the old ensemble serves. Members that have just started get time for that. */
    public boolean oldServes() throws InterruptedException {
        return new Wait(LONGEST_SEARCH, POLL_INTERVAL_WHILE_OLD_SERVES)
                .forResult(() -> Optional.of(state())
                        .filter(state -> state.oldServes() || state.old().isStopped()))
                .filter(AdoptionState::oldServes)
                .isPresent();
    }

    /** Switches after the caller has stopped a majority of the old servers for good. Returns after a write. */
    public void switchOver(boolean acceptLoss) throws InterruptedException {
        switchOver(new SwitchPlanner(OldEnd.MAJORITY_STOPPED, acceptLoss), _ -> {});
    }

    /** Waits without a limit until the user has stopped all old servers, and switches. Returns after a write. */
    public void switchOnceStopped(FollowOrder order, boolean acceptLoss) throws InterruptedException {
        switchOver(new SwitchPlanner(OldEnd.ALL_STOPPED, acceptLoss), state -> {
            giveOrder(state, order);
            List<String> behind =
                    state.pods().stream().filter(pod -> !state.follows(pod)).toList();
            if (state.old().hasLeader() && (!behind.isEmpty() || lastSteps.containsKey("behind"))) {
                stepIfChanged(
                        "behind",
                        state.problem()
                                .orElse(
                                        behind.isEmpty()
                                                ? "all members follow again"
                                                : "not following at the moment: " + String.join(", ", behind)));
            }
        });
    }

    private void switchOver(SwitchPlanner planner, Consumer<AdoptionState> whileOldRuns) throws InterruptedException {
        Stopwatch waiting = Stopwatch.sinceNow();
        while (true) {
            AdoptionState state = state();
            switch (planner.next(state)) {
                case SwitchStep.AwaitOld(String reason) -> {
                    stepIfChanged("old", reason);
                    whileOldRuns.accept(state);
                    waiting = planner.end() == OldEnd.ALL_STOPPED ? Stopwatch.sinceNow() : waiting;
                }
                case SwitchStep.AwaitMembers(String reason) -> stepIfChanged("members", reason);
                case SwitchStep.Refuse(String reason) -> throw new CommandFailure(ExitCode.NOT_VERIFIED, reason);
                case SwitchStep.Hold(List<String> pods) -> {
                    stepIfChanged("old", "the old ensemble has stopped; switching");
                    if (voters.post(state, pods, AdoptionReport.HOLD_PATH, Map.of())
                            .equals(pods)) {
                        continue;
                    }
                }
                case SwitchStep.Switch(SwitchOrder order, List<String> pods) -> {
                    voters.post(state, pods, SwitchOrder.PATH, order.toMap());
                    if (pods.isEmpty() && acknowledgesWrite(state)) {
                        listener.step("the new ensemble continues after zxid %s and has acknowledged a write"
                                .formatted(Zxid.text(order.zxid())));
                        listener.step(sentence(order.coverage()));
                        return;
                    }
                }
            }
            pause(waiting, state, "the switch is not complete");
        }
    }

    private boolean acknowledgesWrite(AdoptionState state) {
        EnsembleHealth health =
                EnsembleHealth.of(state.reports().values(), state.pods().size());
        return health.serving() == state.pods().size()
                && health.leader()
                        .filter(leader -> !voters.post(state, List.of(leader.name()), "/write", Map.of())
                                .isEmpty())
                        .isPresent();
    }

    private static String sentence(Coverage coverage) {
        return switch (coverage) {
            case VERIFIED -> "verified: it has every write that the old ensemble acknowledged";
            case UNVERIFIED ->
                "it has all that the old leader sent. The leader ended too early to confirm that, so writes"
                        + " that old servers acknowledged in their last moment are not verified";
            case UNKNOWN -> "writes that the old ensemble acknowledged while no member followed it are lost";
        };
    }

    /** Waits until the reports show whether a member has switched. */
    void awaitPhases() throws InterruptedException {
        Stopwatch waiting = Stopwatch.sinceNow();
        for (AdoptionState state = state();
                !state.isBeforeSwitch() && !state.isSwitched() && !state.hasOwnData();
                state = state()) {
            pause(waiting, state, "not all members answer");
        }
    }

    /** @throws CommandFailure unless the members can be deleted without the loss of a write */
    public void requireUndoable() {
        AdoptionState state = state();
        if (state.isSwitched() || state.hasOwnData()) {
            throw new CommandFailure(
                    ExitCode.BAD_INPUT,
                    "the members are an ensemble of their own, with writes that no"
                            + " old server has; --abort works only before the switch. The members keep their data");
        }
        if (!state.isBeforeSwitch()) {
            throw new CommandFailure(
                    ExitCode.TOO_LATE,
                    "no answer from %s, which may have switched; try again. The members keep their data"
                            .formatted(String.join(", ", state.unknown())));
        }
    }

    private void stepIfChanged(String subject, String sentence) {
        if (!sentence.equals(lastSteps.put(subject, sentence))) {
            listener.step(sentence);
        }
    }

    private void pause(Stopwatch waiting, AdoptionState state, String what) throws InterruptedException {
        if (waiting.elapsed().compareTo(timeout) > 0) {
            List<String> sentences = new ArrayList<>();
            sentences.add("%s after %d s; the same command continues".formatted(what, timeout.toSeconds()));
            state.pods()
                    .forEach(pod -> sentences.add(pod + ": "
                            + Optional.ofNullable(state.reports().get(pod))
                                    .map(MemberReport::reason)
                                    .orElse("does not answer")));
            throw new CommandFailure(ExitCode.TOO_LATE, sentences);
        }
        if (!state.unknown().isEmpty()) {
            requireAlive.run();
        }
        Thread.sleep(state.old().hasLeader() ? POLL_INTERVAL_WHILE_OLD_SERVES : POLL_INTERVAL);
    }
}
