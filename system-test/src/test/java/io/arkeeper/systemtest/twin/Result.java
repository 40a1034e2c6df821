package io.arkeeper.systemtest.twin;

import java.nio.file.Path;

/** How a case has ended. */
sealed interface Result {

    record Compared(Comparison comparison, String origin, Path logs) implements Result {

        @Override
        public Disturbance disturbance() {
            return comparison.disturbance();
        }

        @Override
        public boolean hasPassed() {
            return !comparison.isFinding();
        }

        @Override
        public String summary() {
            return comparison.inWords();
        }
    }

    /** A side did not start or did not reach its moment, or a fault could not be caused. */
    record BrokenOff(Disturbance disturbance, String failure, String origin, Path logs) implements Result {

        @Override
        public boolean hasPassed() {
            return false;
        }

        @Override
        public String summary() {
            return "BROKE OFF; " + failure;
        }
    }

    Disturbance disturbance();

    String origin();

    Path logs();

    boolean hasPassed();

    String summary();

    default String details() {
        return """
                %s: %s
                  %s
                  to repeat it: make twin CASES=%s
                  the servers' logs and volumes: %s
                """.formatted(
                origin(), disturbance().inWords(), summary(), disturbance().name(), logs());
    }
}
