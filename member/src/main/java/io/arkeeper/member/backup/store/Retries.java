package io.arkeeper.member.backup.store;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** Decides whether a request is repeated after a failure that may pass. Attempts count from 1. */
sealed interface Retries {

    Duration FIRST_PAUSE = Duration.ofMillis(100);

    /**
     * How long to wait before the next attempt; empty to give up.
     *
     * @param failing the time since the first attempt failed
     */
    Optional<Duration> pauseAfter(int attempt, Duration failing, boolean timedOut);

    /** How long the server may send nothing, given the time for a whole request. */
    Duration silence(int attempt, Duration timeout);

    /** For the leader, which begins its work again anyway and must report a failure soon. */
    record Few() implements Retries {

        private static final int ATTEMPTS = 3;

        @Override
        public Optional<Duration> pauseAfter(int attempt, Duration failing, boolean timedOut) {
            return Optional.of(pause(attempt)).filter(_ -> attempt < ATTEMPTS && !timedOut);
        }

        @Override
        public Duration silence(int attempt, Duration timeout) {
            return timeout;
        }
    }

    /**
     * For a replay, which loses all that it has read if it gives up.
     *
     * @param say is told of the first failure of a request
     */
    record During(Duration period, Consumer<String> say) implements Retries {

        @Override
        public Optional<Duration> pauseAfter(int attempt, Duration failing, boolean timedOut) {
            return Optional.of(pause(attempt)).filter(_ -> failing.compareTo(period) < 0);
        }

        /** A lost request is noticed early, and a slow server still gets the whole time in the end. */
        @Override
        public Duration silence(int attempt, Duration timeout) {
            return timeout.dividedBy(4 >> Math.min(2, attempt - 1));
        }
    }

    /** Up to 4.9 s. */
    private static Duration pause(int attempt) {
        long steps = Math.min(7, attempt);
        return FIRST_PAUSE.multipliedBy(steps * steps);
    }
}
