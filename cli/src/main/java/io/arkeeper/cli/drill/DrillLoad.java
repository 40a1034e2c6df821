package io.arkeeper.cli.drill;

import io.arkeeper.cli.command.CommandFailure;
import io.arkeeper.cli.command.ExitCode;
import io.arkeeper.cli.drill.DrillKeys.WriteGap;
import io.arkeeper.cli.drill.DrillTarget.MemberPod;
import io.arkeeper.cli.drill.DrillTarget.State;
import io.arkeeper.cli.local.EnsembleHealth;
import io.arkeeper.cli.terminal.StepLog;
import io.arkeeper.cli.terminal.Stopwatch;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Writes steadily while other commands change the ensemble. Prints every change of its health, and checks every
 * acknowledged write at the end.
 */
final class DrillLoad {

    private static final long POLL_INTERVAL_MILLIS = 100;

    private final DrillTarget target;
    private final PrintWriter out;
    private final StepLog stepLog;
    private String told = "";

    DrillLoad(DrillTarget target, PrintWriter out) {
        this.target = target;
        this.out = out;
        this.stepLog = new StepLog(out);
    }

    /** Writes while {@code shouldContinue} is true. */
    int run(BooleanSupplier shouldContinue) throws InterruptedException {
        State start = target.state();
        if (!start.health().hasQuorum()) {
            throw new CommandFailure(ExitCode.NO_QUORUM, start.health().sentence());
        }
        tellChange(start);
        DrillKeys keys = DrillKeys.at(Instant.now());
        try (DrillWriter writer = DrillWriter.start(target, keys, start)) {
            stepLog.tell("a client writes below %s".formatted(keys.writes()));
            while (shouldContinue.getAsBoolean()) {
                State now = target.state();
                tellChange(now);
                writer.follow(now).ifPresent(stepLog::tell);
                Thread.sleep(POLL_INTERVAL_MILLIS);
            }
            WriteGap gap = writer.stop();
            stepLog.tell("%d writes were acknowledged; the longest gap was %.0f ms"
                    .formatted(gap.acknowledged(), gap.longestMillis()));
            return readBack(writer, gap.acknowledged());
        }
    }

    private int readBack(DrillWriter writer, int acknowledged) throws InterruptedException {
        List<String> missing = writer.missing(servingPod());
        if (!missing.isEmpty()) {
            stepLog.tell(
                    "of %d acknowledged writes %d are missing: %s".formatted(acknowledged, missing.size(), missing));
            return ExitCode.WRITE_MISSING;
        }
        stepLog.tell("all %d acknowledged writes are there".formatted(acknowledged));
        out.printf("%nNothing was lost.%n");
        out.flush();
        return ExitCode.OK;
    }

    /** Waits for a ready pod, through which the writes can be read. */
    private String servingPod() throws InterruptedException {
        Stopwatch waiting = Stopwatch.sinceNow();
        while (true) {
            State now = target.state();
            tellChange(now);
            Optional<MemberPod> ready =
                    now.memberPods().stream().filter(MemberPod::ready).findFirst();
            if (ready.isPresent() && now.health().hasQuorum()) {
                return ready.get().pod();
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

    private void tellChange(State now) {
        EnsembleHealth health = now.health();
        long pods = now.memberPods().stream().filter(MemberPod::ready).count();
        String sentence = pods == now.memberPods().size()
                ? health.sentence()
                : "%s %d of %d members are ready."
                        .formatted(health.sentence(), pods, now.memberPods().size());
        if (!sentence.equals(told)) {
            stepLog.tell(sentence);
            told = sentence;
        }
    }
}
