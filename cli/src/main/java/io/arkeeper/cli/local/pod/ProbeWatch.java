package io.arkeeper.cli.local.pod;

import io.arkeeper.cli.local.release.ProbeSpec;

/**
 * One probe of one running container, as in the kubelet: when it is due, and what follows from its answers.
 *
 * <p>The first attempt comes after the initial delay, the next ones a period apart; at most one is running. The
 * verdict changes only after as many equal answers in a row as the threshold says.
 */
final class ProbeWatch {

    enum Verdict {
        UNDECIDED,
        PASSED,
        FAILED
    }

    private final ProbeSpec spec;
    private long dueAt;
    private boolean underWay;
    private int passedInARow;
    private int failedInARow;
    private Verdict verdict = Verdict.UNDECIDED;

    ProbeWatch(ProbeSpec spec, long containerStartedAt) {
        this.spec = spec;
        this.dueAt = containerStartedAt + spec.initialDelay().toNanos();
    }

    /** When the next attempt is due; never while one is running. */
    long dueAt() {
        return underWay ? Long.MAX_VALUE : dueAt;
    }

    boolean isDue(long now) {
        return dueAt() <= now;
    }

    void begin(long now) {
        underWay = true;
        dueAt = now + spec.period().toNanos();
    }

    /** @return the verdict after this answer */
    Verdict answered(boolean success) {
        underWay = false;
        passedInARow = success ? passedInARow + 1 : 0;
        failedInARow = success ? 0 : failedInARow + 1;
        if (passedInARow >= spec.successThreshold()) {
            verdict = Verdict.PASSED;
        } else if (failedInARow >= spec.failureThreshold()) {
            verdict = Verdict.FAILED;
        }
        return verdict;
    }
}
