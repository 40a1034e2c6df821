package io.arkeeper.core.backup;

import java.time.Duration;
import java.time.Instant;

/** How far clocks may differ before that counts. */
public final class Clocks {

    /** Far more than clocks with a time server differ, and than a transaction takes to be committed. */
    public static final Duration TOLERANCE = Duration.ofSeconds(2);

    private Clocks() {}

    public static boolean matters(Duration difference) {
        return difference.abs().compareTo(TOLERANCE) > 0;
    }

    public static boolean isFuture(Instant time, Instant now) {
        return time.isAfter(now.plus(TOLERANCE));
    }

    /** Without its sign, rounded down: {@code 90 s}, {@code 5 min}, {@code 30 h} or {@code 400 days}. */
    public static String text(Duration signed) {
        Duration time = signed.abs();
        if (time.toMinutes() < 2) {
            return time.toSeconds() + " s";
        }
        if (time.toHours() < 2) {
            return time.toMinutes() + " min";
        }
        return time.toDays() < 4 ? time.toHours() + " h" : time.toDays() + " days";
    }
}
