package io.arkeeper.cli.operation.drill;

import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.EnsembleState;
import io.arkeeper.cli.ensemble.EnsembleState.MemberPod;
import io.arkeeper.cli.ensemble.health.EnsembleHealth;
import io.arkeeper.cli.ensemble.health.OldMembers;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.operation.Listener;
import io.arkeeper.cli.operation.Stopwatch;
import io.arkeeper.cli.operation.drill.DrillKeys.WriteGap;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Writes steadily while other commands change the ensemble. Prints every change of its health, and checks every
 * acknowledged write at the end.
 */
public final class DrillLoad {

    private static final long POLL_INTERVAL_MILLIS = 100;

    private final Ensemble ensemble;
    private final Listener listener;
    private String told = "";

    public DrillLoad(Ensemble ensemble, Listener listener) {
        this.ensemble = ensemble;
        this.listener = listener;
    }

    /** Writes while {@code shouldContinue} is true. */
    public DrillResult run(BooleanSupplier shouldContinue) throws InterruptedException {
        EnsembleState start = ensemble.state();
        OldMembers.refuse(start.members().values());
        if (!start.health().hasQuorum()) {
            throw new CommandFailure(ExitCode.NO_QUORUM, start.health().sentence());
        }
        tellChange(start);
        DrillKeys keys = DrillKeys.at(Instant.now());
        try (DrillWriter writer = DrillWriter.start(ensemble, keys, start)) {
            listener.step("a client writes below %s".formatted(keys.writes()));
            while (shouldContinue.getAsBoolean()) {
                EnsembleState now = ensemble.state();
                tellChange(now);
                writer.follow(now).ifPresent(listener::step);
                Thread.sleep(POLL_INTERVAL_MILLIS);
            }
            WriteGap gap = writer.stop();
            listener.step("%d writes were acknowledged; the longest gap was %.0f ms"
                    .formatted(gap.acknowledged(), gap.longestMillis()));
            return DrillResult.of(gap, readBack(writer, gap.acknowledged()));
        }
    }

    private boolean readBack(DrillWriter writer, int acknowledged) throws InterruptedException {
        List<String> missing = writer.missing(servingPod());
        if (!missing.isEmpty()) {
            listener.step(
                    "of %d acknowledged writes %d are missing: %s".formatted(acknowledged, missing.size(), missing));
            return false;
        }
        listener.step("all %d acknowledged writes are there".formatted(acknowledged));
        return true;
    }

    /** Waits for a ready pod, through which the writes can be read. */
    private String servingPod() throws InterruptedException {
        Stopwatch waiting = Stopwatch.sinceNow();
        while (true) {
            EnsembleState now = ensemble.state();
            tellChange(now);
            Optional<MemberPod> ready =
                    now.pods().stream().filter(MemberPod::ready).findFirst();
            if (ready.isPresent() && now.health().hasQuorum()) {
                return ready.get().name();
            }
            if (waiting.elapsed().compareTo(DrillKeys.TIMEOUT) > 0) {
                throw new CommandFailure(
                        ExitCode.TOO_LATE,
                        "what was written cannot be read within %d s: %s"
                                .formatted(
                                        DrillKeys.TIMEOUT.toSeconds(),
                                        now.health().sentence()));
            }
            Thread.sleep(POLL_INTERVAL_MILLIS);
        }
    }

    private void tellChange(EnsembleState now) {
        EnsembleHealth health = now.health();
        long pods = now.pods().stream().filter(MemberPod::ready).count();
        String sentence = pods == now.pods().size()
                ? health.sentence()
                : "%s %d of %d members are ready."
                        .formatted(health.sentence(), pods, now.pods().size());
        if (!sentence.equals(told)) {
            listener.step(sentence);
            told = sentence;
        }
    }
}
