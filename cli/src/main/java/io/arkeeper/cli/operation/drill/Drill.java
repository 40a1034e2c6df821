package io.arkeeper.cli.operation.drill;

import io.arkeeper.cli.ensemble.ClientProcess;
import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.EnsembleState;
import io.arkeeper.cli.ensemble.EnsembleState.MemberPod;
import io.arkeeper.cli.ensemble.RestartRule;
import io.arkeeper.cli.ensemble.Wait;
import io.arkeeper.cli.ensemble.health.EnsembleHealth;
import io.arkeeper.cli.ensemble.health.OldMembers;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.operation.Listener;
import io.arkeeper.cli.operation.Stopwatch;
import io.arkeeper.cli.operation.drill.DrillKeys.WriteGap;
import io.arkeeper.core.ServerRole;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.MemberReport;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A failover test:
 *
 * <ol>
 *   <li>write a key through one member, read it through another;
 *   <li>stop the leader while a client writes, wait for the next leader, and measure how long no write was
 * acknowledged;
 *   <li>delete all members at once, and wait until they serve again;
 *   <li>read the key and every acknowledged write.
 * </ol>
 *
 *
 */
public record Drill(Ensemble ensemble, Listener listener) {

    private static final Duration STEADY_WRITES = Duration.ofMillis(500); // before and after the leader's loss
    private static final Wait WAIT = new Wait(DrillKeys.TIMEOUT, Duration.ofMillis(10));

    public DrillResult run() throws InterruptedException {
        EnsembleState start = ensemble.state();
        OldMembers.refuse(start.members().values());
        ensemble.place().ifPresent(place -> requireConsent(start, place));
        EnsembleState agreed = ensemble.state(); // the question may have taken long
        EnsembleHealth before = agreed.health();
        if (!before.hasQuorum()) {
            throw new CommandFailure(ExitCode.NO_QUORUM, before.sentence());
        }
        tell(before.sentence());
        DrillKeys keys = DrillKeys.at(Instant.now());
        MemberReport leader = before.leader().orElseThrow();
        requireSafeStop(agreed, leader);
        List<String> others = start.pods().stream()
                .map(MemberPod::name)
                .filter(pod -> !pod.equals(leader.name()))
                .toList();
        String first = others.isEmpty() ? leader.name() : others.getFirst();
        String second = others.isEmpty() ? first : others.getLast();

        // One client at a time, because a pod may have memory for no more.
        try (ClientProcess writer = ensemble.clientOf(first)) {
            keys.createParents(writer);
            create(writer, keys.key(), "bar", first);
        }
        try (ClientProcess reader = ensemble.clientOf(second)) {
            read(reader, keys.key(), "bar", second);
        }
        WriteGap gap;
        try (ClientProcess background = ensemble.clientOfAll(first)) {
            gap = stopTheLeader(background, keys.writes(), leader, before);
        }
        deleteAll();
        return readBack(keys, gap, first);
    }

    /** In a cluster, real clients depend on the ensemble. */
    private void requireConsent(EnsembleState now, String place) {
        if (now.servers() == 1) {
            throw new CommandFailure(
                    ExitCode.BAD_INPUT,
                    "%s has one member, and no other can take over; a drill in a cluster needs 3 or more"
                            .formatted(ensemble.name()));
        }
        listener.require("This deletes the leader's pod, then all %d pods of %s in %s; its clients will notice."
                .formatted(now.pods().size(), ensemble.name(), place));
    }

    private void requireSafeStop(EnsembleState now, MemberReport leader) {
        Optional<String> obstacle = new RestartRule(now.members().values(), Instant.now()).obstacle(leader.name());
        if (obstacle.isPresent()) {
            throw new CommandFailure(
                    ExitCode.NO_SPARE,
                    "the leader cannot be stopped now: %s. Fix that first (run 'arkeeper doctor %s%s'). No member was stopped."
                            .formatted(obstacle.get(), ensemble.name(), ensemble.options()));
        }
    }

    private WriteGap stopTheLeader(ClientProcess background, String prefix, MemberReport leader, EnsembleHealth before)
            throws InterruptedException {
        background.startWriting(prefix);
        if (DrillKeys.progress(background).isEmpty()) { // it answers once it is connected
            throw new CommandFailure(ExitCode.TOO_LATE, "the client did not begin to write; no member was stopped");
        }
        Thread.sleep(STEADY_WRITES);
        EnsembleState running = ensemble.state();
        requireSafeStop(running, leader); // the clients took some seconds to start
        Stopwatch loss = Stopwatch.sinceNow();
        ensemble.restart(List.of(leader.name()));
        tell("stopped the leader, %s, while a client writes".formatted(leader.name()));

        EnsembleHealth next = await(
                        "another leader",
                        now -> now.health().hasQuorum()
                                && now.health().leader().orElseThrow().epoch().orElse(0L)
                                        > before.leader().orElseThrow().epoch().orElse(0L))
                .health();
        tell("%s leads in epoch %s, %d ms later"
                .formatted(next.leader().orElseThrow().name(), epoch(next), millis(loss)));
        await(
                leader.name() + " to be back",
                now -> allServe(now)
                        && now.pod(leader.name())
                                .filter(pod -> isAnother(pod, running))
                                .isPresent());
        tell("%s is back, %d ms later".formatted(leader.name(), millis(loss)));
        tellModes();

        Thread.sleep(STEADY_WRITES);
        WriteGap gap = DrillKeys.stopWriting(background);
        tell("%d writes were acknowledged; the longest gap was %.0f ms"
                .formatted(gap.acknowledged(), gap.longestMillis()));
        return gap;
    }

    private void deleteAll() throws InterruptedException {
        EnsembleState before = ensemble.state();
        Stopwatch loss = Stopwatch.sinceNow();
        ensemble.restart(before.pods().stream().map(MemberPod::name).toList());
        tell("deleted all members");
        await(
                "all members to be back",
                now -> allServe(now) && now.pods().stream().allMatch(memberPod -> isAnother(memberPod, before)));
        tell("all members are back and serve, %d ms later".formatted(millis(loss)));
        tellModes();
    }

    private DrillResult readBack(DrillKeys keys, WriteGap gap, String through) {
        try (ClientProcess reader = ensemble.clientOf(through)) {
            boolean isThere = holds(synced(reader, keys.key()), "bar", keys.key());
            tell((isThere ? "read %s again: bar" : "%s is missing").formatted(keys.key()));

            List<String> missing = keys.missing(reader, gap.acknowledged());
            if (!isThere || !missing.isEmpty()) {
                tell("of %d acknowledged writes %d are missing: %s"
                        .formatted(gap.acknowledged(), missing.size(), missing));
                return DrillResult.of(gap, false);
            }
            tell("all %d acknowledged writes are there".formatted(gap.acknowledged()));
            DrillKeys.delete(reader, keys.writes()).ifPresent(this::tell);
        }
        return DrillResult.of(gap, true);
    }

    /** A client that cannot read a key does not know whether it is missing. */
    static boolean holds(Tree answer, String expected, String key) {
        if (!answer.isTrue("ok") && !answer.text("error").equals(Optional.of("NoNode"))) {
            throw new CommandFailure(ExitCode.TOO_LATE, "%s cannot be read: %s".formatted(key, DrillKeys.why(answer)));
        }
        return answer.text("data").equals(Optional.of(expected));
    }

    private void create(ClientProcess writer, String key, String data, String through) {
        Tree answer = writer.ask("create %s %s".formatted(key, data), DrillKeys.TIMEOUT);
        if (!answer.isTrue("ok")) {
            throw new CommandFailure(
                    ExitCode.TOO_LATE, "%s cannot be created: %s".formatted(key, DrillKeys.why(answer)));
        }
        tell("wrote %s = %s through %s (%s ms)"
                .formatted(key, data, through, answer.text("ms").orElse("?")));
    }

    private void read(ClientProcess reader, String key, String expected, String through) {
        Tree answer = synced(reader, key);
        if (!answer.text("data").equals(Optional.of(expected))) {
            throw new CommandFailure(
                    ExitCode.WRITE_MISSING,
                    "%s cannot be read through %s: %s".formatted(key, through, DrillKeys.why(answer)));
        }
        tell("read it through %s (%s ms)".formatted(through, answer.text("ms").orElse("?")));
    }

    /** Syncs before it reads, because this member may be behind the leader. */
    private static Tree synced(ClientProcess reader, String key) {
        reader.ask("sync " + key, DrillKeys.TIMEOUT);
        return reader.ask("get " + key, DrillKeys.TIMEOUT);
    }

    private EnsembleState await(String what, Predicate<EnsembleState> condition) throws InterruptedException {
        return WAIT.forResult(() -> Optional.of(ensemble.state()).filter(condition))
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.TOO_LATE,
                        "waited %d s for %s; %s"
                                .formatted(
                                        WAIT.timeout().toSeconds(),
                                        what,
                                        ensemble.state().health().sentence())));
    }

    private static boolean allServe(EnsembleState now) {
        return now.health().hasQuorum()
                && now.health().serving() == now.health().voters()
                && now.pods().stream().allMatch(MemberPod::ready);
    }

    private static boolean isAnother(MemberPod now, EnsembleState before) {
        return !now.incarnation().isEmpty()
                && before.pod(now.name())
                        .map(MemberPod::incarnation)
                        .filter(now.incarnation()::equals)
                        .isEmpty();
    }

    private void tellModes() {
        EnsembleState now = ensemble.state();
        tell(now.pods().stream()
                .map(memberPod -> memberPod.name()
                        + " "
                        + Optional.ofNullable(now.members().get(memberPod.name()))
                                .map(MemberReport::role)
                                .map(ServerRole::label)
                                .orElse("no answer"))
                .collect(Collectors.joining(", ")));
    }

    private static String epoch(EnsembleHealth health) {
        return health.leader().flatMap(MemberReport::epoch).map(String::valueOf).orElse("?");
    }

    private static long millis(Stopwatch since) {
        return since.elapsed().toMillis();
    }

    private void tell(String sentence) {
        listener.step(sentence);
    }
}
